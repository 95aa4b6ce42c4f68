/**
 * Two weeks of three servers, in the names of Apache's Prometheus provider. They have 100 writes and 600 reads a second, and four
 * times as many in one hour. The leader is down for ten minutes, and Prometheus for three hours.
 */
const DAY = 86_400
export const MIB = 2 ** 20

export interface Written {
  readonly metric: Readonly<Record<string, string>>
  readonly values: [seconds: number, value: string][]
}

interface Options {
  /** In seconds since 1970. */
  readonly end?: number
  readonly days?: number
  readonly step?: number
  readonly labels?: Readonly<Record<string, string>>
  readonly znodesAt?: (day: number) => number
}

const PEAK = 12.5 * DAY
const CRASH = 13.2 * DAY
const RETURN = CRASH + 600
const GAP = 13.5 * DAY + 70
/** Server 3 has a sync of 3 s, and a full collection of 0.9 s that leaves 200 MiB. */
const STALL = 13.8 * DAY + 10

function writesUntil(time: number): number {
  return 100 * time + 300 * Math.min(3_600, Math.max(0, time - PEAK))
}

function metricsOf(id: number, time: number, znodes: number): Readonly<Record<string, number>> {
  const isAfter = time >= CRASH
  const start = id === 1 && isAfter ? RETURN : -DAY
  const elected = isAfter ? Math.max(start, CRASH) : start
  const writes = writesUntil(time) - writesUntil(start)
  const stalls = id === 3 && time >= STALL ? 1 : 0
  return {
    znode_count: znodes,
    approximate_data_size: 500 * znodes,
    watch_count: 1_000,
    num_alive_connections: 3,
    quorum_size: 3,
    ...(id === (isAfter ? 2 : 1) ? { synced_followers: 2, learners: 2 } : {}),
    uptime: 1_000 * (time - elected),
    looking_count: isAfter && id !== 1 ? 2 : 1,
    packets_received: Math.round((7 / 3) * (writesUntil(time) - writesUntil(elected))),
    sync_processor_request_queued: writes,
    readlatency_count: 2 * writes,
    readlatency_sum: writes,
    fsynctime_count: writes,
    fsynctime_sum: 2 * writes + 2_998 * stalls,
    'jvm_memory_bytes_max|area|heap': (time < 13 * DAY ? 512 : 1_024) * MIB,
    'jvm_gc_collection_seconds_count|gc|G1 Old Generation': stalls,
    'jvm_gc_collection_seconds_sum|gc|G1 Old Generation': 0.9 * stalls,
    'jvm_memory_pool_bytes_used|pool|G1 Old Gen': (stalls === 1 ? 200 : 450) * MIB,
  }
}

/** @returns the last `days` of the two weeks. They end on 2026-03-15 by default. */
export function knownHistory(options: Options = {}): readonly Written[] {
  const { end = Date.UTC(2026, 2, 15) / 1_000, days = 14, step = 1_800, labels = {} } = options
  const { znodesAt = (day) => 100_000 + 10_000 * day } = options
  const all = new Map<string, Written>()
  for (let time = (14 - days) * DAY; time <= 14 * DAY; time += step) {
    if (time > GAP && time < GAP + 3 * 3_600) continue
    for (const id of time >= CRASH && time < RETURN ? [2, 3] : [1, 2, 3]) {
      for (const [key, value] of Object.entries(metricsOf(id, time, Math.round(znodesAt(time / DAY))))) {
        const series = all.get(id + key) ?? { metric: labelsOf(id, key, labels), values: [] }
        series.values.push([end - 14 * DAY + time, String(value)])
        all.set(id + key, series)
      }
    }
  }
  return [...all.values()]
}

function labelsOf(id: number, key: string, labels: Written['metric']): Written['metric'] {
  const [name = '', label, value = ''] = key.split('|')
  const instance = `${labels['instance'] ?? 'zk'}${id}:7000`
  return { __name__: name, job: 'zookeeper', ...labels, instance, ...(label === undefined ? {} : { [label]: value }) }
}

export function answerText(result: readonly Written[]): string {
  return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } })
}
