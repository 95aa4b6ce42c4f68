/** The differences that a comparison could not have seen. The sentences have no last full stop. */
import { listed } from '../../base/kernel/list-text.ts'
import { counted, percent } from '../../base/text/numbers.ts'
import { metricWords } from '../../harness/measure/result/metric.ts'
import { armName } from '../../tools/compare/arm-name.ts'
import type { ArmComparison, ComparedFigure, CompareResult } from '../../tools/compare/compare-result.ts'
import { baselineName, shownFigures } from './compare-figures.ts'

/** For a gate that has found no loss, and cannot exclude one. */
export function openLossSentence({ design, arms }: CompareResult, comparison: ArmComparison): string | null {
  const { verdict, arm } = comparison
  if (design.failOn === undefined || (verdict !== 'inconclusive' && verdict !== 'better')) return null
  const open = shownFigures(comparison).filter(
    (each) => each.verdict === 'inconclusive' && each.lowerBounds === undefined && each.pairs > 0 && lossOf(each) > 0,
  )
  const figure = open.find(
    (each) => verdict === 'inconclusive' || (each.isSecondary !== true && lossOf(each) > design.minEffect),
  )
  if (figure === undefined) return null
  const size =
    lossOf(figure) === Infinity ? 'a much' : `up to ${percent(lossOf(figure), lossOf(figure) < 0.1 ? 2 : 'whole')}`
  const loss = `${size} ${figure.isHigherBetter ? 'lower' : 'higher'} ${metricWords(figure.metric)}`
  return `Undecided: ${counted(figure.pairs, 'pair')} cannot rule out that ${armName(arms, arm)} has ${loss}`
}

/** Null if no trial has stalled. */
export function stallSentence(result: CompareResult, { arm, figures }: ArmComparison): string | null {
  const { stalls, pairs = 0 } = figures.find((each) => each.stalls !== undefined) ?? {}
  if (stalls === undefined) return null
  const sides = [
    [armName(result.arms, arm), stalls.other],
    [baselineName(result), stalls.baseline],
  ] as const
  const clauses = sides.flatMap(([name, count]) =>
    count === 0 ? [] : `${name} stalled in ${count} of ${counted(pairs, 'trial')}`,
  )
  return `${clauses.join(', and ')}. The change in throughput includes all trials`
}

/** Null unless the load generator has limited a side. */
export function generatorSentence(result: CompareResult, { arm, figures }: ArmComparison): string | null {
  const { lowerBounds, verdict } = figures.find((each) => each.lowerBounds !== undefined) ?? {}
  if (lowerBounds === undefined) return null
  const names = [
    lowerBounds.baseline ? baselineName(result) : [],
    lowerBounds.other ? armName(result.arms, arm) : [],
  ].flat()
  const effect =
    verdict === 'inconclusive'
      ? 'the throughputs cannot be compared'
      : 'the difference in throughput is at least that large'
  return `The load generator was the bottleneck for ${listed(names)}, so ${effect}. ${generatorFix(result)}`
}

/** A calibration has already used the free cores. */
export function generatorFix({ arms: [first], environment }: CompareResult): string {
  const { fullLoad, generators = 1, remote = null, workload } = first?.plan ?? {}
  const more = 2 * generators
  if (fullLoad === undefined && (environment?.cores ?? 0) > more && (workload?.sessions ?? 0) >= more)
    return `Fix: --generators ${more}`
  return `Fix: a machine with more cores${remote === null ? ', or --hosts' : ''}`
}

/** The bad end of the interval, as a share. */
function lossOf({ low, high, isHigherBetter }: ComparedFigure): number {
  if (low === null || high === null) return Infinity
  return isHigherBetter ? 1 - low : high - 1
}
