import { OPERATIONS } from './operations.ts'
import { OPERATION_KINDS, type OperationKind, type Workload } from './plan.ts'

/** Neither reads nor writes. They have their own results. */
export const PARTS: readonly OperationKind[] = OPERATION_KINDS.filter((kind) => OPERATIONS[kind].countsAs === 'part')

export const MIX_KINDS: readonly OperationKind[] = OPERATION_KINDS.filter((kind) => kind !== 'notification')

export const REQUESTS: readonly OperationKind[] = OPERATION_KINDS.filter((kind) => !PARTS.includes(kind))

export function isRequest(kind: OperationKind): boolean {
  return REQUESTS.includes(kind)
}

/** Whether the operation leaves the data unchanged. */
export function isRead(kind: OperationKind): boolean {
  return OPERATIONS[kind].countsAs === 'read'
}

export function isWrite(kind: OperationKind): boolean {
  return OPERATIONS[kind].countsAs === 'write'
}

/** The part of the operations that change the data, from 0 to 1. */
export function writeShareOf(mix: Workload['mix']): number {
  const weightOf = (kinds: readonly OperationKind[]): number => kinds.reduce((sum, kind) => sum + (mix[kind] ?? 0), 0)
  return weightOf(OPERATION_KINDS.filter((kind) => !isRead(kind))) / weightOf(OPERATION_KINDS)
}

export function hasReadsAndWrites(mix: Workload['mix']): boolean {
  const used = OPERATION_KINDS.filter((kind) => (mix[kind] ?? 0) > 0)
  return used.some(isRead) && used.some(isWrite)
}

/**
 * Reads and writes each keep their proportions. A mix without reads gets `get`, and one without writes gets `set`.
 *
 * @param share of the reads, from 0 to 1
 * @returns weights with a sum of 100, and the factor by which those of the reads have changed
 */
export function withReadShare(
  mix: Workload['mix'],
  share: number,
): { readonly mix: Workload['mix']; readonly readFactor: number } {
  const scaled = (isWanted: boolean, fallback: OperationKind, total: number) => {
    const kinds = OPERATION_KINDS.filter((kind) => (mix[kind] ?? 0) > 0 && isRead(kind) === isWanted)
    const factor = total / kinds.reduce((sum, kind) => sum + (mix[kind] ?? 0), 0)
    const weights =
      kinds.length === 0
        ? [[fallback, total] as const]
        : kinds.map((kind) => [kind, (mix[kind] ?? 0) * factor] as const)
    return { factor: kinds.length === 0 ? 1 : factor, weights: total === 0 ? [] : weights }
  }
  const reads = scaled(true, 'get', 100 * share)
  const weights = [...reads.weights, ...scaled(false, 'set', 100 * (1 - share)).weights]
  return {
    mix: Object.fromEntries(weights.map(([kind, weight]) => [kind, Number(weight.toPrecision(6))])),
    readFactor: reads.factor,
  }
}

/** Operations whose latency is the purpose of a workload that has them. */
const MAIN_OPERATIONS: readonly OperationKind[] = ['watch', 'lock', 'election', 'queue', 'barrier', 'storm']

/** Null: the workload is about its reads and writes. */
export function mainOperationOf(mix: Workload['mix']): OperationKind | null {
  return MAIN_OPERATIONS.find((kind) => (mix[kind] ?? 0) > 0) ?? null
}
