/** The document that `compare --json` prints. */
import type { RequestCost } from '../../harness/measure/result/request-cost.ts'
import type { SnapshotCycle } from '../../harness/measure/costs/cost-metrics.ts'
import type { RequestTime, Stage } from '../../config/production/latency/breakdown.ts'
import type { CopyCheck } from '../../plan/workload/load/copy-check.ts'
import type {
  BootResult,
  Bottleneck,
  Durability,
  Environment,
  Mark,
  LatencyMarks,
  MetricUnit,
  Verdict,
} from '../../harness/measure/result/bench-result.ts'
import type { CostResult } from '../../harness/measure/result/metric.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { LowerBounds, PairedVerdict } from '../../base/stats/paired-verdict.ts'
import type { Differing } from './arm.ts'
import type { CalculatedChange } from './calculated-change.ts'
import type { SweepResult } from './sweep/sweep-result.ts'
import type { SecurityCosts } from './security-costs.ts'
import type { FailedTrial, Metrics } from '../../harness/trial/trial.ts'
import type { Calibration } from '../../harness/measure/calibration/plateau-search.ts'
import type { VoidReason } from '../experiment/pair-method.ts'
import type { PairedChange } from '../experiment/paired-change.ts'
import type { ThroughputBasis } from '../experiment/throughput-basis.ts'
import type { Stalls } from '../../base/stats/stalled-pairs.ts'
import type { Disturbance } from '../../base/kernel/disturbance.ts'
import type { MachineFinding } from '../../harness/measure/machine/machine-finding.ts'
import type { AnswerCounts } from '../../plan/workload/load/answer-counts.ts'
import type { StaleSide } from './side-answers.ts'

export type { VoidReason }

export interface CompareResult {
  readonly schemaVersion: 1
  /** `sweep`: `bench --sweep`, whose points are the arms. */
  readonly command: 'compare' | 'sweep'
  /** ISO 8601, UTC. */
  readonly startedAt: string
  readonly tookMs: number
  readonly seed: number
  /** Null when nothing was measured. */
  readonly environment: Environment | null
  readonly design: CompareDesign
  /** The first one is the baseline. */
  readonly arms: readonly ComparedArm[]
  /** One for each configuration except the baseline. */
  readonly comparisons: readonly ArmComparison[]
  /** One for each configuration; absent if all protect connections in the same way. */
  readonly securityCosts?: readonly SecurityCosts[]
  /** With `--costs`, `--from` or `design.settingMetrics`: one further trial of each configuration, which has no part in the verdict. */
  readonly costs?: readonly ArmCosts[]
  /** Whether the test servers of the baseline were like production. Only with `--from`. */
  readonly copy?: CopyCheck
  /** Only with `--sweep`. */
  readonly sweep?: SweepResult
  /** The usual profiles of a concern that were not measured. Absent: none. */
  readonly skipped?: readonly SkippedProfile[]
  /** Limitations of the results. */
  readonly notes: readonly CompareNote[]
  /** In the order in which they ran. */
  readonly trials: readonly TrialRecord[]
  /** Pairs that were repeated, and are not in `trials`. Absent: there were none. */
  readonly voided?: readonly VoidedPair[]
  /** True when the comparison was interrupted: the results are based on the pairs measured until then. */
  readonly partial: boolean
  /** Absent: none. */
  readonly disturbances?: readonly Disturbance[]
  /** Absent: none. */
  readonly machineFindings?: readonly MachineFinding[]
}

export interface SkippedProfile {
  readonly name: string
  /** It has an effect only with `--tree` or `--from`, or only with `--log-dir`. */
  readonly needs: 'tree' | 'log-disk'
}

export interface VoidedPair {
  readonly reason: VoidReason
  readonly trials: readonly TrialRecord[]
}

export interface ArmCosts {
  readonly arm: string
  readonly costs: readonly CostResult[]
  /** Why the trial has no result; null: it has one. */
  readonly problem: string | null
}

