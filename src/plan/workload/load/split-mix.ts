/** Divides a mix into the writes that notify watchers, the reads that follow them, and all other requests. */
import type { OperationKind, Workload, WorkloadDetail } from '../../model/plan.ts'

export type Mix = Workload['mix']

/** The value of a znode, or the list of its children. */
export type Watched = 'value' | 'list'

export const CREATIONS = ['ephemeral', 'sequential', 'create'] as const

export interface NotifyingWrite {
  readonly kind: (typeof CREATIONS)[number] | 'set' | 'multi'
  readonly on: Watched
  readonly weight: number
}

export interface SplitMix {
  readonly plain: Mix
  readonly notifying: readonly NotifyingWrite[]
  /** The reads with which notified clients set their watches again. */
  readonly following: Readonly<Record<'get' | 'exists' | 'children', number>>
}

/** The sum of the parts is the mix. So there are fewer notifications if it has too few reads or writes for them. */
export function splitMix(mix: Mix, detail: WorkloadDetail): SplitMix {
  const { listNotifications = 0, listWatchers = 1, valueNotifications = 0, valueWatchers = 1 } = detail
  const plain = { ...mix }
  const notifying: NotifyingWrite[] = []
  const take = (kind: OperationKind, wanted: number): number => {
    const weight = Math.min(wanted, plain[kind] ?? 0)
    if (weight > 0) plain[kind] = (plain[kind] ?? 0) - weight
    return weight
  }
  const takeWrites = (on: Watched, kinds: readonly NotifyingWrite['kind'][], wanted: number): number => {
    let left = wanted
    for (const kind of kinds) {
      const weight = take(kind, left)
      if (weight > 0) notifying.push({ kind, on, weight })
      left -= weight
    }
    return wanted - left
  }
  const ofLists = Math.min(listNotifications, mix.children ?? 0) / listWatchers
  const children = take('children', listWatchers * takeWrites('list', [...CREATIONS, 'multi'], ofLists))
  const ofValues = Math.min(valueNotifications, weightIn(mix, ['get', 'exists'])) / valueWatchers
  const reads = valueWatchers * takeWrites('value', ['set', 'multi'], ofValues)
  const get = take('get', reads)
  return { plain, notifying, following: { children, get, exists: take('exists', reads - get) } }
}

/** @param kinds default: all */
export function weightIn(mix: Mix, kinds = Object.keys(mix) as readonly OperationKind[]): number {
  return kinds.reduce((sum, kind) => sum + (mix[kind] ?? 0), 0)
}

/** A multi deletes each znode that it creates. One that notifies needs an operation on the watched znode. */
export function multiParts(
  multiSize: number,
  multiCreates: number,
  on: Watched | null,
): { readonly creates: number; readonly sets: number } {
  const most = Math.floor((multiSize - (on === 'value' ? 1 : 0)) / 2)
  const creates = Math.max(on === 'list' ? 1 : 0, Math.min(multiCreates, most))
  return { creates, sets: Math.max(0, multiSize - 2 * creates) }
}
