/** Why a server refused an operation on a znode. */
export type Refusal = 'no-node' | 'node-exists' | 'bad-version'

export type OperationOutcome =
  /** `version`: of the data after a write, or as it was read; null after a delete, or when a read found no znode. */
  | { readonly kind: 'done'; readonly version: number | null }
  | { readonly kind: 'refused'; readonly why: Refusal }
  /** The client got no answer: the operation took effect at some time after its start, or never. */
  | { readonly kind: 'unknown' }

/** One operation on one znode, as its client saw it. */
export interface ZnodeOperation {
  readonly session: number
  readonly kind: 'create' | 'set' | 'delete' | 'read'
  /** Written or read; unique for each write, so that a read tells which write it saw. Null: none. */
  readonly value: string | null
  /** The data version that a set or delete requires; null: any. */
  readonly ifVersion: number | null
  readonly outcome: OperationOutcome
  /** On one monotonic clock for all sessions, in milliseconds. */
  readonly startMs: number
  /** Ignored when the outcome is unknown. */
  readonly endMs: number
}
