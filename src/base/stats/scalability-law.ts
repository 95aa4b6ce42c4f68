/** The Universal Scalability Law: throughput as a function of concurrency, with terms for contention and coherency. */
import { levenbergMarquardt } from 'ml-levenberg-marquardt'
import { mean, quantileSorted } from 'simple-statistics'
import { percent } from '../text/numbers.ts'
import type { Prng } from '../kernel/prng.ts'

/** A measurement at one concurrency. Several points may have the same concurrency. */
export interface ScalabilityPoint {
  readonly concurrency: number
  readonly opsPerSecond: number
}

/** An estimate with its 95 % interval, from a bootstrap over the residuals. */
export interface Estimate {
  readonly value: number
  readonly low: number
  readonly high: number
}

export interface ScalabilityLaw {
  /** Throughput at concurrency 1, in operations per second: λ. */
  readonly single: Estimate
  /** Share of the work that is serialised: α. */
  readonly contention: Estimate
  /** Cost of keeping each pair of workers consistent, as a share of one worker's work: β. */
  readonly coherency: Estimate
  /** The peak, not the knee of a benchmark: the concurrency with the highest throughput; null when it is more than ten times the largest measured concurrency. */
  readonly knee: Estimate | null
  /** Throughput at the peak according to the law; null without a peak. */
  readonly peakPerSecond: number | null
  /** Share of the variance that the law explains. */
  readonly rSquared: number
  /** The largest deviation of a point from the law, as a share of the law's value. */
  readonly worstResidual: number
}

/** The fitted law, or a clause that says why there is none. */
type ScalabilityFit =
  | { readonly law: ScalabilityLaw; readonly refused: null }
  | { readonly law: null; readonly refused: string }

/** Twice the number of parameters. */
const CONCURRENCIES_MIN = 6
const R_SQUARED_MIN = 0.95
const RESIDUAL_MAX = 0.2
const RESAMPLES = 200
const ITERATIONS = 30
/** Fewer iterations, because a resample starts from the fitted law. */
const ITERATIONS_OF_RESAMPLE = 8
/** Limit for the peak, as a multiple of the largest measured concurrency. Beyond it the peak is only an extrapolation. */
const PEAK_REACH = 10

interface Parameters {
  readonly single: number
  readonly contention: number
  readonly coherency: number
}

/**
 * Fits X(N) = λN / (1 + α(N − 1) + βN(N − 1)) by least squares of relative errors. Source: N. J. Gunther, "Guerrilla Capacity Planning"
 * (2007).
 *
 * @param prng draws the resamples
 */
export function fitScalabilityLaw(points: readonly ScalabilityPoint[], prng: Prng): ScalabilityFit {
  const usable = points.filter(({ concurrency, opsPerSecond }) => concurrency >= 1 && opsPerSecond > 0)
  const distinct = new Set(usable.map(({ concurrency }) => concurrency)).size
  if (distinct < CONCURRENCIES_MIN) {
    return refused(`the fit needs at least ${CONCURRENCIES_MIN} different concurrencies, got ${distinct}`)
  }
  const fitted = fit(usable, null)
  const residuals = usable.map(({ concurrency, opsPerSecond }) => opsPerSecond / lawAt(fitted, concurrency) - 1)
  const worstResidual = Math.max(...residuals.map(Math.abs))
  const centre = mean(usable.map(({ opsPerSecond }) => opsPerSecond))
  const total = usable.reduce((sum, { opsPerSecond }) => sum + (opsPerSecond - centre) ** 2, 0)
  const left = usable.reduce((sum, each) => sum + (each.opsPerSecond - lawAt(fitted, each.concurrency)) ** 2, 0)
  const rSquared = total === 0 ? 0 : 1 - left / total
  if (rSquared < R_SQUARED_MIN || worstResidual > RESIDUAL_MAX) {
    const explains = `the law explains only ${percent(Math.max(0, rSquared), 'whole')} of the variance`
    return refused(`${explains} and deviates by up to ${percent(worstResidual, 'whole')} from a measurement`)
  }
  const resampled = Array.from({ length: RESAMPLES }, () => {
    const drawn = usable.map(({ concurrency }) => {
      const residual = residuals[Math.floor(prng.float() * residuals.length)] ?? 0
      return { concurrency, opsPerSecond: lawAt(fitted, concurrency) * (1 + residual) }
    })
    return fit(drawn, fitted)
  })
  const estimate = (read: (parameters: Parameters) => number): Estimate => {
    const values = resampled.map(read).sort((one, other) => one - other)
    return { value: read(fitted), low: quantileSorted(values, 0.025), high: quantileSorted(values, 0.975) }
  }
  const reach = PEAK_REACH * Math.max(...usable.map(({ concurrency }) => concurrency))
  const peak = estimate((parameters) => Math.min(reach, peakOf(parameters)))
  const hasPeak = peak.value < reach
  return {
    refused: null,
    law: {
      single: estimate(({ single }) => single),
      contention: estimate(({ contention }) => contention),
      coherency: estimate(({ coherency }) => coherency),
      knee: hasPeak ? peak : null,
      peakPerSecond: hasPeak ? lawAt(fitted, peak.value) : null,
      rSquared,
      worstResidual,
    },
  }
}

