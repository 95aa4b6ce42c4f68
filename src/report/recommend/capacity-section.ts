/** The limits of the test servers: the failover and the disk. */
import { rounded } from '../../base/text/numbers.ts'
import { FAILOVER_METRIC } from '../../harness/measure/result/metric.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { meanOf } from '../../tools/recommend/trials/logged-trial.ts'
import { list, type Document } from '../document/document.ts'

export function capacitySection(recommendation: MeasuredRecommendation): Document {
  const { recommendedPlan, race, host } = recommendation
  const ofResult = race.trials.filter(({ check }) => check?.known === undefined)
  const failover = meanOf(ofResult, FAILOVER_METRIC)
  const waitMs = meanOf(ofResult, 'wait.crash')
  const wait = waitMs === null ? '' : `clients wait up to ${Math.round(waitMs)} ms; `
  const disk = host.disks.find(({ folder }) => folder === recommendedPlan.logParent) ?? host.disks[0]
  const lines = [
    failover !== null && `failover: ${wait}no writes for ${Math.round(failover)} ms after the loss of the leader`,
    disk !== undefined &&
      (recommendedPlan.hardware?.disk ?? null) === null &&
      `disk limit of ${disk.folder}: ${rounded(disk.writesPerSecondMax)} synced writes per second with ` +
        `${disk.grouped.writes} writes per sync, for one server alone on the disk`,
  ]
  return list(lines)
}
