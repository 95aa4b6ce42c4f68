/**
 * Bayesian optimisation: a Latin hypercube of short trials, then one trial at a time where a Gaussian process expects the largest
 * improvement. Each proposal depends only on the space, the options and the trials so far, so an interrupted search continues with the same
 * next trial.
 */
import { Prng } from '../../../base/kernel/prng.ts'
import { isSamePoint, latinHypercube, mutated, randomPoint, type CodedSpace, type Point } from './coded-space.ts'
import { augmentedImprovement, normalShare } from './expected-improvement.ts'
import { fitProcess } from './fit-process.ts'
import { GaussianProcess, type Prediction, type ProcessShape, type Sample } from './gaussian-process.ts'
import { highest } from '../../../base/kernel/amounts.ts'

/** A finished trial, as input for the search. */
export interface Observation {
  readonly point: Point
  /** The value to maximise, on a scale where equal differences are equally important (a logarithm); null when the trial failed. */
  readonly value: number | null
  /** True when the trial ran and met every constraint, so the configuration may be recommended. */
  readonly isAllowed: boolean
  /** Length as a share of a full trial, 0 to 1. */
  readonly fraction: number
}

interface Proposal {
  readonly point: Point
  readonly fraction: number
}

interface SearchOptions {
  readonly seed: number
  /** In full-length trials. */
  readonly budget: number
  /** Share of a trial's cost that does not depend on its length, 0 to 1: startup, connecting, creating znodes. */
  readonly fixedCost: number
  /** Configurations to try first, in this order: the starting configuration, then the rule-based proposals. */
  readonly given: readonly Point[]
  /** Length of all other trials, as a share of a full trial. Default 0.5. */
  readonly fraction?: number
}

// A change of any of these values changes the trials for a seed, and saved searches could not be resumed.
const SHORT_FRACTION = 0.5
/** Share of the budget for the Latin hypercube. */
const SCREENING_SHARE = 0.3
/** Number of new trials after which the hyperparameters are fitted again. */
const REFIT_EVERY = 3
const FIT_STEPS = 60
/** Number of random candidates per proposal. The same number is drawn near the best configurations, and fewer in a local search. */
const CANDIDATES = 1_200
const FIRST_FIT_STEPS = 150
/** With fewer samples, each fit starts from the priors. */
const FIRST_MILESTONE = 12
const NEAR_COUNT = 5
/** Number of local search steps, as a share of the number of candidates. */
const CLIMB_SHARE = 0.4
/** Step size of the local search, which shrinks from the first value to the last. */
const STEP_FIRST = 0.2
const STEP_LAST = 0.017
/** Length scale of the failure model, in coordinate units. */
const LABEL_LENGTH = 0.7
/** Configurations with a lower probability of success are only tried when there is nothing else. */
const CHANCE_MIN = 0.3
const HOPELESS = 1e-9
/** A value this many standard deviations below the prediction from all other trials is treated as an outlier. */
const OUTLIER_DEVIATIONS = 3

export class BayesianSearch {
  readonly #space: CodedSpace
  readonly #options: SearchOptions
  readonly #fraction: number
  /** Hyperparameters by number of samples they were fitted to. They depend on these samples only. */
  readonly #shapes = new Map<number, ProcessShape>()
  #screening: readonly Point[] | null = null

  constructor(space: CodedSpace, options: SearchOptions) {
    this.#space = space
    this.#options = options
    this.#fraction = options.fraction ?? SHORT_FRACTION
  }

  /** Cost in full-length trials. */
  costOf(fraction: number): number {
    const { fixedCost } = this.#options
    return fixedCost + (1 - fixedCost) * fraction
  }

  spentOn(history: readonly Observation[]): number {
    return history.reduce((sum, { fraction }) => sum + this.costOf(fraction), 0)
  }

