import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Clock, Disk, Entropy, Host, Network, TlsServerOptions } from '../../base/kernel/ports.ts'
import { Prng } from '../../base/kernel/prng.ts'
import { Acceptor } from '../paxos/acceptor.ts'
import type { RecoveredState } from '../paxos/acceptor.ts'
import type { Entry, Slot } from '../paxos/entry.ts'
import { NO_SLOT } from '../paxos/entry.ts'
import { Learner } from '../paxos/learner.ts'
import type { QuorumSystem } from '../paxos/quorum.ts'
import { Replica } from '../paxos/replica.ts'
import { SnapshotStore } from '../storage/snapshot-store.ts'
import { Watermark } from '../storage/watermark.ts'
import { openLog } from '../storage/write-ahead-log.ts'
import { DataTree } from '../tree/data-tree.ts'
import { AuditLog } from './audit-log.ts'
import { ClientListener } from './clients/client-listener.ts'
import { ClientSessions } from './clients/client-sessions.ts'
import { CORE_TICK_MS } from './replication/consensus-loop.ts'
import { AdminFacts } from './admin/admin-facts.ts'
import { FourLetterWords } from './admin/four-letter-words.ts'
import { ReplicationCounters } from './admin/replication-counters.ts'
import { PeerLinks } from './peers/peer-links.ts'
import { AckLatency } from './replication/ack-latency.ts'
import { missingData, withoutVote } from './replication/lost-vote.ts'
import { quorumOf } from './replication/quorum-of.ts'
import { appendRecord, neededAfter, recoverReplica } from './replication/replica-log.ts'
import { ReplicatedServer } from './replication/replicated-server.ts'
import { ReplicationStatistics } from './admin/replication-statistics.ts'
import type { ServerMode } from './replication/replicated-service.ts'
import type { PeerAddress, PeerTls, ServerSettings } from './settings.ts'
import { loadNewest, SnapshotTransfer } from './replication/snapshot-transfer.ts'
import { Snapshotter } from './replication/snapshotter.ts'

/** The folder for all state of this engine, under dataDir and dataLogDir. */
export const STATE_FOLDER = 'zktune-1'
/** The folder in which Apache ZooKeeper keeps its state. */
const APACHE_FOLDER = 'version-2'
/** A flag file: the empty data folder belongs to a new ensemble, so this server may vote (storage.md). */
export const INITIALIZE_FLAG = 'initialize'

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
  /** Receives each applied entry, in slot order; null if not needed. */
  readonly onApplied: ((slot: Slot, entry: Entry) => void) | null
}

