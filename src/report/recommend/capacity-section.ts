/** The capacity of the recommended configuration: the saturation point, the loss of servers, and log growth. */
import { DAY_SECONDS } from '../../base/kernel/units.ts'
import { latencyText, percent, rounded, sizeText } from '../../base/text/numbers.ts'
import { writesOf } from '../../harness/measure/machine/disk-probe.ts'
import { FAILOVER_METRIC } from '../../harness/measure/result/metric.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import type { CarriedLoad, SaturationSweep } from '../../tools/recommend/trials/capacity.ts'
import type { Measured } from '../../tools/recommend/trials/final-measurements.ts'
import { meanOf } from '../../tools/recommend/trials/trial-log.ts'
import { list, paragraph, right, table, type Document } from '../document/document.ts'
import { code } from '../document/text.ts'
import { saturationChart } from './recommend-charts.ts'

const NO_LOSSES =
  'The throughput after the loss of servers is left out: with fewer servers on one small machine, each gets more CPU time.'

/** Uses the trials of the recommended configuration and the measurements after the search. */
export function capacitySection(recommendation: MeasuredRecommendation): Document {
  const { recommendedPlan, race, afterwards, host, averageWrites } = recommendation
  const more =
    afterwards === null ? null : [lossesTable(afterwards.losses), saturation(afterwards.knee, recommendedPlan)]
  const ofResult = race.trials.filter(({ check }) => check?.known === undefined)
  const failover = meanOf(ofResult, FAILOVER_METRIC)
  const waitMs = meanOf(ofResult, 'wait.crash')
  const wait = waitMs === null ? '' : `clients wait up to ${Math.round(waitMs)} ms; `
  const write = writesOf(recommendedPlan.workload)
  const daily = averageWrites ?? null

  const disk = host.disks.find(({ folder }) => folder === recommendedPlan.logParent) ?? host.disks[0]
  const lines = [
    failover !== null && `failover: ${wait}no writes for ${Math.round(failover)} ms after the loss of the leader`,
    daily !== null &&
      `log growth at ${rounded(daily)} writes per second: about ${sizeText(daily * write.bytes * DAY_SECONDS)} per day on each server`,
    disk !== undefined &&
      (recommendedPlan.hardware?.disk ?? null) === null &&
      `disk limit of ${disk.folder}: ${rounded(disk.writesPerSecondMax)} synced writes per second with ` +
        `${disk.grouped.writes} writes per sync, for one server alone on the disk`,
  ]
  return [list(lines), more]
}

function lossesTable(losses: Measured<readonly CarriedLoad[]>): Document {
  if (losses.kind === 'not-measured') return null
  const slo = losses.value[0]?.slo ?? null
  const hasP99 = losses.value.some(({ p99Ms }) => p99Ms !== null)
  const rows = losses.value.map(({ lost, opsPerSecond, writesPerSecond, p99Ms }) => [
    String(lost),
    opsPerSecond === null ? 'none found' : rounded(opsPerSecond),
    writesPerSecond === null ? '-' : rounded(writesPerSecond),
    ...(hasP99 ? [p99Ms === null ? '-' : latencyText(1_000 * p99Ms)] : []),
  ])
  return [
    paragraph(
      slo === null ? 'Throughput after the loss of servers' : ['Highest rate with ', code(slo)],
      ', each on a fresh ensemble:',
    ),
    table(['servers lost', ...right('operations/s', 'writes/s', ...(hasP99 ? ['p99'] : []))], rows),
    losses.value.some(({ lost }) => lost > 0) ? null : paragraph(NO_LOSSES),
  ]
}

function saturation(sweep: Measured<SaturationSweep>, { hosts }: MeasuredRecommendation['recommendedPlan']): Document {
  if (sweep.kind === 'not-measured') return null
  return saturationChart(sweep.value, hosts === undefined)
}

export function scalabilityLaw({ afterwards }: MeasuredRecommendation): Document {
  if (afterwards?.knee.kind !== 'measured') return null
  const { law } = afterwards.knee.value
  if (law.law === null) return null
  const peak = law.law.knee === null ? 'no peak was found' : 'beyond its peak, more load lowers the throughput'
  return paragraph(
    `Universal Scalability Law: ${percent(law.law.contention.value, 2)} of the work is serialized; ${peak}.`,
  )
}
