import { loadavg } from 'node:os'
import { DAY_SECONDS, quantile, sum } from './numbers.ts'
import type { Site } from './site.ts'
import { Traffic } from './tap.ts'
import { logged } from './transaction-log.ts'

export const WARM_UP_MS = 20_000
export const WINDOW_MS = 30_000

/** Log bytes are those of one server; the other figures are those of the ensemble. */
export interface Load {
  readonly seconds: number
  /** Without pings. A multi and a new session are one request each. */
  readonly requestsPerSecond: number
  readonly requestsByOpcode: Readonly<Record<number, number>>
  readonly transactionsPerSecond: number
  readonly logBytesPerDay: number
  readonly sentBytesPerSecond: number
  readonly notificationsPerSecond: number
  readonly cpuUsPerRequest: number
  /** The part of the JIT compilers in `cpuUsPerRequest`. */
  readonly compilerUsPerRequest: number
  readonly latencyMs: Readonly<Record<'all' | 'read' | 'write', { readonly p50: number; readonly p99: number }>>
  /** The load average of the machine at the end. */
  readonly machineLoad: number
}

/** Measures the load of the servers for as long as `period` takes. */
export async function loadDuring(site: Site, period: () => Promise<unknown>): Promise<Load> {
  const cpu = (part: 'allUs' | 'compilerUs'): number => sum(site.running.map((server) => server.cpu()[part]))
  const before = { allUs: cpu('allUs'), compilerUs: cpu('compilerUs'), atMs: Date.now() }
  const traffic = (site.tap.traffic = new Traffic())
  await period()
  site.tap.traffic = new Traffic()
  const after = { allUs: cpu('allUs'), compilerUs: cpu('compilerUs'), atMs: Date.now() }
  const seconds = (after.atMs - before.atMs) / 1_000
  const log = await logged(site.running[0]?.dataFolder ?? '', before.atMs, after.atMs)
  const requests = sum(Object.values(traffic.requests)) + traffic.newSessions
  const percentiles = (ms: readonly number[]) => ({ p50: quantile(ms, 0.5), p99: quantile(ms, 0.99) })
  return {
    seconds,
    requestsPerSecond: requests / seconds,
    requestsByOpcode: traffic.requests,
    transactionsPerSecond: log.count / seconds,
    logBytesPerDay: (log.bytes / seconds) * DAY_SECONDS,
    sentBytesPerSecond: traffic.sentBytes / seconds,
    notificationsPerSecond: traffic.notifications / seconds,
    cpuUsPerRequest: (after.allUs - before.allUs) / requests,
    compilerUsPerRequest: (after.compilerUs - before.compilerUs) / requests,
    latencyMs: {
      all: percentiles([...traffic.readsMs, ...traffic.writesMs]),
      read: percentiles(traffic.readsMs),
      write: percentiles(traffic.writesMs),
    },
    machineLoad: loadavg()[0] ?? NaN,
  }
}

/** The largest one. The collections run one after the other, so a quorum always answers. */
export async function liveHeapBytes(site: Site): Promise<number> {
  let largest = 0
  for (const server of site.running) largest = Math.max(largest, await server.liveHeapBytes())
  return largest
}
