import type { Prediction } from './gaussian-process.ts'

/** The expected improvement over `best`, where worse results count as 0. Source: Jones, Schonlau and Welch (1998). */
export function expectedImprovement({ mean, deviation }: Prediction, best: number): number {
  const gain = mean - best
  const scaled = gain / deviation
  return gain * normalShare(scaled) + deviation * normalDensity(scaled)
}

/**
 * The augmented expected improvement: discounted when the noise of a trial is large compared with the uncertainty at that point, because
 * such a trial teaches little. Source: Huang, Allen, Notz and Zeng (2006).
 */
export function augmentedImprovement(prediction: Prediction, best: number, noiseVariance: number): number {
  const unknown = prediction.deviation ** 2
  return expectedImprovement(prediction, best) * (1 - Math.sqrt(noiseVariance / (noiseVariance + unknown)))
}

/** Cumulative distribution function of the standard normal distribution: Abramowitz and Stegun 7.1.26, accurate to 1e-7. */
export function normalShare(value: number): number {
  const z = Math.abs(value) / Math.SQRT2
  const t = 1 / (1 + 0.3275911 * z)
  const series = ((((1.061405429 * t - 1.453152027) * t + 1.421413741) * t - 0.284496736) * t + 0.254829592) * t
  const tail = 0.5 * series * Math.exp(-z * z)
  return value < 0 ? tail : 1 - tail
}

function normalDensity(value: number): number {
  return Math.exp(-0.5 * value * value) / Math.sqrt(2 * Math.PI)
}
