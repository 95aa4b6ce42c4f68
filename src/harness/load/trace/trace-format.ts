/**
 * The trace of a workload: JSON Lines, one object for each znode at the start and for each request, ordered by time.
 * docs/reference/profiles.md describes the fields.
 */
import type { OperationKind } from '../../../plan/model/plan.ts'

export const TRACE_FORMAT = 'zktune-trace'
/** Files with a higher version have changes that older readers would misunderstand. New fields do not need one. */
export const TRACE_VERSION = 2
/** The last line, from version 2 on. */
export const TRACE_END = { end: true } as const

/** A recording leaves out what exceeds them, and a reader refuses it. */
export const TRACE_LIMITS = {
  lineBytes: 16 * 2 ** 20,
  /** The limit for one request. Above any value of jute.maxbuffer that is in use. */
  valueBytes: 64 * 2 ** 20,
  pathLength: 2 ** 20,
  pathDepth: 1_000,
} as const

/** The operations that a trace can repeat. The names are those of workloads. */
export const TRACED_KINDS = [
  'get',
  'exists',
  'children',
  'sync',
  'set',
  'create',
  'ephemeral',
  'sequential',
  'delete',
  'multi',
  'connect',
  'close',
] as const satisfies readonly OperationKind[]

export type TracedKind = (typeof TRACED_KINDS)[number]

/** The first line. It is written last, so an interrupted recording has zeros. */
export interface TraceHeader {
  readonly format: typeof TRACE_FORMAT
  readonly version: number
  /** Time of the first request: ISO 8601, UTC; null: there are no requests. */
  readonly from: string | null
  readonly seconds: number
  readonly requests: number
  readonly sessions: number
  /** Number of znodes at the start. */
  readonly znodes: number
  readonly names: 'made-up' | 'kept'
  /** The entries of a workload profile that resembles the trace; null: there are no requests. */
  readonly workload: Readonly<Record<string, string | number>> | null
}

/** A znode that exists before the first request. A later line for the same znode replaces an earlier one. */
interface TracedZnode {
  readonly znode: string
  /** Size of its value; absent: 0. */
  readonly bytes?: number
  /** The owner of an ephemeral znode. */
  readonly session?: number
}

export interface TracedRequest {
  /** Milliseconds since the first request. */
  readonly at: number
  /** Counted from 0. A session without `connect` exists before the first request. */
  readonly session: number
  readonly op: TracedKind
  /** For `sequential`: with the number that the server appended. Absent for multi, connect and close. */
  readonly path?: string
  /** Size of the value that was written, or read. */
  readonly bytes?: number
  /** The read also set a watch. */
  readonly watch?: true
  /** A sequential znode that is ephemeral, too. */
  readonly ephemeral?: true
  /** The answer was this error. */
  readonly error?: string
  readonly parts?: readonly TracedPart[]
}

/** An operation of a multi. */
export interface TracedPart extends Pick<TracedRequest, 'bytes' | 'ephemeral'> {
  readonly op: Extract<TracedKind, 'set' | 'create' | 'ephemeral' | 'sequential' | 'delete'> | 'check'
  readonly path: string
}

export type TraceLine = TracedZnode | TracedRequest

export function isZnode(line: TraceLine): line is TracedZnode {
  return 'znode' in line
}
