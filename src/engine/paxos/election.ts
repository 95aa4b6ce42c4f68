import type { Prng } from '../../base/kernel/prng.ts'
import type { Ballot, ReplicaId } from './ballot.ts'
import { NO_BALLOT } from './ballot.ts'
import type { Slot } from './entry.ts'
import { comparePromises } from './candidacy.ts'
import type { Answer } from './message.ts'
import type { QuorumSystem, VoterSet } from './quorum.ts'
import { bitOf } from './quorum.ts'

/**
 * Attempts in which a candidate defers to a better one. After that it proceeds, because the better one may be stuck.
 */
const DEFERRING_ATTEMPTS = 2
/**
 * The same for a candidate without a log, which also waits for voters that have not answered. One of them may have the
 * only copy of the data.
 */
const DEFERRING_ATTEMPTS_WITHOUT_LOG = 10

/** The time for one ballot, in retry intervals. */
const BALLOT_RETRIES = 4
/** After this many ballots without a leader, each further one gets twice the time of the last. */
const QUICK_BALLOTS = 3
/** After this many attempts, each late answer doubles the time for the next ones. */
const QUICK_ATTEMPTS = 4

interface ElectionTimes {
  readonly retryTicks: number
  /** The longest time for one ballot. */
  readonly patienceTicks: number
}

interface LogPosition {
  readonly promised: Ballot
  readonly logBallot: Ballot
  readonly lastSlot: Slot
}

/**
 * Decides when to ask the other voters and whether their answers allow a new ballot. Asking does not raise a ballot, so
 * it disturbs no leader.
 */
export class Election {
  readonly #self: ReplicaId
  readonly #quorum: QuorumSystem
  readonly #prng: Prng
  readonly #retryTicks: number
  readonly #patienceTicks: number
  readonly #answers = new Map<ReplicaId, Answer>()
  #attempt = 0
  #failedAttempts = 0
  /** The ballots that this replica has promised since it last had a leader. */
  #ballotCount = 0
  #lastBallot = NO_BALLOT
  /** The least time for the answers to one attempt. They wait for a sync, and for the network. */
  #answerTicks: number
  /** The first attempt with that time. */
  #firstSlowAttempt = 0
  /** Ticks until the next attempt; null when none is planned. */
  #ticksLeft: number | null = null

  constructor(self: ReplicaId, quorum: QuorumSystem, prng: Prng, { retryTicks, patienceTicks }: ElectionTimes) {
    this.#self = self
    this.#quorum = quorum
    this.#prng = prng
    this.#retryTicks = retryTicks
    this.#patienceTicks = patienceTicks
    this.#answerTicks = retryTicks
  }

  get attempt(): number {
    return this.#attempt
  }

  /** How long a ballot may make no progress. It needs several syncs in a row, so a fixed time would be too short for a slow disk. */
  get ballotTicks(): number {
    const ticks = BALLOT_RETRIES * this.#retryTicks
    const doubled = ticks * 2 ** (this.#ballotCount - QUICK_BALLOTS)
    return Math.max(ticks, Math.min(doubled, this.#patienceTicks))
  }

  countBallot(ballot: Ballot): void {
    if (ballot !== this.#lastBallot) this.#ballotCount++
    this.#lastBallot = ballot
  }

  /** No leader is known: plan an attempt soon. */
  startSoon(): void {
    this.#failedAttempts = 0
    this.#ticksLeft = this.#prng.below(2)
  }

  /** Another replica leads or is about to lead: wait `ticks` before asking again. */
  waitFor(ticks: number): void {
    this.#ticksLeft = ticks + this.#prng.below(this.#retryTicks)
  }

  stop(): void {
    this.#ticksLeft = null
    this.#failedAttempts = 0
    this.#ballotCount = 0
    this.#answerTicks = this.#retryTicks
    this.#answers.clear()
  }

  /** @returns true when it is time to ask all other voters */
  tick(): boolean {
    if (this.#ticksLeft === null) return false
    this.#ticksLeft--
    if (this.#ticksLeft >= 0) return false
    if (this.#attempt > 0) this.#failedAttempts++
    this.#attempt++
    this.#answers.clear()
    this.#ticksLeft = this.#answerTicks + this.#prng.below(this.#retryTicks)
    return true
  }

  /** @returns false when the answer belongs to an earlier attempt */
  onAnswer(from: ReplicaId, answer: Answer): boolean {
    if (answer.attempt !== this.#attempt) {
      if (this.#failedAttempts >= QUICK_ATTEMPTS && answer.attempt >= this.#firstSlowAttempt) this.#slowDown()
      return false
    }
    this.#answers.set(from, answer)
    return true
  }

  #slowDown(): void {
    this.#answerTicks = Math.max(this.#retryTicks, Math.min(2 * this.#answerTicks, this.#patienceTicks))
    this.#firstSlowAttempt = this.#attempt + 1
  }

  /** Whether every other voter has reported an empty state. */
  areAllOthersEmpty(): boolean {
    return this.#quorum.voters.every((id) => id === this.#self || this.#answers.get(id)?.isEmpty === true)
  }

  /** Voters that reported the loss of their disk. */
  lostVoters(): ReplicaId[] {
    return [...this.#answers].filter(([, answer]) => !answer.isVoting).map(([id]) => id)
  }

  /** True when a quorum for each phase hears no leader, and no voter that answered is a better candidate. */
  canPrepare(own: LogPosition): boolean {
    let willing = bitOf(this.#quorum, this.#self)
    let withoutDisk: VoterSet = 0
    let isBetterThere = false
    for (const [id, answer] of this.#answers) {
      if (answer.hearsLeader) continue
      if (!answer.isVoting) {
        withoutDisk |= bitOf(this.#quorum, id)
        continue
      }
      willing |= bitOf(this.#quorum, id)
      const order = comparePromises(answer, own)
      if (bitOf(this.#quorum, id) !== 0 && (order > 0 || (order === 0 && id > this.#self))) isBetterThere = true
    }
    // When every voter is reachable, those that lost their disks can accept in the new ballot (docs/contributing/decisions.md).
    const isEverybodyHere = (willing | withoutDisk) === 2 ** this.#quorum.voters.length - 1
    const accepting = isEverybodyHere ? willing | withoutDisk : willing
    if (!this.#quorum.isPhase1(willing) || !this.#quorum.isPhase2(accepting)) return false
    if (own.logBallot === NO_BALLOT) {
      return (isEverybodyHere && !isBetterThere) || this.#failedAttempts >= DEFERRING_ATTEMPTS_WITHOUT_LOG
    }
    return !isBetterThere || this.#failedAttempts >= DEFERRING_ATTEMPTS
  }
}
