/** The fields of a recommendation with `schemaVersion` 1 that its migration reads. */
import type { ValueChange } from '../../../../config/deployment/fix.ts'
import type { Metrics } from '../../../../harness/trial/trial.ts'
import type { Candidate } from '../../../../tools/recommend/candidates/candidate.ts'
import type { SettingValues } from '../../../../tools/recommend/facts/settings.ts'
import type { Measured } from '../../../../tools/recommend/trials/saved-measurements.ts'
import type { MetricEffect } from '../published-effects.ts'
import type { TodaysFigures } from '../../../../tools/recommend/trials/survey.ts'
import type { TestName } from '../../../../tools/recommend/trials/tests.ts'
import type { TrialResults } from '../../../../tools/recommend/decision/evidence.ts'
import type { Ending } from '../../../../tools/recommend/decision/recommendation.ts'
import type { PublishedHead, QuickRecommendation, RecommendDocument, RemoteAdvice } from '../published-result.ts'
import type { RatioInterval } from '../speed-verdict.ts'
import type { CalculatedSize } from '../../../../advice/judgement/sizes/advice.ts'
import type { FixOutcome } from '../../../../advice/judgement/problem.ts'
import type { PlannedRemedy } from '../../../../advice/judgement/planned-remedy.ts'
import type { PublishedLine, PublishedRaceRow } from '../published-proposals.ts'

/** The result for one change of the search's winner. */
interface ChangeVerdict {
  readonly kind: 'kept' | 'put-back'
  readonly key: string
  readonly to: string
  /** The recommended configuration divided by itself without this change; null without trials of both. */
  readonly effect: RatioInterval | null
}

interface ScreenedChange {
  readonly settings: SettingValues
  /** The objective with the change, divided by the objective without it; null with fewer than two pairs. */
  readonly effect: RatioInterval | null
  readonly outcome: 'confirmed' | 'rejected' | 'unconfirmed' | 'no-lead' | 'failed'
}

interface JointPair {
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

/** A change for these servers. */
interface PlannedChange {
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
  /** See `Consent`. */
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
  /** Only the user can answer it, so a gain makes the candidate an offer. */
  readonly question?: string
}

export interface ReleasedRow {
  /** They were measured only together. */
  readonly candidates: readonly ReleasedCandidate[]
  /** The metric with the clearest gain comes first. */
  readonly effects: readonly MetricEffect[]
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
  readonly confirmation: readonly MetricEffect[]
  /** The known changes that fit, but that only trials on Apache ZooKeeper can judge. */
  readonly forApache: readonly ReleasedCandidate[]
}

type Lacking<Value, Name extends keyof Value> = Omit<Value, Name> & Partial<Pick<Value, Name>>

/** Results of releases before 0.10.0 do not record where their values come from. */
export type Unsourced<Value extends { readonly sources: unknown }> = Lacking<Value, 'sources'>

/** Each release has added some of the optional fields. */
export interface SavedHead
  extends
    Pick<PublishedHead, 'command' | 'startedAt' | 'line'>,
    Partial<Omit<PublishedHead, 'schemaVersion' | 'command' | 'startedAt' | 'line'>> {
  readonly schemaVersion: 1
}

type Saved<Result, Added extends keyof Result = never> = SavedHead & Omit<Result, keyof PublishedHead | Added>

interface WithDerived {
  /** The changes that follow from a rule. */
  readonly derived: readonly Omit<PublishedLine, 'source'>[]
}

export interface SavedAdvice extends Saved<RemoteAdvice, 'unreported'>, WithDerived {
  readonly heap: { readonly heapMiB: number; readonly why: string } | null
  readonly unreported?: RemoteAdvice['unreported']
}

type AddedToTrials = 'rows' | 'ending' | 'choices' | 'targetPrices' | 'ratePerSecond' | 'startFigures' | 'hasWideSearch'

export interface SavedTrials
  extends Saved<RecommendDocument, AddedToTrials>, WithDerived, Pick<TrialResults, 'choices' | 'targetPrices'> {
  /** Absent before release 0.9.0. */
  readonly rows?: readonly PublishedRaceRow[]
  readonly ending?: Ending
  /** The changes for speed that the trials have tested. */
  readonly changes: readonly ChangeVerdict[]
  /** The known changes that fit, and today's results. */
  readonly known?: PublishedKnownStage
  /** Absent: the wide search has run, or none. */
  readonly guided?: { readonly screened?: readonly ScreenedChange[] }
  /** The candidates for speed. Absent before release 0.8.0. */
  readonly race?: ReleasedRace
  /** The recommended and the accepted changes together, beside today. */
  readonly joint?: Measured<JointTrials>
  /** The value in the user's files for each key with a gain; null: not set. */
  readonly written?: Readonly<Record<string, string | null>>
}

export type SavedVersion1 = SavedTrials | SavedAdvice | Saved<QuickRecommendation>

export interface SavedSizing {
  readonly sizes: readonly CalculatedSize[]
  readonly shortages?: readonly (Required<Pick<CalculatedSize, 'key' | 'filler'>> & {
    readonly awaited:
      | (Pick<FixOutcome, 'labels' | 'isEnough' | 'usedBytes'> & {
          readonly names: readonly string[]
          readonly sizes: readonly Pick<CalculatedSize, 'key' | 'calculated' | 'verdict'>[]
        })
      | null
  })[]
}
