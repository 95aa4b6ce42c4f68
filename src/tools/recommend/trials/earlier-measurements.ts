/** The measurements that releases up to 0.11.0 took after a search. Saved results have them, and their report shows them. */
import type { Measured } from './saved-measurements.ts'
import type { TreeSize } from '../facts/tree-size.ts'

/** Measured by releases before 0.8.0, once each. `targetPrices` has the paired price. */
interface SecurityPrice {
  /** `clients`: TLS with certificates on both sides; `servers`: the same between the servers. */
  readonly protection: 'clients' | 'servers'
  /** Throughput with it, divided by that without it. */
  readonly throughputRatio: number
  /** The same for the CPU time of all servers for each operation; null: not reported. */
  readonly cpuRatio: number | null
}

/** The load that an ensemble sustained with some servers lost. */
interface CarriedLoad {
  readonly lost: number
  /** The latency limit that was met; null: the load was the maximum throughput. */
  readonly slo: string | null
  /** Null when no tested rate met the limit. */
  readonly opsPerSecond: number | null
  readonly writesPerSecond: number | null
  /** Null with a limit or with too few samples. */
  readonly p99Ms: number | null
}

/** The throughput at one number of requests in flight. */
interface LoadPoint {
  readonly concurrency: number
  readonly opsPerSecond: number
  readonly p99Ms: number | null
}

/** One restart of a follower under light writes. */
interface RestartedServer {
  readonly server: number
  readonly lost: 'nothing' | 'data'
  readonly awayMs: number
  readonly missedWrites: number
  readonly startMs: number
  readonly syncMs: number
}

export interface EarlierMeasurements {
  readonly recovery: Measured<{ readonly tree: TreeSize; readonly returns: readonly RestartedServer[] }>
  readonly losses: Measured<readonly CarriedLoad[]>
  readonly knee: Measured<{ readonly points: readonly LoadPoint[] }>
  readonly security?: Measured<readonly SecurityPrice[]>
}
