import type { DataTree } from '../../tree/data-tree.ts'
import type { Outcome } from '../../tree/outcome.ts'

export type ServerMode = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only'

/** Which clients a server accepts: all, only read-only ones, or none. Read-only clients get local sessions. */
export type ClientAccess = 'all' | 'read-only' | 'none'

/** A session as known by the server that has its connection; reported to a new leader. */
export interface AttachedSession {
  readonly high: number
  readonly low: number
  readonly timeoutMs: number
  /** This server's number for the connection. */
  readonly connection: number
  /** Assigned by the leader. Among all connections that claim a session, the one with the highest grant owns it. */
  readonly grant: number
}

export interface AttachRequest {
  readonly requestNumber: number
  readonly sessionHigh: number
  readonly sessionLow: number
  readonly password: Uint8Array
  /** Within the limits of the server that sends the request. */
  readonly timeoutMs: number
  readonly connection: number
}

/** The replicated part of a server, as used by its client connections. */
export interface ReplicatedService {
  readonly tree: DataTree
  /** True for a leader that has applied its opening command, and for a follower that has caught up with its leader. */
  readonly isServing: boolean
  /** May differ from `isServing`: `none` for a leader that accepts no clients, `read-only` in read-only mode. */
  readonly clientAccess: ClientAccess
  readonly mode: ServerMode
  /**
   * No reply may leave after this time, in monotonic milliseconds, because another server may lead by then. It passes
   * only if this process was paused, or while a leader has no quorum.
   */
  readonly freshUntilMs: number
  /** Returns a new request number, unique also across restarts of this server. */
  nextRequestNumber(): number
  /**
   * Replicates a command of one of this server's connections. The outcome arrives at `ClientSide.onApplied`, or a
   * rejection at `onRefused`, always after this call has returned. The service takes ownership of the buffer.
   */
  submit(command: Buffer): void
  /**
   * Starts a quorum round. `ClientSide.onSynced` follows once this server has applied everything that was chosen before
   * this call.
   */
  sync(requestNumber: number): void
  /** Asks the leader to make a connection the owner of an existing session; answered by `ClientSide.onAttached`. */
  attach(request: AttachRequest): void
  /** Reports client activity in a session; the leader learns of it with the next report. */
  touch(sessionHigh: number, sessionLow: number): void
}

/**
 * Why a write was rejected before it was proposed. `moved`: another connection owns the session, so this one closes
 * without a reply. `closing`: the session is being closed (SESSIONEXPIRED).
 */
export type Refusal = 'moved' | 'closing'

/** Calls from the replicated service to the client connections. They never occur during a call to ReplicatedService. */
export interface ClientSide {
  /** Called for each applied command, in slot order. `outcome` is reused: encode the reply before returning. */
  onApplied(outcome: Outcome): void
  /** Called once after each batch of other calls: send the pending output. */
  onBatchEnd(): void
  onRefused(requestNumber: number, refusal: Refusal): void
  onSynced(requestNumber: number): void
  /** @param grant null if the session is unknown or closing, or the password is wrong */
  onAttached(requestNumber: number, grant: number | null): void
  /** The leader or the link to it is lost. Connections with a write, sync or attach in progress must close. */
  onLeaderLost(): void
  /** This server has stopped serving: every client connection closes. */
  onStopServing(): void
  /** All sessions with a connection to this server, for a new leader. */
  attachedSessions(): AttachedSession[]
}
