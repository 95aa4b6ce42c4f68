/** Causes failures on the servers of one side of a change. */
import { serversText } from '../../../../advice/rollout/ensemble.ts'
import { untilAborted, pause } from '../../../../base/io/until-aborted.ts'
import { durationText } from '../../../../base/kernel/duration-text.ts'
import { FAILURES, type ScriptedFailure } from '../../../../config/catalogue/failures.ts'
import { refuseFullDisk } from '../full-disk.ts'
import { requestTrouble } from '../patience.ts'
import type { PlannedChange } from '../planned-change.ts'
import { checkOf } from '../script.ts'
import type { TestServer } from '../test-servers.ts'
import {
  busyLeader,
  largeListings,
  loginBurst,
  reconnectStorm,
  stoppedReader,
  unreadAnswer,
} from './client-failures.ts'
import { FailingEnsemble, NotRecovered } from './failing-ensemble.ts'
import type { FailureLoad } from './failure-load.ts'
import type { ClientFindings, FailureOutcome } from './failure-result.ts'
import { needsSilentLeader, withSilentLeader } from './failure-setups.ts'
import { emptyServer, leaderCrash, leaderHang, longAbsence, shortAbsence, writeBurst } from './server-failures.ts'

type Cause = (ensemble: FailingEnsemble, hasFollower: boolean) => Promise<ClientFindings | void>

const CAUSES: Readonly<Record<ScriptedFailure, Cause>> = {
  'long-absence': longAbsence,
  'short-absence': shortAbsence,
  'leader-crash': leaderCrash,
  'leader-hang': leaderHang,
  'empty-server': emptyServer,
  'reconnect-storm': reconnectStorm,
  'write-burst': writeBurst,
  'busy-leader': busyLeader,
  'large-listings': largeListings,
  'login-burst': loginBurst,
  'stopped-reader': stoppedReader,
  'unread-answer': unreadAnswer,
}

/** A client can notice the end of a server before this process does. */
const EXIT_NOTICE_MS = 1_000

interface FailureRun {
  readonly change: PlannedChange
  readonly load: FailureLoad
  readonly signal: AbortSignal
}

/**
 * Yields the outcome of each failure, up to the first that the ensemble does not survive. It leaves out those that need other servers than
 * the first one.
 *
 * @param names in the order of `FAILURE_NAMES`
 * @throws ZktuneError when the servers do not start, or the disk is full; the reason of the signal
 */
export async function* runFailures(
  servers: readonly TestServer[],
  names: readonly ScriptedFailure[],
  { change, load, signal }: FailureRun,
  onFailure: (name: ScriptedFailure) => void,
): AsyncGenerator<readonly [ScriptedFailure, FailureOutcome]> {
  const [first] = names
  if (first === undefined) return
  onFailure(first)
  const hasLongLog = FAILURES[first].needsLongLog === true
  const isSilent = needsSilentLeader(first, servers)
  const setups = isSilent ? servers.map(withSilentLeader) : servers
  await using ensemble = await FailingEnsemble.open(change, setups, { load, hasLongLog, signal })
  for (const name of names.filter((each) => needsSilentLeader(each, servers) === isSilent)) {
    if (name !== first) onFailure(name)
    const outcome = await outcomeOf(ensemble, CAUSES[name], hasSpareFollower(servers))
    signal.throwIfAborted()
    if (outcome.breakdown !== null) await refuseFullDisk(ensemble.servers)
    yield [name, outcome]
    if (outcome.breakdown !== null) return
  }
}

/** Whether a majority of the voters is left without one of these servers. */
export function hasSpareFollower(servers: readonly TestServer[]): boolean {
  const members = servers[0]?.members.filter(({ role }) => role !== 'observer').length ?? 0
  return members > 1 && 2 * (checkOf(servers).voters.length - 1) > members
}

async function outcomeOf(ensemble: FailingEnsemble, cause: Cause, hasFollower: boolean): Promise<FailureOutcome> {
  let own: ClientFindings = {}
  let lostWrites = 0
  const work = async (): Promise<string | null> => {
    own = (await cause(ensemble, hasFollower)) ?? {}
    await ensemble.recovered()
    await ensemble.served()
    lostWrites = await ensemble.lostWrites()
    return null
  }
  const { signal, timeoutMs } = ensemble.patience
  const trouble = await untilAborted(
    work().catch((error: unknown) => (signal.aborted ? null : troubleText(error, timeoutMs))),
    signal,
  )
  const { bystanders, endedIds } = ensemble
  const longestWaitMs = Math.round(Math.max(own.waitMs ?? 0, ...bystanders.map((each) => each.longestWaitMs)))
  const readTimesMs = bystanders.flatMap((each) => each.readTimesMs).sort((one, other) => one - other)
  if (trouble !== null) await pause(EXIT_NOTICE_MS, signal)
  await ensemble.closeClients()
  return {
    endedServers: endedIds.length,
    breakdown: endedIds.length > 0 ? await endText(ensemble) : trouble,
    expiredSessions: bystanders.reduce((sum, each) => sum + each.expiredSessions, own.expiredSessions ?? 0),
    lostWrites,
    lostWatches: own.lostWatches ?? 0,
    longestWaitMs,
    readP90Ms: Number((readTimesMs[Math.floor(0.9 * readTimesMs.length)] ?? 0).toFixed(1)),
    ...(own.syncedReads && { syncedReads: own.syncedReads }),
  }
}

function troubleText(error: unknown, timeoutMs: number): string {
  if (error instanceof NotRecovered) return `not all servers served again within ${durationText(timeoutMs, 2)}`
  return requestTrouble(error)
}

async function endText({ servers, endedIds }: FailingEnsemble): Promise<string> {
  const logs = await Promise.all(endedIds.map((id) => servers.logOf(id)))
  const isFull = logs.some((log) => log.includes('java.lang.OutOfMemoryError'))
  return `${serversText(endedIds)} ${isFull ? 'ran out of memory' : 'ended unexpectedly'}`
}
