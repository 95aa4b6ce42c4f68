import { CAPACITY, GATE_PERCENT, KNEE, shareName } from '../../../plan/model/phase-name.ts'
import { meanInterval } from '../../../base/stats/mean-interval.ts'
import type { BenchResult, HeadlineFigure, PhaseResult } from './bench-result.ts'

/** The open-loop phase for the headline latency. */
const HEADLINE_PHASE = shareName(GATE_PERCENT, CAPACITY)

/** The headline results of a run: values over all runs, with the confidence interval of the mean over the single runs. */
export function headlineOf({ phases, boots }: Pick<BenchResult, 'phases' | 'boots'>): readonly HeadlineFigure[] {
  // For a sweep: the concurrency with the highest throughput.
  const closed = phases
    .filter(({ kind }) => kind === 'closed')
    .reduce<PhaseResult | undefined>((best, phase) => {
      return best === undefined || phase.opsPerSecond > best.opsPerSecond ? phase : best
    }, undefined)
  const open = phases.find(({ name }) => name === HEADLINE_PHASE) ?? phases.find(({ kind }) => kind === 'open')
  const latencyOf = open ?? closed
  const knee = phases.find(({ name }) => name === KNEE)
  const figure = (
    { name }: PhaseResult,
    metric: string,
    unit: HeadlineFigure['unit'],
    read: (phase: PhaseResult) => number | null,
  ): HeadlineFigure => {
    const values = boots.flatMap((boot) =>
      boot.phases.filter((phase) => phase.name === name).flatMap((phase) => read(phase) ?? []),
    )
    const merged = phases.find((phase) => phase.name === name)
    const interval = values.every((value) => value > 0) ? meanInterval(values) : null
    return {
      phase: name,
      metric,
      unit,
      value: interval?.value ?? (merged === undefined ? null : read(merged)),
      low: interval?.low ?? null,
      high: interval?.high ?? null,
      boots: values.length,
    }
  }
  const rate = closed ?? open
  return [
    ...(rate === undefined ? [] : [figure(rate, 'all.opsPerSecond', 'ops/s', (phase) => phase.opsPerSecond)]),
    ...[latencyOf, knee].flatMap((each) =>
      each === undefined
        ? []
        : [
            figure(each, 'all.p50', 'us', (phase) => phase.latencyUs.p50),
            figure(each, 'all.p99', 'us', (phase) => phase.latencyUs.p99),
          ],
    ),
  ]
}
