import { ByteReader, ByteWriter } from '../../../base/kernel/bytes.ts'
import type { Clock, Connection, Entropy, Timer } from '../../../base/kernel/ports.ts'
import { Prng } from '../../../base/kernel/prng.ts'
import { SlabArena } from '../../../base/kernel/slab-arena.ts'
import { sessionKey } from '../../../base/kernel/session-id.ts'
import type { LargeFrames } from '../../../protocol/wire/frame-reader.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { Outcome } from '../../tree/outcome.ts'
import type { LargeRequestSettings } from '../../../config/zoocfg/settings/throttle-settings.ts'
import { ClientConnection, type ConnectionOwner } from './client-connection.ts'
import { ConnectionThrottle } from './connection-throttle.ts'
import { LocalSessions } from './local-sessions.ts'
import { PathStatistics } from './path-statistics.ts'
import { PendingPool } from './pending-request.ts'
import type { TextCommand } from './text-command.ts'
import { RequestThrottle } from './request-throttle.ts'
import type { AttachedSession, ClientSide, Refusal, ReplicatedService } from '../replication/replicated-service.ts'
import type { ServerSettings } from '../settings.ts'
import type { AuditLog } from '../audit-log.ts'
import { ServerStatistics } from '../admin/server-statistics.ts'
import { ClientRefusals } from './client-refusals.ts'

interface ClientSessionsOptions {
  readonly service: ReplicatedService
  readonly settings: ServerSettings
  readonly clock: Clock
  readonly entropy: Entropy
  /** Receives one line for the log; absent: no log. */
  readonly onNote?: (note: string) => void
  /** Null or absent: no audit log. */
  readonly audit?: AuditLog | null
}

/** Answers the four letter word whose letters form this number; returns null if it is not a command. */
type WordAnswerer = (word: number, argument: Buffer, requester: ClientConnection | null) => string | null

/**
 * All client connections of one server. Passes each outcome to the connection that waits for it, and sends everything
 * that a connection wrote in one turn of the event loop with one write.
 */
