import { zxidText } from '../../base/kernel/zxid.ts'
import { follows, type LogEnding, type LogScan } from './apache-log.ts'
import type { SnapshotScan } from './apache-snapshot.ts'
import { type FsckFinding } from './data-report.ts'

interface Replay {
  /** Transactions after the snapshot that a server reads. */
  readonly count: number
  /** The last one; null: there is none after the snapshot. */
  readonly lastZxid: number | null
  readonly findings: readonly FsckFinding[]
}

export const COPY_FROM_LEADER =
  'In an ensemble, move the version-2 folder of this server away and start the server: it copies the data from the leader.'

/**
 * Follows the way a server reads its logs after a snapshot.
 *
 * @param logs in order
 * @param snapshots newest first
 * @param snapshot the one that the server loads
 */
export function judgeLogs(
  logs: readonly LogScan[],
  snapshots: readonly SnapshotScan[],
  snapshot: SnapshotScan | null,
  isMember: boolean,
): Replay {
  const start = snapshot?.zxid ?? 0
  // A server begins with the last file whose name is at most the next zxid.
  const firstRead = Math.max(
    0,
    logs.findLastIndex(({ nameZxid }) => nameZxid <= start),
  )
  const findings: FsckFinding[] = []
  let count = 0
  let last = start
  /** The last transaction that was written, as far as the files show it. */
  let written = start
  let isReading = true
  for (const [index, log] of logs.entries()) {
    const isRead = index >= firstRead && isReading
    const found = judgeEnding(log, { isRead, isNewest: index === logs.length - 1, start })
    findings.push(...found)
    if (!isRead) continue
    findings.push(...gapsOf(log, written))
    written = Math.max(written, log.zxids?.last ?? 0, log.unreachable?.last ?? 0)
    if (log.zxids !== null && log.zxids.last > last) {
      count += log.countAfter(last)
      last = log.zxids.last
    }
    if (found.some(({ effect }) => effect === 'refusal')) isReading = false
  }
  const newest = snapshots.reduce((zxid, each) => Math.max(zxid, each.zxid), snapshot?.newestZxid ?? 0)
  if (snapshot !== null && isReading && newest > written)
    findings.push(behindSnapshot(logs.at(-1)?.file ?? snapshot.file, { last: written, newest, isMember }))
  return { count, lastZxid: count === 0 ? null : last, findings }
}

/** Transactions that are missing before or within a file, as far as the server needs them. */
function gapsOf(log: LogScan, last: number): FsckFinding[] {
  const { zxids, file, gaps } = log
  if (zxids === null) return []
  const isGap = zxids.first > last && !follows(last, zxids.first) && !(last === 0 && zxids.first % 2 ** 32 === 1)
  const before = isGap ? [{ before: last, after: zxids.first, offset: 16 }] : []
  return [...before, ...gaps.filter(({ before: known }) => known >= last)].map(({ before, after, offset }) => {
    const isBackwards = after <= before
    return {
      rule: isBackwards ? 'zxid-order' : 'missing-transactions',
      severity: isBackwards ? 'warning' : 'error',
      where: `${file}, byte ${offset}`,
      what: isBackwards
        ? `transaction ${zxidText(after)} follows ${zxidText(before)}`
        : `transactions are missing: ${zxidText(after)} follows ${zxidText(before)}. ${STARTS_WITHOUT}`,
      mend: `${COPY_FROM_LEADER} For a single server, put the missing log files back from a backup.`,
      effect: isBackwards ? 'none' : 'loss',
    } as const
  })
}

/** Releases before 3.9 always continue; later ones notice some of the gaps. */
const STARTS_WITHOUT = 'The server starts without them and reports nothing, or refuses to start (3.9)'