interface CompareDesign {
  /** Number of pairs, or their limit if the comparison can end sooner. With `untilConclusive`, the number that the time allows, or null before it is known. */
  readonly pairs: number | null
  readonly untilConclusive: boolean
  /** Present if it had no fixed length, and could end as soon as its metrics were decided. */
  readonly untilDecided?: true
  /** Absent in the results of earlier releases: a signed-rank test, with a bootstrap interval. */
  readonly test?: 'student'
  /** The verdicts of `--fail-on`; absent without it. */
  readonly failOn?: readonly ('worse' | 'inconclusive')[]
  /** Null without a time limit. */
  readonly maxTimeMs: number | null
  /** Minimum relevant difference, as a share. */
  readonly minEffect: number
  /** Probability of a wrong verdict in the whole comparison. */
  readonly alpha: number
  /** Confidence level of each displayed interval. */
  readonly confidence: number
  /** Numbers of pairs after which the results were judged. */
  readonly looks: readonly number[]
  /** Request rate for the latency measurement, the same for all configurations, per second; null without one. */
  readonly ratePerSecond: number | null
  /** How the rate was chosen; null without a rate. */
  readonly rateFrom: string | null
  /** Whether the servers of Apache ZooKeeper started in the JVMs of earlier trials; absent with another engine. */
  readonly jvms?: 'warm' | 'new'
  /** The metrics that were added for the settings that differ. They have no part in the verdict. Absent: none. */
  readonly settingMetrics?: readonly string[]
}

export interface ComparedArm {
  readonly label: string
  readonly name: string
  readonly plan: RunPlan
  readonly durability: Durability
  readonly software: BootResult['software']
  /** Number of measured and of failed trials, without the calibration block. */
  readonly measured: number
  readonly failed: number
  /** Writes continue after the failure of any so many voters. It is calculated. Absent in the results of earlier releases. */
  readonly survivedFailures?: number
  /** For a running ensemble: the fastest read of each server that answered, before the load. */
  readonly roundTripsUs?: readonly number[]
  /** Absent for a stated load, for the inner points of a sweep, and for a side that has used the baseline's. `plan.fullLoad` has the load of its pairs. */
  readonly calibration?: Calibration
  /** The limit of its throughput on this machine, without shares. Absent: the trials disagree, or none was measured. */
  readonly bottleneck?: Bottleneck
}

/**
 * - `better`, `worse`: in at least one metric, and the opposite in none. Failed requests or a missed rate make a side worse, whatever its metrics
 * - `mixed`: better in one metric and worse in another. Clearly more stale answers count as a worse metric
 * - `failed`: a trial has no results; its `why` has the reason
 */
export type ArmVerdict = PairedVerdict | 'mixed' | 'failed'

export interface ArmComparison extends Differing {
  /** Label of the configuration that is compared with the baseline. */
  readonly arm: string
  readonly verdict: ArmVerdict
  /** The reason, as a clause that follows the verdict. */
  readonly because: string
  readonly figures: readonly ComparedFigure[]
  /** The latencies of this side were compared at this rate. Absent: at `design.ratePerSecond`. */
  readonly ratePerSecond?: number
  /** Absent: neither side seems to give more stale answers. The trials have all counts. */
  readonly staleAnswers?: StaleSide
  /** Absent: both sides have kept up with the rate. */
  readonly missedRate?: MissedRate
  /** Absent for running ensembles, for a curve, and in the results of earlier releases. It has no part in the verdict. */
  readonly calculated?: CalculatedChange
  /** The latencies among `design.settingMetrics`. They have no part in the verdict. Absent: none. */
  readonly settingFigures?: readonly ComparedFigure[]
  /** Absent if the servers have counted no stages of writes. It has no part in the verdict. */
  readonly stages?: ComparedStages
}

/** The mean time of a write within the servers, over all pairs. */
export interface ComparedStages {
  readonly baseline: RequestTime
  readonly value: RequestTime
  /** The stages that differ beyond chance, the largest change first. */
  readonly changed: readonly Stage[]
}

export interface ComparedFigure extends PairedChange {
  readonly unit: MetricUnit
  readonly isHigherBetter: boolean
  /** Present for a default metric that gets further pairs only if a few would decide it. */
  readonly isSecondary?: true
  /** Present for a p99 of the requests of all pairs together. Its ratio is that of its two values, and it has no interval. */
  readonly isPooled?: true
  /** Present if the ratio and its interval leave out the CPU time that compilers and other programs took. The medians are as measured. */
  readonly isCorrected?: true
  /** Medians over the pairs; null without pairs. */
  readonly baseline: number | null
  readonly value: number | null
  /** p-value of `design.test` for this metric alone, and corrected for the other metrics. */
  readonly p: number
  readonly adjustedP: number
  /** Estimated number of additional pairs for a verdict; null when there is a verdict or no estimate. */
  readonly morePairs: number | null
  /** For a throughput at full load. Absent in the results of earlier releases, which had no shares. */
  readonly basis?: ThroughputBasis
  /** For a throughput: the sides for which the load generator was the limit. Absent: neither. */
  readonly lowerBounds?: LowerBounds
  /** Pairs that the ratio leaves out, because one trial has stalled. Only in the results of earlier releases. */
  readonly stalledPairs?: number
  /** Trials with a far lower throughput than the others of their side. The ratio includes them. Absent: none. */
  readonly stalls?: Stalls
  /** For the spikes per hour, if the sides differ only in how often they write a snapshot. The verdict then needs no interval. */
  readonly sharedSnapshots?: { readonly count: number }
  /** For a metric that has this mark in at least half of the trials of one side. */
  readonly mark?: Mark
}

