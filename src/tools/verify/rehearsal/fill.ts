import { untilAborted, pause } from '../../../base/io/until-aborted.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Recorder } from '../recorder.ts'
import { openClient, PATIENT_TIMEOUT_MS, type ClientTarget } from '../session-client.ts'
import { appendEntry, ledgerOf } from '../verify-session.ts'
import { refuseFullDisk } from './full-disk.ts'
import type { TestEnsemble, TestServer } from './test-servers.ts'
import { withSettings } from './test-setup.ts'

const SNAP_COUNT = 200
/** Fewer than half of `SNAP_COUNT`, so that the first snapshot of the fill has znodes. */
const BATCH = 50
/** A server writes its snapshot meanwhile. */
const BATCH_PAUSE_MS = 50
const TIMEOUT_MS = 60_000
/** A large tree takes about as long to write as to load. */
const BOOT_TIMES = 4
/** The sessions of the load count from 1. */
const SESSION = 0

/** The server for the fill. `snapCount` decides when a server writes a snapshot, not what the snapshot contains. */
export function withEarlySnapshots(server: TestServer): TestServer {
  return { ...server, plan: withSettings(server.plan, new Map([['snapCount', String(SNAP_COUNT)]])) }
}

/**
 * Creates znodes until every server has written a snapshot with some of them. The audit expects them at the end.
 *
 * @throws ZktuneError Timeout or DiskFailed
 */
export async function fill(
  ensemble: TestEnsemble,
  { hosts, access }: ClientTarget,
  recorder: Recorder,
  signal: AbortSignal,
): Promise<void> {
  const client = openClient(hosts, access, PATIENT_TIMEOUT_MS)
  let count = 0
  const create = (): Promise<void> =>
    appendEntry(client, { recorder, access }, { session: SESSION, ledger: ledgerOf(0), value: `${SESSION}.${++count}` })
  const timeoutMs = Math.round(TIMEOUT_MS + BOOT_TIMES * ensemble.bootMs)
  const deadlineMs = performance.now() + timeoutMs
  let waiting = ensemble.ids
  try {
    await untilAborted(Promise.all(Array.from({ length: BATCH }, create)), signal)
    const earlier = await snapshotCounts(ensemble)
    while (waiting.length > 0 && !signal.aborted) {
      await refuseFullDisk(ensemble)
      if (performance.now() > deadlineMs) throw noSnapshot(waiting, timeoutMs)
      await untilAborted(Promise.all(Array.from({ length: BATCH }, create)), signal)
      await pause(BATCH_PAUSE_MS, signal)
      const counts = await snapshotCounts(ensemble)
      waiting = waiting.filter((id) => counts.get(id) === earlier.get(id))
    }
  } finally {
    await client.close({ deadlineMs: 2_000 })
  }
}

async function snapshotCounts(ensemble: TestEnsemble): Promise<ReadonlyMap<number, number>> {
  return new Map(await Promise.all(ensemble.ids.map(async (id) => [id, await ensemble.snapshotCountOf(id)] as const)))
}

function noSnapshot(ids: readonly number[], timeoutMs: number): ZktuneError {
  return new ZktuneError('Timeout', {
    where: `server ${ids.join(', ')}`,
    what: `the old deployment wrote no snapshot within ${timeoutMs} ms`,
    mend: 'Read the server logs; --keep keeps them.',
  })
}
