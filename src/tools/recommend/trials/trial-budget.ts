/** How many trials the steps of a tuning can still afford. All counts are in full-length trials. */
import { median } from 'simple-statistics'
import type { Budget } from '../facts/budget.ts'
import { isCutByBudget } from './logged-trial.ts'
import type { TrialLog } from './trial-log.ts'

export interface BudgetInput {
  readonly budget: Budget
  readonly log: TrialLog
  /** The share of a full-length trial's cost that does not depend on its length. */
  readonly fixedCost: number
  /** The expected duration of a trial, if only the first one has a long warm-up. Absent: all take about the same time. */
  readonly laterTrialMs?: number | undefined
  /** No time is kept for the measurements after the search. */
  readonly isShort?: boolean
  /** The trials leave at least this much of a time budget. */
  readonly rehearsalMs?: number | undefined
}

/** Enough to confirm a gain of about 30 % when trials vary by 10 %. */
export const PAIRS_FOR_PROMISING = 6
/** For stopping the last servers and writing the files. */
export const CLOSING_MS = 6_000
const RECENT_TRIALS = 7
/** Time for the measurements after the search, as a share of a time budget. */
const FINAL_MEASUREMENTS_SHARE = 0.15
/** The same in warm JVMs, where they need no long warm-up. */
const FINAL_MEASUREMENTS_SHARE_WARM = 0.09
/** With fewer trials, there are at most two pairs to confirm the result: only a gain by a factor is confirmed. */
export const USEFUL_TRIALS_MIN = 20

/** @returns the budget of time for so many trials, in milliseconds */
export function timeBudgetMs(trials: number, trialMs: number): number {
  return (trials * trialMs) / (1 - FINAL_MEASUREMENTS_SHARE)
}

export class TrialBudget {
  readonly #input: BudgetInput

  constructor(input: BudgetInput) {
    this.#input = input
  }

  get isTimed(): boolean {
    return this.#input.budget.kind === 'time'
  }

  /** In a budget of trials, a short trial counts like a long one. */
  get fixedCost(): number {
    return this.isTimed ? this.#input.fixedCost : 1
  }

  /** The time for trials; Infinity for a budget of trials. */
  get limitMs(): number {
    const { budget, laterTrialMs, rehearsalMs = 0, isShort = false } = this.#input
    if (budget.kind === 'trials') return Infinity
    if (isShort) return budget.ms - Math.max(rehearsalMs, CLOSING_MS)
    const finalShare = laterTrialMs === undefined ? FINAL_MEASUREMENTS_SHARE : FINAL_MEASUREMENTS_SHARE_WARM
    return Math.min((1 - finalShare) * budget.ms, budget.ms - rehearsalMs)
  }

  get spent(): number {
    return this.#input.log.all.reduce((sum, { fraction }) => sum + this.costOf(fraction), 0)
  }

  /** @param fraction the length of a trial, as a share of a full one */
  costOf(fraction: number): number {
    return this.fixedCost + (1 - this.fixedCost) * fraction
  }

  get left(): number {
    const { budget, log, laterTrialMs } = this.#input
    if (budget.kind === 'trials') return budget.count - this.spent
    if (log.tookMs >= this.limitMs || log.all.some(isCutByBudget)) return 0
    const trialMs = laterTrialMs === undefined ? log.tookMs / Math.max(1, this.spent) : usualTrialMs(log, laterTrialMs)
    return (this.limitMs - log.tookMs) / trialMs
  }

  /** The whole budget, as it looks after the first trial. */
  get whole(): number {
    const { budget, log, laterTrialMs } = this.#input
    if (budget.kind === 'trials') return budget.count
    return laterTrialMs === undefined ? this.limitMs / Math.max(1, log.tookMs) : 1 + Math.max(0, this.left)
  }
}

/** The trials after the first often finish its warm-up. So the expected duration counts until most recent trials differ from it. */
function usualTrialMs({ all }: TrialLog, expectedMs: number): number {
  const expected = Array.from({ length: RECENT_TRIALS }, () => expectedMs)
  return median([...expected, ...all.slice(1).map(({ tookMs }) => tookMs)].slice(-RECENT_TRIALS))
}
