import { unreachable } from '../../base/kernel/assert.ts'
import type { Prng } from '../../base/kernel/prng.ts'
import type { Acceptor } from './acceptor.ts'
import type { Ballot, ReplicaId } from './ballot.ts'
import { ballotOf, ballotText, proposerOf, roundAfter, roundOf } from './ballot.ts'
import type { Recovery } from './candidacy.ts'
import { Candidacy } from './candidacy.ts'
import type { Effects } from './effects.ts'
import { Election } from './election.ts'
import type { Slot } from './entry.ts'
import { NO_SLOT, slotOf } from './entry.ts'
import type { EntryLog } from './entry-log.ts'
import { Leadership } from './leadership.ts'
import type { CatchUp } from './leadership.ts'
import type { Learner } from './learner.ts'
import type { Accept, Answer, Fetch, Heartbeat, Install, Message, PromiseMade } from './message.ts'
import type { QuorumSystem } from './quorum.ts'
import { bitOf } from './quorum.ts'

/** A hint of the chosen slot is written every so many slots, together with other records. */
const CHOSEN_HINT_SLOTS = 1024
const FETCHED_BYTES_MAX = 1024 * 1024

export type Input =
  /** Sent at regular intervals. The time is monotonic, in milliseconds. */
  | { readonly kind: 'tick'; readonly nowMs: number }
  | { readonly kind: 'message'; readonly from: ReplicaId; readonly message: Message }
  | { readonly kind: 'connected'; readonly peer: ReplicaId }
  | { readonly kind: 'disconnected'; readonly peer: ReplicaId }
  | { readonly kind: 'propose'; readonly payload: Uint8Array }
  /** A leader starts a further epoch in its ballot. */
  | { readonly kind: 'open'; readonly payload: Uint8Array }
  | { readonly kind: 'sync'; readonly token: number }
  /** An operator lets a voter that lacks data vote. Writes that it had acknowledged may be lost. */
  | { readonly kind: 'initialize' }
  /** A snapshot of the state through `slot` came from a peer and is on disk. */
  | { readonly kind: 'snapshotInstalled'; readonly slot: Slot }
  /** The requested snapshot will not arrive. */
  | { readonly kind: 'snapshotFailed' }

interface ReplicaOptions {
  readonly self: ReplicaId
  /** All members, including this replica and observers. */
  readonly members: readonly ReplicaId[]
  readonly quorum: QuorumSystem
  readonly acceptor: Acceptor
  readonly learner: Learner
  /** For the jitter of elections and for ballots. Must differ after each start. */
  readonly prng: Prng
  readonly heartbeatTicks: number
  /** Time without messages after which a follower looks for a new leader, and a leader without a quorum steps down. */
  readonly patienceTicks: number
  /** Time limit for a peer to take over this leader's log, including a snapshot. */
  readonly joinTicks: number
  /** Default: no limit on learners, and no snapshot when the log has the entries. */
  readonly catchUp?: CatchUp
  /** Ticks between two attempts to become leader, before jitter, which can double them. */
  readonly retryTicks: number
  /** Returns the content of this replica's opening entry in a slot. Default: empty. */
  readonly openingIn?: (slot: Slot) => Uint8Array
}

const CATCH_UP: CatchUp = { learnersMax: Infinity, forcesSnapshots: false }

type Role =
  | { readonly state: 'looking' }
  | { readonly state: 'preparing'; readonly candidacy: Candidacy }
  | { readonly state: 'following'; readonly leader: ReplicaId; readonly ballot: Ballot }
  | { readonly state: 'leading'; readonly leadership: Leadership }

/**
 * One replica of Sequence Paxos. It passes inputs to its acceptor, its learner and its current role. It is
 * deterministic: the same inputs give the same effects on every machine.
 */
