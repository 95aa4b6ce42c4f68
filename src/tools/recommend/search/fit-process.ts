/** Fits the hyperparameters of a Gaussian process, with priors that suit a few dozen trials. */
import type { Prng } from '../../../base/kernel/prng.ts'
import { normal, type CodedDimension } from './coded-space.ts'
import { GaussianProcess, type ProcessShape, type Sample } from './gaussian-process.ts'

/*
 * The hyperparameters as free numbers: the logarithms of the length scales, then of the noise and the bias.
 * All have normal priors, given by median and standard deviation.
 */

/**
 * The median for 10 knobs. It grows with the square root of the number of knobs, like the distances between configurations, so that the
 * correlation between trials does not depend on that number (Hvarfner, Hellsten and Nardi 2024).
 */
const LENGTH_PRIOR = { median: 1.5, knobs: 10, deviation: 1 }
/** Assumes that most of the difference between two trials comes from their configurations. */
const NOISE_PRIOR = { median: 0.1, deviation: 1.2 }
const BIAS_PRIOR = { median: 0.02, deviation: 1 }

/** Values beyond these limits make no difference. */
const LENGTH_LIMITS = [0.05, 30] as const
const NOISE_LIMITS = [1e-4, 2] as const

interface FitOptions {
  /** Result of an earlier fit on fewer samples; null starts from the medians of the priors. */
  readonly from: ProcessShape | null
  /** Number of likelihood evaluations. */
  readonly steps: number
  readonly prng: Prng
}

export function priorShape(dimensions: readonly CodedDimension[]): ProcessShape {
  return {
    lengths: new Float64Array(dimensions.length).fill(medianLength(dimensions.length)),
    additiveShare: 0,
    noise: NOISE_PRIOR.median,
    shortBias: BIAS_PRIOR.median,
  }
}

function medianLength(dimensions: number): number {
  return LENGTH_PRIOR.median * Math.sqrt(dimensions / LENGTH_PRIOR.knobs)
}

/** Approximates the maximum a posteriori by random local search, in one coordinate or in all at a time. */
export function fitProcess(
  dimensions: readonly CodedDimension[],
  samples: readonly Sample[],
  { from, steps, prng }: FitOptions,
): ProcessShape {
  const score = (free: Float64Array): number => {
    return logPrior(free) + new GaussianProcess(dimensions, samples, shapeOf(free)).logLikelihood
  }
  let best = freeOf(from ?? priorShape(dimensions))
  let bestScore = score(best)
  const stride = new Float64Array(best.length).fill(0.7)
  for (let step = 0; step < steps; step++) {
    const trial = Float64Array.from(best)
    const at = prng.below(best.length)
    const isJoint = step % 8 === 7
    if (isJoint) trial.forEach((value, index) => (trial[index] = value + 0.15 * normal(prng)))
    else trial[at] = (trial[at] as number) + (stride[at] as number) * normal(prng)
    const trialScore = score(trial)
    const isBetter = trialScore > bestScore
    if (isBetter) {
      best = trial
      bestScore = trialScore
    }
    // Steps grow after a success and shrink otherwise, for each coordinate: roughly the one-fifth rule.
    if (!isJoint) stride[at] = Math.min(2, Math.max(0.1, (stride[at] as number) * (isBetter ? 1.5 : 0.88)))
  }
  return shapeOf(best)
}

function logPrior(free: Float64Array): number {
  let prior = 0
  const add = (value: number, median: number, deviation: number): void => {
    prior -= 0.5 * ((value - median) / deviation) ** 2
  }
  const count = free.length - 2
  const length = Math.log(medianLength(count))
  for (let at = 0; at < count; at++) add(free[at] as number, length, LENGTH_PRIOR.deviation)
  add(free[count] as number, Math.log(NOISE_PRIOR.median), NOISE_PRIOR.deviation)
  add(free[count + 1] as number, Math.log(BIAS_PRIOR.median), BIAS_PRIOR.deviation)
  return prior
}

function freeOf({ lengths, noise, shortBias }: ProcessShape): Float64Array {
  return Float64Array.from([...lengths.map(Math.log), Math.log(noise), Math.log(shortBias)])
}

function shapeOf(free: Float64Array): ProcessShape {
  const count = free.length - 2
  const within = (value: number, [low, high]: readonly [number, number]): number => Math.min(high, Math.max(low, value))
  return {
    lengths: free.slice(0, count).map((value) => within(Math.exp(value), LENGTH_LIMITS)),
    noise: within(Math.exp(free[count] as number), NOISE_LIMITS),
    shortBias: within(Math.exp(free[count + 1] as number), NOISE_LIMITS),
    additiveShare: 0,
  }
}
