/** Trials on Apache ZooKeeper with the whole tree replace the calculated live heap and the size of a snapshot. */
import { sharedLiveHeap, snapshotBytesIn, treeIn } from '../../../advice/sizing/demand.ts'
import type { Provision } from '../../../advice/sizing/provision.ts'
import { hasLargeSnapshots } from '../../../plan/model/planned-cycle.ts'
import type { RecommendFacts } from '../facts/recommend-facts.ts'
import type { TrialResults } from './evidence.ts'
import { ownView } from '../../../config/deployment/server-view.ts'

export function withMeasuredSizes(
  { provision, sizing: { production }, server }: RecommendFacts,
  results: TrialResults | undefined,
): Provision {
  const { plan, today } = results ?? {}
  const hasWholeTree = plan?.engine === 'apache' && hasLargeSnapshots(plan) && plan.state?.scale === undefined
  if (!hasWholeTree || today?.survey === undefined || treeIn(production) === null) return provision
  const { 'heap.live': liveBytes, 'snapshot.size': snapshotBytes } = today.survey.metrics
  // Generated values do not compress like the user's.
  const isCompressed = server !== null && ownView(server).compressesSnapshots
  return {
    ...provision,
    measured: {
      ...(liveBytes !== undefined && {
        liveHeapFactor: liveBytes / (sharedLiveHeap(production, provision) ?? liveBytes),
      }),
      ...(snapshotBytes !== undefined &&
        !isCompressed && { snapshotFactor: snapshotBytes / snapshotBytesIn(production, provision) }),
    },
  }
}
