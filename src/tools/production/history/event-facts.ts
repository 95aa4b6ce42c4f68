/** The facts that need single events: the live heap after a collection, the longest pause and the longest sync. */
import { factsFrom, type Fact, type Facts, type Period } from '../../../config/production/production.ts'
import { groupsOf, metricOf, middleOf, usualStepMs, type History, type Labels, type Series } from './series.ts'
import { serverKey } from './server-labels.ts'

type Figure = Pick<Fact, 'value' | 'basis'>

const SUMMARY = /^(?:zk_|zookeeper_)?(fsynctime|snapshottime|jvm_pause_time_ms|jvm_gc_collection_seconds)_(sum|count)$/
const POOL_USED = /jvm_memory_pool_(?:bytes_used|used_bytes)$/
const POOL_COLLECTED = /jvm_memory_pool_collection_used_bytes$/
const OLD_POOL = /Old Gen|Tenured|^ZHeap$|^Shenandoah$/
const OLD_COLLECTOR = /MarkSweep|^G1 Old/
/** These beans count the time in which the collector runs beside the server. */
const CONCURRENT = /Cycles$|^ZGC$|^ConcurrentMarkSweep$/
/** In a longer step, thousands of usual syncs hide a slow one. */
const SYNC_STEP_MS_MAX = 120_000
/** The steps on each side that tell the usual time of an event. */
const NEIGHBOURS = 5

export function isEventSeries(labels: Labels): boolean {
  const metric = metricOf(labels)
  return (
    SUMMARY.test(metric) ||
    ((POOL_USED.test(metric) || POOL_COLLECTED.test(metric)) && OLD_POOL.test(labels['pool'] ?? ''))
  )
}

export function eventFacts({ events, source }: History): Facts {
  if (events.length === 0) return {}
  const startMs = Math.min(...events.map(({ timesMs }) => timesMs[0] ?? Infinity))
  const endMs = Math.max(...events.map(({ timesMs }) => timesMs.at(-1) ?? 0))
  const period: Period = { kind: 'interval', seconds: (endMs - startMs) / 1_000, end: new Date(endMs).toISOString() }
  const highest = (figures: readonly Figure[]): Fact | undefined => {
    const top = figures.reduce((one, other) => (other.value > one.value ? other : one), { value: 0, basis: 'measured' })
    return top.value < 1 ? undefined : { value: Math.round(top.value), basis: top.basis, source, period }
  }
  const stopping = events.filter(({ labels }) => !CONCURRENT.test(labels['gc'] ?? ''))
  const collections = longestOf('jvm_gc_collection_seconds', stopping).map((each) => ({
    ...each,
    value: 1_000 * each.value,
  }))
  const live = groupsOf(events, ({ labels }) => serverKey(labels)).flatMap(liveHeapsOf)
  return factsFrom({
    liveHeapBytes: highest(live.map((value) => ({ value, basis: 'measured' }))),
    longestPauseMs: highest([...collections, ...longestOf('jvm_pause_time_ms', events)]),
    longestSyncMs: highest(longestOf('fsynctime', events, SYNC_STEP_MS_MAX)),
    longestSnapshotMs: highest(longestOf('snapshottime', events)),
  })
}

/** At any other time, the old generation also holds garbage. */
function liveHeapsOf(server: readonly Series[]): readonly number[] {
  const named = (pattern: RegExp): readonly Series[] => server.filter(({ labels }) => pattern.test(metricOf(labels)))
  // A value that never changes can be from the start of the server, before it had loaded its tree.
  const collected = named(POOL_COLLECTED).flatMap(({ values }) => (new Set(values).size > 1 ? values : []))
  if (collected.length > 0) return [...new Set(collected)]
  const collectors = named(/_count$/).filter(({ labels }) => OLD_COLLECTOR.test(labels['gc'] ?? ''))
  const afterMs = new Set(
    collectors.flatMap(({ timesMs, values }) =>
      timesMs.filter((_, at) => (values[at] ?? 0) > (values[at - 1] ?? Infinity)),
    ),
  )
  // A scrape is not atomic: it can have the count after a collection, and the size before it.
  return named(POOL_USED).flatMap(({ timesMs, values }) =>
    values.flatMap((value, at) => (afterMs.has(timesMs[at] ?? 0) ? Math.min(value, values[at + 1] ?? value) : [])),
  )
}

/** One figure for each series of a summary. */
function longestOf(summary: string, events: readonly Series[], stepMsMax = Infinity): readonly Figure[] {
  const own = events.filter(({ labels }) => SUMMARY.exec(metricOf(labels))?.[1] === summary)
  return groupsOf(own, ({ labels }) => JSON.stringify({ ...labels, __name__: '' })).flatMap((parts) => {
    const [sums, counts] = ['_sum', '_count'].map((end) => parts.find(({ labels }) => metricOf(labels).endsWith(end)))
    if (sums === undefined || counts === undefined || usualStepMs(sums.timesMs) > stepMsMax) return []
    return longestIn(stepsOf(sums, counts))
  })
}

interface Step {
  readonly sum: number
  readonly count: number
}

/** Leaves out the steps without an event, with a restart, and over a gap. */
function stepsOf({ timesMs, values }: Series, counts: Series): readonly Step[] {
  const countAt = new Map(counts.timesMs.map((timeMs, at) => [timeMs, counts.values[at]]))
  const gapMs = 2 * usualStepMs(timesMs)
  const steps: Step[] = []
  timesMs.forEach((timeMs, at) => {
    const beforeMs = timesMs[at - 1] ?? NaN
    const count = (countAt.get(timeMs) ?? NaN) - (countAt.get(beforeMs) ?? NaN)
    const sum = (values[at] ?? NaN) - (values[at - 1] ?? NaN)
    // A long pause makes scrapes fail, so a gap counts if it has hardly more events than the step before.
    const isShort = timeMs - beforeMs <= gapMs || count <= 10 * (steps.at(-1)?.count ?? 1)
    if (count > 0 && sum >= 0 && isShort) steps.push({ sum, count })
  })
  return steps
}

/** Prometheus has no maximum. So all events of a step but one count with the usual time, and the last one gets the rest. */
function longestIn(steps: readonly Step[]): Figure {
  const means = steps.map(({ sum, count }) => sum / count)
  let longest: Figure = { value: 0, basis: 'measured' }
  steps.forEach(({ sum, count }, at) => {
    if (sum <= longest.value) return
    const usual = Math.min(sum / count, middleOf(means.slice(Math.max(0, at - NEIGHBOURS), at + NEIGHBOURS + 1)))
    const value = sum - (count - 1) * usual
    if (value > longest.value) longest = { value, basis: count === 1 ? 'measured' : 'estimated' }
  })
  return longest
}
