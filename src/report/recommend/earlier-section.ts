/** The measurements that earlier releases took after a search. */
import type { EarlierMeasurements } from '../../tools/recommend/trials/earlier-measurements.ts'
import { type Document, paragraph, table, right } from '../document/document.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { changeText, rounded, latencyText, grouped } from '../../base/text/numbers.ts'
import { treeText } from '../../tools/recommend/facts/tree-size.ts'
import { code } from '../document/text.ts'

const PROTECTIONS = { clients: 'TLS for clients, with certificates', servers: 'TLS between servers' } as const

export function earlierSection({ recovery, losses, knee, security }: EarlierMeasurements): Document {
  return [recoveryTable(recovery), lossesTable(losses), saturationTable(knee), securityTable(security)]
}

function recoveryTable(recovery: EarlierMeasurements['recovery']): Document {
  if (recovery.kind === 'not-measured') return paragraph(`Restarts were not measured: ${recovery.why}.`)
  const { tree, returns } = recovery.value
  const rows = returns.map(({ server, lost, awayMs, missedWrites, startMs, syncMs }) => [
    String(server),
    lost === 'data' ? 'all data' : 'nothing',
    `${durationText(awayMs, 3)}, ${rounded(missedWrites)} writes`,
    durationText(startMs, 3),
    durationText(syncMs, 3),
  ])
  const head = ['server', 'lost', 'downtime', 'process start', 'sync until ready']
  return [
    paragraph(`Servers were restarted one after the other under light writes, each with ${treeText(tree)}:`),
    table(head, rows),
  ]
}

function lossesTable(losses: EarlierMeasurements['losses']): Document {
  if (losses.kind !== 'measured') return null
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
  ]
}

function saturationTable(sweep: EarlierMeasurements['knee']): Document {
  const rows = (sweep.kind === 'measured' ? sweep.value.points : []).map(({ concurrency, opsPerSecond, p99Ms }) => [
    grouped(concurrency),
    rounded(opsPerSecond),
    p99Ms === null ? '-' : latencyText(1_000 * p99Ms),
  ])
  return table(right('requests in flight', 'operations/s', 'p99'), rows)
}

function securityTable(security: EarlierMeasurements['security']): Document {
  if (security?.kind !== 'measured') return null
  const change = (ratio: number | null): string => (ratio === null ? '-' : changeText(ratio))
  const rows = security.value.map(({ protection, throughputRatio, cpuRatio }) => [
    PROTECTIONS[protection],
    change(throughputRatio),
    change(cpuRatio),
  ])
  return [
    paragraph(
      'Cost of TLS with the recommended settings on this machine, one measurement each, so small differences are noise:',
    ),
    table(['protection', ...right('throughput', 'server CPU per operation')], rows),
  ]
}
