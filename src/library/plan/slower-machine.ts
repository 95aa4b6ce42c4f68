import type { RunPlan } from '../../plan/model/plan.ts'
import { slowerMachineWarning } from '../../harness/measure/machine/slower-machine.ts'
import type { Caller } from '../call/caller.ts'

/** For commands that do not measure the disk anyway. */
export async function noteSlowerMachine(
  plan: RunPlan,
  { progress, signal }: Pick<Caller, 'progress' | 'signal'>,
): Promise<void> {
  const warning = await slowerMachineWarning(plan, signal)
  if (warning !== null) progress.note(`Warning: ${warning}`)
}
