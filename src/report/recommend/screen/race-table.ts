/** The one table of all candidates: the effect of each on the main figures, and the advice. */
import { listed } from '../../../base/kernel/list-text.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { changeText, rounded } from '../../../base/text/numbers.ts'
import { IN_SERVER, metricWords } from '../../../harness/measure/result/metric.ts'
import { calculatedGainOf, isForSpeed, needsPairs } from '../../../tools/recommend/candidates/candidate.ts'
import { sourceOfRow } from '../../../tools/recommend/decision/outlook/value-source.ts'
import {
  appliedRows,
  proposalFor,
  type MeasuredRecommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { isClear, isConfirmedGain, isConfirmedLoss, isSame } from '../../../tools/recommend/race/gain-rule.ts'
import { ratioText } from '../row-text.ts'
import { whyUnmeasured, type RaceRow, type TestedChange } from '../../../tools/recommend/race/row.ts'
import { CAPACITY } from '../../../tools/recommend/trials/latency-metrics.ts'
import type { BeforeAndAfter } from '../../../tools/recommend/trials/worth.ts'
import { paragraph, right, table, type Document } from '../../document/document.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { hasStableRatio } from '../../../tools/recommend/trials/metric-effect.ts'

const WRITES = ['write.p50', IN_SERVER.write, 'write.mean']

/** The advice column has one state for each thing that the user can do. */
type Advice =
  | 'included'
  | 'needs --accept'
  | 'optional'
  | 'change by hand'
  | 'not recommended'
  | 'undecided'
  | 'needs Apache'
  | 'not measured'

/** The changes come first. Without facts of production, a known change without pairs rests on assumptions, so it has no row. */
export function shownRows({ race, today }: MeasuredRecommendation): readonly RaceRow[] {
  const rows = race.rows.filter(
    ({ candidate }) =>
      candidate.source !== 'known' ||
      needsPairs(candidate) ||
      candidate.forBottleneck !== undefined ||
      today !== undefined,
  )
  return [...rows.filter(isChange), ...rows.filter((row) => !isChange(row))]
}

function isChange({ outcome }: RaceRow): boolean {
  return outcome === 'gain' || outcome === 'priced'
}

/** @param changed null without files of the user */
export function raceTable(recommendation: MeasuredRecommendation, changed: RecommendedDeployment | null): Document {
  const rows = shownRows(recommendation)
  const rate = recommendation.race.ratePerSecond
  const hasValues = ({ cells }: { readonly cells: readonly string[] }): boolean => cells.some((cell) => cell !== '-')
  const ofSpeed = [
    {
      title: rate === null ? 'write' : `write at ${rounded(rate)}/s`,
      cells: rows.map((row) => cellText(writeIn(row))),
    },
    {
      title: 'throughput',
      cells: rows.map((row) =>
        row.outcome === 'calculated' && isForSpeed(row.candidate) ? 'calculated' : cellText(throughputIn(row)),
      ),
    },
  ].filter(hasValues)
  const others = { title: ofSpeed.length === 0 ? 'effect' : 'other', cells: rows.map(otherText) }
  const columns = [...ofSpeed, others].filter(hasValues)
  const failures = rows.filter(
    (row) =>
      (row.outcome === 'failed' ||
        (row.outcome === 'not-measured' && isForSpeed(row.candidate) && row.candidate.needsApache !== true)) &&
      proposalFor(row, recommendation) === undefined,
  )
  const skipped = rows.filter(({ outcome, pairs }) => outcome === 'no-time' && pairs.length === 0)
  const notes = [
    skipped.length > 0 && `No time was left to test ${listed(skipped.map(({ candidate }) => candidate.label))}.`,
    rows.some((row) => calculatedIn(row) !== null) && '* Calculated.',
  ]
  return [
    table(
      ['change', ...right(...columns.map(({ title }) => title)), 'advice'],
      rows.map((row, index) => [
        row.candidate.label,
        ...columns.map(({ cells }) => cells[index] ?? ''),
        isLeftToUser(row, changed) ? 'change by hand' : adviceOn(row, recommendation),
      ]),
    ),
    failures.map((row) => paragraph(`${row.candidate.label}: ${whyUnmeasured(row).split('\n')[0]}.`)),
    rows.map((row) => paragraph(unfinishedText(row))),
    paragraph(notes.filter((note) => note !== false).join(' ')),
    paragraph(hiddenGainText(rows)),
  ]
}

/** The change is accepted, but zktune could not write it into the user's files. */
function isLeftToUser({ candidate }: RaceRow, changed: RecommendedDeployment | null): boolean {
  const manual = changed?.byHand ?? []
  return candidate.changes.some(({ key, to }) => manual.some((each) => each.key === key && each.to === to))
}

/** The measurements of a written change describe the files only if its trials had the same other changes. */
function shownEffects({ effects, unknownGain }: RaceRow): readonly TestedChange[] {
  return unknownGain === undefined ? effects : []
}

/** The table has no number for an effect that the budget has left open. */
function unfinishedText({ outcome, candidate, effects }: RaceRow): string {
  const effect = effects.find(({ metric, test }) => test === 'objective' || metric === CAPACITY)
  if (outcome !== 'no-time' || effect === undefined) return ''
  return `${candidate.label}: the budget ran out before the result was clear. So far, the trials show ${ratioText(effect)}.`
}

function writeIn(row: RaceRow): TestedChange | undefined {
  return shownEffects(row).find(({ metric, test }) => WRITES.includes(metric) && test !== 'objective')
}

function throughputIn(row: RaceRow): TestedChange | undefined {
  return shownEffects(row).find(({ metric }) => metric === CAPACITY)
}

export function cellText(effect: TestedChange | undefined): string {
  if (effect === undefined) return '-'
  if (!isClear(effect)) return isSame(effect) ? 'same' : 'unclear'
  if (hasStableRatio(effect.metric)) return changeText(effect.after / effect.before)
  return effect.after > effect.before ? 'longer' : 'shorter'
}

function calculatedIn({ candidate }: RaceRow): BeforeAndAfter | null {
  return candidate.dismissal === undefined ? calculatedGainOf(candidate) : null
}

/** The figure that decides if it has no column, or else the gravest loss in another one. */
function otherText(row: RaceRow): string {
  const { outcome, costs, candidate } = row
  const effects = shownEffects(row)
  const calculated = calculatedIn(row)
  if (calculated !== null)
    return `${metricWords(calculated.metric)} ${changeText(calculated.after / calculated.before)}*`
  if (costs.some(({ kind }) => kind === 'stale-answers')) return 'stale reads'
  const others = effects.filter((each) => each !== writeIn(row) && each !== throughputIn(row))
  const decides = (each: TestedChange): boolean =>
    each === effects[0] && (outcome === 'gain' || each.test === 'objective' || !isForSpeed(candidate))
  const effect = others.find(decides) ?? (outcome === 'gain' ? others.find(isConfirmedLoss) : undefined)
  return effect === undefined ? '-' : `${metricWords(effect.metric)} ${cellText(effect)}`
}

export function adviceOn(row: RaceRow, recommendation: MeasuredRecommendation): Advice {
  const { candidate, outcome } = row
  const { decision, position = 'recommended' } = proposalFor(row, recommendation) ?? {}
  if (decision === 'applied') return 'included'
  if (decision === 'offered' && position === 'recommended') return 'needs --accept'
  if (decision === 'offered') return position === 'your-choice' ? 'optional' : 'not recommended'
  // Another change sets the same setting.
  if (appliedRows(recommendation).includes(row)) return 'not recommended'
  if (candidate.needsApache === true) return 'needs Apache'
  const isByHand = isChange(row) && candidate.changes.length === 0
  if (isByHand && row.effects.some(isConfirmedGain)) return 'change by hand'
  const needsTrials = isByHand || ['no-gain', 'loss', 'unconfirmed', 'no-time'].includes(outcome)
  if (outcome === 'not-measured' || (needsTrials && sourceOfRow(row) === 'not-measured')) return 'not measured'
  const lackedTime = outcome === 'no-time' || (isByHand && row.costs.some(({ kind }) => kind === 'no-time'))
  if (lackedTime || outcome === 'unconfirmed') return 'undecided'
  const isOwn = candidate.source === 'own' || candidate.source === 'feature'
  return outcome === 'calculated' && !isOwn ? 'change by hand' : 'not recommended'
}

function hiddenGainText(rows: readonly RaceRow[]): string {
  const open = rows
    .filter(({ outcome }) => outcome === 'no-gain' || outcome === 'unconfirmed')
    .flatMap(({ effects }) => effects.filter(({ metric }) => metric === CAPACITY))
  if (open.some(({ isGeneratorFull }) => isGeneratorFull === true))
    return 'The load generator was the bottleneck, which can hide a gain in throughput.'
  const most = Math.max(1, ...open.map(({ high }) => high))
  return most > THRESHOLDS.factors.hiddenGain
    ? `The noise can hide a gain in throughput of up to ${Math.ceil(100 * (most - 1))} %.`
    : ''
}

/** The built-in engine has none of the threads and queues on which these act. */
export function apacheHint({ race, today }: MeasuredRecommendation): Document {
  const labels = race.rows.flatMap(({ candidate }) =>
    candidate.source === 'known' && candidate.needsApache === true && isForSpeed(candidate) ? candidate.label : [],
  )
  if (labels.length === 0 || today !== undefined) return null
  return paragraph(`These changes can speed up Apache ZooKeeper: ${listed(labels)}.`)
}
