/** Servers that are in a history twice, as with two replicas of Prometheus or two Services for one pod. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import { LOOKBACK_MS, metricOf, namerFor, usualStepMs, type History, type Labels, type Series } from './series.ts'
import { serverKey, serverName } from './server-labels.ts'

interface Repetition {
  readonly kept: Series
  readonly repeated: Labels
  /** The names of the labels that differ. */
  readonly names: readonly string[]
}

/** These labels name the way of a scrape, and not its server. */
const SCRAPER = /replica_*$|^prometheus|^(?:service|endpoint|container|port|pod)$/
/** After a change of these, the old series is repeated beside the new one. */
const CHANGING = /state$|type$|version|hash$/i
/** For a short history: the part of it that two series must share. */
const OVERLAP_SHARE_MIN = 0.8

/** Keeps one series of a server at a time. The counters of two have different ages, and give wrong rates together. */
export function withoutRepetitions(history: History): History {
  const nameOf = namerFor(history.series.map(({ labels }) => labels))
  const trees = history.series.filter(({ labels }) => nameOf(labels)[0]?.name === 'znode_count')
  const repetitions = groupsOf(trees, ({ labels }) => `${metricOf(labels)} ${serverKey(labels)}`).flatMap(repetitionsIn)
  const once = (all: readonly Series[]): readonly Series[] =>
    all.map((each) => repetitions.reduce(withoutRepetition, each)).filter(({ values }) => values.length > 0)
  const doubtful = repetitions.find(({ names }) => !names.some((name) => SCRAPER.test(name)))
  const notes =
    doubtful === undefined
      ? []
      : [
          `Warning: zktune cannot tell whether ${serverName(doubtful.repeated)} is one server: its series differ in ${doubtful.names.join(', ')}. Only one counts, so clients and reads can be wrong. Fix: give each server its own label instance.`,
        ]
  return {
    ...history,
    series: once(history.series),
    scrapes: once(history.scrapes),
    notes: [...history.notes, ...notes],
  }
}

function repetitionsIn(server: readonly Series[]): readonly Repetition[] {
  const longestFirst = server.toSorted((one, other) => other.values.length - one.values.length)
  return longestFirst.flatMap((kept, index) =>
    longestFirst.slice(index + 1).flatMap((other) => {
      const names = Object.keys({ ...kept.labels, ...other.labels }).filter(
        (name) => kept.labels[name] !== other.labels[name] && !CHANGING.test(name),
      )
      return names.length > 0 && areSimultaneous(kept, other) ? [{ kept, repeated: other.labels, names }] : []
    }),
  )
}

function areSimultaneous(...pair: readonly [Series, Series]): boolean {
  const startsMs = pair.map(({ timesMs }) => timesMs[0] ?? 0)
  const endsMs = pair.map(({ timesMs }) => timesMs.at(-1) ?? 0)
  const wholeMs = Math.max(...endsMs) - Math.min(...startsMs)
  return Math.min(...endsMs) - Math.max(...startsMs) > Math.min(LOOKBACK_MS, OVERLAP_SHARE_MIN * wholeMs)
}

/** The repeated series still fills the gaps of the kept one. */
function withoutRepetition(series: Series, { kept, repeated, names }: Repetition): Series {
  const { labels, timesMs, values } = series
  if (serverKey(labels) !== serverKey(repeated) || names.some((name) => labels[name] !== repeated[name])) return series
  const stepMs = usualStepMs(kept.timesMs)
  let next = 0
  const fillsGap = timesMs.map((timeMs) => {
    while ((kept.timesMs[next] ?? Infinity) <= timeMs - stepMs) next++
    return (kept.timesMs[next] ?? Infinity) >= timeMs + stepMs
  })
  return { labels, timesMs: timesMs.filter((_, at) => fillsGap[at]), values: values.filter((_, at) => fillsGap[at]) }
}