const ENDING_TEXTS: Readonly<Record<Exclude<LogEnding, 'clean'>, string>> = {
  incomplete: 'an incomplete transaction',
  checksum: 'a transaction with a wrong checksum',
  length: 'a transaction with an impossible length',
  empty: 'the file is empty',
  'short-header': 'the file header is incomplete',
  foreign: 'the file does not begin with the header of a ZooKeeper log',
}

function judgeEnding(
  log: LogScan,
  { isRead, isNewest, start }: { readonly isRead: boolean; readonly isNewest: boolean; readonly start: number },
): FsckFinding[] {
  const { ending, endOffset, file, unreachable } = log
  if (ending === 'clean') return []
  const what = ENDING_TEXTS[ending]
  if (ending === 'empty' && isNewest) {
    return [
      {
        rule: 'empty-log',
        severity: 'error',
        where: file,
        what: `${what}, as after a crash just before the first write. Releases before 3.9 do not start with it`,
        mend: 'Stop the server and delete this file.',
        effect: isRead ? 'refusal' : 'none',
      },
    ]
  }
  if (ending === 'incomplete' && unreachable === null) {
    return [
      {
        rule: 'torn-tail',
        severity: 'info',
        where: `${file}, byte ${endOffset}`,
        what: `the file ends with ${what}. This is normal after a crash: the write was not acknowledged`,
        mend: 'Nothing to do. The server ignores it.',
        effect: 'none',
      },
    ]
  }
  const lost =
    unreachable === null
      ? ''
      : `, followed by ${unreachable.count} intact ones, ${zxidText(unreachable.first)} to ${zxidText(unreachable.last)}`
  // An incomplete record ends the file for a server, whatever follows.
  const isSilent = ending === 'incomplete'
  const isNeeded = isRead && (!isSilent || (unreachable?.last ?? 0) > start)
  const consequence = !isNeeded
    ? '. The server does not need them with its newest snapshot'
    : isSilent
      ? `. ${STARTS_WITHOUT}`
      : '. The server does not start'
  return [
    {
      rule: 'damaged-log',
      severity: 'error',
      where: `${file}, byte ${endOffset}`,
      what: `${what}${lost}${consequence}`,
      mend: isNeeded ? mendOf(log, isNewest) : 'Check the disk for errors. Keep the newest snapshot.',
      effect: !isNeeded ? 'none' : isSilent ? 'loss' : 'refusal',
    },
  ]
}

function mendOf({ ending, endOffset, file, unreachable, zxids }: LogScan, isNewest: boolean): string {
  if (!isNewest || ending === 'incomplete') return `${COPY_FROM_LEADER} For a single server, restore a backup.`
  if (ending === 'empty' || ending === 'short-header' || ending === 'foreign')
    return `${COPY_FROM_LEADER} For a single server, move this file away; its transactions are lost.`
  const lost = unreachable === null ? 'this transaction' : `this transaction and the ${unreachable.count} after it`
  const kept = zxids === null ? '' : ` up to ${zxidText(zxids.last)}`
  return `${COPY_FROM_LEADER} For a single server, restore a backup, or keep the transactions${kept} with \`truncate -s ${endOffset} ${file}\`, which gives up ${lost}.`
}

/**
 * A snapshot is newer than the log. A member of an ensemble is in this state if it was killed while it copied the data of
 * the leader.
 */
function behindSnapshot(
  where: string,
  { last, newest, isMember }: { readonly last: number; readonly newest: number; readonly isMember: boolean },
): FsckFinding {
  const what = `the log ends at ${zxidText(last)}, but the snapshots contain changes up to ${zxidText(newest)}`
  return {
    rule: 'log-behind-snapshot',
    severity: isMember ? 'warning' : 'error',
    where,
    what: isMember
      ? `${what}. The server copies the missing transactions from the leader`
      : `transactions are missing: ${what}`,
    mend: isMember
      ? 'Start this server only while the others have a leader.'
      : 'Put the missing log files back from a backup. If dataLogDir is a separate folder, add --data-log-dir.',
    effect: isMember ? 'none' : 'loss',
  }
}
