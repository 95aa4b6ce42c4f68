import { median, sum } from 'simple-statistics'
import { LatencyHistogram } from '../../../base/stats/latency-histogram.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import type { RecordedInterval, RecordedOperation } from '../../load/phase-recorder.ts'
import { summedAnswers } from '../../../plan/workload/load/answer-counts.ts'

/**
 * The slices of one load generator as one phase. The first interval of each slice fills the queues, so only its errors count.
 *
 * @param slices at least one; only the last can be shorter than planned
 */
export function joinedSlices(slices: readonly RecordedPhase[]): RecordedPhase {
  const [first] = slices
  if (first === undefined) throw new RangeError('a phase needs at least one slice')
  const total = (read: (slice: RecordedPhase) => number): number => sum(slices.map(read))
  const seconds = total((slice) => Math.max(0, slice.seconds - first.intervalMs / 1_000))
  const counted: typeof total = (read) => (seconds === 0 ? 0 : (seconds * total(read)) / total((each) => each.seconds))
  const delays = slices.map(({ costs }) => costs.eventLoopDelayMs)
  const lateness = new LatencyHistogram()
  for (const { sending } of slices) if (sending !== null) lateness.addSparse(sending.lateness)
  return {
    ...first,
    startMs: first.startMs + first.intervalMs,
    seconds,
    intervalCount: slices.length * (first.intervalCount - 1),
    intervals: joinedIntervals(slices, first.intervalCount - 1),
    unansweredCount: total(({ unansweredCount }) => unansweredCount),
    sending: first.sending && {
      sentCount: total(({ sending }) => sending?.sentCount ?? 0),
      unsentCount: total(({ sending }) => sending?.unsentCount ?? 0),
      heldBackCount: total(({ sending }) => sending?.heldBackCount ?? 0),
      lateness: lateness.sparse(),
    },
    ...(first.traffic && {
      traffic: {
        sentBytes: counted(({ traffic }) => traffic?.sentBytes ?? 0),
        receivedBytes: counted(({ traffic }) => traffic?.receivedBytes ?? 0),
      },
    }),
    ...summedAnswers(slices),
    expiredMs: slices.flatMap(({ expiredMs = [] }) => expiredMs),
    costs: {
      pid: first.costs.pid,
      cpuSeconds: counted(({ costs }) => costs.cpuSeconds),
      loopSeconds: counted(({ costs }) => costs.loopSeconds ?? costs.cpuSeconds),
      eventLoopDelayMs: {
        p50: sum(delays.map(({ p50 }) => p50)) / delays.length,
        p99: sum(delays.map(({ p99 }) => p99)) / delays.length,
        max: Math.max(...delays.map(({ max }) => max)),
      },
    },
  }
}

/**
 * How much the queue of a usual slice has grown, as a share of its requests. A queue drains between two slices, so servers that cannot
 * keep up with a fixed rate show it only here.
 *
 * @param slices each with the recordings of all load generators, at least one
 */
export function backlogShare(slices: readonly (readonly RecordedPhase[])[]): number {
  const shares = slices.map((slice) => {
    const total = (read: (recorded: RecordedPhase) => number): number => sum(slice.map(read))
    const lost = total(({ unansweredCount, sending }) => unansweredCount + (sending?.unsentCount ?? 0))
    const openAtEnd = lost + total((each) => repliesFrom(each, each.intervalCount))
    const due = lost + total((each) => repliesFrom(each, 1))
    // One request more or less at either end is chance.
    return Math.max(0, openAtEnd - total(({ carriedCount = 0 }) => carriedCount) - 1) / Math.max(1, due)
  })
  return median(shares)
}

function repliesFrom({ intervals }: RecordedPhase, firstIndex: number): number {
  const operations = intervals.flatMap((each) => (each.index >= firstIndex ? each.operations : []))
  return sum(operations.flatMap(({ response }) => response.pairs.filter((_, at) => at % 2 === 1)))
}

/** @param counted intervals of a slice */
function joinedIntervals(slices: readonly RecordedPhase[], counted: number): readonly RecordedInterval[] {
  const nothing = new LatencyHistogram().sparse()
  const errorsOf = (operation: RecordedOperation): readonly RecordedOperation[] =>
    Object.keys(operation.errors).length === 0 ? [] : [{ ...operation, response: nothing, service: null }]
  const joined = new Map<number, readonly RecordedOperation[]>()
  for (const [at, { intervals, load }] of slices.entries()) {
    for (const { index, operations } of intervals) {
      // An open loop counts by due time, so a reply after the end counts too.
      const isCounted = index > 0 && (index <= counted || load.kind === 'open')
      const place = at * counted + Math.min(Math.max(index, 1), counted) - 1
      joined.set(place, [...(joined.get(place) ?? []), ...(isCounted ? operations : operations.flatMap(errorsOf))])
    }
  }
  return [...joined].map(([index, operations]) => ({ index, operations }))
}
