/** How much room the recommended configuration has: the load of production beside the measured capacity. */

import type { RunPlan } from '../../../plan/model/plan.ts'
import { isUsual } from '../../experiment/pair-conditions.ts'
import { productionRate, recordedRate, hasFullLoad } from '../facts/checked-load.ts'
import type { Objective } from '../facts/objective.ts'
import { todaysTrials } from '../trials/survey.ts'
import { meanOf, type LoggedTrial } from '../trials/logged-trial.ts'
import { madeSettings, trialsWith, type RaceResult } from './race-result.ts'
import { hasStatedLoad } from '../../../plan/model/plan-traits.ts'

export interface Headroom {
  /** Measured with the recommended configuration at full load. */
  readonly opsPerSecond: number
  /** Null for a workload without writes. */
  readonly writesPerSecond: number | null
  /** Empty when the user has neither stated nor recorded a rate. */
  readonly rates: readonly ProductionRate[]
}

export interface ProductionRate {
  /** `--average-writes` counts writes, the others count all requests. */
  readonly source: 'average-writes' | 'objective' | 'recording'
  readonly perSecond: number
  /** The rate divided by the capacity. */
  readonly share: number
}

interface Tuned {
  readonly plan: RunPlan
  readonly race: RaceResult
}

/** @returns null when no trial has measured the capacity */
export function headroomOf(tuned: Tuned, objective: Objective, averageWrites: number | null): Headroom | null {
  const trials = trialsAtFullLoad(tuned)
  const opsPerSecond = meanOf(trials, 'all.opsPerSecond')
  if (opsPerSecond === null) return null
  const writesPerSecond = meanOf(trials, 'write.opsPerSecond')
  const rate = (
    source: ProductionRate['source'],
    perSecond: number | null,
    capacity: number | null,
  ): ProductionRate[] =>
    perSecond === null || capacity === null || capacity === 0
      ? []
      : [{ source, perSecond, share: perSecond / capacity }]
  const rates = [
    ...rate('average-writes', averageWrites, writesPerSecond),
    ...rate(
      'objective',
      objective.ratePerSecond === recordedRate(tuned.plan) ? null : objective.ratePerSecond,
      opsPerSecond,
    ),
    ...rate('recording', hasStatedLoad(tuned.plan) ? null : productionRate(tuned.plan), opsPerSecond),
  ]
  return { opsPerSecond, writesPerSecond, rates }
}

export function isGeneratorFull(tuned: Tuned): boolean {
  return isUsual(
    trialsAtFullLoad(tuned).map(
      ({ outcome }) => outcome.kind === 'measured' && outcome.bottleneck?.cause === 'load-generator',
    ),
  )
}

/** The trials with the changes that are made: those that have confirmed a gain, if there are any. */
function trialsAtFullLoad({ plan, race }: Tuned): readonly LoggedTrial[] {
  const own = trialsWith(madeSettings(race), hasFullLoad(plan) ? 'objective' : 'full', race)
  const confirming = own.filter(({ purpose }) => purpose === 'validation')
  if (hasFullLoad(plan) && confirming.length > 0) return confirming
  const today = todaysTrials(race.trials, 'full')
  // The first trial warms up the JVMs.
  return own.length > 0 ? own : today.slice(today.length > 1 ? 1 : 0)
}