export class Replica {
  readonly #self: ReplicaId
  readonly #options: ReplicaOptions
  readonly #quorum: QuorumSystem
  readonly #acceptor: Acceptor
  readonly #learner: Learner
  readonly #election: Election
  #role: Role = { state: 'looking' }
  #nowMs = 0
  /** The last ballot in which this replica followed, with the slot of its opening command. */
  #joined: { readonly ballot: Ballot; readonly openingSlot: Slot } | null = null
  /** Ticks since the last message from the current leader. */
  #ticksSinceLeader = 0
  /** The highest round in any message. */
  #roundSeen: number
  #hintedSlot: Slot
  /**
   * The sender of the last answered prepare. After installing a snapshot, this replica reports its new position to it.
   */
  #preparedBy: { readonly from: ReplicaId; readonly ballot: Ballot } | null = null
  /** Voters that reported a lost disk before this ballot started. Phase 1 of this ballot did not count them. */
  readonly #lostDisks = new Set<ReplicaId>()

  constructor(options: ReplicaOptions) {
    this.#self = options.self
    this.#options = options
    this.#quorum = options.quorum
    this.#acceptor = options.acceptor
    this.#learner = options.learner
    this.#election = new Election(options.self, options.quorum, options.prng, options)
    this.#roundSeen = roundOf(options.acceptor.promised)
    this.#hintedSlot = options.learner.chosenIn(options.acceptor.log)
    this.#election.startSoon()
  }

  get log(): EntryLog {
    return this.#acceptor.log
  }

  get state(): Role['state'] {
    return this.#role.state
  }

