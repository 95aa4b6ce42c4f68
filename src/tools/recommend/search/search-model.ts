/** The trials of the search, and the statistical model of the objective that follows from them. */
import { objectiveValue, type Objective } from '../facts/objective.ts'
import { changedKeys, type Configuration, type ConfigurationSpace } from '../space/configuration-space.ts'
import type { LoggedTrial, TrialPurpose } from '../trials/logged-trial.ts'
import type { TrialLog } from '../trials/trial-log.ts'
import { BayesianSearch, type Observation } from './bayesian-search.ts'
import type { Prediction } from './gaussian-process.ts'
import { gapBetween } from './kernel.ts'

/** Runs a calculation that can take seconds, and lets an interruption end it. */
export type Calculate = <Result>(calculation: () => Result) => Promise<Result>

interface ModelInput {
  readonly space: ConfigurationSpace
  readonly objective: Objective
  readonly log: TrialLog
  readonly seed: number
  /** The fixed cost of a trial in time, and as the budget counts it. */
  readonly fixedCost: number
  readonly countedFixedCost: number
  readonly calculate?: Calculate | undefined
}

/** With a higher fixed cost, short trials save little time. */
const SHORT_TRIAL_COST_MAX = 0.6
/** Values at most this far apart count as equal; a share of the knob's range. */
const NEAR_START = 0.1

export class SearchModel {
  readonly #input: ModelInput
  /** The log starts with the same trials, so both have the same index. */
  readonly #history: Observation[] = []
  #search: BayesianSearch

  constructor(input: ModelInput) {
    this.#input = input
    this.#search = this.#searchOf(0)
  }

  /** Runs a trial and adds it to the data of the model. */
  async observe(purpose: TrialPurpose, configuration: Configuration, fraction = 1): Promise<LoggedTrial> {
    const { space, log, objective } = this.#input
    const record = await log.trial({ purpose, configuration, fraction })
    const { outcome } = record
    // A trial that broke a constraint has a value, and the model may learn from it.
    const value = outcome.metrics === null ? null : objectiveValue(objective, outcome.metrics)
    const length = outcome.kind === 'stopped' ? Math.max(0.05, outcome.share) * fraction : fraction
    const isAllowed = value !== null && outcome.kind !== 'failed'
    this.#history.push({ point: space.pointOf(configuration), value, isAllowed, fraction: length })
    return record
  }

  /** Runs the model's own proposals after the trials so far. @param trials of the search, those so far included */
  async search(trials: number, hasTime: () => boolean): Promise<void> {
    this.#search = this.#searchOf(trials)
    while (hasTime()) {
      const proposal = await this.calculated(() => this.#search.propose(this.#history))
      if (proposal === null) return
      await this.observe('search', this.#input.space.configurationOf(proposal.point), proposal.fraction)
    }
  }

  /** The time of a question to the model grows with the cube of the number of trials, so callers ask their questions through this. */
  async calculated<Result>(questions: () => Result): Promise<Result> {
    const { calculate } = this.#input
    return calculate === undefined ? questions() : await calculate(questions)
  }

  /** The configuration of the best single trial; the start when all have failed. */
  get bestTrial(): Configuration {
    const values = this.#history.map(({ value, isAllowed }) => (isAllowed && value !== null ? value : -Infinity))
    return this.#configurationOf(values.indexOf(Math.max(...values)))
  }

  get hasWorked(): boolean {
    return this.#history.some(({ isAllowed }) => isAllowed)
  }

  /** The tried configuration with the best prediction, besides the start; null when none has worked. */
  get bestChanged(): Configuration | null {
    const { start } = this.#input.space
    const changed = this.#history.filter((_, index) => changedKeys(start, this.#configurationOf(index)).length > 0)
    const best = this.#search.recommend(this.#history, changed)
    return best === undefined ? null : this.#configurationOf(this.#history.indexOf(best))
  }

  predict(configuration: Configuration): Prediction | null {
    return this.#search.predict(this.#history, this.#input.space.pointOf(configuration))
  }

  /** The predicted logarithm of the objective; -Infinity without a model. */
  mean(configuration: Configuration): number {
    return this.predict(configuration)?.mean ?? -Infinity
  }

  /** True when a trial ran with the starting value of this knob, or one close to it. */
  hasRunNearStart(key: string): boolean {
    const { space } = this.#input
    const at = [...space.start.keys()].indexOf(key)
    const start = space.pointOf(space.start)[at] as number
    const dimension = space.dimensions[at]
    return this.#history.some(({ point, isAllowed }) => {
      return dimension !== undefined && isAllowed && gapBetween(dimension, point[at] as number, start) <= NEAR_START
    })
  }

  #configurationOf(index: number): Configuration {
    return this.#input.log.records[index]?.configuration ?? this.#input.space.start
  }

  #searchOf(trials: number): BayesianSearch {
    const { space, seed, fixedCost, countedFixedCost } = this.#input
    return new BayesianSearch(space, {
      seed,
      budget: trials,
      fixedCost: countedFixedCost,
      given: this.#history.map(({ point }) => point),
      ...(fixedCost > SHORT_TRIAL_COST_MAX ? { fraction: 1 } : {}),
    })
  }
}
