/** The capacity of the recommended configuration: throughput, the saturation point, the loss of servers, and log growth. */
import { durationText } from '../../base/kernel/duration-text.ts'
import { median } from '../../base/stats/quantile.ts'
import { writesOf } from '../../harness/measure/disk-probe.ts'
import { FAILOVER_METRIC } from '../../harness/measure/metric.ts'
import type { Measured } from '../../tools/recommend/final-measurements.ts'
import type { CarriedLoad, KneeResult } from '../../tools/recommend/capacity.ts'
import type { LoggedTrial } from '../../tools/recommend/trial-log.ts'
import { changedKeys } from '../../tools/recommend/space/configuration-space.ts'
import { code, markdownTable } from '../../base/text/markdown.ts'
import { percent, rounded, significant, sizeText } from '../../base/text/numbers.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'

const DAY_S = 86_400
/** More requests in flight cost some throughput, but not as much as this. */
const NOISY_SHARE = 0.5
const NO_LOSSES =
  'The capacity after the loss of servers is left out: with fewer servers on one small machine, each gets more CPU time.'

/** Uses the trials of the recommended configuration and the measurements after the search. */
export function capacitySection(recommendation: Recommendation): string {
  const { recommendedPlan, tuning, constraints, afterwards, host, averageWrites } = recommendation
  const own = tuning.records.filter(({ configuration }) => changedKeys(configuration, tuning.recommended).length === 0)
  const figure = (name: string): number | null => {
    const values = own.flatMap((record) => metricOf(record, name))
    return values.length === 0 ? null : median(values)
  }
  const all = figure('all.opsPerSecond')
  if (all === null) return ''
  const writes = figure('write.opsPerSecond')
  const rates = own.flatMap((record) => metricOf(record, 'all.opsPerSecond'))
  const failover = figure(FAILOVER_METRIC)
  const write = writesOf(recommendedPlan.workload)
  const daily = averageWrites ?? null
  const limits = constraints.filter((text) => text !== 'errors==0')
  const disk = host.disks.find(({ folder }) => folder === recommendedPlan.logParent) ?? host.disks[0]
  const lines = [
    `- ${rounded(all)} operations per second${writes === null ? '' : `, including ${rounded(writes)} writes`}, ${loadText(recommendedPlan)}` +
      `${limits.length === 0 ? '' : `, within ${limits.map(code).join(', ')}`}; ${spreadText(rates)}`,
    ...['p50', 'p99'].flatMap((name) => {
      const us = figure(`all.${name}`)
      return us === null ? [] : [`- ${name}: ${durationText(us / 1000, 3)}${latencyLoadText(recommendedPlan)}`]
    }),
    ...(failover === null ? [] : [`- failover: no writes for ${Math.round(failover)} ms after the loss of the leader`]),
    daily === null
      ? '- log growth: not known; add --average-writes with the writes per second in production'
      : `- log growth at ${rounded(daily)} writes per second: about ${sizeText(daily * write.bytes * DAY_S)} per day on each server`,
    ...(disk === undefined
      ? []
      : [
          `- disk limit of ${disk.folder}: ${rounded(disk.writesPerSecondMax)} synced writes per second with ` +
            `${disk.grouped.writes} writes per sync, for one server alone on the disk`,
        ]),
    ...(recommendedPlan.hosts === undefined
      ? ['- servers and clients shared one machine; on separate machines the results differ']
      : []),
  ]
  const more = afterwards === null ? [] : [lossesText(afterwards.losses), saturationText(afterwards.knee)]
  return [lines.join('\n'), ...more].join('\n\n')
}

/** The load of the trials: without it, the figure says nothing. */
function loadText({ load, workload: { sessions, inFlight } }: Recommendation['recommendedPlan']): string {
  if (load.kind === 'replay') return 'as in the recording'
  if (load.kind === 'open') return `at the requested rate of ${rounded(load.ratePerSecond)}/s`
  return `with ${sessions * inFlight} requests in flight`
}

function latencyLoadText({ load }: Recommendation['recommendedPlan']): string {
  if (load.kind === 'capacity') return ` at ${load.percents[0] ?? 0} % of this rate`
  return load.kind === 'closed' ? ' at full load' : ''
}

function spreadText(rates: readonly number[]): string {
  if (rates.length < 2) return 'a single trial'
  return `median of ${rates.length} trials, from ${rounded(Math.min(...rates))} to ${rounded(Math.max(...rates))}`
}

function lossesText(losses: Measured<readonly CarriedLoad[]>): string {
  if (losses.kind === 'not-measured') return `Capacity after the loss of servers was not measured: ${losses.why}.`
  const lost = losses.value.some((each) => each.lost > 0)
  const slo = losses.value[0]?.slo ?? null
  const rows = losses.value.map(({ lost, opsPerSecond, writesPerSecond, p99Ms }) => [
    String(lost),
    opsPerSecond === null ? 'none found' : rounded(opsPerSecond),
    writesPerSecond === null ? '-' : rounded(writesPerSecond),
    ...(slo === null ? [p99Ms === null ? '-' : `${significant(p99Ms, 3)} ms`] : []),
  ])
  const head = ['servers lost', 'operations/s', 'writes/s', ...(slo === null ? ['p99'] : [])]
  const lead =
    slo === null
      ? 'Capacity after the loss of servers, each on a fresh ensemble:'
      : `Highest rate with ${code(slo)}, each on a fresh ensemble:`
  return `${lead}\n\n${markdownTable(head, rows)}${lost ? '' : `\n\n${NO_LOSSES}`}`
}

function saturationText(sweep: Measured<KneeResult>): string {
  if (sweep.kind === 'not-measured') return `The saturation point was not measured: ${sweep.why}.`
  const { points, knee: at, law } = sweep.value
  const highest = Math.max(...points.map(({ opsPerSecond }) => opsPerSecond))
  // Shares, because a single short measurement gives another absolute figure than the median of the trials.
  const rows = points.map(({ concurrency, opsPerSecond, p99Ms }) => [
    String(concurrency),
    percent(opsPerSecond / highest, 2),
    p99Ms === null ? '-' : `${significant(p99Ms, 3)} ms`,
  ])
  const last = points.at(-1)
  const beyond = points.filter(({ concurrency }) => at !== null && concurrency > at.concurrency)
  const isNoisy = beyond.some(({ opsPerSecond }) => opsPerSecond < NOISY_SHARE * highest)
  const found = isNoisy
    ? 'The measurements at different concurrencies vary too much to show where the throughput saturates. Measure on an idle machine.'
    : at === null
      ? `The throughput does not saturate up to ${last?.concurrency ?? 0} requests in flight; more may raise it further.`
      : `The throughput saturates at ${at.concurrency} requests in flight. ` +
        'More requests in flight raise the latency, and the throughput by less than 5 %.'
  const lawText =
    law.law === null
      ? `No fit of the Universal Scalability Law: ${law.refused}.`
      : `Universal Scalability Law: ${percent(law.law.contention.value, 2)} of the work is serialized` +
        (law.law.knee === null ? '; no peak was found.' : '; beyond its peak, more load lowers the throughput.')
  return [found, markdownTable(['requests in flight', 'share of the highest throughput', 'p99'], rows), lawText].join(
    '\n\n',
  )
}

function metricOf({ outcome }: LoggedTrial, name: string): readonly number[] {
  const value = outcome.kind === 'measured' ? outcome.metrics[name] : undefined
  return value === undefined ? [] : [value]
}
