/** The request for one trial of a recommendation, and its result. */
import { mean } from 'simple-statistics'
import type { LayoutMove } from '../../../config/production/latency/layout-move.ts'
import type { CostResult } from '../../../harness/measure/costs/cost-metrics.ts'
import type { Bottleneck, LatencyMarks } from '../../../harness/measure/result/bench-result.ts'
import type { CostName } from '../../../harness/measure/result/metric.ts'
import type { FailedTrial, Metrics } from '../../../harness/trial/trial.ts'
import type { CopyCheck } from '../../../plan/workload/load/copy-check.ts'
import type { TrialSigns } from '../../experiment/trial-signs.ts'
import type { CheckedLoad } from '../facts/checked-load.ts'
import type { SettingValues } from '../facts/settings.ts'
import type { Configuration } from '../space/configuration-space.ts'
import type { CostTest } from './tests.ts'

/**
 * - `given`: the starting configuration, and rule-based proposals
 * - `screening`: the candidates of the race, and their baseline
 * - `search`: proposals of the search
 * - `ablation`: a result without one of its changes; only among earlier trials
 * - `validation`: the pairs that confirm a gain
 * - `check`: a trial under other conditions than those of the search, see `TrialCheck`
 */
export type TrialPurpose = 'given' | 'screening' | 'search' | 'ablation' | 'validation' | 'check'

export interface TrialCheck {
  readonly load: CheckedLoad | 'objective'
  /** The rate of the ordinary load. Absent: see `CheckedLoad`. */
  readonly ratePerSecond?: number
  /** `settings`: those of a candidate that are outside the search space. */
  readonly alternative?: { readonly kind: 'faster-disk' | 'settings'; readonly settings?: SettingValues }
  /** Kills the leader at the end. */
  readonly hasFailover?: true
  readonly known?: KnownCheck
}

/** A trial that starts from today's servers, without the repairs. Its configuration is empty. */
interface KnownCheck {
  readonly test: CostTest
  /** Null: the start. */
  readonly name: string | null
  readonly settings: SettingValues
  readonly costs: readonly CostName[]
  readonly moves?: readonly LayoutMove[]
}

export interface TrialRequest {
  readonly purpose: TrialPurpose
  readonly configuration: Configuration
  /** Length as a share of a full trial. */
  readonly fraction: number
  /** Present for the purpose `check`. */
  readonly check?: TrialCheck
}

export type TrialOutcome =
  | {
      readonly kind: 'measured'
      readonly metrics: Metrics
      readonly steady: boolean
      readonly bottleneck?: Cause
      /** The largest share of the time in which collections stopped a server. Absent without JVMs. */
      readonly gcShare?: number
      /** The share of the cores that other programs took. Absent: they did not disturb the trial. */
      readonly otherShare?: number
      /** Absent without a load at a fixed rate, and in the journals of earlier releases. */
      readonly latencyMarks?: LatencyMarks
      readonly copy?: CopyCheck
      /** The costs among the metrics, with their parts. */
      readonly costs?: readonly CostResult[]
    }
  /** The trial crashed or did not meet a constraint. It never counts as a slow one. */
  | {
      readonly kind: 'failed'
      readonly why: FailedTrial['why']
      readonly what: string
      readonly metrics: Metrics | null
    }
  /** The trial was stopped early; the metrics cover this share of its length. */
  | { readonly kind: 'stopped'; readonly what: string; readonly metrics: Metrics; readonly share: number }

export interface LoggedTrial extends TrialRequest {
  /** From 1. */
  readonly number: number
  readonly outcome: TrialOutcome
  readonly startedAt: string
  readonly tookMs: number
  /** Why the trial was repeated: hosts that were lost, with the reason; absent: it was not. */
  readonly lostHosts?: readonly string[]
  /** Only for a trial of a pair. */
  readonly signs?: TrialSigns
}

/** Only the search stops a trial for another reason. */
export function isCutByBudget({ purpose, outcome }: LoggedTrial): boolean {
  return purpose !== 'search' && outcome.kind === 'stopped'
}

/** The share of other programs; absent: they did not disturb the trial. */
export function crowdingOf({ outcome }: LoggedTrial): number | undefined {
  return outcome.kind === 'measured' ? outcome.otherShare : undefined
}

export type Cause = Pick<Bottleneck, 'cause' | 'setting' | 'reachedLimits'>

/** The settings in which a trial differs from the start. */
export function changedIn({ configuration, check }: TrialRequest, start: Configuration): SettingValues {
  return {
    ...Object.fromEntries([...configuration].filter(([key, value]) => start.get(key) !== value)),
    ...check?.alternative?.settings,
    ...check?.known?.settings,
  }
}

/** The values of a metric in the trials that have succeeded. */
export function valuesOf(trials: readonly LoggedTrial[], name: string): readonly number[] {
  return trials.flatMap(({ outcome }) => (outcome.kind === 'measured' ? (outcome.metrics[name] ?? []) : []))
}

/** The geometric mean, as in the gain of a recommendation. Null without a value. */
export function meanOf(trials: readonly LoggedTrial[], name: string): number | null {
  const values = valuesOf(trials, name)
  return values.length === 0 || values.includes(0) ? null : Math.exp(mean(values.map(Math.log)))
}

/** Equal for two requests with the same servers and load. */
export function setupKeyOf({ check, configuration }: TrialRequest): string {
  return JSON.stringify([check, [...configuration].map((entry) => JSON.stringify(entry)).toSorted()])
}
