import type { DiskModel } from '../../../base/kernel/disk-model.ts'
import type { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Disk } from '../../../base/kernel/ports.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { BenchProgress } from '../../../harness/measure/result/bench-progress.ts'
import type { DisturbanceLog } from '../../../harness/measure/machine/disturbance-log.ts'
import type { MachineFinding } from '../../../harness/measure/machine/machine-finding.ts'
import type { RunHosts } from '../../../harness/measure/run/run-hosts.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import type { Candidate } from '../candidates/candidate.ts'
import type { DesignTask } from '../design/design.ts'
import type { DesignStep } from '../design/paired-designs.ts'
import type { Budget } from '../facts/budget.ts'
import type { RecommendingHost } from '../facts/host.ts'
import type { Objective } from '../facts/objective.ts'
import type { RecommendFacts } from '../facts/recommend-facts.ts'
import type { PricingStep } from '../facts/security-target.ts'
import type { SettingValues } from '../facts/settings.ts'
import type { RaceRow } from '../race/row.ts'
import type { HeldMembers } from '../space/held-knobs.ts'
import type { SearchSpace } from '../space/search-space.ts'
import type { LoggedTrial, TrialRequest } from '../trials/logged-trial.ts'
import type { RunTrial } from '../trials/trial-log.ts'
import type { Calculate } from '../search/search-model.ts'
import type { TrialMethod } from '../../../harness/trial/trial-method.ts'
import type { TreeSize } from '../facts/tree-size.ts'
import type { Proposal } from '../../../advice/judgement/proposal.ts'

export interface RecommendTask {
  readonly facts: RecommendFacts
  /** Those of the facts. The trials leave time to rehearse them. */
  readonly proposals: readonly Proposal[]
  readonly plan: RunPlan
  /** The same without the profiles of the security targets; absent: they get no price. */
  readonly todayPlan?: RunPlan
  /** The first measurement is that of the whole recommended file against the starting point. Absent for a wide search. */
  readonly comparesFiles?: boolean
  /** Absent for the user's own servers, and in a search for one goal. */
  readonly design?: DesignTask
  readonly space: SearchSpace
  readonly objective: Objective
  readonly constraints: readonly Threshold[]
  readonly budget: Budget
  readonly method: TrialMethod
  /** Absent: the result is not checked under other conditions. */
  readonly transfer?: TransferOptions | undefined
  /** Tried before the search, each on top of the best configuration so far. Absent: none. */
  readonly promising?: readonly SettingValues[]
  /** All trials of the search have them. Absent: none. */
  readonly repairs?: readonly Candidate[]
  /** The choices of `--search` that the search leaves out; absent: none. */
  readonly heldMembers?: readonly HeldMembers[]
  /** Those of all sources but the wide search. Absent: none. */
  readonly candidates?: readonly Candidate[]
  /** The goal is the best ensemble for the load of production, and `objective` is the latency at that load. */
  readonly isForProduction?: boolean
  /** The user has named knobs or choices to search. */
  readonly hasAskedKnobs?: boolean
  /** The wide search runs only if the start fails. */
  readonly isRaceOnly?: boolean
  readonly seed: number
  readonly host: RecommendingHost
  /** The values of `--pin` that differ from the starting configuration. */
  readonly pinned: readonly ValueChange[]
  /** `--tree`; null when it was not given. */
  readonly statedTree: TreeSize | null
  /** `--tolerate`; null when it was not given. */
  readonly tolerate: number | null
  /** `--average-writes`, per second; null when it was not given. */
  readonly averageWrites: number | null
}

interface TransferOptions {
  /** See `HeldSpace`. */
  readonly onSharedCores: readonly SettingValues[]
  /** Null: the plan emulates no slower disk. */
  readonly fasterDisk: DiskModel | null
}

export type TuningStage =
  /** The race begins, with the metric of its objective. `addedMs` is the time that a busy ensemble adds to the expected run, and `usedShare` the share of the peak that the user's load takes. */
  | {
      readonly kind: 'objective'
      readonly metric: string
      readonly addedMs: number
      readonly usedShare?: number | null
    }
  /** All changes have been measured together. */
  | { readonly kind: 'advice-measured'; readonly row: RaceRow }
  /** About how many trials this candidate and the later ones need. */
  | {
      readonly kind: 'candidate'
      readonly label: string
      readonly trials: number
      readonly laterTrials: number
      /** Present for all changes together, after the race. */
      readonly isClosing?: true
    }
  /** About how many trials the budget allows, and how many of them are kept for the race. */
  | {
      readonly kind: 'search'
      readonly trials: number
      readonly reserved: number
      readonly laterTrialMs?: number | undefined
    }

export interface RecommendOptions {
  readonly disk: Disk
  /** Folder of the journal. */
  readonly folder: string
  /** The first entry of the journal, with everything needed to rebuild the task. */
  readonly session: object
  readonly signal: AbortSignal
  /** Absent: the signal cannot end a calculation of the wide search. */
  readonly calculate?: Calculate
  /** The start of the command, by `performance.now()`. A budget of time counts from there. */
  readonly startMs?: number
  /** Absent: a disturbance ends the search. */
  readonly disturbances?: DisturbanceLog
  /** Those of the check before the first trial, for the result. */
  readonly machineFindings?: readonly MachineFinding[]
  /** Keeps the folders of the trials. */
  readonly keep: boolean
  readonly onStage?: (stage: TuningStage) => void
  /** Called with all rows so far. */
  readonly onRows?: (rows: readonly RaceRow[]) => void
  readonly onRecord?: (record: LoggedTrial, isReplayed: boolean) => void
  readonly onProgress?: (request: TrialRequest & { readonly number: number }, progress: BenchProgress) => void
  /** The progress of the search for the full load, before the first trial. */
  readonly onCalibration?: (progress: BenchProgress) => void
  readonly onDesign?: (step: DesignStep) => void
  /** The progress of the comparison for a security target. */
  readonly onPricing?: (step: PricingStep) => void
  /** The journal cannot be written any more. The search goes on, but cannot be resumed from there. */
  readonly onUnsaved?: (error: ZktuneError) => void
  readonly onLeftBehind?: (error: Error) => void
  /** Called with a sentence when trials get new JVMs instead of warm ones. */
  readonly onNewJvms?: (text: string) => void
  /** The machines of a plan with hosts. */
  readonly hosts?: RunHosts
  /** Tests pass a fake. */
  readonly run?: RunTrial
}
