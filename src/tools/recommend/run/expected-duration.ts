/** How long the parts of a recommendation usually take. */
import type { RunPlan } from '../../../plan/model/plan.ts'
import { stateStartMs } from '../../../plan/model/state-time.ts'
import type { CostName } from '../../../harness/measure/costs/cost-metrics.ts'
import { costsMs, possibleCosts, usualCycleCosts } from '../../../harness/measure/costs/planned-costs.ts'
import { isForSpeed, needsPairs, type Candidate } from '../candidates/candidate.ts'
import { entrantsOf } from '../candidates/entrants.ts'
import { planAtLoad } from '../facts/checked-load.ts'
import { rehearsalMsOf } from './rehearsal-time.ts'
import { isMade } from '../race/cost-rule.ts'
import { TRIALS_EACH } from '../race/race.ts'
import type { RaceRow } from '../race/row.ts'
import { METRICS_OF } from '../trials/tests.ts'
import type { RecommendTask } from './recommend-task.ts'

/** Restart, load generator and znodes of a trial in warm JVMs, and the shortest warm-up. */
const RESTART_MS = 1_500

const WARMUP_AGAIN_MS = 1_000

/** The memory and the CPU time of the built-in engine say nothing about a JVM. */
export function shownCosts(plan: RunPlan): readonly CostName[] {
  const isOfJvm = (name: string): boolean => ['heap.live', 'memory.peak', 'cpu.perRequest'].includes(name)
  const loaded = planAtLoad(plan, 'ordinary')
  return [
    ...possibleCosts(loaded).filter((name) => plan.engine === 'apache' || !isOfJvm(name)),
    ...usualCycleCosts(true, loaded),
  ]
}

/** The duration of a trial after the first one. */
export function expectedTrialMs(plan: RunPlan, { keepsJvms, keepsEnsembles }: RecommendTask): number {
  if (keepsEnsembles === true) return RESTART_MS + WARMUP_AGAIN_MS + plan.durationMs + costsMs(['snapshot.size'], plan)
  if (keepsJvms !== true) return newServersTrialMs(plan)
  const { durationMs, warmupMs, warmupLimitMs } = plan
  return RESTART_MS + stateStartMs(plan) + (warmupLimitMs === undefined ? warmupMs : WARMUP_AGAIN_MS) + durationMs
}

export function newServersTrialMs(plan: RunPlan): number {
  return RESTART_MS + stateStartMs(plan) + (plan.warmupLimitMs ?? plan.warmupMs) + plan.durationMs
}

/** The pairs of all changes together need the time of so many trials with failures. */
export const ADVICE_SURVEYS = 2
/** Measured on two cores, in the time that the state adds to a start. */
const RECOVERY_STARTS = 6
/** Measured on two cores, in the time of one usual trial. */
export const TRIAL_TIMES = { calibration: 3, warmJvms: 16, finalMeasurements: 3, choices: 10 }
/** A trial of a pair is shorter than a usual one. */
const PAIRED_SHARE = { builtin: 0.4, apache: 0.65 }
/** A likely gain also gets the pairs that confirm it. */
const TRIALS_FOR_GAIN = 20

/** New JVMs need their warm-up, however short the load is. */
export function pairedTrialMs(plan: RunPlan, task: RecommendTask): number {
  const trialMs = expectedTrialMs(plan, task)
  if (task.keepsEnsembles === true || (plan.engine === 'apache' && task.keepsJvms !== true)) return trialMs
  const startMs = stateStartMs(plan)
  return startMs + PAIRED_SHARE[plan.engine === 'apache' ? 'apache' : 'builtin'] * (trialMs - startMs)
}

/** The duration of a trial with a crash, a hang and a restart. */
export function surveyMsOf(plan: RunPlan): number {
  const costs = shownCosts(plan).filter((name) => METRICS_OF.failures.includes(name))
  return RESTART_MS + stateStartMs(plan) + plan.warmupMs + plan.durationMs + costsMs(costs, plan)
}

