/** Size of the tree in production, from `--tree`. It determines the duration of syncs and the heap size. */
import type { Workload } from '../../../plan/model/plan.ts'
import { meanBytes } from '../../../plan/workload/value-sizes.ts'

export interface TreeSize {
  readonly znodes: number
  /** Size of each value. */
  readonly valueBytes: number
}

/** The tree of the trials, used without `--tree`. */
export function treeOf({ keyCount, shape }: Pick<Workload, 'keyCount' | 'shape'>): TreeSize {
  return { znodes: Math.max(1, keyCount), valueBytes: Math.round(meanBytes(shape.valueSizes)) }
}

export function treeText({ znodes, valueBytes }: TreeSize): string {
  return `${znodes.toLocaleString('en-US')} znodes of ${valueBytes.toLocaleString('en-US')} bytes`
}
