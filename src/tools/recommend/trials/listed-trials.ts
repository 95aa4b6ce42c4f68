/** Trials that are only listed, because no advice follows from them. */
import type { Metrics } from '../../../harness/trial/trial.ts'
import type { LoggedTrial } from './logged-trial.ts'
import { trialName } from './trial-name.ts'

export interface ListedTrial {
  readonly number: number
  readonly name: string
  /** Those that differ from the first trial of the search. */
  readonly settings: Readonly<Record<string, string>>
  readonly metrics: Metrics
  /** Why it was not measured to its end; null: it was. */
  readonly problem: string | null
}

export function listedTrials(trials: readonly LoggedTrial[]): readonly ListedTrial[] {
  const start = trials.find(({ check }) => check === undefined)
  return trials.map((trial) => ({
    number: trial.number,
    name: trialName(trial, start?.number),
    settings: Object.fromEntries(
      [...trial.configuration].filter(([key, value]) => start?.configuration.get(key) !== value),
    ),
    metrics: trial.outcome.metrics ?? {},
    problem: trial.outcome.kind === 'measured' ? null : trial.outcome.what,
  }))
}
