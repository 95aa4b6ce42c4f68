import { unreachable } from '../../../base/kernel/assert.ts'
import type { Clock, Entropy } from '../../../base/kernel/ports.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import { ballotText } from '../../paxos/ballot.ts'
import type { ReplicaEvent } from '../../paxos/effects.ts'
import type { Entry, Slot } from '../../paxos/entry.ts'
import type { QuorumSystem } from '../../paxos/quorum.ts'
import type { Replica } from '../../paxos/replica.ts'
import type { Watermark } from '../../storage/watermark.ts'
import type { WriteAheadLog } from '../../storage/write-ahead-log.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { AppliedDigests } from './applied-digests.ts'
import { Availability } from './availability.ts'
import { ConsensusLoop } from './consensus-loop.ts'
import type { Divergence } from './digest-watch.ts'
import type { EnsembleIdentity } from './ensemble-identity.ts'
import { Freshness } from './freshness.ts'
import { ForwardedWrites } from './forwarded-writes.ts'
import type { AuditLog } from '../audit-log.ts'
import type { ReplicationCounters } from '../admin/replication-counters.ts'
import { HistoryCheck, type HistoryMessage } from './history-check.ts'
import { discardedText } from './history-conflict.ts'
import type { InitializeFlag } from '../initialize-flag.ts'
import { LeaderDuties, type LeaderDutiesOptions } from './leader-duties.ts'
import { isTooLarge, trimThrough } from './log-retention.ts'
import type { PeerLinks } from '../peers/peer-links.ts'
import type { Hello, PeerMessage } from '../peers/peer-message.ts'
import type { AttachRequest, ClientAccess, ClientSide, ReplicatedService, ServerMode } from './replicated-service.ts'
import { QuotaReports } from './quota-reports.ts'
import type { ServerSettings } from '../settings.ts'
import type { SnapshotTransfer } from './snapshot-transfer.ts'
import type { Snapshotter } from './snapshotter.ts'
import { Following, Leading, Looking, type Role } from './role.ts'
import { StateMachine } from './state-machine.ts'
import { SyncRounds } from './sync-rounds.ts'
import { TouchedSessions } from './touched-sessions.ts'
import { WaitingWatch } from './waiting-watch.ts'

const EPOCH_SIZE = 2 ** 32

interface ReplicatedServerOptions {
  readonly settings: ServerSettings
  readonly clock: Clock
  readonly entropy: Entropy
  readonly replica: Replica
  readonly log: WriteAheadLog
  readonly links: PeerLinks
  readonly quorum: QuorumSystem
  readonly identity: EnsembleIdentity
  readonly flag: InitializeFlag
  readonly watermark: Pick<Watermark, 'onChosen' | 'distrustLog' | 'isRecovering' | 'endRecovery'>
  readonly tree: DataTree
  /** The last slot that is applied to `tree`. */
  readonly appliedSlot: Slot
  readonly snapshotter: Snapshotter
  readonly transfer: SnapshotTransfer
  readonly counters: ReplicationCounters
  /** Null: no audit log. */
  readonly audit: AuditLog | null
  /** False for an observer that does not write a log. */
  readonly keepsLog: boolean
  /** The folder of this server's snapshots, for errors. */
  readonly stateFolder: string
  /** An invariant is violated; the server must stop. */
  readonly onFatal: (error: Error) => void
  readonly onNote: (note: string) => void
  readonly onServing: (isServing: boolean) => void
  /** Receives the reason why this server does not serve, at intervals. */
  readonly onWaiting: (text: string) => void
  /** Receives each applied entry, for observers such as the simulator's checkers. */
  readonly onApplied: ((slot: Slot, entry: Entry) => void) | null
}

/**
 * Connects consensus, tree and clients. It sends client writes to the leader, applies chosen commands to the tree and
 * returns outcomes to the clients. While this server leads, it also runs the leader's duties.
 */