/** The maximum of the law: √((1 − α) / β); infinite without coherency cost. */
function peakOf({ contention, coherency }: Parameters): number {
  if (coherency <= 0) return Infinity
  return Math.max(1, Math.sqrt(Math.max(0, 1 - contention) / coherency))
}

function lawAt({ single, contention, coherency }: Parameters, concurrency: number): number {
  return (single * concurrency) / (1 + contention * (concurrency - 1) + coherency * concurrency * (concurrency - 1))
}

/**
 * Fits the logarithm, so that each point counts by its relative error. The parameters are scaled to be about 1: contention and coherency by
 * the largest concurrency, the rate by a first guess.
 */
function fit(points: readonly ScalabilityPoint[], near: Parameters | null): Parameters {
  const largest = Math.max(...points.map(({ concurrency }) => concurrency))
  const guess = Math.max(...points.map(({ concurrency, opsPerSecond }) => opsPerSecond / concurrency))
  const x = points.map(({ concurrency }) => concurrency)
  const y = points.map(({ opsPerSecond }) => Math.log(opsPerSecond / guess))
  const parametersOf = ([a = 0, b = 0, c = 0]: readonly number[]): Parameters => {
    return { single: guess * Math.exp(a), contention: b / largest, coherency: c / largest ** 2 }
  }
  const initial =
    near === null
      ? [0, 1, 1]
      : [Math.log(near.single / guess), near.contention * largest, near.coherency * largest ** 2]
  const shapesOf = (n: number): readonly [number, number] => [(n - 1) / largest, (n * (n - 1)) / largest ** 2]
  const divisorOf = ([, b = 0, c = 0]: readonly number[], [waiting, agreeing]: readonly [number, number]): number =>
    1 + b * waiting + c * agreeing
  const { parameterValues } = levenbergMarquardt(
    { x, y },
    (values) => (n) => Math.log(n) + (values[0] ?? 0) - Math.log(divisorOf(values, shapesOf(n))),
    {
      initialValues: initial,
      minValues: [-5, 0, 0],
      maxValues: [5, largest, largest ** 2],
      jacobianFunction: (values) => (n) => {
        const shapes = shapesOf(n)
        const divisor = divisorOf(values, shapes)
        return [1, -shapes[0] / divisor, -shapes[1] / divisor]
      },
      damping: 1e-2,
      maxIterations: near === null ? ITERATIONS : ITERATIONS_OF_RESAMPLE,
      errorTolerance: 1e-12,
    },
  )
  return parametersOf(parameterValues)
}

function refused(because: string): ScalabilityFit {
  return { law: null, refused: because }
}
