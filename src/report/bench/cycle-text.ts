/** The latency over a snapshot cycle, and the warning for a run that has missed the snapshots. */
import { durationText } from '../../base/kernel/duration-text.ts'
import { latencyText, percent } from '../../base/text/numbers.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import type { SnapshotCycle } from '../../harness/measure/costs/cost-metrics.ts'
import { hasCostlySnapshots, hasLargeSnapshots, snapshotIntervalMs } from '../../plan/model/planned-cycle.ts'
import { costsOf } from '../../harness/measure/result/metric.ts'
import { paragraph, type Document } from '../document/document.ts'
import { leadingPhase } from './latency-table.ts'

/** It stands below the table of latencies. */
export function cycleParagraph(result: BenchResult): Document {
  const { plan } = result
  const cost = costsOf(result).find(({ metric }) => metric === 'cycle.p99')
  if (cost === undefined) return paragraph(missedSnapshotsText(result))
  const { value, cycle, problem } = cost
  if (value === null || cycle === undefined)
    return paragraph(`The p99 over a whole snapshot cycle is unknown: ${problem}.`)
  const between = cycle.betweenP99Us === null ? '' : `, and ${latencyText(cycle.betweenP99Us)} between snapshots`
  const tail = `The p99 is ${cycle.isEstimate ? 'an estimated ' : ''}${latencyText(value)} over a whole snapshot cycle${between}.`
  return paragraph(
    [tail, cycleText(cycle), spikeText(cycle), sharedMachineText(plan, [cycle])].filter(Boolean).join(' '),
  )
}

/** With the full stop before it. Empty unless snapshots at least double the p99. */
export function cycleSentence(result: BenchResult): string {
  const { value = null, cycle } = costsOf(result).find(({ metric }) => metric === 'cycle.p99') ?? {}
  if (value === null || cycle === undefined || value < 2 * (cycle.betweenP99Us ?? Infinity)) return ''
  return `. Snapshots raise the p99 to ${cycle.isEstimate ? 'about ' : ''}${latencyText(value)}`
}

function cycleText({ intervalMs, snapshotMs, share, isOfProduction }: SnapshotCycle): string {
  const takes = isOfProduction === true ? 'In production, one takes up to' : 'One takes'
  return `Each server writes a snapshot every ${durationText(intervalMs, 2)}. ${takes} ${durationText(snapshotMs, 2)}, so some server is writing one for ${percent(share, 2)} of the time.`
}

function spikeText({ spikes }: SnapshotCycle): string {
  return spikes === undefined
    ? ''
    : `A spike comes every ${durationText(spikes.everyMs, 2)}, and its slowest request takes ${latencyText(spikes.slowestUs)}.`
}

/** Empty if the test servers had a tree, and for servers that were already running. */
export function emptyEnsembleText({ state, remote }: Pick<RunPlan, 'state' | 'remote'>): string {
  return remote === null && (state?.tree ?? null) === null
    ? 'The test ensemble was almost empty. Use --tree or --from to test at your size.'
    : ''
}

/** Empty unless the trials of `recommend` had a large tree, but no request rate of the user. */
export function unknownSpikesText(plan: RunPlan): string {
  return hasLargeSnapshots(plan) && plan.workload.ratePerSecond === undefined && plan.load.kind !== 'replay'
    ? 'Snapshots of this tree can cause latency spikes, which depend on your write rate. Add --average-writes or --from to measure them.'
    : ''
}

/** Empty for servers on their own machines, and for a single one with a free core. */
export function sharedMachineText({ voters, observers, hosts }: RunPlan, cycles: readonly SnapshotCycle[]): string {
  if (cycles.some(({ hasBusyCores }) => hasBusyCores === true))
    return 'The load kept all cores of the test machine busy, so snapshots took longer and delayed requests more than on servers with a free core.'
  return voters + observers > 1 && hosts === undefined
    ? "The test servers share their cores and disk, so they suffer more from each other's snapshots than separate machines do."
    : ''
}

/** Empty if snapshots do not matter for this run, or if it was long enough for a whole cycle. */
function missedSnapshotsText(result: BenchResult): string {
  const { plan, boots } = result
  const phase = leadingPhase(result)
  const writesPerSecond = phase?.write?.opsPerSecond ?? 0
  if (phase === undefined || writesPerSecond === 0 || !hasCostlySnapshots(plan)) return ''
  const intervalMs = snapshotIntervalMs(plan, writesPerSecond)
  if ((1_000 * phase.seconds) / boots.length >= intervalMs) return ''
  const hint = result.partial ? '' : ' Add --costs to measure it.'
  return `This run was too short for a snapshot cycle, which takes about ${durationText(intervalMs, 2)}, so the real p99 can be much higher.${hint}`
}