export class ClientSessions implements ClientSide, ConnectionOwner {
  readonly service: ReplicatedService
  readonly settings: ServerSettings
  readonly statistics = new ServerStatistics()
  readonly pool: PendingPool
  readonly localSessions: LocalSessions
  readonly connectionThrottle: ConnectionThrottle
  readonly requestThrottle: RequestThrottle | null
  readonly largeFrames: LargeFrames | null
  readonly audit: AuditLog | null
  readonly pathStatistics: PathStatistics | null
  readonly refusals: ClientRefusals
  readonly reader = new ByteReader(Buffer.alloc(0))
  readonly arena = new SlabArena()
  readonly commandArena = new SlabArena()
  readonly scratch = new ByteWriter(1024)
  readonly fill: (bytes: Uint8Array) => void
  readonly #clock: Clock
  readonly #byNumber = new Map<number, ClientConnection>()
  /** Connections of this server's own gateway. They are excluded from counts and lists. */
  readonly #internal = new Set<ClientConnection>()
  /** Connections with a session, by session key; at most one per session. */
  readonly #bySession = new Map<number, ClientConnection>()
  /** Connections that wait for the answer to a sync or a handshake, by request number. */
  readonly #expecting = new Map<number, ClientConnection>()
  #lastNumber = 0
  #answerWord: WordAnswerer = () => null
  #timer: Timer | null = null
  #stallTimer: Timer | null = null
  // Work for the end of the turn or of the batch, whichever comes first.
  #filled: ClientConnection[] = []
  #wakeable: ClientConnection[] = []
  readonly #throttled = new Set<ClientConnection>()
  #isSettling = false
  #isStopped = false
  #willSettle = false
  readonly #settleAfterTurn = (): void => {
    this.#willSettle = false
    this.#settle()
  }

  constructor(options: ClientSessionsOptions) {
    this.service = options.service
    this.settings = options.settings
    this.#clock = options.clock
    this.audit = options.audit ?? null
    this.refusals = new ClientRefusals(
      this.statistics,
      () => options.clock.nowMs(),
      options.onNote ?? (() => undefined),
    )
    options.service.tree.watches.onFired = (type, count) => this.statistics.onWatchesFired(type, count)
    this.fill = (bytes) => options.entropy.fill(bytes)
    const { throttle, cluster } = options.settings
    const nowMs = options.clock.nowMs()
    this.pool = new PendingPool(throttle.largeRequests.thresholdBytes ?? Infinity)
    this.largeFrames = this.#makeLargeFrames(throttle.largeRequests)
    this.localSessions = new LocalSessions(cluster.tickTimeMs, nowMs)
    const seed = Buffer.alloc(6)
    this.fill(seed)
    this.connectionThrottle = new ConnectionThrottle(throttle.connections, new Prng(seed.readUIntBE(0, 6)), nowMs)
    const { pathStats } = options.settings.telemetry
    this.pathStatistics =
      pathStats === null
        ? null
        : new PathStatistics({
            settings: pathStats,
            clock: options.clock,
            prng: new Prng(seed.readUIntBE(0, 6)).fork('paths'),
            onNote: options.onNote ?? (() => undefined),
          })
    this.requestThrottle =
      throttle.requests.maxRequests === 0
        ? null
        : new RequestThrottle(throttle.requests, this.pool, this.statistics, () => this.#settleLater())
  }

  /** Sets the handler for four letter words. Without one, connections that send them are closed without an answer. */
  answerWordsWith(answerWord: WordAnswerer): void {
    this.#answerWord = answerWord
  }

  /** Starts to track idle connections and touched sessions. */
  start(): void {
    this.pathStatistics?.start()
    this.#tickLater()
  }

  #tickLater(): void {
    this.#timer = this.#clock.setTimer(this.settings.cluster.tickTimeMs / 2, () => {
      this.#onTick()
      this.#tickLater()
    })
  }

  /** Starts a timer that removes stale requests while any are throttled. */
  #watchThrottled(throttle: RequestThrottle): void {
    if (this.#stallTimer !== null || throttle.waitingCount === 0) return
    this.#stallTimer = this.#clock.setTimer(this.settings.throttle.requests.stallTimeMs, () => {
      this.#stallTimer = null
      throttle.onStalled()
      this.#settle()
    })
  }

  /** Stops the timers and closes all connections. */
  stop(): void {
    this.#timer?.cancel()
    this.#timer = null
    this.#stallTimer?.cancel()
    this.pathStatistics?.stop()
    this.#isStopped = true
    for (const connection of [...this.#byNumber.values()]) connection.end()
  }

  /**
   * Takes ownership of an accepted connection.
   *
   *
   * @param onGone called once, when the socket has closed
   */
  onConnection(connection: Connection, onGone: () => void): void {
    this.#lastNumber = (this.#lastNumber + 1) >>> 0
    this.statistics.counters.connectionRequests++
    this.#byNumber.set(this.#lastNumber, new ClientConnection(this, connection, this.#lastNumber, onGone))
  }

  /** Takes ownership of a connection that this server's gateway opened within the process. */
  onInternalConnection(connection: Connection): void {
    this.#lastNumber = (this.#lastNumber + 1) >>> 0
    const internal = new ClientConnection(this, connection, this.#lastNumber, () => undefined)
    this.#byNumber.set(this.#lastNumber, internal)
    this.#internal.add(internal)
  }

  /** Number of client connections, including those without a session. */
  get count(): number {
    return this.#byNumber.size - this.#internal.size
  }

  *connections(): IterableIterator<ClientConnection> {
    for (const connection of this.#byNumber.values()) if (!this.#internal.has(connection)) yield connection
  }

  // ClientSide: calls from the replicated service.

  onApplied(outcome: Outcome): void {
    if (outcome.type === OpCode.createSession && this.localSessions.size > 0) this.#onSessionKnown(outcome)
    if (outcome.origin === this.settings.id) this.#byNumber.get(outcome.connection)?.onOutcome(outcome)
    // The session is over for its connection too, whether it expired or another connection closed it.
    if (outcome.type === OpCode.closeSession) {
      this.#bySession.get(sessionKey(outcome.sessionHigh, outcome.sessionLow))?.end()
    }
  }

  onBatchEnd(): void {
    this.#settle()
  }

  onRefused(requestNumber: number, refusal: Refusal): void {
    for (const connection of this.#byNumber.values()) {
      if (connection.onRefused(requestNumber, refusal)) return
    }
  }

  onSynced(requestNumber: number): void {
    this.#expecting.get(requestNumber)?.onSynced(requestNumber)
  }

  onAttached(requestNumber: number, grant: number | null): void {
    this.#expecting.get(requestNumber)?.onAttached(grant)
  }

  onLeaderLost(): void {
    for (const connection of [...this.#byNumber.values()]) connection.onLeaderLost()
    this.requestThrottle?.forgetClosed()
  }

  onStopServing(): void {
    for (const connection of [...this.#byNumber.values()]) {
      // A connection without any request stays open: it may still send a four letter word.
      if (!connection.isOpening) connection.end()
    }
    this.requestThrottle?.forgetClosed()
  }

  attachedSessions(): AttachedSession[] {
    const sessions: AttachedSession[] = []
    for (const connection of this.#bySession.values()) {
      const session = connection.session
      if (session !== null) sessions.push(session)
    }
    return sessions
  }

  // ConnectionOwner: calls from connections.

  nowMs(): number {
    return this.#clock.nowMs()
  }

  answerWord({ number, argument }: TextCommand, requester: ClientConnection): string | null {
    return this.#answerWord(number, argument, requester)
  }

  expect(requestNumber: number, connection: ClientConnection): void {
    this.#expecting.set(requestNumber, connection)
  }

  forget(requestNumber: number): void {
    this.#expecting.delete(requestNumber)
  }

  onFilled(connection: ClientConnection): void {
    this.#filled.push(connection)
    this.#settleLater()
  }

  onWakeable(connection: ClientConnection): void {
    this.#wakeable.push(connection)
    this.#settleLater()
  }

  onThrottled(connection: ClientConnection): void {
    this.#throttled.add(connection)
  }

  onSession(connection: ClientConnection): void {
    const key = sessionKey(connection.sessionHigh, connection.sessionLow)
    this.#bySession.get(key)?.end()
    this.#bySession.set(key, connection)
  }

  onClosed(connection: ClientConnection): void {
    this.#byNumber.delete(connection.number)
    if (!this.#internal.delete(connection)) this.statistics.counters.connectionsDropped++
    this.#throttled.delete(connection)
    const key = sessionKey(connection.sessionHigh, connection.sessionLow)
    if (this.#bySession.get(key) === connection) this.#bySession.delete(key)
    if (this.#throttled.size > 0 || (this.requestThrottle?.waitingCount ?? 0) > 0) this.#settleLater()
  }

  /**
   * Removes a local session that was upgraded to a global one, even if the connection that requested the upgrade is
   * gone.
   */
  #onSessionKnown({ error, sessionHigh, sessionLow, connection }: Outcome): void {
    if (error !== WireError.ok || this.localSessions.get(sessionHigh, sessionLow) === null) return
    this.localSessions.remove(sessionHigh, sessionLow)
    const holder = this.#bySession.get(sessionKey(sessionHigh, sessionLow))
    // The leader attached the session to the connection that requested the upgrade. Any other connection must reconnect
    // to attach it.
    if (holder !== undefined && holder.number !== connection) holder.end()
  }

  onLargeRequest(connection: ClientConnection, sizeBytes: number): void {
    this.statistics.counters.largeRequests++
    this.refusals.onLargeRequest(connection.address, sizeBytes, this.settings.limits.juteMaxBufferBytes)
  }

  onTlsOnPlainPort(connection: ClientConnection): void {
    this.refusals.onTlsOnPlainPort(connection.address)
  }

  onSaslRefused(connection: ClientConnection, refusal: string, isClosed: boolean): void {
    this.refusals.onSaslRefused(connection.address, refusal, isClosed)
  }

  onUnauthenticated(connection: ClientConnection): void {
    this.refusals.onUnauthenticated(connection.address, this.settings.security.requiredSchemes)
  }

  #settleLater(): void {
    if (this.#willSettle || this.#isSettling) return
    this.#willSettle = true
    this.#clock.afterTurn(this.#settleAfterTurn)
  }

  /** Resumes connections that can continue, then sends everything that was written. */
  #settle(): void {
    this.#isSettling = true
    if (this.#throttled.size > 0 && this.pool.inUse <= this.settings.limits.globalOutstandingLimit) {
      this.#wakeable.push(...this.#throttled)
      this.#throttled.clear()
    }
    this.requestThrottle?.admit()
    // Waking a connection may make others wakeable; they are handled in the same loop.
    while (this.#wakeable.length > 0) {
      const wakeable = this.#wakeable
      this.#wakeable = []
      for (const connection of wakeable) connection.wake()
    }
    const filled = this.#filled
    this.#filled = []
    for (const connection of filled) connection.flush()
    this.#isSettling = false
    if (this.requestThrottle !== null && !this.#isStopped) this.#watchThrottled(this.requestThrottle)
    if (this.#filled.length > 0 || this.#wakeable.length > 0) this.#settleLater()
  }

  #onTick(): void {
    const nowMs = this.#clock.nowMs()
    for (const connection of [...this.#byNumber.values()]) {
      if (connection.hasSession) connection.endTouchRound()
      else if (connection.isOpening && nowMs - connection.openedMs > this.settings.limits.sessionlessTimeoutMs) {
        this.statistics.counters.sessionlessExpired++
        this.refusals.onSilent(connection.address, this.settings.limits.sessionlessTimeoutMs)
        connection.destroy()
      }
    }
    for (const { high, low } of this.localSessions.tick(nowMs)) this.#bySession.get(sessionKey(high, low))?.end()
  }

  #makeLargeFrames({ thresholdBytes, totalMaxBytes }: LargeRequestSettings): LargeFrames | null {
    if (thresholdBytes === null) return null
    return {
      above: thresholdBytes,
      mayRead: (length) => this.pool.largeBytes + length <= totalMaxBytes,
    }
  }
}
