import { readdirSync } from 'node:fs'
import { zxidText } from '../../base/kernel/zxid.ts'
import { COPY_FROM_LEADER, judgeLogs } from './apache-log-findings.ts'
import { epochOf, scanLog, type LogScan } from './apache-log.ts'
import { logsIn, snapshotsIn } from './apache-files.ts'
import { scanSnapshot, type SnapshotScan } from './apache-snapshot.ts'
import { type FormatReport, type FsckFinding } from './data-report.ts'
import { judgeEpochs, readMembership } from './membership.ts'
import type { DataFolders } from './data-folders.ts'

const REPLACE_DATA = `${COPY_FROM_LEADER} For a single server, restore a backup.`

/** Checks the data of one Apache ZooKeeper server. @param onFile called before each file */
export async function checkApache(folders: DataFolders, onFile: (file: string) => void): Promise<FormatReport> {
  const { folder, logFolder } = folders
  const logs: LogScan[] = []
  for (const { path, zxid } of logsIn(logFolder)) {
    onFile(path)
    logs.push(scanLog(path, zxid))
  }
  const snapshots: SnapshotScan[] = []
  for (const { path, zxid } of snapshotsIn(folder)) {
    onFile(path)
    snapshots.push(await scanSnapshot(path, zxid))
  }
  const loaded = snapshots.find(({ damage, isCandidate }) => damage === null && isCandidate) ?? null
  const membership = readMembership(folders)
  const isMember = folders.isMember ?? membership.acceptedEpoch !== null
  const replay = judgeLogs(logs, snapshots, loaded, isMember)
  const lastZxid = replay.lastZxid ?? loaded?.zxid ?? null
  const findings = [
    ...judgePlaces(folders),
    ...judgeSnapshots(snapshots, loaded, logs),
    ...replay.findings,
    ...judgeEpochs(folders, membership, {
      epoch: lastZxid === null ? null : epochOf(lastZxid),
      isMember: folders.isMember,
    }),
  ]
  const counts = logs.map(({ zxids }) => zxids?.count ?? 0)
  const found = logs.flatMap(({ zxids }) => zxids ?? [])
  return {
    format: 'apache',
    folder,
    logFolder,
    ...membership,
    log: {
      fileCount: logs.length,
      sizeBytes: logs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
      transactionCount: counts.reduce((sum, count) => sum + count, 0),
      firstZxid: zxidText(found[0]?.first ?? null),
      lastZxid: zxidText(found.at(-1)?.last ?? null),
    },
    snapshots: snapshots.map(({ file, zxid, sizeBytes, damage, znodeCount, sessionCount }) => ({
      file,
      zxid: zxidText(zxid),
      sizeBytes,
      isComplete: damage === null,
      znodeCount,
      sessionCount,
    })),
    load: { snapshot: loaded?.file ?? null, replayedCount: replay.count, lastZxid: zxidText(lastZxid) },
    findings,
  }
}

/** A server with separate folders refuses to start when one has files of the other kind. */
function judgePlaces({ folder, logFolder }: DataFolders): FsckFinding[] {
  if (folder === logFolder) return []
  const misplaced = (where: string, names: RegExp, what: string, mend: string): FsckFinding[] =>
    readdirSync(where).some((name) => names.test(name))
      ? [{ rule: 'misplaced-files', severity: 'error', where, what, mend, effect: 'refusal' }]
      : []
  return [
    ...misplaced(
      folder,
      /^log\./,
      'the folder for snapshots contains transaction logs, so a server with a separate dataLogDir does not start',
      `Stop the server and move the log.* files to ${logFolder}.`,
    ),
    ...misplaced(
      logFolder,
      /^snapshot\./,
      'the folder for transaction logs contains snapshots, so a server with a separate dataLogDir does not start',
      `Check that dataDir and dataLogDir are not swapped. If they are right, move the snapshot.* files to ${folder}.`,
    ),
  ]
}

function judgeSnapshots(
  snapshots: readonly SnapshotScan[],
  loaded: SnapshotScan | null,
  logs: readonly LogScan[],
): FsckFinding[] {
  const findings = snapshots.flatMap((snapshot) => judgeSnapshot(snapshot, loaded))
  if (loaded !== null) return findings
  const hasTransactions = logs.some(({ zxids }) => zxids !== null)
  const where = snapshots[0]?.file ?? logs[0]?.file ?? ''
  if (snapshots.some(({ isCandidate }) => isCandidate)) {
    const what = 'no snapshot is intact, so the server does not start'
    return [...findings, { rule: 'no-snapshot', severity: 'error', where, what, mend: REPLACE_DATA, effect: 'refusal' }]
  }
  if (hasTransactions) {
    const isWhole = (logs[0]?.zxids?.first ?? 0) % 2 ** 32 === 1 && epochOf(logs[0]?.zxids?.first ?? 0) <= 1
    const mend = isWhole
      ? 'The log begins with the first transaction. Start the server once with -Dzookeeper.snapshot.trust.empty=true to rebuild the data from it.'
      : REPLACE_DATA
    const what = 'there are transactions but no snapshot, so the server does not start'
    return [...findings, { rule: 'no-snapshot', severity: 'error', where, what, mend, effect: 'refusal' }]
  }
  if (snapshots.length === 0) return findings
  const what = 'the only snapshots are incomplete and there is no log, so the server starts with an empty tree'
  return [...findings, { rule: 'no-snapshot', severity: 'error', where, what, mend: REPLACE_DATA, effect: 'loss' }]
}

function judgeSnapshot(snapshot: SnapshotScan, loaded: SnapshotScan | null): FsckFinding[] {
  const { file: where, damage, isCutShort, zxid } = snapshot
  if (damage === null) return []
  const isNewest = loaded === null || zxid > loaded.zxid
  const next =
    loaded === null || !isNewest ? '' : `; the server loads the snapshot of zxid ${zxidText(loaded.zxid)} instead`
  if (isCutShort) {
    return [
      {
        rule: 'incomplete-snapshot',
        severity: loaded === null ? 'error' : 'info',
        where,
        what: `the snapshot is incomplete: ${damage}. This is normal after a crash during a snapshot${next}`,
        mend: loaded === null ? REPLACE_DATA : 'Nothing to do. You can delete the file.',
        effect: 'none',
      },
    ]
  }
  const mend = 'Check the disk for errors and move the file away.'
  return [
    {
      rule: 'damaged-snapshot',
      severity: 'error',
      where,
      what: `the snapshot is damaged: ${damage}${next}`,
      mend,
      effect: 'none',
    },
  ]
}
