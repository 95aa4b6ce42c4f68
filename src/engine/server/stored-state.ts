/** Opens the files of a server at its start and restores its state from them. */
import { FIX_LABEL, ZktuneError } from '../../base/kernel/errors.ts'
import type { Clock, Disk } from '../../base/kernel/ports.ts'
import { NO_SLOT, slotOf } from '../paxos/entry.ts'
import { SnapshotStore } from '../storage/snapshot-store.ts'
import { Watermark } from '../storage/watermark.ts'
import { openLog } from '../storage/write-ahead-log.ts'
import { DataTree } from '../tree/data-tree.ts'
import type { ReplicationCounters } from './admin/replication-counters.ts'
import { InitializeFlag } from './initialize-flag.ts'
import { appendRecord, neededAfter, recoverReplica, type RecoveredReplica } from './replication/replica-log.ts'
import { loadNewest } from './replication/snapshot-transfer.ts'
import { voteAtStart, withoutVote, type StartFacts } from './replication/vote-at-start.ts'
import type { ServerSettings } from './settings.ts'

/** The folder for all state of this engine, under dataDir and dataLogDir. */
export const STATE_FOLDER = 'zktune-1'
/** The folder in which Apache ZooKeeper keeps its state. */
const APACHE_FOLDER = 'version-2'

interface StateOptions extends Pick<StartFacts, 'isObserver' | 'voterCount'> {
  readonly settings: ServerSettings
  readonly disk: Disk
  readonly clock: Clock
  readonly salt: number
  readonly counters: ReplicationCounters
  readonly onNote: (note: string) => void
  readonly onFatal: (error: Error) => void
}

export type StoredState = ReturnType<typeof openState>

/** Blocks. The caller closes the log and the watermark. @throws ZktuneError ForeignData, DamagedFile, DiskFailed */
export function openState(options: StateOptions) {
  const flag = new InitializeFlag(options.disk, options.settings.dataDir, options.onNote)
  try {
    return recoverState(options, flag)
  } catch (error) {
    // The repair moves the damaged data away. The file must not give the empty server a vote then.
    if (error instanceof ZktuneError && error.code === 'DamagedFile') flag.take()
    throw error
  }
}

function recoverState(options: StateOptions, flag: InitializeFlag) {
  const { settings, isObserver, voterCount, disk, onNote } = options
  refuseForeignData(disk, settings)
  if (!settings.storage.createsFolders) refuseMissingFolders(disk, settings)
  const stateFolder = `${settings.dataDir}/${STATE_FOLDER}`
  const logFolder = `${settings.dataLogDir}/${STATE_FOLDER}`
  const { log, records, end, watermark, ...rest } = readFiles(stateFolder, logFolder, options)
  const decision = voteAtStart({
    isObserver,
    voterCount,
    isLogEmpty: records.length === 0,
    hasInitializeFlag: settings.isInitial,
    logEnd: end,
    watermark: watermark.stored,
    wasRecovering: watermark.isRecovering,
  })
  if (decision.kind === 'refuse') throw lostData(logFolder, decision.missing, watermark.path)
  if (decision.missing !== null) {
    const vote = isObserver ? '' : ' This server does not vote until it has copied the log from a leader.'
    onNote(`${logFolder}: ${decision.missing}.${vote} ${FIX_LABEL} start the other servers`)
  }
  if (decision.watermark === 'accept') watermark.accept(end)
  if (decision.watermark === 'begin-recovery') watermark.beginRecovery(end)
  // A standalone server has no peer to restore its state from.
  const logged = recoverReplica(records, rest.snapshotSlot, logFolder, settings.storage.trustsEmpty && voterCount > 1)
  const found = withChosen(logged, watermark.storedChosen)
  const recovered = watermark.isRecovering ? withoutVote(found, settings.id) : found
  if (recovered.lacksState) {
    onNote('snapshots are missing; this server restores its state from a leader before it votes again')
  }
  const mayVote = decision.vote === 'yes' || (decision.vote === 'if-logged' && recovered.hasVote)
  if (decision.isNew) {
    // The flag goes only after the first record is synced, because the folder is not empty from then on.
    appendRecord(log, { kind: 'vote' })
    log.commit(flag.keep())
  } else if (mayVote) {
    flag.take()
  }
  return { ...rest, stateFolder, logFolder, log, watermark, recovered, mayVote, flag }
}

/** As in `Learner.onChosen`: the log of an older ballot may have other entries in these slots. */
function withChosen(recovered: RecoveredReplica, chosen: Watermark['storedChosen']): RecoveredReplica {
  const { logBallot, startSlot, entries, chosenSlot } = recovered
  if (chosen.ballot > logBallot || chosen.slot <= chosenSlot) return recovered
  return { ...recovered, chosenSlot: slotOf(Math.min(chosen.slot, startSlot + entries.length)) }
}

function readFiles(stateFolder: string, logFolder: string, options: StateOptions) {
  const { settings, disk, clock, salt, counters, onNote, onFatal } = options
  const { storage } = settings
  const store = new SnapshotStore(disk, stateFolder, storage.snapshotCompression)
  const startedMs = clock.nowMs()
  const { tree, slot } = loadNewest(store, () => new DataTree())
  const snapshotReadMs = clock.nowMs()
  const onFailure = (error: Error): void => {
    onNote(`cannot update the watermark, so a loss of log files may go unnoticed: ${error.message}`)
  }
  const isLogSynced = storage.forceSync && (!options.isObserver || settings.peers.isObserverSynced)
  const watermark = new Watermark(disk, stateFolder, clock, onFailure, isLogSynced)
  const { log, records, report } = openLog(disk, {
    folder: logFolder,
    preallocBytes: storage.preAllocSizeBytes,
    salt,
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
  return { store, tree, snapshotSlot: slot, watermark, log, records, end: report.end, start }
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