  /** The ballot in which this replica leads or follows; otherwise the ballot that it has promised. */
  get ballot(): Ballot {
    if (this.#role.state === 'leading') return this.#role.leadership.ballot
    if (this.#role.state === 'following') return this.#role.ballot
    return this.#acceptor.promised
  }

  /**
   * Start time of this leader's latest round that a phase-2 quorum answered: proof that it led then. 0 unless leading.
   */
  get provenMs(): number {
    return this.#role.state === 'leading' ? this.#role.leadership.provenMs : 0
  }

  /** On a leader: the peers that have its log on disk and receive new entries. Empty otherwise. */
  get syncedPeers(): readonly ReplicaId[] {
    return this.#role.state === 'leading' ? this.#role.leadership.syncedPeers : []
  }

  /** See `Leadership.joiningFrom`. */
  get joiningFrom(): Slot | null {
    return this.#role.state === 'leading' ? this.#role.leadership.joiningFrom : null
  }

  /** The last slot that may be applied: known to be chosen, and in the log. */
  get chosenSlot(): Slot {
    return this.#learner.chosenIn(this.#acceptor.log)
  }

  /** Each new segment of the log on disk must begin with this ballot. */
  get promised(): Ballot {
    return this.#acceptor.promised
  }

  get logBallot(): Ballot {
    return this.#acceptor.logBallot
  }

  get isVoting(): boolean {
    return this.#acceptor.isVoting
  }

  /** Removes entries that are applied and that peers should not need any more. */
  trim(slot: Slot): void {
    this.#acceptor.log.trimTo(slot)
  }

  step(input: Input, out: Effects): void {
    switch (input.kind) {
      case 'tick':
        return this.#onTick(input.nowMs, out)
      case 'message':
        return this.#onMessage(input.from, input.message, out)
      case 'connected':
        return this.#onConnected(input.peer, out)
      case 'disconnected':
        return this.#onDisconnected(input.peer, out)
      case 'propose':
        if (this.#role.state === 'leading') this.#role.leadership.propose(input.payload, out)
        return
      case 'open':
        if (this.#role.state === 'leading') this.#role.leadership.open(input.payload, out)
        return
      case 'initialize':
        if (this.#acceptor.isVoting) return
        this.#acceptor.startVoting(out)
        return this.#election.startSoon()
      case 'sync':
        if (this.#role.state === 'leading') this.#role.leadership.sync(input.token)
        return
      case 'snapshotInstalled':
        return this.#onSnapshotInstalled(input.slot, out)
      case 'snapshotFailed':
        if (this.#role.state === 'preparing') this.#startLooking('the snapshot did not arrive', out)
        return
      default:
        unreachable(input, 'Replica.step')
    }
  }

  /** Call it once after the inputs of a turn. It combines their acknowledgements and messages. */
  endTurn(out: Effects): void {
    const role = this.#role
    if (role.state === 'leading') role.leadership.flush(out)
    else if (role.state === 'following') this.#acceptor.flushAck(role.leader, out)
    if (out.persist.length > 0 && this.chosenSlot >= this.#hintedSlot + CHOSEN_HINT_SLOTS) {
      this.#hintedSlot = this.chosenSlot
      out.persist.push({ kind: 'chosen', slot: this.#hintedSlot })
    }
  }

  #onMessage(from: ReplicaId, message: Message, out: Effects): void {
    switch (message.kind) {
      case 'ask':
        return this.#onAsk(from, message.attempt, out)
      case 'answer':
        return this.#onAnswer(from, message, out)
      case 'prepare':
        return this.#onPrepare(from, message.ballot, out)
      case 'promise':
        return this.#onPromise(from, message, out)
      case 'reject':
        return this.#onReject(message.promised, out)
      case 'fetch':
        return this.#onFetch(from, message, out)
      case 'fetched':
        if (this.#role.state === 'preparing') {
          this.#onRecovered(this.#role.candidacy.onFetched(from, message, out), out)
        }
        return
      case 'install':
        return this.#onInstall(from, message, out)
      case 'accept':
        return this.#onAccept(from, message, out)
      case 'accepted':
        return this.#onAccepted(from, message.ballot, message.slot)
      case 'gap':
        if (this.#role.state === 'leading') this.#role.leadership.onGap(from, message.ballot, message.lastSlot)
        return
      case 'chosen':
        this.#onLeaderMessage(from, message.ballot, message.slot, out)
        this.#learner.onChosen(message.ballot, message.slot, this.#acceptor.logBallot)
        return
      case 'heartbeat':
        return this.#onHeartbeat(from, message, out)
      case 'heartbeatAck':
        if (this.#role.state === 'leading') {
          this.#role.leadership.onHeartbeatAck(from, message.ballot, message.round, message.slot)
        }
        return
      default:
        unreachable(message, 'Replica.onMessage')
    }
  }

  // Leader election

  #onTick(nowMs: number, out: Effects): void {
    const role = this.#role
    this.#nowMs = nowMs
    if (role.state === 'leading') {
      const reason = role.leadership.tick(nowMs, out)
      if (reason !== null) this.#startLooking(reason, out)
      return
    }
    if (role.state === 'following') {
      this.#ticksSinceLeader++
      if (this.#ticksSinceLeader > this.#options.patienceTicks) this.#startLooking('the leader is silent', out)
      return
    }
    if (role.state === 'preparing') {
      role.candidacy.tick()
      if (role.candidacy.ticksIdle > this.#election.ballotTicks)
        this.#startLooking('its attempt to become leader made no progress', out)
      return
    }
    if (this.#election.tick()) this.#ask(out)
  }

  #isVoter(): boolean {
    return bitOf(this.#quorum, this.#self) !== 0
  }

  /**
   * Replicas without a vote ask too. The leader then notices that they lost it, and a connection that is dead only on
   * this side breaks.
   */
  #ask(out: Effects): void {
    for (const to of this.#quorum.voters) {
      if (to !== this.#self) out.sendNow.push({ to, message: { kind: 'ask', attempt: this.#election.attempt } })
    }
    this.#prepareIfReady(out)
  }

  #onAsk(from: ReplicaId, attempt: number, out: Effects): void {
    const hearsLeader =
      this.#role.state === 'leading' || (this.#role.state === 'following' && this.#role.leader !== from)
    out.send.push({
      to: from,
      message: {
        kind: 'answer',
        attempt,
        hearsLeader,
        isVoting: this.#acceptor.isVoting,
        isEmpty: this.#acceptor.isEmpty,
        promised: this.#acceptor.promised,
        logBallot: this.#acceptor.logBallot,
        lastSlot: this.#acceptor.log.end,
      },
    })
    if (this.#role.state === 'leading') this.#role.leadership.onAsked(from, out)
  }

  #onAnswer(from: ReplicaId, answer: Answer, out: Effects): void {
    this.#roundSeen = Math.max(this.#roundSeen, roundOf(answer.promised))
    if (!this.#isVoter() || this.#role.state !== 'looking' || !this.#election.onAnswer(from, answer)) return
    if (!this.#acceptor.isVoting && this.#acceptor.isEmpty && this.#election.areAllOthersEmpty()) {
      this.#acceptor.startVoting(out)
    }
    this.#prepareIfReady(out)
  }

  #prepareIfReady(out: Effects): void {
    const { promised, logBallot, log, isVoting } = this.#acceptor
    if (!this.#isVoter() || !isVoting || !this.#election.canPrepare({ promised, logBallot, lastSlot: log.end })) return
    for (const lost of this.#election.lostVoters()) this.#lostDisks.add(lost)
    this.#prepare(out)
  }

  /** Puts this replica's own promise on disk before it sends the ballot, so that no ballot is ever used twice. */
  #prepare(out: Effects): void {
    this.#roundSeen = roundAfter(this.#roundSeen, this.#options.prng)
    const ballot = ballotOf(this.#roundSeen, this.#self)
    this.#role = {
      state: 'preparing',
      candidacy: new Candidacy(ballot, this.#self, this.#quorum, this.#acceptor),
    }
    this.#election.countBallot(ballot)
    this.#acceptor.promise(ballot, out)
    for (const to of this.#options.members) {
      if (to !== this.#self) out.send.push({ to, message: { kind: 'prepare', ballot } })
    }
    out.send.push({ to: this.#self, message: this.#promiseOf(ballot) })
  }

  #startLooking(reason: string, out: Effects): void {
    if (this.#role.state !== 'looking') out.events.push({ kind: 'looking', reason })
    this.#role = { state: 'looking' }
    this.#election.startSoon()
  }

  #onConnected(peer: ReplicaId, out: Effects): void {
    const role = this.#role
    if (role.state === 'leading') role.leadership.onConnected(peer, out)
    else if (role.state === 'preparing') {
      out.send.push({ to: peer, message: { kind: 'prepare', ballot: role.candidacy.ballot } })
    } else if (role.state === 'looking' && this.#election.attempt > 0) {
      out.sendNow.push({ to: peer, message: { kind: 'ask', attempt: this.#election.attempt } })
    }
  }

  #onDisconnected(peer: ReplicaId, out: Effects): void {
    const role = this.#role
    if (role.state === 'following' && role.leader === peer)
      this.#startLooking('the connection to the leader closed', out)
    if (role.state === 'preparing' && role.candidacy.dependsOn(peer))
      this.#startLooking('the log cannot be recovered', out)
  }

  // Phase 1

  #onPrepare(from: ReplicaId, ballot: Ballot, out: Effects): void {
    this.#roundSeen = Math.max(this.#roundSeen, roundOf(ballot))
    if (!this.#acceptor.promise(ballot, out)) {
      out.send.push({ to: from, message: { kind: 'reject', promised: this.#acceptor.promised } })
      return
    }
    // A higher ballot ends this replica's role in a lower one.
    const isOwnRoleOver =
      this.#role.state === 'looking' ||
      (this.#role.state === 'following' ? this.#role.ballot < ballot : this.#ballotOfRole() < ballot)
    if (isOwnRoleOver && this.#role.state !== 'looking')
      this.#startLooking(`replica ${from} prepares ${ballotText(ballot)}`, out)
    if (this.#role.state === 'looking') {
      this.#election.countBallot(ballot)
      this.#election.waitFor(this.#election.ballotTicks)
    }
    // A voter without its disk promises nothing. A prepare of an older leader may therefore arrive after that of a
    // newer one.
    if (this.#preparedBy === null || ballot >= this.#preparedBy.ballot) this.#preparedBy = { from, ballot }
    out.send.push({ to: from, message: this.#promiseOf(ballot) })
  }

  #ballotOfRole(): Ballot {
    return this.#role.state === 'preparing' ? this.#role.candidacy.ballot : this.ballot
  }

  #promiseOf(ballot: Ballot): PromiseMade {
    const { isVoting, logBallot, log } = this.#acceptor
    return {
      kind: 'promise',
      ballot,
      isVoting,
      logBallot,
      startSlot: log.start,
      lastSlot: log.end,
      chosenSlot: this.chosenSlot,
    }
  }

  #onPromise(from: ReplicaId, promise: PromiseMade, out: Effects): void {
    const role = this.#role
    if (role.state !== 'preparing' && role.state !== 'leading') return
    if (promise.ballot !== this.#ballotOfRole()) return
    if (!promise.isVoting && !this.#lostDisks.has(from)) {
      // The voter may have promised a higher ballot than this one and forgotten it. A new ballot is safe, because its
      // phase 1 intersects every quorum that could have counted that promise.
      this.#lostDisks.add(from)
      if (role.state === 'leading') out.events.push({ kind: 'looking', reason: `replica ${from} lost its disk` })
      this.#prepare(out)
      return
    }
    if (promise.isVoting) this.#lostDisks.delete(from)
    if (role.state === 'leading') role.leadership.onPromise(from, promise, out)
    else this.#onRecovered(role.candidacy.onPromise(from, promise, this.chosenSlot, out), out)
  }

  #onReject(promised: Ballot, out: Effects): void {
    this.#roundSeen = Math.max(this.#roundSeen, roundOf(promised))
    const role = this.#role
    if (role.state !== 'preparing' && role.state !== 'leading') return
    if (promised <= this.#ballotOfRole()) return
    if (role.state === 'preparing') return this.#startLooking('a higher ballot is promised', out)
    // An acceptor bound to a higher ballot cannot accept in this one, so the leader prepares a ballot above it.
    out.events.push({ kind: 'looking', reason: `a voter promised the higher ballot ${ballotText(promised)}` })
    this.#prepare(out)
  }

  #onFetch(from: ReplicaId, { ballot, after }: Fetch, out: Effects): void {
    if (this.#acceptor.promised !== ballot || this.#acceptor.logBallot === ballot) return
    const { log } = this.#acceptor
    if (after < log.start || after > log.end) {
      out.send.push({ to: from, message: this.#promiseOf(ballot) })
      return
    }
    const entries = log.slice(after, FETCHED_BYTES_MAX)
    out.send.push({ to: from, message: { kind: 'fetched', ballot, after, entries, lastSlot: log.end } })
  }

  #onRecovered(recovery: Recovery | null, out: Effects): void {
    if (recovery === null || this.#role.state !== 'preparing') return
    const { ballot, promises } = this.#role.candidacy
    this.#learner.onChosen(ballot, recovery.chosenSlot, this.#acceptor.logBallot)
    this.#election.stop()
    const { catchUp = CATCH_UP, openingIn } = this.#options
    const opening = openingIn?.(slotOf(this.log.end + 1)) ?? new Uint8Array(0)
    const leadership = new Leadership({ ...this.#options, ballot, recovery, catchUp, opening, nowMs: this.#nowMs }, out)
    this.#role = { state: 'leading', leadership }
    out.events.push({ kind: 'leading', ballot, openingSlot: leadership.openingSlot })
    for (const [from, promise] of promises) leadership.onPromise(from, promise, out)
  }

  // Phase 2

  #onInstall(from: ReplicaId, message: Install, out: Effects): void {
    const { ballot } = message
    this.#roundSeen = Math.max(this.#roundSeen, roundOf(ballot))
    const result = this.#acceptor.install(message, out)
    if (result === 'refused') {
      out.send.push({ to: from, message: { kind: 'reject', promised: this.#acceptor.promised } })
      return
    }
    if (result === 'gap') {
      out.send.push({ to: from, message: this.#promiseOf(ballot) })
      return
    }
    this.#election.waitFor(this.#options.patienceTicks)
    if (result === 'staged') return
    this.#learner.onChosen(ballot, message.chosenSlot, this.#acceptor.logBallot)
    this.#joined = { ballot, openingSlot: message.openingSlot }
    this.#follow(from, ballot, slotOf(Math.max(message.chosenSlot, message.openingSlot)), out)
  }

  #follow(leader: ReplicaId, ballot: Ballot, serveFrom: Slot, out: Effects): void {
    this.#ticksSinceLeader = 0
    const role = this.#role
    if (role.state === 'following' && role.ballot === ballot) return
    if (role.state === 'following' || role.state === 'leading') {
      out.events.push({ kind: 'looking', reason: `replica ${leader} leads ${ballotText(ballot)}` })
    }
    this.#role = { state: 'following', leader, ballot }
    this.#election.stop()
    out.events.push({ kind: 'following', ballot, leader, serveFrom })
  }

  #onAccept(from: ReplicaId, message: Accept, out: Effects): void {
    this.#onLeaderMessage(from, message.ballot, message.chosenSlot, out)
    const result = this.#acceptor.accept(message.ballot, message.after, message.entries, out)
    if (result === 'accepted') {
      this.#learner.onChosen(message.ballot, message.chosenSlot, this.#acceptor.logBallot)
    } else if (result === 'gap') {
      out.send.push({ to: from, message: { kind: 'gap', ballot: message.ballot, lastSlot: this.log.end } })
    } else if (message.ballot < this.#acceptor.promised) {
      out.send.push({ to: from, message: { kind: 'reject', promised: this.#acceptor.promised } })
    }
  }

  #onAccepted(from: ReplicaId, ballot: Ballot, slot: Slot): void {
    if (this.#role.state !== 'leading') return
    this.#role.leadership.onAccepted(from, ballot, slot)
    // A replica that accepts has the complete log. If it loses its disk again, that is a new event.
    if (this.#lostDisks.size > 0 && ballot === this.#role.leadership.ballot) this.#lostDisks.delete(from)
  }

  #onHeartbeat(from: ReplicaId, { ballot, round, chosenSlot }: Heartbeat, out: Effects): void {
    this.#roundSeen = Math.max(this.#roundSeen, roundOf(ballot))
    if (ballot < this.#acceptor.promised) {
      out.send.push({ to: from, message: { kind: 'reject', promised: this.#acceptor.promised } })
      return
    }
    this.#onLeaderMessage(from, ballot, chosenSlot, out)
    this.#learner.onChosen(ballot, chosenSlot, this.#acceptor.logBallot)
    // A voter that forgot its promises cannot confirm this leader.
    if (!this.#acceptor.isVoting) return
    const hasJoined = ballot === this.#acceptor.logBallot
    const slot = hasJoined ? this.log.end : NO_SLOT
    out.send.push({ to: from, message: { kind: 'heartbeatAck', ballot, round, slot } })
  }

  /** @param chosen the chosen slot reported by the leader */
  #onLeaderMessage(from: ReplicaId, ballot: Ballot, chosen: Slot, out: Effects): void {
    const role = this.#role
    if (role.state === 'following' && role.ballot === ballot && role.leader === from) {
      this.#ticksSinceLeader = 0
    } else if (role.state === 'looking' && proposerOf(ballot) === from && ballot >= this.#acceptor.promised) {
      // A leader exists, but this replica does not have its log yet. The leader will send it.
      this.#election.waitFor(this.#election.ballotTicks)
      // A replica that was only paused for a while still has this leader's log. The leader does not send it again, so
      // the replica follows on its own.
      const joined = this.#joined
      if (joined?.ballot === ballot && ballot === this.#acceptor.logBallot) {
        this.#follow(from, ballot, slotOf(Math.max(chosen, joined.openingSlot)), out)
      }
    }
  }

  #onSnapshotInstalled(slot: Slot, out: Effects): void {
    this.#acceptor.installSnapshot(slot)
    this.#learner.onSnapshot(slot)
    const role = this.#role
    if (role.state === 'preparing') return this.#onRecovered(role.candidacy.onSnapshot(this.chosenSlot, out), out)
    // Report the new position of the log, so that the leader sends the entries after the snapshot.
    if (this.#preparedBy === null || role.state === 'leading') return
    const { from, ballot } = this.#preparedBy
    out.send.push({ to: from, message: this.#promiseOf(ballot) })
  }
}
