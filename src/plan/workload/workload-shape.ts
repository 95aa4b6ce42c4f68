import type { WorkloadShape } from '../model/plan.ts'

/** The defaults; each workload sets its own value sizes. */
export const PLAIN_SHAPE: Omit<WorkloadShape, 'valueSizes'> = {
  keyOrder: 'uniform',
  folderSize: 16,
  depth: 1,
  multiSize: 4,
  watchers: 8,
  parties: 4,
  stormSize: 25,
  stormSpreadMs: 0,
  via: 'sessions',
}

/** The default shape with values of one size. */
export function plainShape(valueSizeBytes: number): WorkloadShape {
  return { ...PLAIN_SHAPE, valueSizes: [{ weight: 1, minBytes: valueSizeBytes, maxBytes: valueSizeBytes }] }
}
