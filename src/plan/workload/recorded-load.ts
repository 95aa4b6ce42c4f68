/** Loads that repeat a recording: `--replay` and `--speed`. */
import { numberOf, percentOf } from '../../base/kernel/quantity.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { byFlag, isByFlag } from '../model/origin.ts'
import type { Arrivals, PlannedLoad, Workload, Origin } from '../model/plan.ts'
import type { PlanFlags } from '../profiles/run-flags.ts'

/** A trace, as far as a plan needs it. */
export interface ReplayedTrace {
  readonly file: string
  readonly requestCount: number
  readonly seconds: number
}

const SPEED_LIMITS = { min: 0.001, max: 1_000 } as const
/** Shorter phases have too few intervals to judge. */
const DURATION_MIN_MS = 200

interface SourcedLoad {
  readonly value: PlannedLoad
  readonly origin: Origin
}

type Given = Readonly<Record<string, unknown>>

/** @param flags with at least one of the two */
export function readRecordedLoad(
  flags: PlanFlags,
  trace: ReplayedTrace | null,
  spacing: Arrivals,
  problems: Problem[],
): SourcedLoad {
  const { rate, closed, findRate, sweep, arrivals, sessions, inFlight, size } = flags
  const loads: Given = { '--rate': rate, '--closed': closed, '--find-rate': findRate, '--sweep': sweep }
  const speed = readSpeed(flags.speed, problems)
  if (flags.replay === undefined) {
    refuse('--speed', loads, 'determines the request rate', problems)
    // The rate of the workload is not known yet, see `atRecordedRate`.
    const load = { kind: 'open', ratePerSecond: speed, arrivals: spacing } as const
    return { value: load, origin: byFlag('--speed') }
  }
  const others: Given = { '--arrivals': arrivals, '--sessions': sessions, '--in-flight': inFlight, '--size': size }
  refuse('--replay', { ...loads, ...others }, 'determines all requests and their times', problems)
  const { file = flags.replay, requestCount = 1, seconds = 1 } = trace ?? {}
  const ratePerSecond = Number(((speed * requestCount) / Math.max(seconds, 0.001)).toPrecision(3))
  return { value: { kind: 'replay', file, speed, ratePerSecond }, origin: byFlag('--replay') }
}

/** At the speed of the load. The last request is still part of it. */
export function traceDurationMs({ seconds }: ReplayedTrace, load: PlannedLoad): number {
  const speed = load.kind === 'replay' ? load.speed : 1
  return Math.max(DURATION_MIN_MS, Math.floor((1_000 * seconds) / speed) + 1)
}

/** Enough requests for a 99th percentile, and not longer than this. */
const TRIAL_REQUESTS = 3_000
const TRIAL_MS = { min: 6_000, max: 60_000 } as const

/** The beginning of a trace that one trial of a comparison or a search repeats. */
export function replayTrialMs({ ratePerSecond }: { readonly ratePerSecond: number }, traceMs: number): number {
  const neededMs = Math.ceil((1_000 * TRIAL_REQUESTS) / ratePerSecond)
  return Math.min(traceMs, Math.max(TRIAL_MS.min, Math.min(TRIAL_MS.max, neededMs)))
}

/** Multiplies the recorded rate of the workload by `--speed`. */
export function atRecordedRate(
  load: SourcedLoad,
  { name, ratePerSecond }: Pick<Workload, 'name' | 'ratePerSecond'>,
  problems: Problem[],
): SourcedLoad {
  if (!isByFlag(load.origin, '--speed') || load.value.kind !== 'open') return load
  if (ratePerSecond === undefined) {
    problems.push({
      code: 'UsageConflict',
      where: '--speed',
      what: `the workload "${name}" has no recorded rate`,
      mend: 'Use --rate, or a workload from zktune record or zktune workload.',
    })
    return load
  }
  const rate = Number((ratePerSecond * load.value.ratePerSecond).toPrecision(3))
  return { ...load, value: { ...load.value, ratePerSecond: rate } }
}

function refuse(flag: string, given: Given, why: string, problems: Problem[]): void {
  for (const [other, value] of Object.entries(given)) {
    if (value === undefined || value === false) continue
    const what = `${flag} cannot be combined with ${other}, because the recording ${why}`
    problems.push({ code: 'UsageConflict', where: flag, what, mend: `Remove ${other}.` })
  }
}

function readSpeed(text: string | undefined, problems: Problem[]): number {
  if (text === undefined) return 1
  const speed = text.includes('%') ? percentOf(text) / 100 : numberOf(text.replace(/^[x×]|[x×]$/i, ''))
  if (speed >= SPEED_LIMITS.min && speed <= SPEED_LIMITS.max) return speed
  const what = `"${text}" is not a factor from ${SPEED_LIMITS.min} to ${SPEED_LIMITS.max}`
  problems.push({ code: 'BadConfigValue', where: '--speed', what, mend: 'Write 2 for twice the recorded speed.' })
  return 1
}