/** Parts that tests replace with faulty ones, to verify that the checkers detect the faults. */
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
  readonly #closeLog: () => void
  readonly #audit: AuditLog | null
  #isStopped = false

  /**
   * Reads the disk (blocking) and restores the state up to the last slot known to be chosen. Sends nothing before
   * `start`.
   *
   *
   * @throws ZktuneError ForeignData, DamagedFile, DiskFailed
   */
  constructor(settings: ServerSettings, world: World, callbacks: ZooServerCallbacks, parts = PARTS) {
    this.#settings = settings
    this.#world = world
    this.#callbacks = callbacks
    const { clock, disk, network, entropy } = world
    const { onNote } = callbacks
    const onFatal = (error: Error): void => this.#fail(error)
    refuseForeignData(disk, settings)

    const user = world.host?.properties.get('user.name') ?? 'unknown'
    this.#audit = settings.telemetry.isAudited ? new AuditLog(user, onNote) : null
    const seed = Buffer.alloc(10)
    entropy.fill(seed)
    const prng = new Prng(seed.readUIntBE(0, 6))
    const { storage } = settings
    if (!storage.createsFolders) refuseMissingFolders(disk, settings)
    const store = new SnapshotStore(disk, `${settings.dataDir}/${STATE_FOLDER}`, storage.snapshotCompression)
    const logFolder = `${settings.dataLogDir}/${STATE_FOLDER}`
    const { ackSampleEvery } = settings.telemetry
    const counters = new ReplicationCounters(ackSampleEvery === null ? null : new AckLatency(ackSampleEvery, clock))
    const startedMs = clock.nowMs()
    const { tree, slot } = loadNewest(store, () => new DataTree())
    const snapshotReadMs = clock.nowMs()
    const watermark = new Watermark(disk, `${settings.dataDir}/${STATE_FOLDER}`, clock, (error) => {
      onNote(`cannot update the watermark, so a loss of log files may go unnoticed: ${error.message}`)
    })
    const { log, records, report } = openLog(disk, {
      folder: logFolder,
      preallocBytes: storage.preAllocSizeBytes,
      salt: seed.readUInt32BE(6),
      isNeeded: neededAfter(slot),
      syncMode: storage.logSync,
      writesInFlight: storage.logWritesInFlight,
      pace: { delayMs: storage.flushDelayMs, pollMs: storage.writeQueuePollMs, batchMax: storage.batchSizeMax },
      clock,
      onSynced: (durationMs) => {
        counters.fsyncTime.add(durationMs)
        if (durationMs <= storage.fsyncWarningThresholdMs) return
        counters.slowSyncs++
        onNote(`a sync of the log in ${logFolder} took ${Math.round(durationMs)} ms: this slows every write down`)
      },
      onAdvanced: (group, segment, mark) => watermark.advance(group, segment, mark),
      onFailure: onFatal,
    })
    this.#closeLog = () => {
      log.close()
      watermark.close()
    }
    if (report.cut !== null) {
      const { path, offset, lastMark } = report.cut
      onNote(`truncated ${path} at offset ${offset} after an incomplete write; the log ends at slot ${lastMark}`)
    }

    const start = {
      snapshotMs: Math.round(snapshotReadMs - startedMs),
      logMs: Math.round(clock.nowMs() - snapshotReadMs),
      logRecords: records.length,
      snapshotZxid: slot === NO_SLOT ? null : tree.lastZxid,
    }
    for (const damaged of store.damaged) onNote(`skipped a damaged snapshot: ${damaged.reason}`)
    const self = selfAddress(settings)
    const members = settings.members.length === 0 ? [self] : settings.members
    const ids = members.map(({ id }) => id)
    const voters = members.filter(({ isObserver }) => !isObserver).map(({ id }) => id)
    // A standalone server has no peer to restore its state from.
    const mayLackState = storage.trustsEmpty && voters.length > 1
    const isFresh = records.length === 0
    const isFormatted = isFresh && settings.isInitial
    const isSoleVoter = voters.length === 1 && !self.isObserver
    const missing = isFormatted ? null : missingData(watermark.stored, report.end)
    if (missing !== null && isSoleVoter) throw lostData(logFolder, missing, watermark.path)
    if (missing !== null) {
      const vote = self.isObserver ? '' : ' This server does not vote until it has copied the log from a leader.'
      onNote(`${logFolder}: ${missing}.${vote} Fix: start the other servers`)
      if (self.isObserver) watermark.accept(report.end)
      else watermark.beginRecovery(report.end)
    } else if (isFormatted && watermark.stored !== null) {
      watermark.accept(report.end)
    }
    const { isRecovering } = watermark
    const found = recoverReplica(records, slot, logFolder, mayLackState)
    const recovered = isRecovering ? withoutVote(found, self.id) : found
    if (recovered.lacksState) {
      onNote('snapshots are missing; this server restores its state from a leader before it votes again')
    }
    if (isFormatted) this.#format(log, disk)
    const keepsLog = !self.isObserver || settings.peers.isObserverSynced
    // Observers do not vote, and a standalone server has no peers to which a forgotten vote could matter.
    const mayVote = recovered.hasVote || isFormatted || self.isObserver || voters.length === 1
    const replica = new Replica({
      self: settings.id,
      members: ids,
      quorum: parts.quorum(quorumOf(settings.cluster.quorum, voters), ids),
      acceptor: parts.makeAcceptor(recovered, mayVote),
      learner: parts.makeLearner(recovered.chosenSlot),
      prng: prng.fork('election'),
      heartbeatTicks: Math.max(1, Math.floor(settings.cluster.tickTimeMs / 2 / CORE_TICK_MS)),
      patienceTicks: Math.ceil((settings.cluster.syncLimitTicks * settings.cluster.tickTimeMs) / CORE_TICK_MS),
      joinTicks: Math.ceil((settings.cluster.initLimitTicks * settings.cluster.tickTimeMs) / CORE_TICK_MS),
      retryTicks: RETRY_TICKS,
      catchUp: { learnersMax: settings.peers.logSyncsMax, forcesSnapshots: settings.peers.forcesSnapshots },
    })

    this.#links = new PeerLinks({
      self,
      peers: members.filter(({ id }) => id !== self.id),
      quorum: settings.cluster.quorum,
      settings: settings.peers,
      tls: settings.peerTls,
      sasl: settings.peerSasl,
      entropy,
      prng: prng.fork('links'),
      network,
      clock,
      frameBytesMax: 2 * settings.limits.juteMaxBufferBytes + PEER_FRAME_EXTRA_BYTES,
      onUp: (peer, tellsHistory) => this.#server.onPeerUp(peer, tellsHistory),
      onDown: (peer) => this.#server.onPeerDown(peer),
      onMessage: (peer, message) => this.#server.onPeerMessage(peer, message),
      onNote,
    })
    this.#snapshotter = new Snapshotter({
      store,
      log,
      replica,
      clock,
      prng: prng.fork('snapshot'),
      settings: storage,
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
      tree,
      appliedSlot: slot,
      snapshotter: this.#snapshotter,
      transfer: this.#transfer,
      counters,
      audit: this.#audit,
      keepsLog,
      stateFolder: `${settings.dataDir}/${STATE_FOLDER}`,
      onMixed: () => watermark.distrustLog(),
      onVoteRegained: isRecovering ? () => watermark.endRecovery() : null,
      onFatal,
      onNote,
      onServing: (isServing) => callbacks.onServing(isServing, this.#server.mode),
      onApplied: callbacks.onApplied,
    })
    this.#sessions = new ClientSessions({ service: this.#server, settings, clock, entropy, onNote, audit: this.#audit })
    this.#listener = new ClientListener(settings, this.#sessions)
    const figures = new ReplicationStatistics({
      settings,
      clock,
      links: this.#links,
      server: this.#server,
      snapshotter: this.#snapshotter,
      quotaReports: this.#server.quotaReports,
      counters,
      start,
    })
    this.admin = new AdminFacts({
      sessions: this.#sessions,
      figures,
      clock,
      disk,
      host: world.host ?? null,
      snapshotFolder: `${settings.dataDir}/${STATE_FOLDER}`,
      logFolder,
      handshakes: () => this.#listener.handshakes,
    })
    const words = new FourLetterWords(this.admin)
    this.#sessions.answerWordsWith((word, argument, asker) => words.answer(word, argument, asker))
  }

  get server(): ReplicatedServer {
    return this.#server
  }

  start(): void {
    const { onListening } = this.#callbacks
    this.#audit?.onServer('serverStart')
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

  /** Closes everything. All acknowledged writes are already on disk. May be called more than once. */
  stop(onStopped: () => void): void {
    if (this.#isStopped) return onStopped()
    this.#isStopped = true
    this.#audit?.onServer('serverStop')
    this.#server.stop()
    this.#sessions.stop()
    this.#snapshotter.stop()
    this.#transfer.stop()
    this.#closeLog()
    this.#listener.close(() => this.#links.stop(onStopped))
  }

  /** Writes the first log record, after which the folder is not empty, and then removes the flag file. */
  #format(log: ReturnType<typeof openLog>['log'], disk: Disk): void {
    const flag = `${this.#settings.dataDir}/${INITIALIZE_FLAG}`
    appendRecord(log, { kind: 'vote' })
    log.commit(() => {
      if (!disk.exists(flag)) return
      disk.remove(flag)
      disk.syncFolder(this.#settings.dataDir)
    })
  }

  #fail(error: Error): void {
    if (!this.#isStopped) this.#callbacks.onFatal(error)
  }
}

function selfAddress(settings: ServerSettings): PeerAddress {
  const own = settings.members.find(({ id }) => id === settings.id)
  return own ?? { id: settings.id, host: '127.0.0.1', peerPort: 0, isObserver: false }
}

/** A server without other voters has nowhere to copy the missing data from. */
function lostData(where: string, what: string, watermark: string): ZktuneError {
  return new ZktuneError('DamagedFile', {
    where,
    what,
    mend: `Restore the missing files from a backup. To give up the missing writes, delete ${watermark} and start the server again.`,
  })
}

/** For `datadir.autocreate=false`: a missing folder may mean that its device is not mounted. */
function refuseMissingFolders(disk: Disk, settings: ServerSettings): void {
  for (const folder of new Set([settings.dataDir, settings.dataLogDir])) {
    if (disk.exists(folder)) continue
    throw new ZktuneError('DiskFailed', {
      where: folder,
      what: 'the folder does not exist, and datadir.autocreate is false',
      mend: 'Mount its device, or create the folder.',
    })
  }
}

function refuseForeignData(disk: Disk, settings: ServerSettings): void {
  for (const folder of new Set([settings.dataDir, settings.dataLogDir])) {
    if (!disk.exists(`${folder}/${APACHE_FOLDER}`)) continue
    throw new ZktuneError('ForeignData', {
      where: `${folder}/${APACHE_FOLDER}`,
      what: 'the folder contains Apache ZooKeeper data, which the built-in engine cannot read',
      mend: 'Set a different dataDir (and dataLogDir), or move the folder.',
    })
  }
}