type NoteKind =
  | 'labels'
  | 'drift'
  | 'snapshots'
  | 'no-snapshots'
  | 'small-tree'
  | 'unreached-limit'
  | 'client-limited'
  | 'unsteady'
  | 'errors'
  | 'failures'
  | 'durability'
  | 'same'
  | 'too-few-pairs'
  | 'lost-host'
  | 'hardware'
  | 'state'
  | 'jvms'
  | 'costs'
  | 'gc'
  | 'voided'
  | 'long-catch-up'
  | 'sessions'
  | 'time-limit'

export interface CompareNote {
  readonly kind: NoteKind
  /** One or two sentences. */
  readonly text: string
}

export interface TrialRecord {
  /** From 1. A side and the baseline in the same block are a pair. Block 0 only calibrates the load, the request rate and the shares of CPU. */
  readonly block: number
  readonly arm: string
  readonly startedAt: string
  readonly tookMs: number
  readonly kind: 'measured' | 'failed'
  /** Why the trial failed; null when it was measured. */
  readonly why: FailedTrial['why'] | null
  readonly what: string | null
  readonly metrics: Metrics
  /** Present with `--threshold`. */
  readonly thresholds?: readonly Verdict[]
  /** Present if the servers fell behind a fixed rate. */
  readonly missedRate?: { readonly ratePerSecond: number | null; readonly opsPerSecond: number }
  /** Failed requests by error code. Absent: none. */
  readonly errors?: Readonly<Record<string, number>>
  /** Checked and stale answers at full load. Absent: none was checked. */
  readonly answers?: AnswerCounts
  /** Present if the trials of its block ran at the same time, and took turns of this length. `tookMs` then covers all of them. */
  readonly sliceMs?: number
  /** Present if it ran on the servers of the calibration. */
  readonly hasKeptServers?: true
  /** Present if its servers were throttled, so that its throughput is no capacity: whether their share was the limit. */
  readonly hasReachedShare?: boolean
  /** At full load if the trial has one, or else at its rate. Absent: unknown. */
  readonly requestCost?: RequestCost
  /** At full load: the CPU time of the busiest CommitProcessor thread for one request to the ensemble. Absent: unknown. */
  readonly commitUs?: number
  /** Absent if its servers were throttled. */
  readonly bottleneck?: Bottleneck
  /** The share of the cores that other programs took. Absent: they did not disturb the trial. */
  readonly otherShare?: number
  /** At full load: the share of the cores that neither compilers nor other programs took. Absent: the cores were not the limit. */
  readonly freeShare?: number
  readonly latencyMarks?: LatencyMarks
  /** Within the servers; absent if they have counted none. */
  readonly write?: RequestTime
  readonly unsteadyBecause: string | null
  readonly clientLimited: string | null
  /** Number of snapshots and elections under load. */
  readonly snapshots: number
  readonly elections: number
  /** Present if its JVMs collected too rarely for a judgement of the collector or the heap. */
  readonly isTooShortForGc?: true
  /** The GC pauses of the server with the most, during the load and the snapshot cycle. Absent without JVMs. */
  readonly gcPauses?: number
  /** Present if the trial has measured the latency over a snapshot cycle. */
  readonly cycle?: SnapshotCycle
  /** The longest GC pause of any server under load. Absent without JVMs or pauses. */
  readonly longestPauseMs?: number
  /** Present if costs have no value, or were measured with a part of the state. */
  readonly doubtfulCosts?: readonly CostResult[]
  /** Why the trial was repeated: hosts that were lost, with the reason; absent: it was not. */
  readonly lostHosts?: readonly string[]
  /** Folder name of the saved run, inside the folder of the comparison; null when it was not saved. */
  readonly run: string | null
}

export interface MissedRate {
  /** The side that has missed the rate in at least half of its trials. */
  readonly side: 'baseline' | 'other' | 'both'
  readonly ratePerSecond: number
  /** The requests per second that a side has answered, as the median of the trials that missed the rate. Null: it has kept up. */
  readonly baseline: number | null
  readonly other: number | null
}
