import { slowerDiskText } from '../../../plan/model/hardware-text.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { probeFolder, writesOf } from './disk-probe.ts'
import { foldersOf } from '../result/environment.ts'

const PROBE_MS = 200

/** Measures the disk of the log. @returns a warning if it is slower than that of the hardware profile; otherwise null */
export async function slowerMachineWarning(plan: RunPlan, signal: AbortSignal | null = null): Promise<string | null> {
  if ((plan.hardware?.disk ?? null) === null || plan.hosts !== undefined) return null
  const { dataFolder, logFolder } = foldersOf(plan)
  const { alone } = await probeFolder(
    logFolder ?? dataFolder,
    { ...writesOf(plan.workload), inFlight: 1 },
    PROBE_MS,
    signal,
  )
  return slowerDiskText(plan, alone.syncUs.p50 ?? alone.syncUs.mean)
}
