/** The facts that need single events: the live heap after a collection, the longest pause and the longest sync. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { groupsOf } from '../../../base/kernel/groups.ts'
import { FACT_KINDS } from '../../../config/production/fact-kinds.ts'
import { factsFrom, type Fact, type Facts, type Period } from '../../../config/production/production.ts'
import { metricOf, lowerMedian, usualStepMs, type History, type Labels, type Series } from './series.ts'
import { serverKey } from './server-labels.ts'

/** The limits of the longest event. */
interface Bounds {
  readonly least: number
  readonly most: number
  /** The upper limit is from a step with one event. */
  readonly isExact: boolean
}

/** In milliseconds. */
interface TimeRange extends Bounds {
  readonly name: 'longestPauseMs' | 'longestSyncMs' | 'longestSnapshotMs'
}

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
/** Limits that are further apart give no estimate. */
const BOUNDS_RATIO_MAX = 2
/** Default of fsync.warningthresholdms. A shorter time needs no note. */
const NOTABLE_MS = 1_000

export function isEventSeries(labels: Labels): boolean {
  const metric = metricOf(labels)
  return (
    SUMMARY.test(metric) ||
    ((POOL_USED.test(metric) || POOL_COLLECTED.test(metric)) && OLD_POOL.test(labels['pool'] ?? ''))
  )
}

/** `ranges` has the longest times that the history cannot tell. */
export function eventFacts({ events, source }: History): {
  readonly facts: Facts
  readonly ranges: readonly TimeRange[]
} {
  if (events.length === 0) return { facts: {}, ranges: [] }
  const startMs = Math.min(...events.map(({ timesMs }) => timesMs[0] ?? Infinity))
  const endMs = Math.max(...events.map(({ timesMs }) => timesMs.at(-1) ?? 0))
  const period: Period = { kind: 'interval', seconds: (endMs - startMs) / 1_000, end: new Date(endMs).toISOString() }
  const fact = (value: number, basis: Fact['basis']): Fact | undefined =>
    value < 1 ? undefined : { value: Math.round(value), basis, source, period }
  const stopping = events.filter(({ labels }) => !CONCURRENT.test(labels['gc'] ?? ''))
  const collections = longestOf('jvm_gc_collection_seconds', stopping).map(({ least, most, isExact }) => ({
    least: 1_000 * least,
    most: 1_000 * most,
    isExact,
  }))
  const times: readonly TimeRange[] = [
    { name: 'longestPauseMs', ...highestBounds([...collections, ...longestOf('jvm_pause_time_ms', events)]) },
    { name: 'longestSyncMs', ...highestBounds(longestOf('fsynctime', events, SYNC_STEP_MS_MAX)) },
    { name: 'longestSnapshotMs', ...highestBounds(longestOf('snapshottime', events)) },
  ]
  const narrow = times.filter(({ least, most }) => most <= BOUNDS_RATIO_MAX * least)
  const live = groupsOf(events, ({ labels }) => serverKey(labels)).flatMap(liveHeapsOf)
  const liveBytes = live.reduce((most, bytes) => Math.max(most, bytes), 0)
  const facts = factsFrom({
    liveHeapBytes: fact(liveBytes, 'measured'),
    ...Object.fromEntries(
      narrow.map(({ name, most, isExact }) => [name, fact(most, isExact ? 'measured' : 'estimated')]),
    ),
  })
  return { facts, ranges: times.filter((each) => !narrow.includes(each)) }
}

/** @param known from the counters: an exporter of `mntr` has the true maximum */
export function unknownTimeNotes(ranges: readonly TimeRange[], known: Facts): readonly string[] {
  return ranges
    .filter(({ name, most }) => most >= NOTABLE_MS && known[name] === undefined)
    .map(
      ({ name, least }) =>
        `The history does not show the ${FACT_KINDS[name].label}, because it has only means, of up to ${durationText(least, 2)}. Add the ${name === 'longestPauseMs' ? 'GC logs' : 'logs'} of the servers to --from.`,
    )
}

function highestBounds(all: readonly Bounds[]): Bounds {
  return all.reduce(
    (one, other) => ({ ...(other.most > one.most ? other : one), least: Math.max(one.least, other.least) }),
    { least: 0, most: 0, isExact: true },
  )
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

/** The limits for each series of a summary. */
function longestOf(summary: string, events: readonly Series[], stepMsMax = Infinity): readonly Bounds[] {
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

/** Prometheus has no maximum. The events of a slow step can all be slow, or all but one can have the usual time. */
function longestIn(steps: readonly Step[]): Bounds {
  const means = steps.map(({ sum, count }) => sum / count)
  return highestBounds(
    steps.map(({ sum, count }, at) => {
      const usual = Math.min(sum / count, lowerMedian(means.slice(Math.max(0, at - NEIGHBOURS), at + NEIGHBOURS + 1)))
      return { least: sum / count, most: sum - (count - 1) * usual, isExact: count === 1 }
    }),
  )
}
