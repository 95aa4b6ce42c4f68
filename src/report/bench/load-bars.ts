import type { PhaseResult } from '../../harness/measure/bench-result.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import type { Style } from '../document/style.ts'

const BAR_MAX = 30

/** The p99 latency of each load step as a bar, after an empty line and a title; nothing with fewer than two steps. */
export function loadBars(phases: readonly PhaseResult[], { hasUnicode }: Style): readonly string[] {
  const sorted = phases.toSorted((one, other) => one.opsPerSecond - other.opsPerSecond)
  const steps = sorted.flatMap(({ kind, opsPerSecond, latencyUs: { p99 } }) => {
    return kind === 'open' && p99 !== null ? [{ rate: grouped(opsPerSecond), p99 }] : []
  })
  if (steps.length < 2) return []
  const [widest, highest] = [
    Math.max(...steps.map(({ rate }) => rate.length)),
    Math.max(1, ...steps.map(({ p99 }) => p99)),
  ]
  const lines = steps.map(({ rate, p99 }) => {
    const bar = (hasUnicode ? '█' : '#').repeat(Math.max(1, Math.round((BAR_MAX * p99) / highest)))
    return `${rate.padStart(widest)} ops/s  ${bar} ${milliseconds(p99)} ms`
  })
  return ['', 'p99 latency by load', ...lines]
}
