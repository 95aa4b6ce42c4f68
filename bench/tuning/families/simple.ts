/** Search methods without a model. */
import { latinHypercube, mutated, randomPoint } from '../../../src/tools/recommend/search/coded-space.ts'
import { bestOf, costOf } from './tuner.ts'
import type { BudgetedTrials, EvaluatedPoint, Tuner } from './tuner.ts'

/** Share of the budget for measuring the best few configurations again; the best mean wins. */
const RACE_SHARE = 1 / 6
const RACE_WIDTH = 3

function raced(trials: BudgetedTrials, tried: readonly EvaluatedPoint[]): EvaluatedPoint {
  const finalists = [...tried]
    .sort((one, other) => other.value - one.value)
    .slice(0, RACE_WIDTH)
    .map((each) => ({ ...each, values: [each.value] }))
  for (let at = 0; trials.canAfford(); at = (at + 1) % finalists.length) {
    const finalist = finalists[at]
    if (finalist !== undefined) finalist.values.push(trials.trial(finalist.point))
  }
  return bestOf(
    finalists.map(({ point, values }) => ({
      point,
      value: values.reduce((sum, value) => sum + value, 0) / values.length,
    })),
  )
}

/** The control: the best trial of a Latin hypercube. */
export const random: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const tried = [{ point: surface.start, value: trials.trial(surface.start) }]
  for (const point of latinHypercube(surface, Math.floor(budget) - 1, prng)) {
    if (trials.canAfford()) tried.push({ point, value: trials.trial(point) })
  }
  return bestOf(tried).point
}

export const randomRace: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const tried = [{ point: surface.start, value: trials.trial(surface.start) }]
  for (const point of latinHypercube(surface, Math.floor(budget * (1 - RACE_SHARE)) - 1, prng)) {
    tried.push({ point, value: trials.trial(point) })
  }
  return raced(trials, tried).point
}

/** Manual tuning: tries a few values of one knob after the other and keeps the best. */
export const oneAtATime: Tuner = (trials, prng) => {
  const { surface } = trials
  let best: EvaluatedPoint = { point: surface.start, value: trials.trial(surface.start) }
  const order = prng.shuffle([...surface.dimensions.keys()])
  for (let turn = 0; trials.canAfford(); turn++) {
    const index = order[turn % order.length] as number
    const dimension = surface.dimensions[index]
    const base = best.point
    const values =
      dimension?.kind === 'category'
        ? Array.from({ length: dimension.count }, (_, word) => word)
        : [0.1, 0.4, 0.65, 0.9].map((value) => value + 0.1 * (prng.float() - 0.5))
    for (const value of values) {
      const point = Float64Array.from(base)
      point[index] = value
      const next = surface.snap(point)
      if (!surface.isFeasible(next) || next[index] === base[index] || !trials.canAfford()) continue
      const seen = trials.trial(next)
      if (seen > best.value) best = { point: next, value: seen }
    }
  }
  return best.point
}

/** (1+1) evolution strategy: random steps from the best configuration, larger after a success and smaller after a failure. */
export const local: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const tried: EvaluatedPoint[] = [{ point: surface.start, value: trials.trial(surface.start) }]
  let best = bestOf(tried)
  let step = 0.3
  while (trials.left > budget * RACE_SHARE + 1) {
    const point = mutated(surface, best.point, { chance: 0.3, step }, prng)
    if (!surface.isFeasible(point)) continue
    const seen = { point, value: trials.trial(point) }
    tried.push(seen)
    step = Math.min(0.5, Math.max(0.05, step * (seen.value > best.value ? 1.4 : 0.92)))
    if (seen.value > best.value) best = seen
  }
  return raced(trials, tried).point
}

const RUNGS = [0.125, 0.25, 0.5, 1] as const

/** Successive halving: many short trials, the better half continues with twice the length, and so on. Jamieson and Talwalkar (2016). */
export const successiveHalving: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  // Total cost per configuration of the first round: n in the first round, n/2 in the second, and so on.
  const costEach = RUNGS.reduce((sum, fraction, rung) => sum + costOf(fraction) / 2 ** rung, 0)
  const first = Math.floor(budget / costEach)
  let points = [surface.start, ...latinHypercube(surface, first - 1, prng)]
  let ranked: EvaluatedPoint[] = []
  for (const fraction of RUNGS) {
    ranked = points
      .filter(() => trials.canAfford(fraction))
      .map((point) => ({ point, value: trials.trial(point, fraction) }))
      .sort((one, other) => other.value - one.value)
    points = ranked.slice(0, Math.max(1, Math.ceil(ranked.length / 2))).map(({ point }) => point)
  }
  return ranked[0]?.point ?? surface.start
}

/** Half of the budget for successive halving, the rest for a local search from its result. */
export const halvingThenLocal: Tuner = (trials, prng) => {
  const { surface, budget } = trials
  const costEach = RUNGS.reduce((sum, fraction, rung) => sum + costOf(fraction) / 2 ** rung, 0)
  let points = [surface.start, ...latinHypercube(surface, Math.floor((0.5 * budget) / costEach) - 1, prng)]
  let ranked: EvaluatedPoint[] = []
  for (const fraction of RUNGS) {
    ranked = points
      .map((point) => ({ point, value: trials.trial(point, fraction) }))
      .sort((one, other) => other.value - one.value)
    points = ranked.slice(0, Math.max(1, Math.ceil(ranked.length / 2))).map(({ point }) => point)
  }
  const tried = [...ranked]
  let best = bestOf(tried)
  while (trials.left > budget * RACE_SHARE * 0.5 + 1) {
    const point = mutated(surface, best.point, { chance: 0.25, step: 0.2 }, prng)
    if (!surface.isFeasible(point)) continue
    const seen = { point, value: trials.trial(point) }
    tried.push(seen)
    if (seen.value > best.value) best = seen
  }
  return raced(trials, tried).point
}

/** Falls back to the start when no feasible point is found, so that the budget is always used up. */
export function anywhere(trials: BudgetedTrials, prng: Parameters<Tuner>[1]): EvaluatedPoint['point'] {
  return randomPoint(trials.surface, prng) ?? trials.surface.start
}
