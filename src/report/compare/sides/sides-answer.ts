/** The answer for all sides at once: which gains, which costs most, and which costs nothing. The sentences have no last full stop. */
import { listed } from '../../../base/kernel/list-text.ts'
import { capitalised } from '../../../base/text/clause.ts'
import { changeText, percent, rounded, sizeText } from '../../../base/text/numbers.ts'
import {
  metricWords,
  READ_PEAK,
  THROUGHPUT,
  WRITE_PEAK,
  ZNODE_THROUGHPUT,
} from '../../../harness/measure/result/metric.ts'
import { armName } from '../../../tools/compare/arm-name.ts'
import { looksWorse } from '../../../tools/compare/compare-length.ts'
import type { ArmComparison, ComparedFigure, CompareResult } from '../../../tools/compare/compare-result.ts'
import { isSize } from '../../../tools/compare/compared-metric.ts'
import { saysNothing } from '../../../tools/experiment/throughput-basis.ts'
import { baselineName, excludesNoChange, isThrottled, shownFigures } from '../compare-figures.ts'
import { LARGE_FACTOR, ownComparison } from './compared-sides.ts'
import { faultOf, risksOf } from './side-traits.ts'

interface Side {
  readonly name: string
  readonly comparison: ArmComparison
  /** The confirmed changes, the largest first. */
  readonly gains: readonly ComparedFigure[]
  readonly losses: readonly ComparedFigure[]
  /** The losses that are large, but not confirmed. The largest first. */
  readonly doubts: readonly ComparedFigure[]
  readonly risks: readonly string[]
  readonly fault: string | null
}

/** A wider interval does not show that a side costs little. */
const BOUND_MAX = 0.25
/** From this ratio on, people say "times". */
const TIMES_MIN = 2
const PEAKS: Readonly<Record<string, string>> = {
  [THROUGHPUT]: 'peak',
  [ZNODE_THROUGHPUT]: 'peak',
  [READ_PEAK]: 'read peak',
  [WRITE_PEAK]: 'write peak',
}
const REQUESTS: Readonly<Record<string, string>> = { 'write.p50': 'writes', 'read.p50': 'reads', 'all.p50': 'requests' }

/** One sentence on all sides, one on a size that differs much, and one on the choice among them. */
export function sidesAnswer(result: CompareResult): readonly string[] {
  const { better, mixed, doubtful, risky, costly, open, faulty } = sortedSides(result)
  const [dearest, ...cheaper] = costly
  const clauses = [
    ...better.map(
      (side, at) => `${side.name} gains${at === 0 && better.length > 1 ? ' most' : ''} (${effectsText(side.gains)})`,
    ),
    ...mixed.map((side) => `${side.name} has ${effectsText(side.gains, 1)} but ${effectsText(side.losses, 1)}`),
    ...doubtful.map((side) => `${side.name} has ${effectsText(side.gains, 1)} but ${unconfirmedText(side.doubts)}`),
    ...risky.map((side) => `${side.name} has ${effectsText(side.gains, 1)} but ${listed(side.risks, 'and')}`),
    ...(dearest === undefined ? [] : [costsClause(dearest, cheaper)]),
    ...openClauses(result, open),
    ...[...Map.groupBy(faulty, ({ fault }) => fault)].map(([fault, sides]) => faultClause(fault ?? '', sides)),
  ]
  return [`Against ${baselineName(result)}, ${clauses.join('; ')}`, ...sizeSentence(result), ...choiceSentence(result)]
}

/** For the title of a page. It states only confirmed differences. */
export function sidesHeadline(result: CompareResult): string {
  const {
    better: [best],
    costly,
    mixed,
  } = sortedSides(result)
  const [dearest, ...cheaper] = [...costly, ...mixed].toSorted(byLoss)
  const baseline = baselineName(result)
  if (best !== undefined) return `${best.name} has ${effectsText(best.gains, 1)} than ${baseline}`
  if (dearest !== undefined)
    return `Against ${baseline}, ${dearest.name} ${cheaper.length > 0 ? 'costs most:' : 'has'} ${effectsText(dearest.losses, 1)}`
  return `${result.arms.length} configurations, and no confirmed gain over ${baseline} without a drawback`
}