/** The time for one change in peak throughput, which a load close to the capacity adds. It includes the limits of the result. */
export function capacityChangeMs(plan: RunPlan, task: RecommendTask): number {
  const startsMs = task.keepsEnsembles === true ? 2 * newServersTrialMs(plan) : 0
  return startsMs + TRIALS_EACH * pairedTrialMs(plan, task) + RECOVERY_STARTS * stateStartMs(plan)
}

export function expectedTrials(candidates: readonly Candidate[]): number {
  const ofSpeed = ({ isLikely }: Candidate): number => (isLikely === true ? TRIALS_FOR_GAIN : TRIALS_EACH)
  return candidates
    .filter(needsPairs)
    .reduce((sum, each) => sum + (isForSpeed(each) ? ofSpeed(each) : TRIALS_EACH - 4), 0)
}

/** The whole run, before its first trial. */
export function expectedRunMs(task: RecommendTask): number {
  const { budget, plan, isRaceOnly, isForProduction = false, candidates = [] } = task
  const trialMs = expectedTrialMs(plan, task)
  const all = entrantsOf(candidates, plan, null).filter(needsPairs)
  // With a large tree, only the first candidate starts in time for a change in peak throughput.
  const entrants = all.filter(
    ({ isOnlyForCapacity }, place) =>
      isOnlyForCapacity !== true || (!isForProduction && (task.capacityWithinMs === undefined || place === 0)),
  )
  const trials = Math.min(
    budget.kind === 'trials' ? budget.count : Infinity,
    isRaceOnly === true ? expectedTrials(entrants) : Infinity,
  )
  const isOnApache = plan.engine === 'apache'
  const share = isRaceOnly === true && !isForProduction ? PAIRED_SHARE[isOnApache ? 'apache' : 'builtin'] : 1
  const warmJvmsMs = isOnApache ? TRIAL_TIMES.warmJvms * trialMs : 0
  const beforeMs =
    TRIAL_TIMES.calibration * trialMs +
    (task.keepsEnsembles === true ? (1 + entrants.length) * newServersTrialMs(plan) : warmJvmsMs) +
    (isForProduction ? surveyMsOf(plan) : 0)
  return Math.min(
    budget.kind === 'time' ? budget.ms : Infinity,
    beforeMs + trials * share * trialMs + expectedClosingMs(task, []),
  )
}

/** The steps after the race: the final measurements, all changes together, and the rehearsal. */
export function expectedClosingMs(task: RecommendTask, rows: readonly RaceRow[]): number {
  const { plan, facts, proposals, isForProduction = false, candidates = [] } = task
  const isOpen = (each: Candidate): boolean =>
    needsPairs(each) && each.isLikely === true && !rows.some(({ candidate }) => candidate.name === each.name)
  const hasChanges =
    facts.sizing.changes.length + facts.accepted.length > 0 ||
    proposals.some(({ fixes, price, isAnswered }) => fixes.length > 0 && (price === null || isAnswered)) ||
    rows.some((row) => isMade(row) || (row.outcome === 'gain' && row.candidate.answer !== undefined)) ||
    candidates.some((each) => isOpen(each) && (!each.hasHiddenCost || each.answer !== undefined))
  const rehearsalMs = hasChanges ? rehearsalMsOf({ ...task, budget: { kind: 'time', ms: Infinity } }) : 0
  if (isForProduction) return rehearsalMs + (hasChanges ? ADVICE_SURVEYS * surveyMsOf(plan) : 0)
  // The time of a restart needs new servers, and a leader that sends its whole tree.
  if (task.capacityWithinMs !== undefined) return rehearsalMs + RECOVERY_STARTS * stateStartMs(plan)
  return (
    rehearsalMs +
    (TRIAL_TIMES.finalMeasurements + (facts.startFile === null ? TRIAL_TIMES.choices : 0)) * expectedTrialMs(plan, task)
  )
}
