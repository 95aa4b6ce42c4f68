/** The spikes of snapshots: how often they come, and how high and how long they are. */
import { median } from 'simple-statistics'
import { durationText } from '../../base/kernel/duration-text.ts'
import { insteadOf, latencyText } from '../../base/text/numbers.ts'
import { hasCostlySnapshots } from '../../plan/model/planned-cycle.ts'
import { armName } from '../../tools/compare/arm-name.ts'
import type { ArmComparison, ComparedFigure, CompareResult } from '../../tools/compare/compare-result.ts'
import { sharedMachineText } from '../bench/cycle-text.ts'
import { paragraph, type Document } from '../document/document.ts'
import { HOUR_MS } from '../../base/kernel/units.ts'

export function cycleNote({ arms, trials, comparisons }: CompareResult): Document {
  const [first] = arms
  if (first === undefined) return null
  const measured = trials.flatMap(({ cycle }) => cycle ?? [])
  if (measured.length === 0) {
    const hasTail = comparisons.some(({ figures }) =>
      figures.some(({ metric, ratio }) => metric === 'all.p99' && ratio !== null),
    )
    const isMissed =
      hasTail && arms.some(({ plan }) => hasCostlySnapshots(plan)) && trials.some(({ snapshots }) => snapshots === 0)
    return paragraph(
      isMissed
        ? 'The trials were too short for a snapshot cycle, so the real p99 can be much higher. Add --metric spike.height to measure the spikes.'
        : '',
    )
  }
  const sides = arms.flatMap(({ label }) => {
    const own = trials.flatMap(({ arm, cycle }) => (arm === label ? (cycle ?? []) : []))
    const timeOf = (field: 'intervalMs' | 'snapshotMs'): string =>
      durationText(median(own.map((cycle) => cycle[field])), 2)
    if (own.length === 0) return []
    const length = own.some(({ isEstimate }) => isEstimate) ? '' : `, which takes ${timeOf('snapshotMs')}`
    return `With ${armName(arms, label)}, each server writes a snapshot every ${timeOf('intervalMs')}${length}.`
  })
  const cyclesMs = 2 * Math.max(...measured.map(({ intervalMs }) => intervalMs))
  const hasWholeCycles = comparisons.some(({ figures }) => figures.some(({ metric }) => metric.startsWith('cycle.')))
  const sentences = [
    ...sides,
    'The plain latencies cover only a short period, which can miss the snapshots.',
    hasWholeCycles
      ? ''
      : `--metric cycle.p99 measures the p99 over whole cycles, which takes up to ${durationText(cyclesMs, 2)} for each trial.`,
    sharedMachineText(first.plan, measured),
  ]
  return paragraph(sentences.filter((text) => text !== '').join(' '))
}

/** Without the last full stop. @param figure the spikes per hour */
export function spikeSentence({ arms, trials }: CompareResult, { arm }: ArmComparison, figure: ComparedFigure): string {
  const name = armName(arms, arm)
  const [before = '', after = ''] = [figure.baseline, figure.value].map((perHour) =>
    durationText(HOUR_MS / (perHour ?? 1), 2),
  )
  const every = `one comes every ${insteadOf(after, before)}`
  if (figure.verdict === 'inconclusive') return `${name} has no clear effect on the latency spikes of snapshots`
  const heights = trials.flatMap((trial) =>
    trial.arm === arm && trial.block > 0 && trial.cycle?.isEstimate === false
      ? (trial.cycle.spikes?.slowestUs ?? [])
      : [],
  )
  const slowest = heights.length === 0 ? '' : `. Its slowest request takes ${latencyText(median(heights))}`
  return `${name} makes latency spikes ${figure.verdict === 'better' ? 'rarer' : 'more frequent'}: ${every}${slowest}`
}
