/** Time series, as the HTTP API of Prometheus returns them. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import { isRecord } from '../../../base/kernel/shape.ts'
import { namedValues, type NamedValue } from '../../../harness/ensemble/answers/answer-names.ts'

export type Labels = Readonly<Record<string, string>>

export interface Series {
  readonly labels: Labels
  /** Since 1970, ascending. */
  readonly timesMs: readonly number[]
  readonly values: readonly number[]
}

/** The series of one ensemble. */
export interface History {
  /** The input, without secrets. */
  readonly source: string
  /** The counters. A query repeats the newest sample at each of its steps. */
  readonly series: readonly Series[]
  /** The true time of each server's sample at those steps, in seconds. Empty: unknown. */
  readonly scrapes: readonly Series[]
  /** The series of collections, pauses and syncs, in the shortest steps that are available. */
  readonly events: readonly Series[]
  /** cAdvisor's counters for the containers of the servers. */
  readonly throttling: readonly Series[]
  readonly notes: readonly string[]
}

/** Prometheus repeats a sample for this time. */
export const LOOKBACK_MS = 300_000
/** The year 5000. A later time is in the wrong unit. */
const SECONDS_MAX = 1e11
const WARNINGS_MAX = 3
const QUOTE_LENGTH_MAX = 200

export function metricOf(labels: Labels): string {
  return labels['__name__'] ?? ''
}

export function isLabels(value: unknown): value is Labels {
  return isRecord(value) && Object.values(value).every((each) => typeof each === 'string')
}

/** @param data the field `data` of an answer to a query. @returns null if it has another form */
export function seriesIn(data: unknown): readonly Series[] | null {
  if (!isRecord(data) || !Array.isArray(data['result'])) return null
  const all = data['result'].map(oneSeries)
  return all.every((each) => each !== null) ? all.filter(({ values }) => values.length > 0) : null
}

/** The reasons why an answer can lack samples. VictoriaMetrics has `isPartial`, and the others have `warnings`. */
export function warningsIn({ warnings, isPartial }: Readonly<Record<string, unknown>>): readonly string[] {
  const texts = Array.isArray(warnings) ? warnings.filter((each) => typeof each === 'string') : []
  return isPartial === true ? [...texts, 'the server marks its answer as partial'] : texts
}

export function incompleteNotes(source: string, warnings: Iterable<string>): readonly string[] {
  return [...new Set(warnings)]
    .slice(0, WARNINGS_MAX)
    .map((warning) => `Warning: ${source} can be incomplete, so its peaks can be too low: ${shortLine(warning)}`)
}

export function shortLine(text: string): string {
  return text.replaceAll(/\p{Cc}+/gu, ' ').slice(0, QUOTE_LENGTH_MAX)
}

function oneSeries(entry: unknown): Series | null {
  if (!isRecord(entry)) return null
  const { metric: labels, value: only, values: points = only === undefined ? [] : [only] } = entry
  if (!isLabels(labels) || !Array.isArray(points)) return null
  const timesMs: number[] = []
  const values: number[] = []
  for (const point of points as readonly unknown[]) {
    if (!Array.isArray(point)) return null
    const seconds = Number(point[0])
    const value = Number(point[1])
    if (!(seconds >= 0 && seconds < SECONDS_MAX)) return null
    // A quantile is NaN while nothing happens.
    if (!Number.isFinite(value)) continue
    timesMs.push(Math.round(1_000 * seconds))
    values.push(value)
  }
  return { labels, timesMs, values }
}

/** Joins the parts of each series, from queries for several periods. The periods may overlap. */
export function joinedSeries(parts: readonly Series[]): readonly Series[] {
  return groupsOf(parts, ({ labels }) => JSON.stringify(Object.entries(labels).sort())).map((own) => {
    const samples = new Map<number, number>()
    for (const { timesMs, values } of own)
      timesMs.forEach((ms, at) => samples.set(ms, Math.max(samples.get(ms) ?? -Infinity, values[at] ?? 0)))
    const timesMs = [...samples.keys()].sort((one, other) => one - other)
    return { labels: own[0].labels, timesMs, values: timesMs.map((ms) => samples.get(ms) ?? 0) }
  })
}

/** @returns a function that gives a sample of these series its names in `mntr` and `envi` */
export function namerFor(all: readonly Labels[]): (labels: Labels, value?: string) => readonly NamedValue[] {
  const metrics = new Set(all.map((labels) => metricOf(labels).replace(/^(?:zk|zookeeper)_/, '')))
  const hasSum = (name: string): boolean => metrics.has(`${name}_sum`)
  return (labels, value = '1') =>
    namedValues({ form: 'prometheus', name: metricOf(labels), labels, value }, null, hasSum)
}

/** The lower median; 0 without values. */
export function lowerMedian(values: readonly number[]): number {
  return values.toSorted((one, other) => one - other)[(values.length - 1) >> 1] ?? 0
}

export function usualStepMs(timesMs: readonly number[]): number {
  return lowerMedian(timesMs.slice(1).map((timeMs, index) => timeMs - (timesMs[index] ?? 0)))
}
