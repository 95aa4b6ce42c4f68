/** The words for a throughput at full load. It is a capacity only if more requests in flight gave no more. */
import { counted, rateText } from '../../base/text/numbers.ts'
import { openRequestsOf } from '../../plan/workload/full-load.ts'
import type { TrialResults } from '../../tools/recommend/decision/evidence.ts'
import { otherShareOf } from '../../harness/measure/machine/machine-finding.ts'

/** The name of the used share, unless the trials have found the capacity. */
export const USED_THROUGHPUT = 'throughput in use'

type FullLoad = Pick<TrialResults, 'plan' | 'calibrationEnd' | 'isGeneratorFull' | 'machineFindings'>

export function isCapacity(load: FullLoad): boolean {
  return load.calibrationEnd === 'plateau' && !isLowerBound(load)
}

export function isLowerBound({ calibrationEnd = 'plateau', isGeneratorFull, ...load }: FullLoad): boolean {
  return isGeneratorFull === true || calibrationEnd !== 'plateau' || otherShareOf(load) !== null
}

/** `with 256 open requests` */
export function openRequestsText({ plan }: FullLoad): string {
  return `with ${counted(openRequestsOf(plan), 'request')} in flight`
}

/** `36,100 ops/s`, or `at least 36,100 ops/s` */
export function throughputText(opsPerSecond: number, load: FullLoad): string {
  return `${isLowerBound(load) ? 'at least ' : ''}${rateText(opsPerSecond)}`
}