function sortedSides(result: CompareResult) {
  const sides = result.comparisons.map((comparison): Side => {
    const figures = [...shownFigures(comparison), ...(comparison.settingFigures ?? [])]
    const confirmed = (wanted: ComparedFigure['verdict']): readonly ComparedFigure[] =>
      figures.filter(({ verdict }) => verdict === wanted).toSorted((one, other) => sizeOf(other) - sizeOf(one))
    return {
      name: armName(result.arms, comparison.arm),
      comparison,
      gains: confirmed('better'),
      losses: confirmed('worse'),
      doubts: apparentLosses(comparison).filter((figure) => sizeOf(figure) > Math.log1p(BOUND_MAX)),
      risks: risksOf(result, comparison),
      fault: faultOf(ownComparison(result, comparison), comparison),
    }
  })
  const classOf = ({ gains, losses, doubts, risks, fault }: Side) => {
    if (fault !== null) return 'faulty'
    if (gains.length === 0) return losses.length > 0 ? 'costly' : 'open'
    if (risks.length > 0) return 'risky'
    if (losses.length > 0) return 'mixed'
    return doubts.length > 0 ? 'doubtful' : 'better'
  }
  const {
    better = [],
    mixed = [],
    doubtful = [],
    risky = [],
    costly = [],
    open = [],
    faulty = [],
  } = Object.groupBy(sides, classOf)
  return {
    better: better.toSorted((one, other) => sizeOf(other.gains[0]) - sizeOf(one.gains[0])),
    costly: costly.toSorted(byLoss),
    mixed,
    doubtful,
    risky,
    open,
    faulty,
  }
}

function byLoss(one: Side, other: Side): number {
  return sizeOf(other.losses[0]) - sizeOf(one.losses[0])
}

function sizeOf(figure: ComparedFigure | undefined): number {
  return Math.abs(Math.log(figure?.ratio ?? 1))
}

function costsClause(dearest: Side, cheaper: readonly Side[]): string {
  if (cheaper.length === 0) return `${dearest.name} has ${effectsText(dearest.losses)}`
  const others = cheaper.map(({ name, losses }) => `${name} (${effectsText(losses, 1)})`)
  return `${dearest.name} costs most (${effectsText(dearest.losses)}), then ${listed(others, 'and')}`
}

/** The largest effect, and then the peak. */
function effectsText(figures: readonly ComparedFigure[], most = 2): string {
  const [largest, ...others] = figures
  const shown = [largest ?? [], others.find(({ metric }) => PEAKS[metric] === 'peak') ?? []].flat().slice(0, most)
  return shown.map(effectText).join(' and ')
}

/** `a 29 % lower peak`, `53 % slower reads`, `8.1 times slower writes` */
function effectText(figure: ComparedFigure): string {
  const { metric } = figure
  const ratio = figure.ratio ?? 1
  const size = ratio >= TIMES_MIN ? `${Number(ratio.toPrecision(2))} times` : changeText(ratio).slice(1)
  const requests = REQUESTS[metric]
  if (requests !== undefined) return `${size} ${ratio > 1 ? 'slower' : 'faster'} ${requests}`
  const estimated = isThrottled(figure) ? 'an estimated ' : ''
  return `${estimated}${size} ${ratio > 1 ? 'higher' : 'lower'} ${PEAKS[metric] ?? metricWords(metric)}`
}

/** A side costs nothing only as far as its intervals show. */
function openClauses(result: CompareResult, open: readonly Side[]): readonly string[] {
  const bounded = open.filter(({ comparison }) => lossBound(comparison) <= BOUND_MAX)
  const suspected = open.filter((side) => !bounded.includes(side) && suspectedChanges(side).length > 0)
  const unclear = open.filter((side) => !bounded.includes(side) && !suspected.includes(side))
  const slowSessions = bounded.filter(({ comparison }) => sessionsText(result, comparison) !== null)
  const free = bounded.filter((side) => !slowSessions.includes(side))
  const within = (sides: readonly Side[]): string =>
    `within ${percent(Math.max(0.01, ...sides.map(({ comparison }) => lossBound(comparison))), 'whole')}`
  return [
    ...suspected.map((side) => `${side.name} ${unconfirmedText(suspectedChanges(side))}`),
    ...slowSessions.map(
      (side) => `${side.name} is as fast (${within([side])}) but ${sessionsText(result, side.comparison)}`,
    ),
    ...(free.length === 0 ? [] : [`${namesOf(free)} ${free.length > 1 ? 'are' : 'is'} as fast (${within(free)})`]),
    ...(unclear.length === 0 ? [] : [`the speed of ${namesOf(unclear)} is still unclear`]),
  ]
}

