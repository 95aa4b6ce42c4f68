/** The trials after that of the start: rule-based proposals and promising changes, then the proposals of the model. */
import type { SettingValues } from '../facts/settings.ts'
import type { Configuration, ConfigurationSpace } from '../space/configuration-space.ts'
import { PAIRS_FOR_PROMISING, type TrialBudget } from '../trials/trial-budget.ts'
import type { LoggedTrial } from '../trials/logged-trial.ts'
import type { TrialLog } from '../trials/trial-log.ts'
import { changesFor } from './first-tries.ts'
import type { SearchModel } from './search-model.ts'

export interface WideSearch {
  readonly space: ConfigurationSpace
  readonly model: SearchModel
  readonly log: TrialLog
  readonly budget: TrialBudget
  /** Rule-based proposals besides the start, most promising first. */
  readonly proposals: readonly Configuration[]
  /** The trials to keep for other loads and other candidates. */
  readonly reserved: number
  /** See `BudgetInput`. */
  readonly laterTrialMs?: number | undefined
  /** About how many trials the budget allows, and how many of them are kept for the race. */
  readonly onPlan?: (trials: number, reserved: number) => void
}

/** Share of the budget for the search; the rest is for the race, */
const SEARCH_SHARE = 0.72
/** which may need this many full-length trials, */
const TRIALS_AFTER_SEARCH = 28
/** but the search gets at least this share, because it finds nothing with less. */
const SEARCH_SHARE_LEAST = 0.5

/** @param first the trial of the start */
export async function explore(search: WideSearch, first: LoggedTrial): Promise<void> {
  const { budget, model, reserved, proposals, space, log, laterTrialMs, onPlan } = search
  const { whole } = budget

  const searchPartOf = (all: number): number => searchTrials(search, all - reserved)
  const forSearch = searchPartOf(whole)
  onPlan?.(Math.floor(whole), Math.floor(whole - forSearch))
  // Time that long warm-ups take is lost for all steps, not for the search alone.
  const isWithin = (partOf: (all: number) => number): boolean =>
    laterTrialMs === undefined || !budget.isTimed
      ? log.tookMs < budget.limitMs * (partOf(whole) / whole)
      : budget.spent < partOf(budget.spent + budget.left)
  const tryEach = async (changes: readonly SettingValues[]): Promise<void> => {
    for (const change of changes) {
      const changed = space.withChange(model.bestTrial, change)
      if (changed !== null && isWithin(searchShareOf)) await model.observe('given', changed)
    }
  }
  const forCause = changesFor(first.outcome.kind === 'measured' ? first.outcome.bottleneck : undefined, space)
  await tryEach(forCause)
  for (const proposal of proposals) await model.observe('given', proposal)
  await tryEach(space.promising.filter((change) => !forCause.includes(change)))
  // The JVMs have become faster since the first trial, and the model must not take that for an effect of the settings.
  if (laterTrialMs !== undefined && isWithin(searchPartOf)) await model.observe('given', space.start)
  for (const { purpose, configuration, fraction } of log.spareOfSearch(space.start))
    await model.observe(purpose, configuration, fraction)
  await model.search(forSearch, () => isWithin(searchPartOf))
}

/** With promising changes, a small budget gains more from confirming one of them than from a few more guesses. */
function searchTrials({ proposals, space }: WideSearch, trials: number): number {
  if (space.promising.length === 0) return searchShareOf(trials)
  const given = 1 + proposals.length + space.promising.length
  return Math.min(searchShareOf(trials), Math.max(given, trials - 2 * PAIRS_FOR_PROMISING))
}

function searchShareOf(trials: number): number {
  return Math.max(SEARCH_SHARE_LEAST * trials, Math.min(SEARCH_SHARE * trials, trials - TRIALS_AFTER_SEARCH))
}
