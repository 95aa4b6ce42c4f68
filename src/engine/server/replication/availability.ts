import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { Summary } from '../admin/summary.ts'
import type { ServerClusterSettings } from '../settings.ts'
import type { ClientAccess } from './replicated-service.ts'

/**
 * Minimum time without a leader before read-only mode starts; most elections are over by then. Same value as in Apache.
 */
const READ_ONLY_AFTER_MS = 2_000

interface AvailabilityOptions {
  readonly settings: Pick<
    ServerClusterSettings,
    'tickTimeMs' | 'syncLimitTicks' | 'leaderServes' | 'isReadOnlyModeEnabled'
  >
  readonly clock: Clock
  /** Durations of leader elections; `unavailableTime` has the periods in which this server did not serve. */
  readonly electionTime: Summary
  readonly unavailableTime: Summary
  readonly onServing: (isServing: boolean) => void
  /** The connected clients must be disconnected, because different ones will be served. */
  readonly disconnectClients: () => void
}

/**
 * Decides which clients a server accepts. A server that follows or leads accepts all clients, except that a leader
 * accepts none if `leaderServes` is off. Without a leader it accepts none. If read-only mode is enabled, it accepts
 * read-only clients after a while.
 */
export class Availability {
  readonly #options: AvailabilityOptions
  #isServing = false
  #isLeading = false
  #isReadOnly = false
  #lookingSinceMs: number | null
  #idleSinceMs: number | null
  #timer: Timer | null = null
  /** When clients that stayed connected without a leader are disconnected; null: no such clients. */
  #graceEndsMs: number | null = null

  constructor(options: AvailabilityOptions) {
    this.#options = options
    this.#lookingSinceMs = this.#idleSinceMs = options.clock.nowMs()
  }

  /** True if this server leads or follows and has applied everything that was chosen when it started to do so. */
  get isServing(): boolean {
    return this.#isServing
  }

  get clientAccess(): ClientAccess {
    if (this.#isReadOnly) return 'read-only'
    return this.#isServing && this.#takesClients ? 'all' : 'none'
  }

  start(): void {
    this.#serveReadersLater()
  }

  /** @returns whether a leader was known until now */
  onLooking(): boolean {
    const { clock, settings } = this.#options
    this.#setServing(false)
    this.#graceEndsMs ??= clock.nowMs() + settings.syncLimitTicks * settings.tickTimeMs
    if (this.#lookingSinceMs !== null) return false
    this.#lookingSinceMs = clock.nowMs()
    this.#serveReadersLater()
    return true
  }

  onLeaderFound(isLeading: boolean): void {
    const { clock, electionTime } = this.#options
    this.#isLeading = isLeading
    this.#graceEndsMs = null
    this.#timer?.cancel()
    if (this.#lookingSinceMs !== null) electionTime.add(clock.nowMs() - this.#lookingSinceMs)
    this.#lookingSinceMs = null
    const wasReadOnly = this.#isReadOnly
    this.#isReadOnly = false
    if (wasReadOnly || !this.#takesClients) this.#options.disconnectClients()
  }

  onTurnEnd(): void {
    if (this.#graceEndsMs !== null && this.#options.clock.nowMs() >= this.#graceEndsMs) this.#dismiss()
  }

  onCaughtUp(): void {
    this.#setServing(true)
  }

  stop(): void {
    this.#timer?.cancel()
    this.#isReadOnly = false
    this.#setServing(false)
  }

  get #takesClients(): boolean {
    return !this.#isLeading || this.#options.settings.leaderServes
  }

  #setServing(isServing: boolean): void {
    const { clock, unavailableTime, onServing } = this.#options
    if (this.#isServing === isServing) return
    this.#isServing = isServing
    if (!isServing) this.#idleSinceMs = clock.nowMs()
    else if (this.#idleSinceMs !== null) {
      unavailableTime.add(clock.nowMs() - this.#idleSinceMs)
      this.#idleSinceMs = null
    }
    onServing(isServing)
  }

  #serveReadersLater(): void {
    const { settings, clock } = this.#options
    if (!settings.isReadOnlyModeEnabled) return
    this.#timer?.cancel()
    this.#timer = clock.setTimer(Math.max(READ_ONLY_AFTER_MS, settings.tickTimeMs), () => {
      // Waiting clients must reconnect; those that accept read-only mode get it then.
      this.#dismiss()
      this.#isReadOnly = true
    })
  }

  #dismiss(): void {
    this.#graceEndsMs = null
    this.#options.disconnectClients()
  }
}
