/** The time that each step has left the ensemble, and its slowest client, without a write. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { isAcknowledgedWrite, type RecordedOperation } from '../audit/recorded-operation.ts'
import type { Interval, Recording } from '../recording.ts'
import type { RehearsalStage, RehearsalStep } from './rehearsal.ts'
import type { TimedStep } from './script-run.ts'

/** Longer than the session timeout of many clients. */
const LONG_OUTAGE_MS = 10_000

export interface StepRecord extends Pick<Recording, 'quietPeriods' | 'javaClients'> {
  readonly stages: readonly RehearsalStage[]
  readonly steps: readonly TimedStep[]
}

export function withOutages(record: StepRecord, operations: readonly RecordedOperation[]): readonly RehearsalStep[] {
  const { stages, steps, javaClients } = record
  const writes = operations.filter(isAcknowledgedWrite)
  const outages = gapsBetween(writes, record)
  const waits = javaClients.flatMap((own) =>
    gapsBetween(
      writes.filter(({ session }) => own.has(session)),
      record,
    ),
  )
  return steps.map((step) => {
    const outageMs = longestIn(step, outages)
    const isLong = outageMs > LONG_OUTAGE_MS && step.problem === null && stages[step.stage ?? 0]?.statesOutage === false
    const long = `writes stopped for ${durationText(outageMs, 2)} at a step of server ${step.server}; unless this machine was busy, that is more than one election`
    const waitMs = Math.max(outageMs, longestIn(step, waits))
    return { ...step, waitMs, outageMs, warning: step.warning ?? (isLong ? long : null) }
  })
}

function gapsBetween(writes: readonly RecordedOperation[], { steps, quietPeriods }: StepRecord): readonly Interval[] {
  const startMs = steps[0]?.startMs ?? 0
  const endMs = steps.at(-1)?.endMs ?? 0
  const edges = quietPeriods.flatMap(({ fromMs, toMs }) => [fromMs, toMs])
  const inner = [...writes.map((write) => write.endMs), ...edges].filter((atMs) => atMs > startMs && atMs < endMs)
  const times = [startMs, ...inner, endMs].sort((one, other) => one - other)
  return times
    .slice(1)
    .map((toMs, index) => ({ fromMs: times[index] ?? 0, toMs }))
    .filter((gap) => !quietPeriods.some(({ fromMs, toMs }) => gap.fromMs >= fromMs && gap.toMs <= toMs))
}

/** A gap counts in full for each step that it touches. */
function longestIn({ startMs, endMs }: TimedStep, gaps: readonly Interval[]): number {
  return gaps.reduce(
    (most, { fromMs, toMs }) => (toMs > startMs && fromMs < endMs ? Math.max(most, toMs - fromMs) : most),
    0,
  )
}
