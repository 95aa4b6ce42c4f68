import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { slotOf } from '../../../src/engine/paxos/entry.ts'
import {
  neededAfter,
  recoverReplica,
  type RecoveredReplica,
} from '../../../src/engine/server/replication/replica-log.ts'
import { STATE_FOLDER } from '../../../src/engine/server/stored-state.ts'
import { recoverLog } from '../../../src/engine/storage/log-recovery.ts'
import { SnapshotStore } from '../../../src/engine/storage/snapshot-store.ts'
import { Scheduler } from './scheduler.ts'
import { SimDisk } from './sim-disk.ts'
import { SimProcess } from './sim-process.ts'

/**
 * The state that a server would have after a crash at this moment. The disk itself is not changed.
 *
 * @param losesPower false: only the process crashes; true: the machine loses power and everything unsynced
 * @returns null if the server could not start
 */
export function durableState(
  disk: SimDisk,
  folders: { readonly dataDir: string; readonly dataLogDir: string },
  losesPower: boolean,
): RecoveredReplica | null {
  const copy = new SimDisk(new SimProcess(new Scheduler(), 'copy', () => {}), new Prng(0))
  copy.restore(disk.image(losesPower))
  const logFolder = `${folders.dataLogDir}/${STATE_FOLDER}`
  try {
    const slot = slotOf(new SnapshotStore(copy, `${folders.dataDir}/${STATE_FOLDER}`).newest()?.slot ?? 0)
    return recoverReplica(recoverLog(copy, logFolder, neededAfter(slot)).records, slot, logFolder)
  } catch (error) {
    if (error instanceof ZktuneError) return null
    throw error
  }
}
