import type { Clock, Disk, Entropy, Host, Network, TlsServerOptions } from '../../base/kernel/ports.ts'
import { Prng } from '../../base/kernel/prng.ts'
import { Acceptor } from '../paxos/acceptor.ts'
import type { RecoveredState } from '../paxos/acceptor.ts'
import type { Entry, Slot } from '../paxos/entry.ts'
import { Learner } from '../paxos/learner.ts'
import type { QuorumSystem } from '../paxos/quorum.ts'
import { Replica } from '../paxos/replica.ts'
import { AuditLog } from './audit-log.ts'
import { ClientListener } from './clients/client-listener.ts'
import { ClientSessions } from './clients/client-sessions.ts'
import { CORE_TICK_MS } from './replication/consensus-loop.ts'
import { AdminFacts } from './admin/admin-facts.ts'
import { FourLetterWords } from './admin/four-letter-words.ts'
import { ReplicationCounters } from './admin/replication-counters.ts'
import { PeerLinks } from './peers/peer-links.ts'
import { AckLatency } from './replication/ack-latency.ts'
import { EnsembleIdentity } from './replication/ensemble-identity.ts'
import { quorumOf } from './replication/quorum-of.ts'
import { ReplicatedServer } from './replication/replicated-server.ts'
import { ReplicationStatistics } from './admin/replication-statistics.ts'
import type { ServerMode } from './replication/replicated-service.ts'
import { openState, type StoredState } from './stored-state.ts'
import type { PeerAddress, PeerTls, ServerSettings } from './settings.ts'
import { SnapshotTransfer } from './replication/snapshot-transfer.ts'
import { Snapshotter } from './replication/snapshotter.ts'

const RETRY_TICKS = 4
/** Space in a peer's frame for a batch of entries, in addition to the largest command. */
const PEER_FRAME_EXTRA_BYTES = 4 * 1024 * 1024

interface World {
  readonly clock: Clock
  readonly disk: Disk
  readonly network: Network
  readonly entropy: Entropy
  /** Absent in the simulator. */
  readonly host?: Host
}

interface ZooServerCallbacks {
  /** The server listens for clients and peers. */
  readonly onListening: (ports: { readonly plain: number | null; readonly secure: number | null }) => void
  /** The server started or stopped serving clients. */
  readonly onServing: (isServing: boolean, mode: ServerMode) => void
  /** The server cannot continue; call `stop`. */
  readonly onFatal: (error: Error) => void
  /** Receives one line for the log. */
  readonly onNote: (note: string) => void
  /** Receives each line of the log that says why the server does not serve, once more. */
  readonly onWaiting?: (text: string) => void
  /** Receives each applied entry, in slot order; null if not needed. */
  readonly onApplied: ((slot: Slot, entry: Entry) => void) | null
}

/** Parts that tests replace with broken ones, to verify that the checkers detect the bugs. */
export interface Parts {
  readonly makeAcceptor: (recovered: RecoveredState, isVoting: boolean) => Acceptor
  readonly makeLearner: (chosen: Slot) => Learner
  /** @param members the ids of all members, observers included */
  readonly quorum: (configured: QuorumSystem, members: readonly number[]) => QuorumSystem
}

const PARTS: Parts = {
  makeAcceptor: (recovered, isVoting) => new Acceptor(recovered, isVoting),
  makeLearner: (chosen) => new Learner(chosen),
  quorum: (configured) => configured,
}

/** One server, standalone or a member of an ensemble. */
export class ZooServer {
  /** Data for administrators. */
  readonly admin: AdminFacts
  readonly #settings: ServerSettings
  readonly #world: World
  readonly #callbacks: ZooServerCallbacks
  readonly #server: ReplicatedServer
  readonly #links: PeerLinks
  readonly #sessions: ClientSessions
  readonly #listener: ClientListener
  readonly #snapshotter: Snapshotter
  readonly #transfer: SnapshotTransfer
  readonly #state: StoredState
  readonly #audit: AuditLog | null
  #isStopped = false
  #hasFailed = false

