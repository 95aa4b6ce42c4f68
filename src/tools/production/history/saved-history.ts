/** Saved answers of `query_range`. All files are one history, so each can have one metric or one day. */
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { jsonRecordIn } from '../../../base/kernel/shape.ts'
import { counted } from '../../../base/text/numbers.ts'
import type { HistoryInput } from '../../../config/production/history-input.ts'
import { UNEVEN_SECONDS_MIN } from '../span.ts'
import { isEventSeries } from './event-facts.ts'
import { isReadingValue } from './history-readings.ts'
import { checkOneEnsemble, selectedServers } from './one-ensemble.ts'
import {
  incompleteNotes,
  joinedSeries,
  metricOf,
  namerFor,
  seriesIn,
  shortLine,
  usualStepMs,
  warningsIn,
  type History,
  type Series,
} from './series.ts'
import { serverKey, serverLabeller } from './server-labels.ts'
import { throttlingSeries } from './throttled-series.ts'

interface SavedAnswer {
  readonly file: string
  readonly text: string
}

const PLAIN_QUERY = 'Save the answer to a plain selector, such as {job="zookeeper"}, without rate() or sum().'
/** A loop of curl commands writes one answer after the other. */
const BETWEEN_ANSWERS = /(?<=\})\s*(?=\{\s*"status")/

/** @throws ZktuneError for a damaged or useless answer, and for several ensembles */
export function savedHistory(answers: readonly SavedAnswer[], input: HistoryInput): History {
  const source = answers.map(({ file }) => file).join(',')
  const parts = answers.flatMap(partsOf)
  const all = newest(joinedSeries(parts.flatMap((part) => part.series)), input.periodMs)
  const labels = all.map((each) => each.labels)
  const nameOf = namerFor(labels)
  const trees = labels.filter((each) => nameOf(each)[0]?.name === 'znode_count')
  const servers =
    trees.length > 0 ? trees : labels.filter((each) => nameOf(each).some(isReadingValue) || isEventSeries(each))
  if (servers.length === 0) {
    const what = 'the answer of Prometheus has no metric of ZooKeeper that zktune uses'
    throw new ZktuneError('BadConfigValue', { where: source, what, mend: PLAIN_QUERY })
  }
  const named = serverLabeller(servers)
  const selected = selectedServers(servers.map(named), input)
  const keys = new Set(selected.map(serverKey))
  const series = all
    .map((each) => ({ ...each, labels: named(each.labels) }))
    .filter((each) => keys.has(serverKey(each.labels)))
  checkOneEnsemble(series, input)
  const unnamed = labels.filter((each) => metricOf(each) === '').length
  const notes = [...new Set(parts.flatMap((part) => part.notes))]
  if (unnamed > 0)
    notes.push(`Warning: ${source} has ${counted(unnamed, 'result')} without the name of a metric. ${PLAIN_QUERY}`)
  if (!series.some((each) => nameOf(each.labels)[0]?.name === 'uptime') && series.some(hasUnevenSteps))
    notes.push(`The steps of ${source} are too coarse to show short load peaks. Save it with a step of whole minutes.`)
  return {
    source,
    series,
    scrapes: [],
    throttling: throttlingSeries(all, selected),
    events: series.filter((each) => isEventSeries(each.labels)),
    notes,
  }
}

function partsOf({ file, text }: SavedAnswer): readonly { series: readonly Series[]; notes: readonly string[] }[] {
  return text.split(BETWEEN_ANSWERS).map((part) => {
    const answer = jsonRecordIn(part)
    const series = seriesIn(answer?.['data'] ?? answer)
    if (series !== null) return { series, notes: incompleteNotes(file, warningsIn(answer ?? {})) }
    const error = answer?.['error']
    const facts =
      typeof error === 'string'
        ? {
            what: `Prometheus has refused this query: ${shortLine(error)}`,
            mend: 'Correct the query, or give --from the URL of Prometheus.',
          }
        : { what: 'the answer of Prometheus is cut off or damaged', mend: 'Save it again.' }
    throw new ZktuneError('DamagedFile', { where: file, ...facts })
  })
}

function hasUnevenSteps({ timesMs }: Series): boolean {
  const seconds = Math.round(usualStepMs(timesMs) / 1_000)
  return seconds % 60 !== 0 && 60 % seconds !== 0 && seconds < UNEVEN_SECONDS_MIN
}

function newest(all: readonly Series[], periodMs: number | null): readonly Series[] {
  if (periodMs === null) return all
  const startMs = all.reduce((endMs, { timesMs }) => Math.max(endMs, timesMs.at(-1) ?? 0), 0) - periodMs
  return all.flatMap(({ labels, timesMs, values }) => {
    const first = timesMs.findIndex((timeMs) => timeMs >= startMs)
    return first === -1 ? [] : [{ labels, timesMs: timesMs.slice(first), values: values.slice(first) }]
  })
}
