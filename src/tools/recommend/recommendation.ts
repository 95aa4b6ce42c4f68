/** The result of a tuning with everything that its files contain. */
import { changeRange, changeText } from '../../base/text/numbers.ts'
import type { Offer } from '../../config/deployment/offer.ts'
import type { Plan } from '../../config/profile/plan.ts'
import type { ReleaseNotice } from '../../config/releases/release-notice.ts'
import type { DiskFigures } from '../../harness/measure/disk-probe.ts'
import type { TreeSize } from '../../harness/measure/recovery.ts'
import type { FinalMeasurements, Measured } from './final-measurements.ts'
import type { AppliedFix } from './fixed-start.ts'
import type { Headroom } from './headroom.ts'
import type { KnownStage } from './known/known-stage.ts'
import type { Objective } from './objective.ts'
import type { Sizing } from '../sizing/sizing.ts'
import type { MeasuredAlternative } from './transfer-checks.ts'
import type { RatioInterval } from './tuning/ablation.ts'
import type { ChangeVerdict, TuningResult } from './tuning/tuning-result.ts'

/** A setting that follows from a rule instead of the search: from the machine, the load and the ensemble. */
export interface DerivedSetting {
  readonly key: string
  /** Null: not set in the starting configuration. */
  readonly from: string | null
  readonly to: string
  /** The values behind the rule and the margin, as a clause. */
  readonly why: string
  /** measured: from a trial of this tuning; computed: from the plan. */
  readonly basis: 'measured' | 'computed'
}

/** A value that a rule suggests, and that does not replace the user's. */
export interface WithheldSetting extends DerivedSetting {
  /** Why it is not recommended, as a clause. */
  readonly because: string
}

/** One difference between the user's deployment and the recommended one. Secrets are hidden. */
export interface ListedChange {
  /** A setting, an option such as `jvm.heapMiB`, or `size`, `observers` or `security`. */
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  /** Null: the line is removed. */
  readonly to: string | null
  readonly source: 'search' | 'known' | 'offer' | 'calculation' | 'pin' | 'rule' | 'fix'
  /** A clause. */
  readonly why: string
}

/** The outcome of a rolling restart into the recommendation, and back. */
export interface RehearsedChanges {
  readonly verdict: 'passed' | 'failed' | 'undecided'
  /** One sentence. */
  readonly reason: string
  /** The verdict says nothing about these changes. */
  readonly notRehearsed: readonly string[]
  readonly longestOutageMs: number
}

/** The machine of the measurement. */
export interface RecommendingHost {
  /** The hosts of the servers with `--hosts`; the other values are those of the smallest one. Absent: this machine. */
  readonly names?: readonly string[]
  /** Usable cores: of the machine, or the CPU limit of the cgroup, rounded up. */
  readonly cores: number
  /** Usable memory: the smaller value of machine and cgroup. */
  readonly memoryBytes: number
  /** Free space in the dataDir of the starting file, or in the folder of the flags; null when the folder does not exist here. */
  readonly roomBytes: number | null
  /** Limits of the cgroup; null: no limit. */
  readonly cgroup: { readonly cores: number | null; readonly memoryBytes: number | null }
  /** The possible folders for the transaction log, measured before the first trial; empty when nothing was measured. */
  readonly disks: readonly DiskFigures[]
}

