import type { Timer } from '../../../base/kernel/ports.ts'
import type { Watched } from '../../../plan/workload/load/split-mix.ts'
import type { OperationKind } from '../../../plan/model/plan.ts'
import type { ClientRequest } from '../../../protocol/client/client-request.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { WatchingSession } from '../watching-session.ts'
import type { DetailedRequests } from './detailed-requests.ts'

/** A watcher reads without a notification after this time, because a new connection has lost its watch. */
const NOTIFIED_MAX_MS = 1_000

export interface FollowingWorld {
  readonly requests: DetailedRequests
  readonly nowMs: () => number
  readonly setTimer: (delayMs: number, onFire: () => void) => Timer
  /** The kind of the next read of a watched value. */
  readonly nextRead: () => 'get' | 'exists'
}

export interface RoundHooks {
  readonly onPart: (kind: OperationKind, error: number, nowMs: number, sinceMs: number) => void
  /** @param error of the last request that failed; 0 without failures */
  readonly onOver: (error: number) => void
}

/** A znode whose watchers read it again after each notification, as caches and service registries do. */
export interface FollowedZnode {
  readonly on: Watched
  readonly path: string
  readonly watchers: readonly WatchingSession[]
  /** The child that single writes create and delete in turn; null while it does not exist. */
  madePath: string | null
  /** False after a failed request, because watches may be missing. */
  isWatched: boolean
}

/** The notifications of one write, and the reads that follow. Create it before the write is sent. */
export class Round {
  readonly #world: FollowingWorld
  readonly #znode: FollowedZnode
  readonly #hooks: RoundHooks
  readonly #setsWatches: boolean
  /** The watchers that have not sent their read. */
  readonly #waiting: Set<WatchingSession>
  #readingCount = 0
  #writtenMs: number | null = null
  #deadline: Timer | null = null
  #error: number = WireError.ok

  /** @param setsWatches false: another round has the znode, so the reads follow the reply to the write */
  constructor(world: FollowingWorld, znode: FollowedZnode, setsWatches: boolean, hooks: RoundHooks) {
    this.#world = world
    this.#znode = znode
    this.#hooks = hooks
    this.#setsWatches = setsWatches
    this.#waiting = new Set(znode.watchers)
    if (!setsWatches) return
    const sentMs = world.nowMs()
    for (const watcher of znode.watchers) {
      watcher.watch(znode.path, (nowMs) => {
        hooks.onPart('watch', WireError.ok, nowMs, this.#writtenMs ?? nowMs)
        hooks.onPart('notification', WireError.ok, nowMs, sentMs)
        this.#read(watcher)
      })
    }
  }

  onWritten(error: number): void {
    this.#writtenMs = this.#world.nowMs()
    if (error !== WireError.ok) {
      this.#error = error
      for (const watcher of this.#waiting) this.#stopWaiting(watcher)
    } else if (!this.#setsWatches || !this.#znode.isWatched) {
      this.#readAll()
    } else if (this.#waiting.size > 0) {
      this.#deadline = this.#world.setTimer(NOTIFIED_MAX_MS, () => this.#readAll())
    }
    this.#endIfDone()
  }

  #readAll(): void {
    for (const watcher of this.#waiting) this.#read(watcher)
  }

  #read(watcher: WatchingSession): void {
    const { nowMs, nextRead, requests } = this.#world
    const kind = this.#znode.on === 'list' ? 'children' : nextRead()
    const sentMs = nowMs()
    this.#stopWaiting(watcher)
    this.#readingCount++
    watcher.client.submit(
      readOf(requests, { kind, path: this.#znode.path, watch: this.#setsWatches }, (error) => {
        this.#readingCount--
        if (error !== WireError.ok) this.#error = error
        this.#hooks.onPart(kind, error, nowMs(), sentMs)
        this.#endIfDone()
      }),
    )
  }

  #stopWaiting(watcher: WatchingSession): void {
    this.#waiting.delete(watcher)
    if (this.#setsWatches) watcher.unwatch(this.#znode.path)
  }

  #endIfDone(): void {
    if (this.#writtenMs === null || this.#waiting.size > 0 || this.#readingCount > 0) return
    this.#deadline?.cancel()
    if (this.#setsWatches) this.#znode.isWatched = this.#error === WireError.ok
    this.#hooks.onOver(this.#error)
  }
}

export function readOf(
  requests: DetailedRequests,
  {
    kind,
    path,
    watch,
  }: { readonly kind: 'get' | 'exists' | 'children'; readonly path: string; readonly watch: boolean },
  onReply: (error: number) => void,
): ClientRequest {
  const ofValue = kind === 'get' ? OpCode.getData : OpCode.exists
  const type = kind === 'children' ? requests.listType : ofValue
  return { type, writeTo: (out) => requests.writeRead(out, path, watch), onReply }
}
