import type { Prng } from '../../src/base/kernel/prng.ts'
import { BayesianSearch, type Observation } from '../../src/tools/recommend/search/bayesian-search.ts'
import { latinHypercube, type Point } from '../../src/tools/recommend/search/coded-space.ts'
import { measured } from './surfaces/surface.ts'
import type { Surface } from './surfaces/surface.ts'

/** Share of a trial's cost that does not depend on its length: startup, connecting, creating znodes, warm-up. */
const FIXED_COST = 0.3

/** Runs trials on a surface. The budget is counted in full-length trials. */
export class BudgetedTrials {
  readonly surface: Surface
  readonly budget: number
  readonly #prng: Prng

  constructor(surface: Surface, budget: number, prng: Prng) {
    this.surface = surface
    this.budget = budget
    this.#prng = prng
  }

  /** @returns the logarithm of the measured throughput */
  trial(point: Point, fraction = 1): number {
    return measured(this.surface, point, fraction, this.#prng)
  }
}

/** Uses up the budget, beginning with the start. @returns the recommended point */
type Tuner = (trials: BudgetedTrials, prng: Prng) => Point

/** The control: the best trial of a Latin hypercube. */
export const random: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const points = [surface.start, ...latinHypercube(surface, Math.floor(budget) - 1, prng)]
  const values = points.map((point) => trials.trial(point))
  return points[values.indexOf(Math.max(...values))] ?? surface.start
}

/** The search that `recommend` uses. */
export const zktune: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const search = new BayesianSearch(surface, {
    seed: prng.below(2 ** 32),
    budget,
    fixedCost: FIXED_COST,
    given: [surface.start],
  })
  const history: Observation[] = []
  for (let next = search.propose(history); next !== null; next = search.propose(history)) {
    const { point, fraction } = next
    history.push({ point, fraction, value: trials.trial(point, fraction), isAllowed: true })
  }
  return search.recommend(history)?.point ?? surface.start
}
