/** The result of the race: one row for each candidate. The decision, the screen, the report and the files all read these rows. */
import { geometricMean, mean } from 'simple-statistics'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { findCost } from '../../../harness/measure/costs/cost-metrics.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import type { PairedChange } from '../../experiment/paired-change.ts'
import type { StaleComparison } from '../../experiment/stale-answers.ts'
import type { Candidate } from '../candidates/candidate.ts'
import { CAPACITY, LATENCY_METRICS, mediansOf } from '../trials/latency-metrics.ts'
import { METRICS_OF, type TestedFigure, type TestName } from '../trials/tests.ts'
import type { BeforeAndAfter } from '../trials/worth.ts'

export interface RacePair {
  readonly test: TestName
  readonly without: Metrics
  readonly withChange: Metrics
  /** For the times that include a log of another length: the part that this length explains. */
  readonly addedByLogMs?: Metrics
}

/** A change in one test of the race, with at least two pairs. `before` and `after` are geometric means. */
export interface TestedChange extends PairedChange, TestedFigure, BeforeAndAfter {
  readonly ratio: number
  readonly low: number
  readonly high: number
  /** More pairs would hardly change the verdict. */
  readonly isSettled: boolean
  /** The load generator was the limit, so the interval excludes no gain. */
  readonly isGeneratorFull?: true
  /** A saved result does not contain the measured values, so `before` is 1. */
  readonly isRatioOnly?: true
}

/** A cost that the pairs show, or fail to exclude. Each of them needs `--accept`, except a `small-loss`. */
export type RowCost =
  | { readonly kind: 'stale-answers'; readonly comparison: StaleComparison }
  /** `possible-loss`: only the estimate shows it. `not-excluded`: only the interval has room for it. */
  | { readonly kind: 'loss' | 'small-loss' | 'possible-loss' | 'not-excluded'; readonly figures: BeforeAndAfter }
  /** A pair has the figure only without the change. */
  | { readonly kind: 'no-figure'; readonly metric: string }
  | { readonly kind: 'no-time' }

export interface RaceRow {
  readonly candidate: Candidate
  /**
   * - `gain`: pairs have confirmed the first effect. Without effects, trials fail without the change
   * - `priced`: it needs no gain, and the effects are its cost
   * - `unconfirmed`: it looked better, and further pairs did not confirm that
   * - `failed`: a trial with it has failed, or has missed `--slo`
   * - `no-time`: the budget ended before a verdict
   * - `calculated`: the facts decide; see `gain` and `dismissal` of the candidate
   */
  readonly outcome:
    | 'gain'
    | 'priced'
    | 'no-gain'
    | 'loss'
    | 'unconfirmed'
    | 'failed'
    | 'no-time'
    | 'calculated'
    | 'not-measured'
  /** The clearest gain comes first. A metric with fewer than two pairs is absent. */
  readonly effects: readonly TestedChange[]
  readonly costs: readonly RowCost[]
  /** Empty in a result of a release before 0.9.0. */
  readonly pairs: readonly RacePair[]
  /** The names of the changes that both sides had. */
  readonly base: readonly string[]
  /** Absent without pairs at full load. */
  readonly staleAnswers?: StaleComparison
  /** The p99 with snapshots at today's snapshot interval and at the new one. Both are calculated from the snapshots of the same trials. */
  readonly intervalGain?: BeforeAndAfter & { readonly isConfirmed: boolean }
  /** Present if no trial had the combination of changes in which this one is written. It says why, without a full stop. */
  readonly unknownGain?: string
  /** Only for `failed` and `not-measured`: the cause, as a clause. */
  readonly why?: string
}

export function rowWithoutPairs(candidate: Candidate, outcome: RaceRow['outcome'], why?: string): RaceRow {
  return { candidate, outcome, effects: [], costs: [], pairs: [], base: [], ...(why !== undefined && { why }) }
}

/** The confirmed gain; null: there is none, it has no figure, or it belongs to another combination of changes. */
export function gainIn({ outcome, effects: [gain], unknownGain }: RaceRow): TestedChange | null {
  return outcome === 'gain' && unknownGain === undefined ? (gain ?? null) : null
}

/** A size or an outage has the same meaning in every test. */
export function pairsFor({ metric, test }: TestedFigure, pairs: readonly RacePair[]): readonly RacePair[] {
  return pairs.filter((pair) => pair.test === test || (findCost(metric) !== null && metric in pair.without))
}

/** Geometric means, as the judge takes them, unless a figure can be 0. One pair is enough. */
export function estimateOf(figure: TestedFigure, pairs: readonly RacePair[]): BeforeAndAfter | null {
  const { metric } = figure
  const own = pairsFor(figure, pairs).filter(({ without, withChange }) => metric in without && metric in withChange)
  if (own.length === 0) return null
  const meanOn = (side: 'without' | 'withChange'): number => {
    const values = own.map((pair) => pair[side][metric] ?? 0)
    const isPlain = findCost(metric)?.unit === 'percent' || values.includes(0) || new Set(values).size === 1
    return isPlain ? mean(values) : geometricMean(values)
  }
  return { metric, before: meanOn('without'), after: meanOn('withChange') }
}

/** The median breakdown at the rate of production, and the capacity, of each side. Null without such pairs. */
export function sidesOf({ pairs }: Pick<RaceRow, 'pairs'>): Pick<RacePair, 'without' | 'withChange'> | null {
  const atRate = pairs.filter(({ test }) => test === 'latency' || test === 'ordinary')
  const atFull = pairs.filter(({ test }) => test === 'full')
  const mediansOn = (side: 'without' | 'withChange'): Metrics => ({
    ...mediansOf(
      atRate.map((pair) => pair[side]),
      [...LATENCY_METRICS, ...METRICS_OF.latency],
    ),
    ...mediansOf(
      atFull.map((pair) => pair[side]),
      [CAPACITY],
    ),
  })
  return atRate.length + atFull.length === 0
    ? null
    : { without: mediansOn('without'), withChange: mediansOn('withChange') }
}

export function isLongerByLog(metric: string, pairs: readonly RacePair[]): boolean {
  const addedMs = pairs.flatMap(({ addedByLogMs }) => addedByLogMs?.[metric] ?? [])
  return addedMs.length > 0 && mean(addedMs) >= THRESHOLDS.markedReplayMs
}

/** A clause; empty for a row with figures. */
export function whyUnmeasured({ outcome, why = '' }: RaceRow): string {
  return outcome === 'failed' ? `a trial with it failed (${why})` : why
}