  /**
   * Reads the disk (blocking) and restores the state up to the last slot known to be chosen. Sends nothing before
   * `start`.
   *
   * @throws ZktuneError ForeignData, DamagedFile, DiskFailed
   */
  constructor(settings: ServerSettings, world: World, callbacks: ZooServerCallbacks, parts = PARTS) {
    this.#settings = settings
    this.#world = world
    this.#callbacks = callbacks
    const { clock, disk, entropy } = world
    const { onNote } = callbacks
    const onFatal = (error: Error): void => this.#fail(error)

    const user = world.host?.properties.get('user.name') ?? 'unknown'
    this.#audit = settings.telemetry.isAudited ? new AuditLog(user, onNote) : null
    const seed = Buffer.alloc(10)
    entropy.fill(seed)
    const prng = new Prng(seed.readUIntBE(0, 6))
    const { ackSampleEvery } = settings.telemetry
    const counters = new ReplicationCounters(ackSampleEvery === null ? null : new AckLatency(ackSampleEvery, clock))
    const self = selfAddress(settings)
    const members = settings.members.length === 0 ? [self] : settings.members
    const voters = members.filter(({ isObserver }) => !isObserver).map(({ id }) => id)
    const role = { isObserver: self.isObserver, voterCount: voters.length }
    const state = openState({ settings, ...role, disk, clock, salt: seed.readUInt32BE(6), counters, onNote, onFatal })
    this.#state = state
    const { store, log, watermark } = state
    const keepsLog = !self.isObserver || settings.peers.isObserverSynced
    const ids = members.map(({ id }) => id)
    const quorum = parts.quorum(quorumOf(settings.cluster.quorum, voters), ids)
    const identity = this.#makeIdentity(quorum)
    const replica = new Replica({
      self: settings.id,
      members: ids,
      quorum,
      openingIn: (slot) => identity.opening(slot),
      acceptor: parts.makeAcceptor(state.recovered, state.mayVote),
      learner: parts.makeLearner(state.recovered.chosenSlot),
      prng: prng.fork('election'),
      ...timeoutsInTicks(settings.cluster),
      catchUp: { learnersMax: settings.peers.logSyncsMax, forcesSnapshots: settings.peers.forcesSnapshots },
    })

    this.#links = this.#makeLinks(self, members, identity, prng.fork('links'))
    this.#snapshotter = new Snapshotter({
      store,
      log,
      replica,
      clock,
      prng: prng.fork('snapshot'),
      settings: settings.storage,
      counters,
      keepsLog,
      onNote,
      onFatal,
    })
    this.#transfer = new SnapshotTransfer({
      store,
      links: this.#links,
      clock,
      sendingMax: settings.peers.snapshotSyncsMax,
      mayWait: (peer) => !voters.includes(peer),
      onInstalled: (installed, installedTree) => this.#server.onSnapshotInstalled(installed, installedTree),
      onFailed: () => this.#server.onSnapshotFailed(),
      onNote,
      onFatal,
    })
    this.#server = new ReplicatedServer({
      settings,
      clock,
      entropy,
      replica,
      log,
      links: this.#links,
      tree: state.tree,
      appliedSlot: state.snapshotSlot,
      snapshotter: this.#snapshotter,
      transfer: this.#transfer,
      counters,
      audit: this.#audit,
      keepsLog,
      stateFolder: state.stateFolder,
      quorum,
      identity,
      watermark,
      flag: state.flag,
      onFatal,
      onNote,
      onServing: (isServing) => callbacks.onServing(isServing, this.#server.mode),
      onWaiting: (text) => {
        onNote(text)
        callbacks.onWaiting?.(text)
      },
      onApplied: callbacks.onApplied,
    })
    this.#sessions = new ClientSessions({ service: this.#server, settings, clock, entropy, onNote, audit: this.#audit })
    this.#listener = new ClientListener(settings, this.#sessions)
    this.admin = this.#makeAdminFacts(counters)
    const words = new FourLetterWords(this.admin)
    this.#sessions.answerWordsWith((word, argument, requester) => words.answer(word, argument, requester))
  }

  get server(): ReplicatedServer {
    return this.#server
  }

  start(): void {
    const { onListening } = this.#callbacks
    this.#audit?.onServer('serverStart')
    this.#server.replay()
    const listenForClients = (): void => {
      this.#listener.listen(this.#world.network, (error) => {
        if (error !== null) return this.#fail(error)
        this.#sessions.start()
        this.#server.start(this.#sessions)
        onListening({ plain: this.#listener.port, secure: this.#listener.securePort })
      })
    }
    if (this.#settings.members.length === 0) return listenForClients()
    this.#links.start((error) => {
      if (error !== null) this.#fail(error)
      else listenForClients()
    })
  }

  /** Sets the keys and certificates for new client connections. */
  setTls(tls: TlsServerOptions): void {
    this.#listener.setTls(tls)
  }

  /** The same for new connections to and from other servers. */
  setPeerTls(tls: PeerTls): void {
    this.#links.setTls(tls)
  }

  /** Writes a snapshot although none is due. @param onWritten gets its duration */
  takeSnapshot(onWritten: (tookMs: number) => void): void {
    this.#snapshotter.takeNow(this.#server.appliedSlot, this.#server.tree, onWritten)
  }

  /** Removes the files that the newest snapshot has replaced. */
  purge(): void {
    this.#snapshotter.purge(1)
  }

  /** Closes everything, after the log has all that this server has served. May be called more than once. */
  stop(onStopped: () => void): void {
    if (this.#isStopped) return onStopped()
    this.#isStopped = true
    this.#audit?.onServer('serverStop')
    this.#server.stop()
    this.#sessions.stop()
    this.#snapshotter.stop()
    this.#transfer.stop()
    const { log, watermark } = this.#state
    let openParts = 2
    const onClosed = (): void => {
      if (--openParts === 0) onStopped()
    }
    const closeFiles = (): void => {
      log.close()
      watermark.close()
      onClosed()
    }
    // After a fatal error, the pending records may be wrong.
    if (this.#hasFailed) closeFiles()
    else log.drain(closeFiles)
    this.#listener.close(() => this.#links.stop(onClosed))
  }

  #makeIdentity({ voters }: QuorumSystem): EnsembleIdentity {
    return new EnsembleIdentity({
      self: this.#settings.id,
      voters,
      folder: this.#state.stateFolder,
      clock: this.#world.clock,
      entropy: this.#world.entropy,
      tree: () => this.#server.tree,
      isLeading: () => this.#server.state === 'leading',
      cut: (peer, reason) => this.#links.cut(peer, reason),
      onNote: this.#callbacks.onNote,
      onFatal: (error) => this.#fail(error),
    })
  }

  #makeLinks(self: PeerAddress, members: readonly PeerAddress[], identity: EnsembleIdentity, prng: Prng): PeerLinks {
    const settings = this.#settings
    const { clock, network, entropy } = this.#world
    return new PeerLinks({
      self,
      peers: members.filter(({ id }) => id !== self.id),
      quorum: settings.cluster.quorum,
      settings: settings.peers,
      tls: settings.peerTls,
      sasl: settings.peerSasl,
      entropy,
      prng,
      network,
      clock,
      frameBytesMax: 2 * settings.limits.juteMaxBufferBytes + PEER_FRAME_EXTRA_BYTES,
      history: () => identity.summary,
      admits: (peer, { history }) => identity.admits(peer, history ?? null),
      onUp: (peer, hello) => this.#server.onPeerUp(peer, hello),
      onDown: (peer) => this.#server.onPeerDown(peer),
      onMessage: (peer, message) => this.#server.onPeerMessage(peer, message),
      onNote: this.#callbacks.onNote,
    })
  }

  #makeAdminFacts(counters: ReplicationCounters): AdminFacts {
    const settings = this.#settings
    const { clock, disk, host = null } = this.#world
    const { stateFolder, logFolder } = this.#state
    const figures = new ReplicationStatistics({
      settings,
      clock,
      links: this.#links,
      server: this.#server,
      snapshotter: this.#snapshotter,
      quotaReports: this.#server.quotaReports,
      counters,
      start: this.#state.start,
    })
    return new AdminFacts({
      sessions: this.#sessions,
      figures,
      clock,
      disk,
      host,
      snapshotFolder: stateFolder,
      logFolder,
      handshakes: () => this.#listener.handshakes,
    })
  }

  #fail(error: Error): void {
    if (this.#isStopped || this.#hasFailed) return
    this.#hasFailed = true
    this.#callbacks.onFatal(error)
  }
}

function selfAddress(settings: ServerSettings): PeerAddress {
  const own = settings.members.find(({ id }) => id === settings.id)
  return own ?? { id: settings.id, host: '127.0.0.1', peerPort: 0, isObserver: false }
}

function timeoutsInTicks({ tickTimeMs, syncLimitTicks, initLimitTicks }: ServerSettings['cluster']) {
  return {
    heartbeatTicks: Math.max(1, Math.floor(tickTimeMs / 2 / CORE_TICK_MS)),
    patienceTicks: Math.ceil((syncLimitTicks * tickTimeMs) / CORE_TICK_MS),
    joinTicks: Math.ceil((initLimitTicks * tickTimeMs) / CORE_TICK_MS),
    retryTicks: RETRY_TICKS,
  }
}