/** The main metrics whose estimate is worse than the baseline, the largest first. */
function apparentLosses(comparison: ArmComparison): readonly ComparedFigure[] {
  return shownFigures(comparison)
    .filter((each) => each.isSecondary !== true && !saysNothing(each) && looksWorse(each))
    .toSorted((one, other) => sizeOf(other) - sizeOf(one))
}

/** The losses that their own intervals show, although the whole table has too many cells to confirm them. */
function suspectedLosses({ comparison }: Side): readonly ComparedFigure[] {
  return apparentLosses(comparison).filter(excludesNoChange)
}

/** A loss comes first, so that no side looks better than it may be. */
function suspectedChanges(side: Side): readonly ComparedFigure[] {
  const losses = suspectedLosses(side)
  if (losses.length > 0 || side.risks.length > 0) return losses
  return shownFigures(side.comparison)
    .filter((each) => each.isSecondary !== true && !saysNothing(each) && excludesNoChange(each))
    .toSorted((one, other) => sizeOf(other) - sizeOf(one))
}

function unconfirmedText(changes: readonly ComparedFigure[]): string {
  return `may have ${effectsText(changes, 1)} (not confirmed)`
}

/** The largest change that the intervals of the main metrics allow, as a share. */
function lossBound(comparison: ArmComparison): number {
  const figures = shownFigures(comparison).filter((each) => each.isSecondary !== true && each.pairs > 0)
  const boundOf = (figure: ComparedFigure): number =>
    figure.lowerBounds || saysNothing(figure)
      ? Infinity
      : Math.max(1 - (figure.low ?? 0), (figure.high ?? Infinity) - 1)
  return figures.length === 0 ? Infinity : Math.max(...figures.map(boundOf))
}

function sessionsText({ securityCosts = [] }: CompareResult, { arm }: ArmComparison): string | null {
  const before = securityCosts[0]?.opensPerSecond ?? null
  const after = securityCosts.find((each) => each.arm === arm)?.opensPerSecond ?? null
  if (before === null || after === null || before <= LARGE_FACTOR * after) return null
  return `opens ${rounded(after)} instead of ${rounded(before)} sessions a second`
}

function faultClause(fault: string, sides: readonly Side[]): string {
  const verb = sides.length > 1 ? 'were ' : 'was '
  return `${namesOf(sides)} ${fault.startsWith('not ') ? verb : ''}${fault}`
}

function namesOf(sides: readonly Side[]): string {
  return listed(sides.map(({ name }) => name))
}

/** A size hardly varies, so one trial of each side shows a large factor. Only the size that differs most gets a sentence. */
function sizeSentence({ arms, costs = [] }: CompareResult): readonly string[] {
  const [baseline, ...others] = costs
  if (baseline === undefined || baseline.arm !== arms[0]?.label) return []
  const sizes = baseline.costs.flatMap(({ metric, unit, value: before }) => {
    if (unit !== 'bytes' || !isSize({ name: metric }) || !before) return []
    const far = others.flatMap(({ arm, costs: own }) => {
      const value = own.find((each) => each.metric === metric)?.value ?? before
      const factor = Math.max(value / before, before / value)
      return factor > LARGE_FACTOR ? { factor, text: `${sizeText(value)} with ${armName(arms, arm)}` } : []
    })
    const texts = listed(
      far.map(({ text }) => text),
      'and',
    )
    const text = `${capitalised(metricWords(metric))}: ${texts}, instead of ${sizeText(before)}`
    return far.length === 0 ? [] : { factor: Math.max(...far.map(({ factor }) => factor)), text }
  })
  return sizes
    .toSorted((one, other) => other.factor - one.factor)
    .slice(0, 1)
    .map(({ text }) => text)
}

/** Empty if the trials have settled too little for a choice. */
function choiceSentence(result: CompareResult): readonly string[] {
  const {
    better: [best],
    costly,
    mixed,
    doubtful,
    risky,
    open,
  } = sortedSides(result)
  if (best !== undefined) return [`For speed, take ${best.name}`]
  const promising = open.find(
    (side) => lossBound(side.comparison) > BOUND_MAX && suspectedChanges(side).some((each) => !looksWorse(each)),
  )
  if (promising !== undefined)
    return [`Before you choose, compare ${promising.name} alone with ${baselineName(result)}`]
  if ([costly, mixed, doubtful, risky].flat().length === 0 || result.partial) return []
  return [`Keep ${baselineName(result)}, unless you need what another side buys`]
}