export interface Recommendation {
  readonly schemaVersion: 1
  readonly command: 'recommend'
  /** Start of the first trial: ISO 8601, UTC. */
  readonly startedAt: string
  readonly seed: number
  /** The command as typed, without --output and --resume. */
  readonly line: string
  /** The plan of the starting configuration. */
  readonly plan: Plan
  /** The plan of the recommended configuration, without derived settings. */
  readonly recommendedPlan: Plan
  readonly objective: Objective
  readonly constraints: readonly string[]
  /** `60 trials`, `20m`. */
  readonly budget: string
  /** A value of `--budget` with which an unfinished search can go on; absent for that of an earlier release. */
  readonly nextBudget?: string
  /** The sizes that follow from the facts of production; absent without such facts. */
  readonly quick?: Sizing
  /** The known changes that fit, and today's figures. The search starts from the changes that are made. */
  readonly known?: KnownStage
  /** Changes whose price the user must judge, the accepted ones included. Absent in a search of an earlier release. */
  readonly offers?: readonly Offer[]
  readonly tuning: TuningResult
  readonly derived: readonly DerivedSetting[]
  /** Values from rules that are not recommended. */
  readonly withheld?: readonly WithheldSetting[]
  /** The values of `--pin` that differ from the starting configuration. */
  readonly pinned?: readonly Pick<ListedChange, 'key' | 'from' | 'to'>[]
  /** The value in the user's files for each key that the search has changed; null: not set. Absent without a starting file. */
  readonly written?: Readonly<Record<string, string | null>>
  /** Absent without a starting file, and without changes. */
  readonly rehearsal?: Measured<RehearsedChanges>
  /** The changes that are not recommended, because their rehearsal has failed; absent: it has not. */
  readonly withdrawn?: readonly ListedChange[]
  /** The expected data tree: `--tree`, or the znodes of the workload. */
  readonly tree: TreeSize
  /** `--average-writes`: writes per second in production; absent when it was not given. */
  readonly averageWrites?: number
  /** `--tolerate`; absent when it was not given. */
  readonly tolerate?: number
  /** Measurements of the recommended configuration after the search; null without a search or a working configuration. */
  readonly afterwards: FinalMeasurements | null
  /** The capacity beside the load of production; absent when no trial has measured it. */
  readonly headroom?: Headroom
  /** Measured beside the recommended configuration, and not in the files. */
  readonly alternatives?: readonly MeasuredAlternative[]
  /** Present if the trials restart Apache ZooKeeper inside warm JVMs. `problems`: why some of them had new JVMs. */
  readonly warmJvms?: { readonly problems: readonly string[] }
  /** Fixes by lint in the starting file before the first trial. */
  readonly mends: readonly AppliedFix[]
  /** The release that the files are for, as precise as it is known: `3.8` or `3.9.6`. */
  readonly zookeeperVersion: string
  /** The known bugs of the release in production; empty unless that release is known and has some. */
  readonly releases?: readonly ReleaseNotice[]
  /** The starting file; null without one. */
  readonly startFile: string | null
  readonly host: RecommendingHost
}

/** The changes in the recommended configuration. */
export function keptChanges({ tuning }: Pick<Recommendation, 'tuning'>): readonly ChangeVerdict[] {
  const { verdict, changes } = tuning
  // Without a confirmed gain, the starting configuration stays.
  if (verdict.kind === 'already-fine' || verdict.kind === 'nothing-works') return []
  return changes.filter(({ kind }) => kind === 'kept')
}

/** True for a change with a predicted benefit that was reverted without a trial. */
export function isUntested(change: ChangeVerdict): boolean {
  return change.kind === 'put-back' && change.isUntested === true
}

/** The servers of the confirmation trials. */
export function confirmingServers({ tuning, warmJvms }: Pick<Recommendation, 'tuning' | 'warmJvms'>): string {
  if (warmJvms?.problems.length === 0) return 'fresh ensembles in warm JVMs'
  const trials = tuning.records.filter(({ purpose }) => purpose === 'validation')
  return trials.length > 0 && trials.every(({ isFresh }) => isFresh === false)
    ? 'the same warm servers'
    : 'fresh ensembles'
}

/** `+18 % (+12 % to +25 %)`; for a latency, how much faster. */
export function gainText(gain: RatioInterval): string {
  return `${changeText(gain.ratio)} (${changeRange(gain)})`
}

export function listedSizeChanges({ changes }: Pick<Sizing, 'changes'>): readonly ListedChange[] {
  return changes.map((change) => ({ ...change, source: 'rule', why: 'calculated' }))
}
