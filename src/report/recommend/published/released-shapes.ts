/** The forms in which the JSON gives the trials since earlier releases. `released-fields` writes them, and `released-rows` reads them. */
import type { PairedVerdict } from '../../../base/stats/paired-verdict.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import type { PairConditions } from '../../../tools/experiment/pair-conditions.ts'
import type { Candidate, PlannedRemedy } from '../../../tools/recommend/candidates/candidate.ts'
import type { SettingValues } from '../../../tools/recommend/facts/settings.ts'
import type { FigureEffect } from '../../../tools/recommend/race/row.ts'
import type { Measured } from '../../../tools/recommend/trials/final-measurements.ts'
import type { MetricEffect } from '../../../tools/recommend/trials/metric-effect.ts'
import type { TodaysFigures } from '../../../tools/recommend/trials/survey.ts'
import type { TestName } from '../../../tools/recommend/trials/tests.ts'

/** The result for one change of the search's winner. */
export type ChangeVerdict =
  | {
      readonly kind: 'kept'
      readonly key: string
      readonly from: string
      readonly to: string
      /** The recommended configuration divided by itself without this change; null when it fails without the change. */
      readonly effect: RatioInterval | null
      /** Keys that changed with this one; the effect is that of all together. Absent: none. */
      readonly together?: readonly string[]
      /** The same ratio at the loads that the search did not have. */
      readonly atLoads?: LoadEffects
    }
  | {
      readonly kind: 'put-back'
      readonly key: string
      readonly from: string
      readonly to: string
      /** Null when no trial was run. */
      readonly effect: RatioInterval | null
      /** The model predicted a benefit, but other changes promised more and took the remaining trials. */
      readonly isUntested?: true
      readonly atLoads?: LoadEffects
      readonly together?: readonly string[]
    }

export type TuningVerdict =
  /** `gain` is that of the objective. A set that is confirmed on its latency can have none there. */
  | { readonly kind: 'better'; readonly gain: RatioInterval }
  /** The search found nothing better, or the validation did not confirm the gain. */
  | { readonly kind: 'already-fine'; readonly gain: RatioInterval | null }
  /** The starting configuration fails, so there is no baseline for a gain. */
  | { readonly kind: 'start-fails'; readonly what: string }
  /** No configuration ran and met the constraints. */
  | { readonly kind: 'nothing-works'; readonly what: string }

/** One tested change, at the load of the objective. Both ratios are the value with the change, divided by the value without it. */
export interface ScreenedChange {
  readonly settings: Readonly<Record<string, string>>
  /** The metric of the objective; null with fewer than two pairs. */
  readonly effect: RatioInterval | null
  /** The median, at the load of the objective; null without writes. */
  readonly writeLatency: RatioInterval | null
  /** The gain in the new pairs of a winner, above 1 for better. Absent without such pairs. */
  readonly laterGain?: RatioInterval
  /** The pairs exclude a gain above this factor. Null: they exclude none, as when the load generator was the limit. */
  readonly excludedGain: number | null
  readonly pairs: number
  /**
   * - `confirmed`, `rejected`: by new pairs, or by the check at ordinary load
   * - `unconfirmed`: it leads, but had no new pairs
   * - `no-lead`: the pairs show no gain of 10 %
   * - `failed`: a trial with it has failed
   */
  readonly outcome: 'confirmed' | 'rejected' | 'unconfirmed' | 'no-lead' | 'failed'
  /** The built-in engine has measured it, and its effect on Apache ZooKeeper is different or unknown. */
  readonly needsApacheCheck: boolean
}

export interface GuidedSearch {
  /** Measured on top of the settings that the search has repaired. Absent: there was no screening. */
  readonly screened?: readonly ScreenedChange[]
  /** The settings that had another value in a trial. */
  readonly tried: readonly string[]
  /** False: the budget ended first. */
  readonly isFinished: boolean
}

export interface MeasuredAlternative {
  readonly alternative: Alternative
  /** Its throughput at full load, divided by that of the recommended configuration. */
  readonly effect: RatioInterval
}

/** The effect of one change, for the loads that the search did not have. Null: too few trials have succeeded. */
export type LoadEffects = { readonly ordinary?: RatioInterval | null; readonly full?: RatioInterval | null }

/** A ratio, above 1 for better, with its 95 % interval. */
export interface RatioInterval {
  readonly ratio: number
  readonly low: number
  readonly high: number
  /** Absent in the results of earlier releases. */
  readonly verdict?: PairedVerdict
}

interface JointPair {
  /** They hold for all pairs up to this one. Absent in the results of earlier releases. */
  readonly conditions?: PairConditions
  readonly today: Metrics
  readonly changed: Metrics
  /** The times that include a log of another length. */
  readonly byLog?: readonly string[]
  /** The part of each that the other length explains. Absent in release 0.3.0, whose values differ only by this part. */
  readonly addedByLogMs?: Metrics
}

export interface JointTrials {
  /** The changed settings that test servers can have. */
  readonly settings: Readonly<Record<string, string>>
  /** Trials with all costs; empty without a record of production. */
  readonly costs: readonly JointPair[]
  /** The effects on speed that the changes had one by one, measured again. */
  readonly speed: readonly MetricEffect[]
  /** The effects on the costs that the changes aim at. Absent in release 0.3.0. */
  readonly gains?: readonly MetricEffect[]
  /** The breakdown at the rate of production, and the capacity. Absent if the pairs of a remedy have them. */
  readonly atLoads?: JointPair
}

/** A difference from the recommended configuration whose effect depends on the hardware. */
type Alternative =
  | { readonly kind: 'faster-disk' }
  | { readonly kind: 'shared-cores'; readonly settings: SettingValues }

