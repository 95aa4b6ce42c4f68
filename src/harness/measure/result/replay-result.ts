/** How close the load of a replay came to its recording. */
import type { RecordedReplay, ReplayCounts } from '../../load/replay/replay-tally.ts'
import type { OperationKind } from '../../../plan/model/plan.ts'

export interface ReplayResult {
  /** The part of the recording that was due. */
  readonly recorded: ReplayShape
  readonly sent: ReplayShape
  /**
   * Requests with another answer than in the recording, such as NONODE instead of a value. They count as successful, because
   * a server has answered them.
   */
  readonly otherAnswers: number
}

export interface ReplayShape {
  readonly requests: number
  readonly byOperation: Readonly<Partial<Record<OperationKind, number>>>
  /** Bytes of all written values. */
  readonly valueBytes: number
  /** Requests in the busiest tenth of a second, and in an average one. */
  readonly burst: { readonly most: number; readonly mean: number }
}

/** Joins the recordings of all load generators of one run. */
export function together(parts: readonly RecordedReplay[]): RecordedReplay {
  return {
    recorded: sumOf(parts.map(({ recorded }) => recorded)),
    sent: sumOf(parts.map(({ sent }) => sent)),
    otherAnswerCount: parts.reduce((sum, { otherAnswerCount }) => sum + otherAnswerCount, 0),
  }
}

/** @param runs one entry for each run */
export function replayResult(runs: readonly RecordedReplay[]): ReplayResult {
  return {
    recorded: shapeOf(runs.map(({ recorded }) => recorded)),
    sent: shapeOf(runs.map(({ sent }) => sent)),
    otherAnswers: runs.reduce((sum, { otherAnswerCount }) => sum + otherAnswerCount, 0),
  }
}

function shapeOf(runs: readonly ReplayCounts[]): ReplayShape {
  const { byOperation, valueBytes } = sumOf(runs)
  const requests = Object.values(byOperation).reduce((sum, count) => sum + count, 0)
  const bursts = runs.flatMap((run) => run.bursts)
  const most = bursts.reduce((highest, count) => Math.max(highest, count), 0)
  return { requests, byOperation, valueBytes, burst: { most, mean: requests / Math.max(1, bursts.length) } }
}

function sumOf(parts: readonly ReplayCounts[]): ReplayCounts {
  const byOperation: Partial<Record<OperationKind, number>> = {}
  const bursts: number[] = []
  let valueBytes = 0
  for (const part of parts) {
    valueBytes += part.valueBytes
    for (const [kind, count] of Object.entries(part.byOperation) as [OperationKind, number][]) {
      byOperation[kind] = (byOperation[kind] ?? 0) + count
    }
    for (const [period, count] of part.bursts.entries()) bursts[period] = (bursts[period] ?? 0) + count
  }
  return { byOperation, valueBytes, bursts }
}
