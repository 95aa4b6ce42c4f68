/** The words and numbers of a comparison. */
import type {
  ArmComparison,
  ArmVerdict,
  ComparedArm,
  ComparedFigure,
  CompareResult,
  FigureUnit,
} from '../../tools/compare/compare-result.ts'
import type { ArmDifference, ArmValue } from '../../tools/compare/arm.ts'
import { counted, grouped, milliseconds, percent, seconds, withinReach } from '../../base/text/numbers.ts'

const VERDICT_WORDS: Readonly<Record<ArmVerdict, string>> = {
  better: 'BETTER',
  worse: 'WORSE',
  'no-difference': 'NO DIFFERENCE',
  inconclusive: 'INCONCLUSIVE',
  mixed: 'MIXED',
  failed: 'FAILED',
}

/** Latencies are stored in microseconds and shown in milliseconds. */
const SHOWN_UNIT: Readonly<Record<FigureUnit, string>> = { 'ops/s': 'ops/s', us: 'ms', ms: 'ms' }

const MORE_PAIRS_MAX = 999
const RATIO_DECIMALS_MAX = 6
const RATIO_APART_LOG = Math.log(1.25)

/** `all.p99, ms`; without the unit if the name has it. */
export function figureName({ metric, unit }: ComparedFigure): string {
  if (metric.endsWith('Ms')) return metric
  return `${metric}, ${SHOWN_UNIT[unit]}`
}

export function valueText(value: number | null, unit: FigureUnit): string {
  if (value === null) return '-'
  return unit === 'us' ? milliseconds(value) : grouped(value)
}

/** `-` without pairs. */
export function ratioText({ ratio, low, high }: ComparedFigure): string {
  if (ratio === null) return '-'
  return low === null || high === null ? withinReach(ratio, null) : ratioDigits(ratio, low, high)
}

export function intervalText({ low, high }: ComparedFigure): string {
  if (low === null || high === null) return '-'
  return `${ratioDigits(low, low, high)} to ${ratioDigits(high, low, high)}`
}

/** The digits that the interval supports, and more if a bound would be rounded to 1: the verdict depends on its side of 1. */
function ratioDigits(value: number, low: number, high: number): string {
  const unclear = [low, high].filter((bound) => bound !== 1 && Number(withinReach(bound, { low, high })) === 1)
  if (unclear.length === 0) return withinReach(value, { low, high })
  let decimals = 2
  while (decimals < RATIO_DECIMALS_MAX && unclear.some((bound) => Number(bound.toFixed(decimals)) === 1)) decimals++
  return value.toFixed(decimals)
}

/** The medians and the ratio are both right when pairs vary much, but they seem to contradict each other. */
export function ratioNote({ arm, figures }: ArmComparison): string | null {
  const apart = figures.filter(({ baseline, value, ratio }) => {
    if (baseline === null || value === null || ratio === null) return false
    return Math.abs(Math.log(value / baseline / ratio)) > RATIO_APART_LOG
  })
  if (apart.length === 0) return null
  const names = apart.map(({ metric }) => metric).join(', ')
  return (
    `${names}: the pairs vary much, so the ratio differs from that of the medians. ` +
    `It is the centre of the ratios within each pair of baseline and ${arm}.`
  )
}

/** Three decimals; `< 0.001` for smaller values. */
export function pText(p: number): string {
  return p < 0.001 ? '< 0.001' : p.toFixed(3)
}

/** `no difference (within 5 %)`, `inconclusive (about 12 more pairs)` */
export function figureVerdict(
  { verdict, morePairs, isHigherBetter, ratio }: ComparedFigure,
  minEffect: number,
): string {
  switch (verdict) {
    case 'better':
    case 'worse':
      return `${VERDICT_WORDS[verdict]} (${(ratio ?? 1) > 1 ? 'higher' : 'lower'}${isHigherBetter ? '' : ' latency'})`
    case 'no-difference':
      return `no difference (within ${percent(minEffect)})`
    case 'inconclusive':
      return morePairs === null ? 'inconclusive' : `inconclusive (${morePairsText(morePairs)})`
  }
}

/** The estimate has an upper limit: with that much noise, more pairs do not help. */
function morePairsText(morePairs: number): string {
  return morePairs >= MORE_PAIRS_MAX ? `${MORE_PAIRS_MAX}+ more pairs` : `about ${counted(morePairs, 'more pair')}`
}

/** `10 pairs of fresh ensembles in random order, 192.0 s` and the load. */
export function designLines(result: CompareResult): readonly string[] {
  const { design, arms, partial } = result
  const measured = Math.max(0, ...result.comparisons.flatMap(({ figures }) => figures.map(({ pairs }) => pairs)))
  const planned = design.pairs === null || design.pairs === measured ? '' : ` of ${design.pairs}`
  const until = design.untilConclusive ? `, until conclusive or ${seconds(design.maxTimeMs ?? 0)} s` : ''
  const [plan] = arms.map((arm) => arm.plan)
  const rate =
    design.ratePerSecond === null
      ? []
      : [`Latency measured at ${grouped(design.ratePerSecond)} requests/s for all: ${design.rateFrom ?? ''}`]
  const load =
    plan === undefined
      ? []
      : [
          `${plan.engine === 'builtin' ? 'Built-in engine' : 'Apache ZooKeeper'}, workload ${plan.workload.name}, seed ${result.seed}`,
        ]
  return [
    `${grouped(measured)}${planned} ${measured === 1 && planned === '' ? 'pair' : 'pairs'} of fresh ensembles in random order, ${seconds(result.tookMs)} s${until}${partial ? '; interrupted' : ''}`,
    ...load,
    ...rate,
  ]
}

/** @param label null: the baseline */
export function armOf({ arms }: CompareResult, label: string | null): Pick<ComparedArm, 'label' | 'name'> {
  const arm = label === null ? arms[0] : arms.find((each) => each.label === label)
  return arm ?? { label: label ?? 'A', name: '' }
}

export function nameText({ label, name }: Pick<ComparedArm, 'label' | 'name'>): string {
  return `${label} ${name}`
}

/** `B batched-sync against A durable: MIXED (worse in all.p50; better in all.p99)` */
export function verdictLine(result: CompareResult, { arm, verdict, because }: ArmComparison): string {
  const of = `${nameText(armOf(result, arm))} against ${nameText(armOf(result, null))}`
  return `${of}: ${VERDICT_WORDS[verdict]}${because === '' ? '' : ` (${because})`}`
}

export function differenceValue({ value, from }: ArmValue, { unit }: ArmDifference): string {
  const shown = value === null ? 'none' : value === '' ? '(empty)' : value
  const measure = unit === null || value === null || !/^(ms|s|bytes|kB|KiB|ticks?|count)$/.test(unit) ? '' : ` ${unit}`
  return `${shown}${measure} (${from})`
}
