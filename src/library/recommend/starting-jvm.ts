/** The JVM of a search on Apache ZooKeeper starts from the heap and the collector of the user's servers. */
import { sizeText } from '../../base/text/numbers.ts'
import { withRemarkedGap } from '../../config/profile/gaps/plan-gaps.ts'
import type { RunPlan } from '../../config/profile/plan.ts'
import { PRODUCTION_PROFILE } from '../../config/profile/production-profiles.ts'
import type { RecommendingHost } from '../../tools/recommend/facts/host.ts'
import { largestHeapMiB, startingJvm } from '../../tools/recommend/space/jvm-knobs.ts'
import type { SavedSearch } from './saved-search.ts'

/**
 * A resumed search keeps the options that it began with.
 *
 * @param plan read with `javaEnv`
 */
export function withStartingJvm(
  plan: RunPlan,
  host: Pick<RecommendingHost, 'cores' | 'memoryBytes'>,
  flags: { readonly heap?: string | undefined },
  resumed: SavedSearch | null = null,
): RunPlan {
  const { apache } = plan
  if (apache === null) return plan
  const fallbackBytes = apache.javaEnv === undefined ? apache.heapBytes : apache.javaEnv.fallbackHeapBytes
  // The record has the heap of today, which must not replace a recommended one.
  const isRecorded = flags.heap === undefined && plan.hardware?.name === PRODUCTION_PROFILE
  const flagBytes = isRecorded ? null : fallbackBytes
  const largestBytes = largestHeapMiB(plan, host) * 2 ** 20
  const heapBytes = flagBytes ?? resumed?.heapBytes ?? (apache.heapBytes && Math.min(apache.heapBytes, largestBytes))
  const sized = { ...apache, heapBytes }
  const jvm = resumed === null ? startingJvm({ ...plan, apache: sized }, host) : (resumed.jvm ?? {})
  const remark = {
    where: apache.javaEnv?.file ?? '',
    what: `the trials have a heap of ${sizeText(heapBytes ?? 0)}, and your servers have ${sizeText(apache.heapBytes ?? 0)}`,
    mend: flagBytes === null ? 'Search on machines with more memory, with --hosts.' : 'Remove --heap.',
  }
  const started = { ...plan, apache: { ...sized, jvm } }
  const about = { kind: 'stand-in', key: 'heap', value: sizeText(apache.heapBytes ?? 0) } as const
  return heapBytes === apache.heapBytes ? started : withRemarkedGap(started, about, remark)
}
