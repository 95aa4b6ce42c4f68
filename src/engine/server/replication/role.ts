import type { Clock } from '../../../base/kernel/ports.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import type { Slot } from '../../paxos/entry.ts'
import type { PeerLinks } from '../peers/peer-links.ts'
import type { Forward } from '../peers/peer-message.ts'
import type { ConsensusLoop } from './consensus-loop.ts'
import type { ForwardedWrites } from './forwarded-writes.ts'
import type { LeaderDuties } from './leader-duties.ts'
import type { AttachedSession, AttachRequest, ClientSide, Refusal } from './replicated-service.ts'
import type { SyncRounds } from './sync-rounds.ts'

/** The current role of a server, which decides where its clients' requests go. */
export type Role = Looking | Following | Leading

/** Requests of a server's clients to the leader, as in `ReplicatedService`. */
interface LeaderRequests {
  submit(command: Buffer): void
  sync(requestNumber: number): void
  attach(request: AttachRequest): void
  /** @param halves of the ids of active sessions, high before low */
  touch(halves: readonly number[]): void
}

/** There is no leader. Requests are held back for the next one. */
export class Looking implements LeaderRequests {
  readonly state = 'looking'
  readonly leader = null
  readonly serveFrom = null
  #held: ((next: LeaderRequests) => void)[] = []

  submit(command: Buffer): void {
    this.#held.push((next) => next.submit(command))
  }

  sync(requestNumber: number): void {
    this.#held.push((next) => next.sync(requestNumber))
  }

  attach(request: AttachRequest): void {
    this.#held.push((next) => next.attach(request))
  }

  /** Not needed: the next leader gives every session its full timeout. */
  touch(): void {}

  resend(next: LeaderRequests): void {
    for (const ask of this.#held) ask(next)
    this.forget()
  }

  /** Discards the held requests, because their connections are closed. */
  forget(): void {
    this.#held = []
  }
}

interface FollowingOptions {
  /** Server id. */
  readonly leader: number
  readonly ballot: Ballot
  /** Clients are served once this slot is applied. */
  readonly serveFrom: Slot
  readonly links: Pick<PeerLinks, 'send'>
  readonly forwarded: ForwardedWrites
}

/** Sends all requests to the leader. */
export class Following implements LeaderRequests {
  readonly state = 'following'
  readonly leader: number
  readonly serveFrom: Slot
  readonly #ballot: Ballot
  readonly #links: Pick<PeerLinks, 'send'>
  readonly #forwarded: ForwardedWrites

  /**
   * @param sessions with a connection to this server. They are reported before any write, so that the leader knows
   * their owners.
   */
  constructor({ leader, ballot, serveFrom, links, forwarded }: FollowingOptions, sessions: AttachedSession[]) {
    this.leader = leader
    this.serveFrom = serveFrom
    this.#ballot = ballot
    this.#links = links
    this.#forwarded = forwarded
    forwarded.onFollowing(leader, ballot)
    links.send(leader, { kind: 'sessionReport', ballot, sessions })
  }

  submit(command: Buffer): void {
    const ballot = this.#ballot
    const number = this.#forwarded.next(ballot)
    // The link has just ended. The core will report that, and the waiting clients are then disconnected.
    if (number === null) return
    this.#links.send(this.leader, { kind: 'forward', ballot, number, command })
  }

  sync(requestNumber: number): void {
    this.#links.send(this.leader, { kind: 'syncAsked', ballot: this.#ballot, requestNumber })
  }

  attach(request: AttachRequest): void {
    this.#links.send(this.leader, { kind: 'attachAsked', ballot: this.#ballot, request })
  }

  touch(halves: readonly number[]): void {
    this.#links.send(this.leader, { kind: 'touches', sessions: halves })
  }
}

interface LeadingOptions {
  readonly self: number
  /** The opening slot: clients are served once it is applied. */
  readonly serveFrom: Slot
  readonly clock: Clock
  readonly links: Pick<PeerLinks, 'send' | 'cut'>
  readonly loop: Pick<ConsensusLoop, 'offer' | 'scheduleTurn'>
  readonly forwarded: ForwardedWrites
  readonly syncs: SyncRounds
  readonly clients: ClientSide | null
  /** @param refuse tells the client's server that a write was rejected */
  readonly dutiesWith: (refuse: (origin: number, requestNumber: number, refusal: Refusal) => void) => LeaderDuties
}

/** Handles the requests of this server's clients and of followers. */
export class Leading implements LeaderRequests {
  readonly state = 'leading'
  readonly leader: number
  readonly serveFrom: Slot
  readonly duties: LeaderDuties
  readonly #options: LeadingOptions

  constructor(options: LeadingOptions) {
    this.leader = options.self
    this.serveFrom = options.serveFrom
    this.#options = options
    this.duties = options.dutiesWith((origin, requestNumber, refusal) => this.#refuse(origin, requestNumber, refusal))
    this.duties.report(this.leader, options.clients?.attachedSessions() ?? [])
  }

  submit(command: Buffer): void {
    this.duties.write(command)
  }

  sync(requestNumber: number): void {
    this.#beginSync(this.leader, requestNumber)
  }

  attach(request: AttachRequest): void {
    const { clock, clients } = this.#options
    this.duties.attach(this.leader, request, (grant) => {
      clock.afterTurn(() => clients?.onAttached(request.requestNumber, grant))
    })
  }

  touch(halves: readonly number[]): void {
    this.duties.touch(halves)
  }

  // Requests from followers.

  onForward(from: number, { ballot, number, command }: Forward): void {
    const { forwarded, links, loop } = this.#options
    const due = forwarded.onReceived(from, ballot, number)
    if (due !== null) return links.cut(from, `received forwarded write ${number}, expected ${due}`)
    this.duties.write(command)
    loop.scheduleTurn()
  }

  onSyncAsked(from: number, requestNumber: number): void {
    this.#beginSync(from, requestNumber)
  }

  onAttachAsked(from: number, request: AttachRequest): void {
    const { links, loop } = this.#options
    this.duties.attach(from, request, (grant) => {
      links.send(from, { kind: 'attachDone', requestNumber: request.requestNumber, grant })
      loop.scheduleTurn()
    })
  }

  #beginSync(replica: number, requestNumber: number): void {
    const { loop, syncs } = this.#options
    loop.offer({ kind: 'sync', token: syncs.begin({ replica, requestNumber }) })
  }

  #refuse(origin: number, requestNumber: number, refusal: Refusal): void {
    const { clock, clients, links, loop } = this.#options
    if (origin !== this.leader) links.send(origin, { kind: 'refused', requestNumber, refusal })
    else clock.afterTurn(() => clients?.onRefused(requestNumber, refusal))
    loop.scheduleTurn()
  }
}