export class ReplicatedServer implements ReplicatedService {
  readonly #options: ReplicatedServerOptions
  readonly #self: number
  readonly #clock: Clock
  readonly #links: PeerLinks
  readonly #replica: Replica
  readonly #loop: ConsensusLoop
  readonly #machine: StateMachine
  #clients: ClientSide | null = null
  readonly #looking = new Looking()
  #role: Role = this.#looking
  readonly #availability: Availability
  #lastRequestNumber: number
  readonly #forwarded = new ForwardedWrites()
  readonly #touched: TouchedSessions
  readonly #syncs = new SyncRounds()
  readonly #quotas: QuotaReports
  readonly #digests: AppliedDigests
  readonly #history: HistoryCheck
  readonly #waiting: WaitingWatch
  readonly #freshness: Freshness
  #freshUntilMs = Infinity

  constructor(options: ReplicatedServerOptions) {
    this.#options = options
    this.#self = options.settings.id
    this.#clock = options.clock
    this.#links = options.links
    this.#replica = options.replica
    this.#machine = new StateMachine({
      tree: options.tree,
      clock: options.clock,
      counters: options.counters,
      audit: options.audit,
      comparesDigests: options.settings.tree.digestEnabled,
      onDiverged: (divergence) => this.#onDiverged(divergence),
    })
    const { cluster, members } = options.settings
    const hasOtherVoters = members.some(({ id, isObserver }) => !isObserver && id !== options.settings.id)
    this.#freshness = new Freshness(hasOtherVoters ? cluster.syncLimitTicks * cluster.tickTimeMs : Infinity)
    this.#quotas = new QuotaReports(options.clock, options.onNote)
    this.#touched = new TouchedSessions(options.settings.cluster.tickTimeMs / 4)
    this.#availability = new Availability({
      settings: options.settings.cluster,
      clock: options.clock,
      electionTime: options.counters.electionTime,
      unavailableTime: options.counters.unavailableTime,
      onServing: (isServing) => this.#onServing(isServing),
      disconnectClients: () => {
        this.#looking.forget()
        this.#clients?.onStopServing()
      },
    })
    const start = Buffer.alloc(6)
    options.entropy.fill(start)
    this.#lastRequestNumber = start.readUIntBE(0, 6) * 8 + 1
    this.#loop = new ConsensusLoop({
      self: this.#self,
      replica: options.replica,
      log: options.log,
      clock: options.clock,
      stages: options.counters.stages,
      keepsLog: options.keepsLog,
      forceSync: options.settings.storage.forceSync,
      appliedSlot: options.appliedSlot,
      onVoteRegained: options.watermark.isRecovering ? () => options.watermark.endRecovery() : null,
      send: (to, message) => {
        if (message.kind === 'promise') this.#history.onReported(message.chosenSlot)
        options.links.send(to, message)
      },
      flush: () => options.links.flush(),
      onEvent: (event) => this.#onEvent(event),
      onChosen: (slot, entry) => this.#onChosen(slot, entry),
      onTurnEnd: () => this.#onTurnEnd(),
    })
    this.#digests = new AppliedDigests(options.appliedSlot, options.tree.digest)
    this.#history = this.#makeHistoryCheck(options)
    this.#waiting = new WaitingWatch({
      ...options,
      leader: () => this.leader,
      isRefused: (peer) => options.identity.isRefused(peer),
      flagPath: options.flag.path,
      failureOf: (peer) => options.links.failures.of(peer),
    })
  }

  #makeHistoryCheck(options: ReplicatedServerOptions): HistoryCheck {
    return new HistoryCheck({
      identity: options.identity,
      cut: (peer, reason) => options.links.cut(peer, reason),
      folder: options.stateFolder,
      replica: options.replica,
      digests: this.#digests,
      applied: () => this.#loop.appliedSlot,
      epoch: () => epochOf(this.tree.lastZxid),
      send: (to, message) => {
        options.links.send(to, message)
        this.#loop.scheduleTurn()
      },
      deliver: (from, message) => this.#onHistoryMessage(from, message),
      onDiverged: (error, isMixed) => {
        // This server must not vote with two mixed histories after a restart.
        if (isMixed) options.watermark.distrustLog()
        options.onFatal(error)
      },
    })
  }

  /** Applies the log from disk, so that the first hello to a peer tells all that this server has. */
  replay(): void {
    this.#loop.replay()
    this.#options.identity.onLineageChanged()
  }

  /** @param clients receives calls from now on */
  start(clients: ClientSide): void {
    this.#clients = clients
    // As in Apache, the search after the start counts. Readers of mntr take 0 for a reset or a standalone server.
    if (this.#options.settings.members.length > 0) this.#options.counters.lookings++
    this.#loop.start()
    this.#availability.start()
    this.#waiting.start()
    this.#options.flag.watch(this.#clock, () => this.#onInitializeFlag())
  }

  stop(): void {
    this.#loop.stop()
    this.#endRole()
    this.#availability.stop()
    this.#waiting.stop()
    this.#options.flag.stop()
  }

  #onInitializeFlag(): void {
    const { flag, onNote } = this.#options
    if (this.#replica.isVoting || this.isServing) return onNote(`removed ${flag.path}: this server does not need it`)
    onNote(`found ${flag.path}: this server votes with the data that it has`)
    this.#loop.offer({ kind: 'initialize' })
  }

  #onServing(isServing: boolean): void {
    if (isServing) this.#waiting.stop()
    else this.#waiting.start()
    this.#options.onServing(isServing)
  }

  // Calls from client connections.

  get tree(): DataTree {
    return this.#machine.tree
  }

  get isServing(): boolean {
    return this.#availability.isServing
  }

  get clientAccess(): ClientAccess {
    return this.#availability.clientAccess
  }

  get freshUntilMs(): number {
    return this.#freshUntilMs
  }

  get appliedSlot(): Slot {
    return this.#loop.appliedSlot
  }

  /** The state of the consensus core, for administrators. */
  get state(): Replica['state'] {
    return this.#replica.state
  }

  /** Server id; null if no leader is known. */
  get leader(): number | null {
    return this.#role.leader
  }

  /** Number of quorum rounds in progress for syncs of clients, including clients of followers. */
  get pendingSyncs(): number {
    return this.#syncs.underWayCount
  }

  /** On a leader: ids of the peers that have its log. */
  get syncedPeers(): readonly number[] {
    return this.#replica.syncedPeers
  }

  get leaderDuties(): LeaderDuties | null {
    return this.#role.state === 'leading' ? this.#role.duties : null
  }

  /** Quota violations that this server reported while it led. */
  get quotaReports(): QuotaReports {
    return this.#quotas
  }

  get mode(): ServerMode {
    const { id, members } = this.#options.settings
    if (members.length === 0) return 'standalone'
    if (this.#availability.clientAccess === 'read-only') return 'read-only'
    if (this.#role.state === 'leading') return 'leader'
    return members.find((member) => member.id === id)?.isObserver === true ? 'observer' : 'follower'
  }

  nextRequestNumber(): number {
    return ++this.#lastRequestNumber
  }

  submit(command: Buffer): void {
    this.#loop.scheduleTurn()
    this.#role.submit(command)
  }

  sync(requestNumber: number): void {
    this.#loop.scheduleTurn()
    this.#role.sync(requestNumber)
  }

  attach(request: AttachRequest): void {
    this.#loop.scheduleTurn()
    this.#role.attach(request)
  }

  touch(high: number, low: number): void {
    this.#touched.touch(high, low, this.#clock.nowMs())
  }

  // Calls from peers.

  onPeerUp(peer: number, { sendsHistory, history }: Hello): void {
    this.#options.identity.onPeerUp(peer, history ?? null)
    this.#waiting.onPeerUp(peer)
    this.#history.onPeerUp(peer, sendsHistory)
    this.#forwarded.onLinkChanged(peer)
    this.#loop.offer({ kind: 'connected', peer })
    this.#nameEnsemble()
  }

  onPeerDown(peer: number): void {
    this.#forwarded.onLinkChanged(peer)
    this.#history.onPeerDown(peer)
    this.#options.identity.onPeerDown(peer)
    this.#waiting.onPeerDown(peer)
    this.#options.transfer.onPeerDown(peer)
    this.#loop.offer({ kind: 'disconnected', peer })
  }

  onPeerMessage(from: number, message: PeerMessage): void {
    switch (message.kind) {
      case 'hello':
        return this.#links.cut(from, 'a second hello')
      case 'loginStep':
        return this.#links.cut(from, 'a SASL login after the hello')
      case 'forward':
        return this.#leadingIn(message.ballot)?.onForward(from, message)
      case 'refused':
        return this.#clients?.onRefused(message.requestNumber, message.refusal)
      case 'syncAsked':
        return this.#leadingIn(message.ballot)?.onSyncAsked(from, message.requestNumber)
      case 'syncDone':
        return this.#onSyncDone(message.slot, message.requestNumber)
      case 'attachAsked':
        return this.#leadingIn(message.ballot)?.onAttachAsked(from, message.request)
      case 'attachDone':
        return this.#clients?.onAttached(message.requestNumber, message.grant)
      case 'touches':
        return this.leaderDuties?.touch(message.sessions)
      case 'sessionReport':
        return this.#leadingIn(message.ballot)?.duties.report(from, message.sessions)
      case 'snapshotWanted':
        return this.#sendSnapshot(from)
      case 'install':
      case 'fetched':
      case 'snapshotPart':
        if (!this.#history.holds(from, message)) this.#onHistoryMessage(from, message)
        return
      case 'historyRequest':
        return this.#history.onAsked(from, message)
      case 'historyAnswer':
        return this.#history.onAnswer(from, message)
      case 'snapshotTaken':
        return this.#options.transfer.onTaken(from, message)
      case 'digest':
        return this.#machine.onDigestAnnounced(message.slot, message.digest, this.#loop.appliedSlot)
      default:
        if (message.kind === 'accepted') this.#onAccepted(from, message.slot)
        else if (message.kind === 'answer') this.#waiting.onAnswer(from, message)
        else if (message.kind === 'heartbeat') this.#waiting.onHeartbeat(from)
        this.#loop.offer({ kind: 'message', from, message })
    }
  }

  #onHistoryMessage(from: number, message: HistoryMessage): void {
    if (message.kind === 'snapshotPart') this.#options.transfer.onPart(from, message)
    else this.#loop.offer({ kind: 'message', from, message })
  }

  #onAccepted(from: number, slot: Slot): void {
    if (this.#role.state !== 'leading') return
    this.#options.counters.ackLatency?.onAccepted(from, slot)
  }

  /** A snapshot from a peer was written to disk and loaded. */
  onSnapshotInstalled(slot: Slot, tree: DataTree): void {
    if (slot <= this.#loop.appliedSlot) {
      // Entries after the snapshot's slot were applied while it was being installed.
      this.#loop.offer({ kind: 'snapshotInstalled', slot: this.#loop.appliedSlot })
      return
    }
    // The clients' watches belong to the old tree, and their reads were far behind. They must reconnect.
    this.#clients?.onStopServing()
    this.#machine.replace(tree)
    this.#digests.restart(slot, tree.digest)
    this.#options.snapshotter.onInstalled(slot)
    this.#loop.onSnapshotInstalled(slot)
    this.#options.identity.onLineageChanged()
  }

  onSnapshotFailed(): void {
    this.#loop.offer({ kind: 'snapshotFailed' })
  }

  /** @returns null if this server does not lead that ballot */
  #leadingIn(ballot: Ballot): Leading | null {
    return this.#role.state === 'leading' && this.#role.duties.ballot === ballot ? this.#role : null
  }

  // Leading and following.

  #onEvent(event: ReplicaEvent): void {
    switch (event.kind) {
      case 'leading':
        return this.#onLeading(event.ballot, event.openingSlot)
      case 'following':
        return this.#onFollowing(event.leader, event.ballot, event.serveFrom)
      case 'looking':
        return this.#onLooking(event.reason)
      case 'needsSnapshot':
        this.#links.send(event.from, { kind: 'snapshotWanted' })
        return
      case 'sendSnapshot':
        return this.#sendSnapshot(event.to)
      case 'discarded':
        return this.#options.onNote(discardedText(event.entries))
      case 'syncReady':
        return this.#onSyncReady(event.token, event.slot)
      default:
        unreachable(event, 'ReplicatedServer.onEvent')
    }
  }

  #sendSnapshot(to: number): void {
    this.#options.transfer.send(to, () => {
      this.#options.counters.sentSnapshots++
      return { tree: this.tree, slot: this.#loop.appliedSlot }
    })
  }

  #onLeading(ballot: Ballot, openingSlot: Slot): void {
    this.#options.onNote(`leading ballot ${ballotText(ballot)} from slot ${openingSlot}`)
    this.#setRole(
      new Leading({
        self: this.#self,
        serveFrom: openingSlot,
        clock: this.#clock,
        links: this.#links,
        loop: this.#loop,
        forwarded: this.#forwarded,
        syncs: this.#syncs,
        clients: this.#clients,
        dutiesWith: (refuse) => this.#dutiesIn(ballot, refuse),
      }),
    )
  }

  #dutiesIn(ballot: Ballot, refuse: LeaderDutiesOptions['refuse']): LeaderDuties {
    const { settings, counters, onNote } = this.#options
    return new LeaderDuties({
      self: this.#self,
      ballot,
      tickTimeMs: settings.cluster.tickTimeMs,
      treeSettings: settings.tree,
      membersText: settings.membersText,
      onNote,
      clock: this.#clock,
      tree: () => this.tree,
      counters,
      provenMs: () => this.#replica.provenMs,
      propose: (command) => {
        this.#loop.offer({ kind: 'propose', payload: command })
        counters.ackLatency?.onProposed(this.#replica.log.end)
      },
      refuse,
    })
  }

  #onFollowing(leader: number, ballot: Ballot, serveFrom: Slot): void {
    this.#options.onNote(`following server ${leader} in ballot ${ballotText(ballot)}`)
    const options = { leader, ballot, serveFrom, links: this.#links, forwarded: this.#forwarded }
    this.#setRole(new Following(options, this.#clients?.attachedSessions() ?? []))
  }

  #setRole(found: Following | Leading): void {
    this.#role = found
    this.#availability.onLeaderFound(found.state === 'leading')
    this.#looking.resend(found)
    this.#loop.scheduleTurn()
  }

  #onLooking(reason: string): void {
    const { onNote, counters } = this.#options
    if (this.#role.state !== 'looking') onNote(`looking for a leader: ${reason}`)
    const wasLeading = this.#role.state === 'leading'
    this.#endRole()
    if (this.#availability.onLooking()) counters.lookings++
    // A deposed leader may have answered with writes that are lost, so all its clients must reconnect.
    if (wasLeading) this.#clients?.onStopServing()
    else this.#clients?.onLeaderLost()
  }

  #endRole(): void {
    if (this.#role.state === 'leading') this.#role.duties.stop()
    this.#looking.forget()
    this.#role = this.#looking
    this.#options.counters.ackLatency?.forgetSample()
    this.#options.counters.stages.forgetProposals()
    this.#forwarded.forgetReceived()
    this.#history.forgetQuestions()
    this.#syncs.forgetAll()
    this.#freshness.onLeaderLost()
    this.#machine.onLeaderLost()
  }

  #onSyncReady(token: number, slot: Slot): void {
    const asked = this.#syncs.end(token)
    if (asked === null) return
    const { replica, requestNumber } = asked
    if (replica === this.#self) this.#onSyncDone(slot, requestNumber)
    else this.#links.send(replica, { kind: 'syncDone', requestNumber, slot })
    this.#loop.scheduleTurn()
  }

  #onSyncDone(slot: Slot, requestNumber: number): void {
    this.#syncs.awaitSlot(slot, requestNumber)
    this.#loop.scheduleTurn()
  }

  // Applying commands.

  #onChosen(slot: Slot, entry: Entry): void {
    const outcome = this.#machine.apply(entry)
    this.#digests.add(slot, this.tree.digest)
    if (entry.kind === 'opening') {
      this.#digests.addEpoch(epochOf(this.tree.lastZxid), slot)
      this.#options.identity.onLineageChanged()
    }
    if (outcome !== null) {
      this.leaderDuties?.onApplied(outcome)
      if (outcome.quotaExcess !== null && this.#role.state === 'leading') this.#quotas.onExcess(outcome.quotaExcess)
      this.#clients?.onApplied(outcome)
    }
    this.#options.onApplied?.(slot, entry)
    this.#options.snapshotter.onApplied(slot, this.tree)
    const digest = this.#machine.digestDue(slot)
    if (digest !== null) this.#announceDigest(slot, digest)
    if (slot === this.#role.serveFrom && (this.#role.state === 'leading' || this.#hasJoinedOnDisk)) this.#onCaughtUp()
  }

  /** Until then, the folder of a follower lacks the history that it has copied from its leader. */
  get #hasJoinedOnDisk(): boolean {
    return !this.#options.keepsLog || this.#loop.isLogBallotDurable
  }

  #onCaughtUp(): void {
    this.leaderDuties?.open()
    this.#availability.onCaughtUp()
    this.#nameEnsemble()
  }

  #nameEnsemble(): void {
    const payload = this.#role.state === 'leading' && this.isServing ? this.#options.identity.naming() : null
    if (payload !== null) this.#loop.offer({ kind: 'open', payload })
  }

  #onTurnEnd(): void {
    this.#machine.endTurn()
    const applied = this.#loop.appliedSlot
    const role = this.#role
    // Needed if a follower had already applied `serveFrom` when it joined, or before its disk had the log.
    if (role.state === 'following' && applied >= role.serveFrom && this.#hasJoinedOnDisk)
      this.#availability.onCaughtUp()
    this.#history.onApplied()
    const nowMs = this.#clock.nowMs()
    this.#freshness.onTurn(nowMs)
    this.#syncs.onApplied(applied, this.#onSynced)
    this.#freshUntilMs = this.#freshUntil(nowMs)
    this.#clients?.onBatchEnd()
    if (role.state !== 'looking') this.#afterTurnWithLeader(applied, nowMs)
    const touched = this.#touched.takeDue(nowMs)
    if (touched !== null) this.#role.touch(touched)
    this.#availability.onTurnEnd()
    this.#trimLog(applied)
    this.#links.flush()
  }

  readonly #onSynced = (requestNumber: number): void => {
    this.#freshness.onSynced(requestNumber)
    this.#clients?.onSynced(requestNumber)
  }

  #afterTurnWithLeader(applied: Slot, nowMs: number): void {
    if (this.#loop.isLogBallotDurable) this.#options.watermark.onChosen(this.#replica.logBallot, applied)
    if (!this.#freshness.needsSync) return
    const requestNumber = this.nextRequestNumber()
    this.#freshness.onSyncSent(requestNumber, nowMs)
    this.sync(requestNumber)
  }

  /**
   * The followers elect a new leader after syncLimit, so a leader's replies are valid only that long after a quorum
   * confirmed it. Read-only clients accept data of any age.
   */
  #freshUntil(nowMs: number): number {
    if (this.clientAccess === 'read-only') return Infinity
    const duties = this.leaderDuties
    return this.#freshness.untilMs(duties === null ? nowMs : Math.max(duties.sinceMs, this.#replica.provenMs))
  }

  #trimLog(applied: Slot): void {
    const { transfer, snapshotter, settings } = this.#options
    if (!isTooLarge(this.#replica.log, snapshotter.newestSizeBytes, settings.storage)) return
    const state = {
      applied,
      oldestNeeded: transfer.oldestNeededSlot,
      joiningFrom: this.#replica.joiningFrom,
      newestSnapshotBytes: snapshotter.newestSizeBytes,
    }
    const through = trimThrough(this.#replica.log, state, settings.storage)
    if (through === null) return
    this.#replica.trim(through)
    this.#digests.trimTo(through)
  }

  #announceDigest(slot: Slot, digest: number): void {
    if (this.#role.state !== 'leading') return
    for (const { id } of this.#options.settings.members) {
      if (id !== this.#self) this.#links.send(id, { kind: 'digest', slot, digest })
    }
  }

  #onDiverged({ slot, own, leaders }: Divergence): void {
    this.#options.watermark.distrustLog()
    const where = this.#role.state === 'following' ? `leader ${this.#role.leader}` : 'the leader'
    this.#options.onFatal(
      new Error(
        `after slot ${slot} this server's tree has digest ${own.toString(16)}, but ${where} has ` +
          `${leaders.toString(16)}. The server stops, so that clients cannot read inconsistent data`,
      ),
    )
  }
}

function epochOf(zxid: number): number {
  return Math.floor(zxid / EPOCH_SIZE)
}
