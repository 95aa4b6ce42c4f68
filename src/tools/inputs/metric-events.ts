import { METRICS } from '../../config/signals/metric-signals.ts'
import { apacheReleaseIn } from '../../harness/ensemble/answers/answer-values.ts'
import { NO_TIME, timeless, type SourceProcess, type ReportedSetting, type SignalEvent } from './observations.ts'
import { REPORTED_KEYS, type MetricValues } from './metric-text.ts'

export interface MetricObservations {
  readonly events: readonly SignalEvent[]
  readonly settings: readonly ReportedSetting[]
  /** The metrics that the answer has with a value, and with their limit. */
  readonly names: readonly string[]
  /** The lines whose value is no number; absent: none. */
  readonly unreadLines?: readonly string[]
}

const TEXTS = ['version', 'server_state', 'peer_state']

/** The signals in one answer of a server. */
export function metricObservations(reading: MetricValues, source: SourceProcess): MetricObservations {
  const numberOf = (name: string): number => {
    const value = Number(reading.get(name)?.value ?? NaN)
    // Prometheus has no mean.
    const [sum, count] = name.startsWith('avg_') ? ['sum_', 'cnt_'].map((part) => numberOf(part + name.slice(4))) : []
    return Number.isNaN(value) ? (sum ?? NaN) / (count ?? NaN) : value
  }
  const events = METRICS.flatMap(({ name, period, alarms = [] }) =>
    alarms.flatMap(({ signal, part = '', when, limit }) => {
      const value = numberOf(part + name)
      const shown = reading.get(part + name) ?? reading.get(`sum_${name}`)
      if (shown === undefined || !Number.isFinite(value) || !when(value, numberOf)) return []
      // The amount of these two signals is a time, and the metric is a count.
      const figures = /_expired$|_exceed_count$/.test(name) ? { count: value } : { amount: value }
      const subject = signal === 'large-reply' ? largestNamespace(reading) : ''
      const parts = {
        ...figures,
        subject,
        period,
        line: shown.line,
        limit: limit === undefined ? NaN : numberOf(limit),
      }
      return [timeless(signal, source, shown.quote, parts)]
    }),
  )
  const release = apacheReleaseIn(reading.get('version')?.value ?? '') ?? undefined
  const values = [...REPORTED_KEYS.map((key) => [key, reading.get(key)?.value] as const), ['release', release] as const]
  const settings = values.flatMap(([key, value]) =>
    value === undefined ? [] : [{ key, value, source, atMs: NO_TIME }],
  )
  const isUnread = (name: string): boolean => !TEXTS.includes(name) && Number.isNaN(numberOf(name))
  const lacksLimit = (name: string): boolean =>
    name === 'open_file_descriptor_count' && isUnread('max_file_descriptor_count')
  // The maximum of no syncs says nothing about the disk.
  const isEmpty = (name: string): boolean => name === 'max_fsynctime' && numberOf('cnt_fsynctime') === 0
  const names = [...reading.keys()].filter((name) => !isUnread(name) && !lacksLimit(name) && !isEmpty(name))
  const unreadLines = [...reading].flatMap(([name, { quote, line }]) => (line > 0 && isUnread(name) ? quote : []))
  return { events, settings, names, unreadLines }
}

/** The top-level znode with the largest read; '' if the server does not tell. */
function largestNamespace(reading: MetricValues): string {
  const sizes = [...reading].flatMap(([name, { value }]) => {
    const znode = /^max_(.+)_read_per_namespace$/.exec(name)?.[1]
    return znode === undefined ? [] : [{ path: `/${znode}`, bytes: Number(value) }]
  })
  return sizes.sort((one, other) => other.bytes - one.bytes)[0]?.path ?? ''
}
