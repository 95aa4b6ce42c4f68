/** The newest transaction logs of a server: the rate of writes, and what they added to the tree of its snapshot. */
import { basename, resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { factsFrom, type Fact, type Facts, type SourceSnapshot } from '../../config/production/production.ts'
import { logsIn, snapshotsIn } from '../fsck/apache-files.ts'
import { RECORD_HEADER_SIZE, scanLog } from '../fsck/apache-log.ts'
import { builtinSnapshotsIn, readBuiltinLog } from '../fsck/builtin-commands.ts'
import { readApacheEntry } from '../learn/apache-entry.ts'
import { readBuiltinCommand } from '../learn/builtin-command.ts'
import { RequestStatistics } from '../learn/request-statistics.ts'
import { Transaction } from '../learn/transaction.ts'
import { TreeChange, type AddedTree } from './tree-change.ts'

interface RecentWrites {
  readonly facts: Facts
  /** Since the snapshot; null without one. */
  readonly change: (AddedTree & { readonly source: string; readonly end: string }) | null
}

interface Saved extends Pick<SourceSnapshot, 'format' | 'file'> {
  readonly folder: string
  /** Hexadecimal, the highest one in a znode. */
  readonly zxid: string
}

/** @param isNew the snapshot does not have it */
type OnWrite = (sizeBytes: number, isNew: boolean) => void

/** Each has up to snapCount writes. */
const LOGS_FOR_RATE = 3
/** A shorter log shows a burst, not a rate. */
const SECONDS_MIN = 1
const ZXID_AT = 12

/** @returns null without writes @throws ZktuneError DamagedFile */
export function recentWrites(folders: readonly string[], saved: Saved | null): RecentWrites | null {
  const folder = logFolderOf(folders, saved)
  if (folder === undefined) return null
  const transaction = new Transaction(true)
  const change = new TreeChange()
  const requests = new RequestStatistics()
  const totals = { writes: 0, sessions: 0, bytes: 0, firstMs: Infinity, lastMs: 0 }
  const onWrite: OnWrite = (sizeBytes, isNew) => {
    requests.add(transaction)
    totals.writes++
    totals.bytes += sizeBytes
    if (transaction.kind === 'open-session') totals.sessions++
    totals.firstMs = Math.min(totals.firstMs, transaction.timeMs)
    totals.lastMs = Math.max(totals.lastMs, transaction.timeMs)
    if (isNew) change.add(transaction)
  }
  const read = logsIn(folder).length > 0 ? readApacheLogs : readBuiltinLogs
  read(folder, saved, transaction, onWrite)
  if (totals.writes === 0) return null
  const seconds = (totals.lastMs - totals.firstMs) / 1_000
  const end = new Date(totals.lastMs).toISOString()
  const fact = (value: number): Fact => ({
    value,
    basis: 'measured',
    source: folder,
    period: { kind: 'interval', seconds, end },
  })
  const rates = {
    writesPerSecond: fact(totals.writes / seconds),
    newSessionsPerSecond: fact(totals.sessions / seconds),
  }
  return {
    facts: {
      ...shapeFacts(requests, fact),
      transactionBytes: fact(Math.round(totals.bytes / totals.writes)),
      ...(seconds < SECONDS_MIN ? {} : rates),
    },
    change: saved === null ? null : { ...change.added(), source: folder, end },
  }
}

function shapeFacts(requests: RequestStatistics, fact: (value: number) => Fact): Facts {
  const { changes, counts, requestCount, sessionTimeouts } = requests
  const ratio = (part: number, all: number): Fact | undefined => (all === 0 ? undefined : fact(part / all))
  // The log lacks the sessions that are older than it.
  const timeout = (ms: number | undefined): Fact | undefined =>
    ms === undefined ? ms : { ...fact(ms), basis: 'estimated' }
  return factsFrom({
    changesPerWrite: ratio(changes.count, requestCount),
    multiShare: ratio(counts.multi ?? 0, requestCount),
    createShare: ratio(changes.created + changes.deleted, changes.count),
    ephemeralShare: ratio(changes.ephemeral, changes.created),
    writtenZnodes: changes.updatedZnodes === null ? undefined : fact(changes.updatedZnodes),
    sessionTimeoutMs: timeout(sessionTimeouts[Math.floor(sessionTimeouts.length / 2)]),
    shortestSessionTimeoutMs: timeout(sessionTimeouts[0]),
    longestSessionTimeoutMs: timeout(sessionTimeouts.at(-1)),
  })
}

/** All servers of an ensemble log the same writes, so one folder is enough. */
function logFolderOf(folders: readonly string[], saved: Saved | null): string | undefined {
  const newestZxid = (folder: string): number => logsIn(folder).at(-1)?.zxid ?? -1
  const own = folders.find((folder) => saved !== null && resolve(folder) === resolve(saved.folder))
  const [newest] = folders.toSorted((one, other) => newestZxid(other) - newestZxid(one))
  if (own !== undefined && newestZxid(own) >= 0) return own
  if (newest !== undefined && newestZxid(newest) >= 0) return newest
  const builtin = folders.filter((folder) => basename(folder) !== 'version-2')
  return builtin.find((folder) => builtinSnapshotsIn(folder).length === 0) ?? own
}

function readApacheLogs(folder: string, saved: Saved | null, transaction: Transaction, onWrite: OnWrite): void {
  const files = logsIn(folder)
  const named = saved && snapshotsIn(saved.folder).find(({ path }) => resolve(path) === resolve(saved.file))
  const savedZxid = saved === null ? Infinity : Math.max(Number(saved.zxid), named?.zxid ?? 0)
  const firstNeeded = files.findLastIndex(({ zxid }) => zxid <= savedZxid)
  for (const { path, zxid } of files.slice(Math.max(0, Math.min(firstNeeded, files.length - LOGS_FOR_RATE)))) {
    const { ending, endOffset } = scanLog(path, zxid, (bytes, start, end) => {
      readApacheEntry(bytes, start, end, transaction)
      onWrite(RECORD_HEADER_SIZE + end - start + 1, Number(bytes.readBigUInt64BE(start + ZXID_AT)) > savedZxid)
    })
    // A running or crashed server leaves an incomplete last record.
    if (ending === 'checksum' || ending === 'foreign') throw damagedLog(path, `from byte ${endOffset} on`)
  }
}

function readBuiltinLogs(folder: string, saved: Saved | null, transaction: Transaction, onWrite: OnWrite): void {
  const savedSlot = saved === null ? Infinity : (builtinSnapshotsIn(saved.folder)[0]?.slot ?? Infinity)
  const { damage } = readBuiltinLog(folder, (command, slot) => {
    readBuiltinCommand(command, transaction)
    onWrite(command.length, slot > savedSlot)
  })
  if (damage !== null) throw damagedLog(damage.where, `(${damage.what})`)
}

function damagedLog(where: string, place: string): ZktuneError {
  return new ZktuneError('DamagedFile', {
    where,
    what: `the transaction log is damaged ${place}`,
    mend: 'Name only a snapshot with --from, or the folder of another server. zktune fsck describes the damage.',
  })
}
