import { durationText } from '../../../base/kernel/duration-text.ts'
import { FIX_LABEL } from '../../../base/kernel/errors.ts'
import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { Answer } from '../../paxos/message.ts'
import type { QuorumSystem } from '../../paxos/quorum.ts'
import type { Replica } from '../../paxos/replica.ts'
import type { LinkFailure } from '../peers/link-failures.ts'
import type { ServerSettings } from '../settings.ts'
import { waitingReason, type SeenVoter, type VoterState } from './waiting-reason.ts'

const LOOK_EVERY_MS = 1_000
/** Most starts and elections are over by then. */
const FIRST_REPORT_MS = 3_000
/** The pause doubles while the reason stays the same. */
const PAUSE_MIN_MS = 5_000
const PAUSE_MAX_MS = 60_000
/** A server without a leader asks several times a second. */
const ANSWER_VALID_MS = 2_000

interface WaitingWatchOptions {
  readonly settings: ServerSettings
  readonly quorum: QuorumSystem
  readonly clock: Clock
  readonly replica: Pick<Replica, 'isVoting' | 'log'>
  /** Path of this server's file `initialize`. */
  readonly flagPath: string
  /** The leader of this server's role; null for none. */
  readonly leader: () => number | null
  readonly isRefused: (peer: number) => boolean
  /** See `LinkFailures.of`. */
  readonly failureOf: (peer: number | null) => LinkFailure | null
  readonly onWaiting: (text: string) => void
}

/** Runs while a server does not serve, and reports the reason at intervals. */
export class WaitingWatch {
  readonly #options: WaitingWatchOptions
  /** The last answer of each connected peer; null before the first. */
  readonly #peers = new Map<number, { readonly answer: Answer; readonly atMs: number } | null>()
  #heartbeat: { readonly from: number; readonly atMs: number } | null = null
  #timer: Timer | null = null
  #sinceMs = 0
  #last: { readonly what: string; readonly atMs: number; readonly pauseMs: number } | null = null

  constructor(options: WaitingWatchOptions) {
    this.#options = options
  }

  start(): void {
    this.stop()
    this.#sinceMs = this.#options.clock.nowMs()
    this.#last = null
    this.#lookLater()
  }

  stop(): void {
    this.#timer?.cancel()
  }

  onPeerUp(peer: number): void {
    this.#peers.set(peer, null)
  }

  onPeerDown(peer: number): void {
    this.#peers.delete(peer)
    if (this.#heartbeat?.from === peer) this.#heartbeat = null
  }

  onAnswer(from: number, answer: Answer): void {
    this.#peers.set(from, { answer, atMs: this.#options.clock.nowMs() })
  }

  onHeartbeat(from: number): void {
    this.#heartbeat = { from, atMs: this.#options.clock.nowMs() }
  }

  #lookLater(): void {
    this.#timer = this.#options.clock.setTimer(LOOK_EVERY_MS, () => {
      this.#lookLater()
      this.#reportIfDue()
    })
  }

  #reportIfDue(): void {
    const { settings, quorum, clock, flagPath, failureOf, onWaiting } = this.#options
    const nowMs = clock.nowMs()
    const last = this.#last
    if (nowMs < (last === null ? this.#sinceMs + FIRST_REPORT_MS : last.atMs + PAUSE_MIN_MS)) return
    const heard = this.#heartbeat
    const isHeard = heard !== null && nowMs - heard.atMs < Math.max(ANSWER_VALID_MS, settings.cluster.tickTimeMs)
    const leader = this.#options.leader() ?? (isHeard ? heard.from : null)
    // With a leader, this server asks nobody.
    const voters = quorum.voters.map((id) => this.#seen(id, leader === null ? nowMs - ANSWER_VALID_MS : null))
    const unnamedRefusal = failureOf(null)?.reason ?? null
    const { what, mend } = waitingReason({ self: settings.id, leader, quorum, voters, flagPath, unnamedRefusal })
    const isSame = last?.what === what
    if (isSame && nowMs < last.atMs + last.pauseMs) return
    this.#last = { what, atMs: nowMs, pauseMs: isSame ? Math.min(2 * last.pauseMs, PAUSE_MAX_MS) : PAUSE_MIN_MS }
    const waitedMs = Math.round((nowMs - this.#sinceMs) / 1_000) * 1_000
    onWaiting(`still not serving after ${durationText(waitedMs)}: ${what}. ${FIX_LABEL} ${mend}`)
  }

  /** @param answeredSinceMs an earlier answer does not count; null: a link is enough */
  #seen(id: number, answeredSinceMs: number | null): SeenVoter {
    const { settings, replica, isRefused, failureOf } = this.#options
    const { host = '', peerPort: port = 0 } = settings.members.find((member) => member.id === id) ?? {}
    const seen = (state: VoterState, hasData = false, hearsLeader = false): SeenVoter => {
      const address = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
      return { id, address, state, hasData, hearsLeader, failure: failureOf(id) }
    }
    if (id === settings.id) return seen(stateOf(replica.isVoting, replica.log.end), replica.log.end > 0)
    const last = this.#peers.get(id)
    if (last === undefined) return seen(isRefused(id) ? 'refused' : 'absent')
    if (answeredSinceMs === null) return seen('voting')
    if (last === null || last.atMs < answeredSinceMs) return seen('absent')
    const { isVoting, lastSlot, hearsLeader } = last.answer
    return seen(stateOf(isVoting, lastSlot), lastSlot > 0, hearsLeader)
  }
}

function stateOf(isVoting: boolean, lastSlot: number): VoterState {
  if (isVoting) return 'voting'
  return lastSlot > 0 ? 'incomplete' : 'empty'
}
