import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import type { Timer } from '../../../base/kernel/ports.ts'
import type { Prng } from '../../../base/kernel/prng.ts'
import type { Acl } from '../../../protocol/wire/acl.ts'
import type { OperationKind } from '../../../plan/model/plan.ts'

/** Client methods that recipes use. */
export type RecipeClient = Pick<
  ZooKeeperClient,
  'create' | 'delete' | 'exists' | 'getData' | 'getChildren' | 'connected' | 'reconnect' | 'sessionId' | 'state'
>

/** A session for recipes. When it expires, another client replaces it, so do not keep a reference to the client. */
export interface RecipeSession {
  readonly client: RecipeClient
}

/** A session that belongs to a single recipe. */
export interface OwnSession extends RecipeSession {
  close(): Promise<void>
}

/** Environment of a recipe. */
export interface RecipeWorld {
  /** An existing znode, the parent of all znodes of the recipe. */
  readonly root: string
  /** Unique within the run. */
  readonly name: string
  readonly acl: readonly Acl[]
  /** Sessions of the generator, at least one. The first is the session that requested the recipe. */
  readonly sessions: readonly RecipeSession[]
  readonly openSession: () => OwnSession
  readonly prng: Prng
  /** Monotonic milliseconds, with a fraction. */
  readonly nowMs: () => number
  readonly setTimer: (delayMs: number, onFire: () => void) => Timer
}

/** Counts an event within a round separately. */
export type CountPart = (kind: OperationKind, error: number, sinceMs: number) => void

/**
 * An operation that involves several sessions and is repeated in rounds. Only `play` is measured, from the due time
 * until the promise resolves. After a rejection, the recipe is closed and a new one replaces it.
 */
export interface Recipe {
  /** Prepares everything for the first round. */
  prepare(): Promise<void>
  play(count: CountPart): Promise<void>
  /** Restores the state before the round, so that the next one can start. */
  restore(): Promise<void>
  /** Releases resources without waiting for replies, and closes the recipe's own sessions. Never rejects. */
  close(): Promise<void>
}

/** The sessions of the generator in turn, so several parties can share one. */
export function partiesOf({ sessions }: RecipeWorld, count: number): readonly RecipeSession[] {
  return Array.from({ length: count }, (_, index) => sessions[index % sessions.length] as RecipeSession)
}
