import type { RequestFrame } from './sequence.ts'

/** One event on a connection, in the order in which the client saw it. */
export type Entry = {
  /** `a2` is the second connection of session a. `audit` reads the tree. */
  readonly connection: string
  /** The current step. A watch event may arrive one or more steps after the change. */
  readonly step: number
} & (
  | { readonly kind: 'sent'; readonly text: string }
  | { readonly kind: 'handshake'; readonly payload: Buffer }
  | { readonly kind: 'reply'; readonly frame: RequestFrame; readonly payload: Buffer }
  /** Events with the same `group` may arrive in any order. Null: the order is fixed. */
  | { readonly kind: 'event'; readonly payload: Buffer; readonly group: number | null }
  /** A state other than received bytes: closed, not connected, no answer. */
  | { readonly kind: 'note'; readonly text: string }
)

/** Everything that one target answered during a sequence. */
export interface Transcript {
  /** Path of the sequence's subtree. */
  readonly root: string
  readonly entries: readonly Entry[]
  /** Session names by session id. */
  readonly sessions: ReadonlyMap<bigint, string>
  /** The zxid at which the subtree was created. */
  readonly rootZxid: bigint
}
