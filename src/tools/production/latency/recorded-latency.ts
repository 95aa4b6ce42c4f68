import { misfitIn } from '../../../base/io/shape-check.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { jsonRecordIn } from '../../../base/kernel/shape.ts'
import { LATENCY_SHAPE, type ObservedLatency } from '../../../config/production/latency/observed-latency.ts'

/** @returns null for a record without a latency @throws ZktuneError DamagedFile */
export function recordedLatency(file: string, text: string): ObservedLatency | null {
  const latency = jsonRecordIn(text)?.['latency'] ?? null
  const misfit = latency === null ? null : misfitIn(latency, LATENCY_SHAPE)
  if (misfit === null) return latency as ObservedLatency | null
  const mend = 'Delete "latency", or save the metrics again with zktune inspect --save.'
  throw new ZktuneError('DamagedFile', { where: file, what: `in "latency", ${misfit}`, mend })
}
