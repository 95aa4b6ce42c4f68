/** Finds what fills a heap or a volume that is too small today, and which settings would make that fit. */
import { heapBytesIn, needsLargerHeap } from '../../sizing/limits.ts'
import { isHeapTooSmall } from '../../sizing/memory.ts'
import type { ResourcePrediction } from '../../sizing/prediction.ts'
import { HEAP_KEY, LOG_VOLUME_KEY, withValues } from '../../sizing/provision.ts'
import { stateOf, type CalculatedSize, type SizingState } from './advice.ts'
import type { Outcome } from './change-effects.ts'
import type { CureChoice } from './cure-choice.ts'
import { isLacking, resourceKeysOf, usedBytes, type ResourceKey } from './cure-search.ts'
import type { Resized } from './resizing.ts'
import { MEMORY_KEY } from '../../../config/deployment/limit-edits.ts'
import { type Filler, largestHeapPart } from '../filler.ts'

/** @param accepting the servers after `--accept` with these further names */
export function withFilling(
  size: CalculatedSize,
  today: SizingState,
  written: Outcome & { readonly cures: CureChoice },
  accepting: (names: readonly string[]) => Resized,
): CalculatedSize {
  const key = resourceKeysOf(today.provision).find((each) => each === size.key)
  if (key === undefined) return size
  const cures = written.cures.awaited.get(key)
  const isShortToday = key === HEAP_KEY ? needsLargerHeap(today.provision, today.prediction) : isLacking(key, today)
  if (cures === undefined && !isShortToday) return size
  const isLeft = cures !== undefined || size.proposal !== undefined
  const filler = fillerOf(key, isLeft ? written.prediction : today.prediction, today)
  if (cures === undefined || cures.length === 0) return { ...size, filler }
  const accept = cures.map(({ name }) => name)
  const after = accepting(accept)
  const { values } = today.provision
  const unchanged = withValues(after.provision, { [key]: values[key], [MEMORY_KEY]: values[MEMORY_KEY] })
  const cured = stateOf(today.production, today.provision, unchanged)
  const { calculated, verdict } = after.sizes.find((each) => each.key === key) ?? size
  const outcome = {
    labels: cures.map(({ label }) => label),
    isEnough: !isLacking(key, cured),
    usedBytes: usedBytes(key, cured),
    calculated,
    verdict,
  }
  return { ...size, filler, cure: { changes: cures.flatMap(({ changes }) => changes), accept, outcome } }
}

function fillerOf(key: ResourceKey, { heap, disk: { kept } }: ResourcePrediction, today: SizingState): Filler {
  if (key === HEAP_KEY && heap !== null)
    return isHeapTooSmall(heapBytesIn(today.provision), heap.liveBytes) ? largestHeapPart(heap.parts) : 'catch-up'
  const hasMoreLogs = !today.provision.hasLogVolume && kept !== null && kept.logsBytes > kept.snapshotsBytes
  return key === LOG_VOLUME_KEY || hasMoreLogs ? 'logs' : 'snapshots'
}
