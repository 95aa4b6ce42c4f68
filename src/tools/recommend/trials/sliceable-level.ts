/** Keeps the queues of a recommendation short enough for slices, without which noise hides even a large gain. */
import type { LoadLevel, RunPlan } from '../../../plan/model/plan.ts'
import type { Calibration } from '../../../harness/measure/calibration/plateau-search.ts'
import type { Machine } from '../../../harness/measure/machine/machine-check.ts'
import { sliceMsFor } from '../../../harness/trial/slice-fit.ts'

type FoundLevel = Required<LoadLevel> & Pick<Calibration, 'end'>

/** The wait is that of the fastest step, and a harmful setting makes it longer. */
const WAIT_MARGIN = 2

/** A plateau keeps its load, because it gives the capacity. Any other load gives only a lower bound. */
export function sliceableLevel(found: FoundLevel, plan: RunPlan, machine: Machine): FoundLevel {
  if (found.end === 'plateau') return found
  for (let { inFlight } = found; inFlight >= plan.workload.inFlight; inFlight = Math.floor(inFlight / 2)) {
    const waitMs = (found.waitMs * inFlight) / found.inFlight
    if (sliceMsFor([plan, plan], WAIT_MARGIN * waitMs, machine) !== null) return { ...found, inFlight, waitMs }
  }
  return found
}
