import type { ClientRequest } from '../../protocol/client/client-request.ts'

/** Callback interface of a client session. */
export interface LoadClient {
  /** Calls `onReply` exactly once, and never before `submit` returns. */
  submit(request: ClientRequest): void
}

/** A session through which other requests can watch znodes. */
export interface WatchingSession {
  readonly client: LoadClient
  /** The reply is ignored. */
  readonly sync: ClientRequest
  /** Waits for the next watch event on the path; one at a time. */
  watch(path: string, onNotified: (nowMs: number) => void): void
  unwatch(path: string): void
}
