/** cAdvisor's metrics in a history. They come from another job, and share only the pod with those of a server. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import { anyValue, selectorText } from '../../../config/production/history-input.ts'
import type {
  ObservedLatency,
  Throttling,
  TimedBreakdown,
} from '../../../config/production/latency/observed-latency.ts'
import { CADVISOR_COUNTS, serverContainerOf } from '../../inputs/cpu-stat.ts'
import { throttlingOf } from '../latency/added-evidence.ts'
import { metricOf, type Labels, type Series } from './series.ts'
import { podOf } from './server-labels.ts'

/** Null: the servers are no pods. */
export function throttlingSelector(servers: readonly Labels[]): string | null {
  const pods = servers.flatMap((labels) => podOf(labels) ?? [])
  if (pods.length === 0) return null
  return selectorText([anyValue('__name__', Object.keys(CADVISOR_COUNTS)), anyValue('pod', pods)])
}

export function throttlingSeries(all: readonly Series[], servers: readonly Labels[]): readonly Series[] {
  const isOf = (server: Labels, labels: Labels): boolean =>
    podOf(server) === serverContainerOf(labels) &&
    (server['namespace'] ?? server['kubernetes_namespace'] ?? labels['namespace']) === labels['namespace'] &&
    (server['cluster'] ?? labels['cluster']) === (labels['cluster'] ?? server['cluster'])
  return all.filter(({ labels }) => metricOf(labels) in CADVISOR_COUNTS && servers.some((each) => isOf(each, labels)))
}

export function withThrottling(latency: ObservedLatency, series: readonly Series[]): ObservedLatency {
  const { slowest } = latency
  return {
    ...latency,
    throttling: throttlingIn(latency, series),
    slowest: slowest && { ...slowest, throttling: throttlingIn(slowest, series) },
  }
}

function throttlingIn({ period }: TimedBreakdown, series: readonly Series[]): readonly Throttling[] {
  const endMs = Date.parse(period.end ?? '')
  const startMs = endMs - 1_000 * (period.seconds ?? 0)
  const stats = groupsOf(series, ({ labels }) => podOf(labels) ?? '').map((own) => {
    const increase = (metric: keyof typeof CADVISOR_COUNTS): number =>
      own.reduce((sum, each) => sum + (metricOf(each.labels) === metric ? increaseIn(each, startMs, endMs) : 0), 0)
    const pod = podOf(own[0].labels) ?? ''
    return {
      file: pod,
      container: pod,
      namespace: '',
      periods: increase('container_cpu_cfs_periods_total'),
      throttledPeriods: increase('container_cpu_cfs_throttled_periods_total'),
      throttledMs: 1_000 * increase('container_cpu_cfs_throttled_seconds_total') || null,
    }
  })
  // An increase is the second of two readings that start at 0.
  return throttlingOf(
    stats.flatMap((stat) =>
      stat.periods > 0 ? [{ ...stat, periods: 0, throttledPeriods: 0, throttledMs: 0 }, stat] : [],
    ),
    [],
  )
}

/** Over the steps that overlap the period. */
function increaseIn({ timesMs, values }: Series, startMs: number, endMs: number): number {
  return values.reduce((sum, value, at) => {
    const overlaps = (timesMs[at] ?? 0) > startMs && (timesMs[at - 1] ?? Infinity) < endMs
    return overlaps ? sum + Math.max(0, value - (values[at - 1] ?? 0)) : sum
  }, 0)
}
