/** Finds one ensemble in Prometheus, and queries the series that the record needs. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { groupsOf } from '../../../base/kernel/groups.ts'
import { publicInput } from '../../../base/kernel/secret.ts'
import { DAY_MS } from '../../../base/kernel/units.ts'
import { dateText } from '../../../base/text/numbers.ts'
import {
  anyValue,
  parseHistoryInput,
  selectorText,
  type HistoryInput,
  type Matcher,
} from '../../../config/production/history-input.ts'
import { isEventSeries } from './event-facts.ts'
import { isReadingValue } from './history-readings.ts'
import { checkOneEnsemble, selectedServers } from './one-ensemble.ts'
import { PrometheusApi, type ApiOptions, type Range } from './prometheus-api.ts'
import { incompleteNotes, metricOf, namerFor, type History, type Labels, type Series } from './series.ts'
import { matcherFor, serverKey, serverLabeller, serverMatchers } from './server-labels.ts'
import { throttlingSelector, throttlingSeries } from './throttled-series.ts'

const PERIOD_DEFAULT_MS = 14 * DAY_MS
/** Every exporter has the number of znodes. */
const TREE_METRIC: Matcher = {
  label: '__name__',
  operator: '=~',
  value: '(?i)(zk_|zookeeper_)?znode_count|zookeeper_(znodes|(in_?memory_?data_?tree_)?node_?count)',
}
const STEP_SECONDS = 300
/** A history of less than a day gets shorter steps. */
const STEPS_MIN = 288
const EVENT_STEPS_PER_STEP = 10
/** All readings are in memory. More series or more days get longer steps. */
const SAMPLES_MAX = 2_500_000
/** Three counters, each for the server, a sidecar and the whole pod. */
const THROTTLING_SERIES = 9
const EXTENT_STEPS = 1_000
const OUTDATED_SECONDS = 3_600

/** @param text a URL, with an optional selector and period. @throws ZktuneError; the reason of the signal */
export async function queryHistory(text: string, options: ApiOptions): Promise<History> {
  const typed = parseHistoryInput(text)
  const api = new PrometheusApi(typed.location, options)
  const input = { ...typed, location: publicInput(typed.location) }
  const now = Math.floor(Date.now() / 1_000)
  const asked = { start: now - Math.round((input.periodMs ?? PERIOD_DEFAULT_MS) / 1_000), end: now }
  const candidates = await serversIn(api, input, asked)
  const named = serverLabeller(candidates)
  const servers = selectedServers(candidates.map(named), input)
  const matchers = serverMatchers(servers)
  const keys = new Set(servers.map(serverKey))
  const trees = groupsOf(servers, metricOf).map((own) => selectorText([matcherFor('__name__', own), ...matchers]))
  const rough = await extentOf(api, trees, asked, servers.length)
  const range = rough && (await extentOf(api, trees, rough, servers.length))
  if (range === null) throw noMetrics(input, api)
  const all = await api.labels(selectorText([{ label: '__name__', operator: '!=', value: '' }, ...matchers]), range)
  const nameOf = namerFor(all)
  const used = all.filter((labels) => nameOf(labels).some((value, index) => index === 0 && isReadingValue(value)))
  // A pod has new series after each restart, but only one of them at a time.
  const width = groupsOf(used, (labels) => `${serverKey(named(labels))} ${nameOf(labels)[0]?.name}`).length
  const seconds = range.end - range.start
  const step = Math.ceil(Math.max(1, Math.min(STEP_SECONDS, seconds / STEPS_MIN), (seconds * width) / SAMPLES_MAX))
  const read = async (wanted: readonly Labels[], every: number, call = ''): Promise<readonly Series[]> => {
    const found: Series[] = []
    for (const own of groupsOf(wanted, metricOf)) {
      const parts = ['pool', 'area', 'quantile']
        .filter((label) => label in own[0])
        .map((label) => matcherFor(label, own))
      const selector = selectorText([anyValue('__name__', [metricOf(own[0])]), ...matchers, ...parts])
      found.push(...(await api.series(`${call}(${selector})`, range, every, own.length)))
    }
    return found
      .map((each) => ({ ...each, labels: named(each.labels) }))
      .filter(({ labels }) => keys.has(serverKey(labels)))
  }
  const series = await read(used, step)
  checkOneEnsemble(series, input)
  const scrapes = await read(servers, step, 'timestamp')
  const events = await read(all.filter(isEventSeries), Math.ceil(step / EVENT_STEPS_PER_STEP))
  const ofPods = throttlingSelector(servers)
  const containers = ofPods === null ? [] : await api.series(ofPods, range, step, THROTTLING_SERIES * keys.size)
  const throttling = throttlingSeries(containers, servers)
  const source = publicInput(text)
  const notes = [...incompleteNotes(source, api.warnings)]
  if (now - range.end > OUTDATED_SECONDS)
    notes.push(`Warning: the history of ${source} ends at ${dateText(new Date(1_000 * range.end).toISOString())}.`)
  if (step > STEP_SECONDS)
    notes.push(
      `The history is large, so its peak is a mean over ${durationText(1_000 * step, 2)}. A shorter period, such as [3d], has shorter steps.`,
    )
  return { source, series, scrapes, events, throttling, notes }
}

async function serversIn(api: PrometheusApi, input: HistoryInput, range: Range): Promise<readonly Labels[]> {
  const matching = await api.labels(selectorText([TREE_METRIC, ...input.matchers]), range)
  const servers = matching.length > 0 ? matching : await api.labels(selectorText([TREE_METRIC]), range)
  if (servers.length === 0) throw noMetrics(input, api)
  return servers
}

/** The part of the range that has samples, to a thousandth of its length; null: none has. */
async function extentOf(
  api: PrometheusApi,
  selectors: readonly string[],
  range: Range,
  seriesCount: number,
): Promise<Range | null> {
  const step = Math.max(1, Math.ceil((range.end - range.start) / EXTENT_STEPS))
  const query = selectors.map((selector) => `sum(count_over_time(${selector}[${step}s]))`).join(' or ')
  const [counts] = await api.series(query, range, step, seriesCount)
  const firstMs = counts?.timesMs[0]
  const lastMs = counts?.timesMs.at(-1)
  if (firstMs === undefined || lastMs === undefined) return null
  return { start: Math.max(range.start, Math.floor(firstMs / 1_000) - step), end: Math.ceil(lastMs / 1_000) }
}

function noMetrics({ location, periodMs }: HistoryInput, { warnings: [warning] }: PrometheusApi): ZktuneError {
  if (warning !== undefined) {
    const what = `the answer of Prometheus is incomplete, and has no metrics of ZooKeeper: ${warning}`
    return new ZktuneError('CannotConnect', { where: location, what, mend: 'Try again later.' })
  }
  return new ZktuneError('BadConfigValue', {
    where: location,
    what: `Prometheus has no metrics of ZooKeeper in the last ${durationText(periodMs ?? PERIOD_DEFAULT_MS)}`,
    mend: 'Check that it has znode_count, zk_znode_count, zookeeper_znode_count or the NodeCount of the JMX exporter.',
  })
}
