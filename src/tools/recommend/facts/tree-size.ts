/** Size of the tree in production, from `--tree`. It determines the duration of syncs and the heap size. */
import type { Workload } from '../../../plan/model/plan.ts'

export interface TreeSize {
  readonly znodes: number
  /** Size of each value. */
  readonly valueBytes: number
}

/** The tree of the trials, used without `--tree`. */
export function treeOf({ keyCount, shape }: Pick<Workload, 'keyCount' | 'shape'>): TreeSize {
  const weights = shape.valueSizes.reduce((sum, { weight }) => sum + weight, 0)
  const bytes = shape.valueSizes.reduce((sum, { weight, minBytes, maxBytes }) => {
    return sum + ((weight / weights) * (minBytes + maxBytes)) / 2
  }, 0)
  return { znodes: Math.max(1, keyCount), valueBytes: Math.round(bytes) }
}

export function treeText({ znodes, valueBytes }: TreeSize): string {
  return `${znodes.toLocaleString('en-US')} znodes of ${valueBytes.toLocaleString('en-US')} bytes`
}