/** A change for these servers. */
export interface PlannedChange {
  /** The value of `--accept`. */
  readonly name: string
  readonly changes: readonly ValueChange[]
  readonly benefit: { readonly metric: string; readonly test: TestName }
  /** The tests that show its price, besides that of the benefit. */
  readonly priceTests: readonly TestName[]
  /** A clause. */
  readonly price: string
  /** The answer yes accepts the price. */
  readonly question: string
  /** Trials show the whole price, so an acceptable one needs no answer of the user. */
  readonly isPriceMeasurable: boolean
  /** See `Offer`. */
  readonly losses: readonly string[]
  /** With `--from`, it is measured only when the room is small. */
  readonly isOnlyForCapacity: boolean
  /** Why these test servers cannot measure it, as a clause; null: they can. */
  readonly obstacle: string | null
  /** The benefit by calculation. Such a change gets no pairs of its own. */
  readonly estimate?: { readonly before: number; readonly after: number }
  /** The facts answer its question. A sentence. */
  readonly answer?: string
  /** The facts show that it is not worth its price, so it gets no trial. Sentences. */
  readonly dismissal?: string
  /** Its benefit is the user's objective, so pairs measure it and any gain counts. */
  readonly isForObjective?: true
  /** Present if it aims at the latency of production. */
  readonly remedy?: PlannedRemedy
}

export interface PublishedKnownResult {
  readonly change: PlannedChange
  /** A confirmed gain is `made` if its own pairs show a small cost, and else `offered`. `unfinished`: the budget ended before a verdict. */
  readonly outcome: 'made' | 'offered' | 'calculated' | 'no-gain' | 'unfinished' | 'not-measured'
  /** Null with fewer than two pairs. */
  readonly benefit: MetricEffect | null
  /** On all other metrics of its trials. */
  readonly effects: readonly MetricEffect[]
  /** The metrics that a pair has only without the change. Absent: none. */
  readonly unmeasured?: readonly string[]
  /** A clause; only for `not-measured`. */
  readonly why?: string
  /** A trial with the change has failed. `why` has the cause. */
  readonly hasFailedTrial?: true
  /** Only for a remedy with pairs: the median breakdown and the capacity of each side. */
  readonly sides?: { readonly without: Metrics; readonly withChange: Metrics }
  /** The earlier remedies that both sides had. */
  readonly base?: readonly string[]
}

export interface PublishedKnownStage extends Omit<TodaysFigures, 'metrics'> {
  readonly results: readonly PublishedKnownResult[]
  /** The starting configuration: the medians of its trials. */
  readonly today: Metrics
  readonly trials: number
  /** The goal of the trials of speed. `objective`: that of the command, which for the load of production is its latency. */
  readonly search: 'objective' | 'throughput' | 'none'
}

export interface ReleasedCandidate extends Pick<Candidate, 'name' | 'label' | 'settings'> {
  readonly source: 'repair' | 'own' | 'known' | 'search'
  /** Only in release 0.8.0, which measured such candidates together. */
  readonly bundle?: 'tighter' | 'looser' | 'known'
  /** A gain is expected. */
  readonly isFavourite?: true
  /** Only the user can answer it, so a gain makes the candidate an offer. */
  readonly question?: string
}

export interface RaceEffect extends Omit<FigureEffect, 'test'> {
  /** Only beside the throughput: the ratio of the median write in the same trials. */
  readonly writeLatency?: RatioInterval
}

export interface ReleasedRow {
  /** They were measured only together. */
  readonly candidates: readonly ReleasedCandidate[]
  /** The metric with the clearest gain comes first. */
  readonly effects: readonly RaceEffect[]
  /** `kept`: a gain without a question. `offered`: a gain with one. `repaired`: the effects are the cost of a repair. */
  readonly outcome:
    | 'kept'
    | 'offered'
    | 'repaired'
    | 'no-gain'
    | 'loss'
    | 'unconfirmed'
    | 'failed'
    | 'no-time'
    | 'needs-apache'
  /** Only for `failed`: the cause, as a clause. */
  readonly failure?: string
}

interface ReleasedRace {
  /** The light load, at which `write.p50` and `read.p50` are measured. Null: the workload has no rate. */
  readonly ratePerSecond: number | null
  /** The results of the repaired file. */
  readonly start: Metrics
  readonly rows: readonly ReleasedRow[]
  /** The changes that are kept, beside the repaired file. The largest gain comes first. */
  readonly confirmation: readonly RaceEffect[]
  /** The known changes that fit, but that only trials on Apache ZooKeeper can judge. */
  readonly forApache: readonly ReleasedCandidate[]
}

export interface ReleasedFields {
  /** The verdict on the changes for speed that are in the files. */
  readonly verdict: TuningVerdict
  /** The changes for speed that the trials have tested. */
  readonly changes: readonly ChangeVerdict[]
  /** The value of every searched knob by key. */
  readonly recommended: SettingValues
  /** The known changes that fit, and today's results. */
  readonly known?: PublishedKnownStage
  /** Absent: the wide search has run, or none. */
  readonly guided?: GuidedSearch
  /** The candidates for speed. Absent before release 0.8.0. */
  readonly race?: ReleasedRace
  /** The recommended and the accepted changes together, beside today. Absent: there was nothing more to measure. */
  readonly joint?: Measured<JointTrials>
  /** The value in the user's files for each key with a gain; null: not set. Absent without a starting file. */
  readonly written?: Readonly<Record<string, string | null>>
  /** Measured beside the recommended configuration, and not in the files. */
  readonly alternatives?: readonly MeasuredAlternative[]
}
