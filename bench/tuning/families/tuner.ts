import type { Prng } from '../../../src/base/kernel/prng.ts'
import type { Point } from '../../../src/tools/recommend/search/coded-space.ts'
import { measured } from '../surfaces/surface.ts'
import type { Surface } from '../surfaces/surface.ts'

/** Share of a trial's cost that does not depend on its length: startup, connecting, creating znodes, warm-up. */
export const FIXED_COST = 0.3

/** Runs trials within a budget, counted in full-length trials. */
export class BudgetedTrials {
  readonly surface: Surface
  readonly budget: number
  readonly #prng: Prng
  #spent = 0

  constructor(surface: Surface, budget: number, prng: Prng) {
    this.surface = surface
    this.budget = budget
    this.#prng = prng
  }

  get left(): number {
    return this.budget - this.#spent
  }

  canAfford(fraction = 1): boolean {
    return this.left >= costOf(fraction) - 1e-9
  }

  /** @returns the logarithm of the measured throughput */
  trial(point: Point, fraction = 1): number {
    this.#spent += costOf(fraction)
    return measured(this.surface, point, fraction, this.#prng)
  }
}

export function costOf(fraction: number): number {
  return FIXED_COST + (1 - FIXED_COST) * fraction
}

export interface EvaluatedPoint {
  readonly point: Point
  readonly value: number
}

/** Uses up the budget, beginning with the start. @returns the recommended point */
export type Tuner = (trials: BudgetedTrials, prng: Prng) => Point

export function bestOf(tried: readonly EvaluatedPoint[]): EvaluatedPoint {
  return tried.reduce((best, each) => (each.value > best.value ? each : best))
}