  /** @returns null when the budget is spent or every feasible configuration was tried */
  propose(history: readonly Observation[]): Proposal | null {
    const { given, budget } = this.#options
    const fraction = this.#fraction
    const left = budget - this.spentOn(history)
    const next = given[history.length]
    if (next !== undefined) return left > 0 ? { point: next, fraction: 1 } : null
    if (left < this.costOf(fraction) - 1e-9) return null
    const screening = this.#screeningPoints()[history.length - given.length]
    if (screening !== undefined) return { point: screening, fraction }
    const prng = new Prng(this.#options.seed).fork(`trial ${history.length}`)
    const point = this.#byModel(history, prng)
    if (point !== null) return { point, fraction }
    const random = randomPoint(this.#space, prng)
    return random === null ? null : { point: random, fraction }
  }

  /** The allowed trial with the best prediction of the model, which is not always the best single trial. */
  recommend(history: readonly Observation[], among = history): Observation | undefined {
    const process = this.#process(history)
    const allowed = among.filter(({ isAllowed }) => isAllowed)
    return highest(allowed, ({ point }) => process?.predict(point).mean ?? -Infinity)
  }

  /** The prediction for a full-length trial; null without enough data. */
  predict(history: readonly Observation[], point: Point): Prediction | null {
    return this.#process(history)?.predict(point) ?? null
  }

  #screeningPoints(): readonly Point[] {
    if (this.#screening !== null) return this.#screening
    const { budget, given, seed } = this.#options
    const count = Math.floor((budget * SCREENING_SHARE - given.length) / this.costOf(this.#fraction))
    this.#screening = latinHypercube(this.#space, Math.max(0, count), new Prng(seed).fork('screening'))
    return this.#screening
  }

  #byModel(history: readonly Observation[], prng: Prng): Point | null {
    const process = this.#process(history)
    if (process === null) return null
    const allowed = history.filter(({ isAllowed, value }) => isAllowed && value !== null)
    const ranked = (allowed.length > 0 ? allowed : history)
      .map(({ point }) => ({ point, ...process.predict(point) }))
      .sort((one, other) => other.mean - one.mean)
    const improvement = this.#improvement(process, ranked)
    const chance = this.#chanceAllowed(history)
    const scoreOf = (point: Point): number => improvement(process.predict(point)) * chance(point)

    let top: Point | null = null
    let topScore = -Infinity
    const consider = (point: Point): void => {
      if (!this.#space.isFeasible(point)) return
      const score = scoreOf(point)
      if (score > topScore && !history.some((each) => isSamePoint(each.point, point))) {
        top = point
        topScore = score
      }
    }
    for (let draw = 0; draw < CANDIDATES; draw++) {
      const point = randomPoint(this.#space, prng)
      if (point !== null) consider(point)
    }
    const near = ranked.slice(0, NEAR_COUNT)
    for (let draw = 0; draw < CANDIDATES && near.length > 0; draw++) {
      const { point } = prng.pick(near)
      consider(mutated(this.#space, point, { chance: prng.pick([0.1, 0.25, 0.5]), step: 0.2 }, prng))
    }
    const steps = Math.round(CANDIDATES * CLIMB_SHARE)
    for (let step = 0; step < steps && top !== null; step++) {
      const stride = STEP_FIRST * (STEP_LAST / STEP_FIRST) ** (step / steps)
      consider(mutated(this.#space, top, { chance: 0.15, step: stride }, prng))
    }
    return top
  }

  /** The augmented expected improvement discounts trials whose noise would hide the gain, and compares with the best reliable configuration. */
  #improvement(process: GaussianProcess, tried: readonly Prediction[]): (prediction: Prediction) => number {
    const surest = tried.reduce((one, other) => {
      return other.mean - other.deviation > one.mean - one.deviation ? other : one
    })
    const noiseVariance = process.noiseVariance / this.#fraction
    return (prediction) => augmentedImprovement(prediction, surest.mean, noiseVariance)
  }

  #process(history: readonly Observation[]): GaussianProcess | null {
    const samples = history.flatMap(({ point, value, fraction }): readonly Sample[] => {
      return value === null ? [] : [{ point, value, noiseFactor: 1 / fraction, isShort: fraction < 1 }]
    })
    if (samples.length < 2) return null
    const { dimensions } = this.#space
    const shape = this.#shapeFor(samples)
    const process = new GaussianProcess(dimensions, samples, shape)
    const distances = process.leaveOneOut()
    if (distances.every((distance) => distance > -OUTLIER_DEVIATIONS)) return process
    const trusted = samples.map((sample, at) => {
      const distance = distances[at] as number
      if (distance > -OUTLIER_DEVIATIONS) return sample
      return { ...sample, noiseFactor: sample.noiseFactor * distance ** 2 }
    })
    return new GaussianProcess(dimensions, trusted, shape)
  }

  /** The hyperparameters fitted to the samples up to the last milestone. Each fit starts from the previous one, back to the first. */
  #shapeFor(samples: readonly Sample[]): ProcessShape {
    const milestone = Math.max(
      Math.min(FIRST_MILESTONE, samples.length),
      samples.length - (samples.length % REFIT_EVERY),
    )
    const known = this.#shapes.get(milestone)
    if (known !== undefined) return known
    const isFirst = milestone <= FIRST_MILESTONE
    const shape = fitProcess(this.#space.dimensions, samples.slice(0, milestone), {
      from: isFirst ? null : this.#shapeFor(samples.slice(0, milestone - 1)),
      steps: isFirst ? FIRST_FIT_STEPS : FIT_STEPS,
      prng: new Prng(this.#options.seed).fork(`fit ${milestone}`),
    })
    this.#shapes.set(milestone, shape)
    return shape
  }

  /** The estimated probability that a configuration runs and meets the constraints, from the trials near it. */
  #chanceAllowed(history: readonly Observation[]): (point: Point) => number {
    if (history.every(({ isAllowed }) => isAllowed)) return () => 1
    const labels = history.map(({ point, isAllowed }): Sample => {
      return { point, value: isAllowed ? 1 : 0, noiseFactor: 1, isShort: false }
    })
    const { dimensions } = this.#space
    const lengths = new Float64Array(dimensions.length).fill(LABEL_LENGTH)
    const process = new GaussianProcess(dimensions, labels, { lengths, additiveShare: 0.5, noise: 0.05, shortBias: 0 })
    return (point) => {
      const { mean, deviation } = process.predict(point)
      const chance = normalShare((mean - 0.5) / (0.1 + 0.5 * deviation))
      // The model of the objective has no data beyond a failure boundary and may predict high values there.
      return chance < CHANCE_MIN ? chance * HOPELESS : chance
    }
  }
}
