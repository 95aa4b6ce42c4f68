import { ZktuneError } from '../../base/kernel/errors.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { requireSmallDisk } from '../ensemble/disk-filler.ts'
import { pauseObstacle } from '../ensemble/process-pauses.ts'
import type { PlannedFault } from './fault-plan.ts'
import { requireSlowSyncs } from '../ensemble/slow-syncs.ts'
import { scratchFolder } from '../../base/io/own-folders.ts'

/**
 * Checks that this machine can create the faults. Call it before the ensemble starts.
 *
 * @throws ZktuneError NotSupported with the reason
 */
export async function checkMachineFor(
  faults: readonly PlannedFault[],
  { dataParent, logParent }: Pick<RunPlan, 'dataParent' | 'logParent'>,
): Promise<void> {
  const obstacle = pauseObstacle()
  if (obstacle !== null && faults.some(({ kind }) => kind === 'pause'))
    throw new ZktuneError('NotSupported', { where: 'fault pause', ...obstacle })
  if (process.platform !== 'linux' && faults.some(({ kind }) => kind === 'slow-disk'))
    throw new ZktuneError('NotSupported', {
      where: 'fault slow-disk',
      what: 'it needs strace, which only Linux has',
      mend: 'Emulate a slow disk with --profile hard-disk.',
    })
  if (faults.some(({ kind }) => kind === 'fill-disk')) requireSmallDisk(logParent ?? dataParent ?? scratchFolder())
  if (faults.some(({ kind }) => kind === 'slow-disk')) await requireSlowSyncs()
}
