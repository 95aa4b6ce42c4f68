import { OpCode } from '../../protocol/wire/op-code.ts'
import type { TracedPart } from '../../harness/load/trace/trace-format.ts'

/**
 * The kind of a request, for a workload. `ephemeral` and `sequential` are creations; a znode that is both counts
 * as `sequential`. Only recorded traffic has reads, from `get` to `sync`.
 */
export type TransactionKind =
  | 'get'
  | 'exists'
  | 'children'
  | 'sync'
  | 'open-session'
  | 'close-session'
  | 'create'
  | 'ephemeral'
  | 'sequential'
  | 'delete'
  | 'set'
  | 'multi'
  | 'failed'
  | 'other'

/** Reads the types that both logs write in the same way. @returns null for other types */
export function eventOf(type: number): TransactionKind | null {
  if (type === OpCode.createSession) return 'open-session'
  if (type === OpCode.closeSession) return 'close-session'
  return type === OpCode.error ? 'failed' : null
}

/** One request, or one write of a transaction log. The reader reuses the object. */
export class Transaction {
  kind: TransactionKind = 'other'
  /** Wall clock of the leader, in milliseconds since 1970. */
  timeMs = 0
  /** Differs between sessions, apart from rare collisions. */
  session = 0
  /** Hash of the path; 0 for a multi and for sessions. */
  pathHash = 0
  pathBytes = 0
  /** Size of the written value; -1 when there is none. */
  valueBytes = -1
  /** Operations of a multi. */
  readonly changes: Pick<Transaction, 'kind' | 'valueBytes' | 'pathHash' | 'pathBytes' | 'isEphemeral'>[] = []
  /** The timeout of a new session; 0: unknown. */
  timeoutMs = 0
  /** A creation: the znode is ephemeral. It may be sequential, too. */
  isEphemeral = false
  /** A read that also sets a watch. */
  setsWatch = false
  /** Empty for a multi and for sessions, and unless paths are kept. */
  path = ''
  /** Operations of a multi; only if paths are kept. */
  parts: TracedPart[] = []
  /** Whether `path` and `parts` are needed. */
  readonly keepsPaths: boolean

  constructor(keepsPaths = false) {
    this.keepsPaths = keepsPaths
  }

  reset(timeMs: number, session: number): this {
    this.kind = 'other'
    this.timeMs = timeMs
    this.session = session
    this.pathHash = 0
    this.pathBytes = 0
    this.valueBytes = -1
    this.changes.length = 0
    this.timeoutMs = 0
    this.isEphemeral = false
    this.setsWatch = false
    this.path = ''
    if (this.parts.length > 0) this.parts = []
    return this
  }

  takePath(bytes: Buffer, start: number, end: number): void {
    this.pathHash = hashOf(bytes, start, end)
    this.pathBytes = end - start
    if (this.keepsPaths) this.path = bytes.toString('utf8', start, end)
  }

  /** Adds an operation of a multi. */
  takePart({ kind, path, pathHash, pathBytes, valueBytes, isEphemeral }: Transaction): void {
    this.changes.push({ kind, valueBytes, pathHash, pathBytes, isEphemeral })
    if (!this.keepsPaths) return
    const bytes = valueBytes < 0 ? {} : { bytes: valueBytes }
    const ephemeral = kind === 'sequential' && isEphemeral ? { ephemeral: true as const } : {}
    this.parts.push({ op: isPartKind(kind) ? kind : 'check', path, ...bytes, ...ephemeral })
  }
}

function isPartKind(kind: TransactionKind): kind is Exclude<TracedPart['op'], 'check'> {
  return ['set', 'create', 'ephemeral', 'sequential', 'delete'].includes(kind)
}

/** @returns the FNV-1a hash of these bytes, an unsigned 32-bit number */
export function hashOf(bytes: Uint8Array, start: number, end: number): number {
  let hash = 0x811c9dc5
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ (bytes[at] as number), 0x01000193)
  return hash >>> 0
}

/** The lower half identifies a session of one server; the upper one has the id of the server in its highest byte. */
export function sessionNumber(high: number, low: number): number {
  return (high & 0x1f_ffff) * 2 ** 32 + (low >>> 0)
}

/** @returns the session that owns an ephemeral znode; 0 for others. Owners of znodes with a time to live begin with 0xff. */
export function ownerNumber(high: number, low: number): number {
  return high >>> 24 === 0xff ? 0 : sessionNumber(high, low)
}
