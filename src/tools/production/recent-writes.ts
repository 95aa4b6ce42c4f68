/** The newest transaction logs of a server: the rate of writes, and their kinds. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { factsFrom, type Fact, type Facts } from '../../config/production/production.ts'
import { scanLog } from '../fsck/apache-log.ts'
import { readBuiltinLog } from '../fsck/builtin-commands.ts'
import type { MeasuredData } from '../fsck/data-sizes.ts'
import { readApacheEntry } from '../learn/apache-entry.ts'
import { readBuiltinCommand } from '../learn/builtin-command.ts'
import { RequestStatistics } from '../learn/request-statistics.ts'
import { Transaction } from '../learn/transaction.ts'
import { newestData } from './clients/client-facts.ts'

/** A shorter log shows a burst, not a rate. */
const SECONDS_MIN = 1

export function writeRates(sizes: readonly MeasuredData[]): Facts {
  const data = withNewestLog(sizes)
  if (data === null) return {}
  const { count, bytes, newSessions, writes, changes, firstMs, lastMs } = data.activity.recent
  const seconds = (lastMs - firstMs) / 1_000
  return {
    transactionBytes: factOf(data, Math.round(bytes / count)),
    ...(writes > 0 && { changesPerWrite: factOf(data, changes / writes) }),
    ...(seconds >= SECONDS_MIN && {
      writesPerSecond: factOf(data, count / seconds),
      newSessionsPerSecond: factOf(data, newSessions / seconds),
    }),
  }
}

/** Reads the newest logs again, for the details that only a workload needs. @throws ZktuneError DamagedFile */
export function writeShape(sizes: readonly MeasuredData[]): Facts {
  const data = withNewestLog(sizes) ?? newestData(sizes)
  if (data === null) return {}
  const { folder, files, count } = data.activity.recent
  const transaction = new Transaction()
  const requests = new RequestStatistics()
  for (const { path, zxid } of files) {
    const { ending, endOffset } = scanLog(path, zxid, (bytes, start, end) =>
      requests.add(readApacheEntry(bytes, start, end, transaction)),
    )
    // A running or crashed server leaves an incomplete last record.
    if (ending === 'checksum' || ending === 'foreign') throw damagedLog(path, `from byte ${endOffset} on`)
  }
  if (count === 0) return {}
  if (data.format === 'builtin') {
    const { damage } = readBuiltinLog(folder, (command) => requests.add(readBuiltinCommand(command, transaction)))
    if (damage !== null) throw damagedLog(damage.where, `(${damage.what})`)
  }
  return shapeFacts(requests, (value) => factOf(data, value))
}

function withNewestLog(sizes: readonly MeasuredData[]): MeasuredData | null {
  return newestData(sizes.filter(({ activity }) => activity.recent.count > 0))
}

function factOf({ activity }: MeasuredData, value: number): Fact {
  const { folder, firstMs, lastMs } = activity.recent
  const period = { kind: 'interval', seconds: (lastMs - firstMs) / 1_000, end: new Date(lastMs).toISOString() } as const
  return { value, basis: 'measured', source: folder, period }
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

function damagedLog(where: string, place: string): ZktuneError {
  return new ZktuneError('DamagedFile', {
    where,
    what: `the transaction log is damaged ${place}`,
    mend: 'Specify only a snapshot with --from, or the folder of another server. zktune fsck describes the damage.',
  })
}
