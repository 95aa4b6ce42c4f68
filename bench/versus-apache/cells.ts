import { plainShape } from '../../src/plan/workload/workload-shape.ts'
import type { OperationKind, Workload } from '../../src/plan/model/plan.ts'

/** A load under which the engines are compared. */
export interface Cell {
  /** The name in the table and for `--cells`: `set 1024 B, 16 × 16`. */
  readonly name: string
  readonly workload: Workload
}

/** Sessions and requests in flight per session, from a single client to an overload. */
const SHAPES = [
  [1, 1],
  [16, 1],
  [16, 16],
  [64, 32],
] as const

const LOADS: readonly { readonly name: string; readonly mix: Workload['mix']; readonly sizes: readonly number[] }[] = [
  { name: 'set', mix: { set: 1 }, sizes: [1024, 100] },
  { name: 'get', mix: { get: 1 }, sizes: [1024, 100] },
  // Each request creates a znode or deletes the previous one, so the size of the tree does not change.
  { name: 'create and delete ephemeral', mix: { ephemeral: 1 }, sizes: [100] },
  { name: '90 % get, 10 % set', mix: { get: 9, set: 1 }, sizes: [1024] },
]

/** The zoo.cfg of both engines. */
export const SETTINGS = { tickTime: '2000', initLimit: '10', syncLimit: '5', maxClientCnxns: '0' }

const KEY_COUNT = 1000

/** Load for the warm-up, until both engines have compiled their code. */
export const WARMUP: Cell = cellOf({ name: 'warm-up', mix: { get: 1, set: 1 } }, 1024, [16, 16])

/** @param pattern part of a name, or a regular expression; null for all */
export function cellsNamed(pattern: string | null): readonly Cell[] {
  const wanted = pattern === null ? null : new RegExp(pattern)
  return LOADS.flatMap((load) => load.sizes.flatMap((size) => SHAPES.map((shape) => cellOf(load, size, shape)))).filter(
    ({ name }) => wanted === null || wanted.test(name),
  )
}

function cellOf(
  load: { readonly name: string; readonly mix: Partial<Record<OperationKind, number>> },
  valueSizeBytes: number,
  [sessions, inFlight]: readonly [number, number],
): Cell {
  const name = `${load.name} ${valueSizeBytes} B, ${sessions} × ${inFlight}`
  const shape = plainShape(valueSizeBytes)
  return { name, workload: { name, mix: load.mix, sessions, inFlight, valueSizeBytes, keyCount: KEY_COUNT, shape } }
}
