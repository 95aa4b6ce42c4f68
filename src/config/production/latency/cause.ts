/** The causes of slow requests. These types are also part of the JSON documents. */
import type { LoadSource } from '../client-load.ts'
import type { ServerName, Stage } from './breakdown.ts'
import type { ObservedLatency } from './observed-latency.ts'

/** A value in the user's files. */
export interface PlacedValue {
  readonly key: string
  readonly value: number
  readonly file: string
  readonly line: number | null
}

/** The values that can delay requests. Null: not set, or unknown. */
export interface DelayingValues {
  readonly flushDelay: PlacedValue | null
  readonly maxBatchSize: PlacedValue | null
  readonly maxRequests: PlacedValue | null
  readonly snapCount: PlacedValue | null
  /** The mean number of writes between two snapshots. Absent unless `snapCount` is set. */
  readonly writesPerSnapshot?: number
  /** In cores. */
  readonly cpuLimit: PlacedValue | null
}

/** A cause that the inputs neither show nor rule out. */
export type Suspect = 'cpu-limit' | 'gc-pauses' | 'busy-machine' | 'network' | 'slow-disk' | 'snapshots' | 'load'

/** Present if the load is a suspect. */
export interface Load {
  readonly writesPerSecond: number
  readonly readsPerSecond: number
}

export type CauseFacts =
  /** `isUneven`: a few syncs take much longer than the mean. */
  | { readonly kind: 'slow-disk'; readonly syncMs: number; readonly isUneven?: true }
  /** Without a setting, the log batches its writes, and no input has the line. */
  | { readonly kind: 'flush-delay'; readonly setting: PlacedValue | null }
  /** `leader`: it is far from the majority. `learners`: only these servers are far from it. */
  | { readonly kind: 'network'; readonly far: 'leader' | 'learners'; readonly roundTripMs: number }
  | { readonly kind: 'request-limit'; readonly setting: PlacedValue }
  /** At least one of the two fields is known. */
  | { readonly kind: 'cpu-limit'; readonly limit: PlacedValue | null; readonly throttledShare: number | null }
  | {
      readonly kind: 'gc-pauses'
      readonly pausedShare: number
      readonly longestMs: number
      readonly collector?: string
    }
  /** `share`: the part of the time in which a server writes them. */
  | { readonly kind: 'snapshots'; readonly share: number; readonly setting: PlacedValue | null }
  | { readonly kind: 'debug-log'; readonly linesPerSecond: number }
  | { readonly kind: 'busy-server'; readonly share: number; readonly shareOf: 'requests' | 'connections' }
  | { readonly kind: 'costly-reads'; readonly readWorkMs: number }
  /** The queue is long at times, or all the time. */
  | { readonly kind: 'bursts' | 'overload'; readonly queuedRequests: number }
  /** `stalls`: threads do not get to run. `unexplained`: no evidence covers this time. */
  | { readonly kind: 'stalls' | 'unexplained'; readonly load?: Load }

export type LatencyCause = CauseFacts & {
  /** The field of the breakdown that it delays most. */
  readonly request: 'write' | 'read' | 'request'
  /** Its part of the mean time of that request: the most that a remedy can save in the counters. */
  readonly ms: number
  /** The stage with most of that time; null: it slows all stages. */
  readonly stage: Stage | null
  readonly servers: readonly ServerName[]
  /** Other causes that would give the same counters. */
  readonly suspects: readonly Suspect[]
  readonly source?: LoadSource
}

/** A rare event that can explain the slowest requests. */
export interface TailEvent {
  readonly kind: 'pause' | 'sync' | 'snapshot'
  readonly longestMs: number
  readonly file: string
}

export type LatencyVerdict =
  /** The first of `causes` is the main one. */
  | { readonly kind: 'slow' }
  /** The first of `causes` has only suspects. */
  | { readonly kind: 'slow-cause-unknown' }
  /** The slow periods have a small part of all waited time. */
  | { readonly kind: 'slow-at-times' }
  /** The means since the start show no cause, and say nothing about the present. */
  | { readonly kind: 'only-since-start' }
  | { readonly kind: 'too-few-requests' }
  /** Enough recent requests were fast. */
  | { readonly kind: 'not-slow' }

export interface ExplainedLatency extends ObservedLatency {
  /** Absent in a saved result of an earlier release. */
  readonly verdict?: LatencyVerdict
  /** The one for which all clients together have waited longest comes first. */
  readonly causes: readonly LatencyCause[]
  /** The causes in `slowest`. */
  readonly slowestCauses: readonly LatencyCause[]
  /** The causes in `sinceStart`. */
  readonly sinceStartCauses?: readonly LatencyCause[]
  readonly tail: readonly TailEvent[]
}

export function isUnknownCause({ kind }: Pick<LatencyCause, 'kind'>): boolean {
  return kind === 'stalls' || kind === 'unexplained'
}

export function hasSlowRequests(latency: ExplainedLatency | null | undefined): boolean {
  return (latency?.causes.length ?? 0) > 0 || latency?.verdict?.kind === 'slow-at-times'
}
