/**
 * Gaussian process regression with noise that is known up to a common factor (Rasmussen and Williams 2006, chapters 2 and 5). The amplitude
 * is not searched, because its best value has a closed form given the other hyperparameters.
 */
import { CholeskyDecomposition, Matrix } from 'ml-matrix'

import { assert } from '../../../base/kernel/assert.ts'
import type { CodedDimension, Point } from './coded-space.ts'
import { similarity, type KernelShape } from './kernel.ts'

export interface Sample {
  readonly point: Point
  readonly value: number
  /** Noise variance relative to a full-length trial. */
  readonly noiseFactor: number
  /** Short trials may share a common bias, which is not an effect of their configurations. */
  readonly isShort: boolean
}

export interface ProcessShape extends KernelShape {
  /** Noise variance of a full-length trial, relative to the variance of the values. */
  readonly noise: number
  /** Variance of the common bias of short trials, relative to the variance of the values. */
  readonly shortBias: number
}

export interface Prediction {
  readonly mean: number
  /** Standard deviation of the value without noise. */
  readonly deviation: number
}

/** Keeps the matrix invertible when two configurations are nearly equal. */
const JITTER = 1e-8

export class GaussianProcess {
  readonly #dimensions: readonly CodedDimension[]
  readonly #samples: readonly Sample[]
  readonly #shape: ProcessShape
  readonly #mean: number
  readonly #amplitude: number
  readonly #weights: Float64Array
  readonly #factor: CholeskyDecomposition
  #inverse: readonly Float64Array[] | null = null
  /** Log likelihood of the values given the hyperparameters; natural logarithm, up to a constant. */
  readonly logLikelihood: number

  /** @param samples at least one */
  constructor(dimensions: readonly CodedDimension[], samples: readonly Sample[], shape: ProcessShape) {
    assert(samples.length > 0, 'a Gaussian process needs at least one sample')
    this.#dimensions = dimensions
    this.#samples = samples
    this.#shape = shape
    const count = samples.length
    const covariance = new Matrix(count, count)
    for (let row = 0; row < count; row++) {
      for (let column = 0; column <= row; column++) {
        const between = this.#between(samples[row] as Sample, samples[column] as Sample)
        const noise = row === column ? shape.noise * (samples[row] as Sample).noiseFactor + JITTER : 0
        covariance.set(row, column, between + noise)
        covariance.set(column, row, between + noise)
      }
    }
    this.#factor = new CholeskyDecomposition(covariance)
    assert(this.#factor.isPositiveDefinite(), 'the covariance matrix must be positive definite')
    this.#mean = this.#generalisedMean()
    const centred = samples.map(({ value }) => value - this.#mean)
    this.#weights = this.#solve(centred)
    const misfit = centred.reduce((sum, value, at) => sum + value * (this.#weights[at] as number), 0)
    this.#amplitude = Math.max(misfit / count, 1e-12)
    let logDeterminant = 0
    const lower = this.#factor.lowerTriangularMatrix
    for (let at = 0; at < count; at++) logDeterminant += 2 * Math.log(lower.get(at, at))
    this.logLikelihood = -0.5 * (count * Math.log(this.#amplitude) + logDeterminant)
  }

  /** Noise variance of a full-length trial, in squared units of the values. */
  get noiseVariance(): number {
    return this.#shape.noise * this.#amplitude
  }

  /** Predicts the value of a full-length trial. */
  predict(point: Point): Prediction {
    const count = this.#samples.length
    const near = new Float64Array(count)
    const at: Sample = { point, value: 0, noiseFactor: 1, isShort: false }
    let mean = this.#mean
    for (let row = 0; row < count; row++) {
      const between = this.#between(at, this.#samples[row] as Sample)
      near[row] = between
      mean += between * (this.#weights[row] as number)
    }
    this.#inverse ??= this.#inverted()
    let explained = 0
    for (let row = 0; row < count; row++) {
      const line = this.#inverse[row] as Float64Array
      let sum = 0
      for (let column = 0; column < row; column++) sum += (line[column] as number) * (near[column] as number)
      const own = near[row] as number
      explained += own * (2 * sum + (line[row] as number) * own)
    }
    return { mean, deviation: Math.sqrt(Math.max(1e-10, 1 - explained) * this.#amplitude) }
  }

  /**
   * The distance of each value from its prediction by all other samples, in standard deviations of that prediction including noise
   * (Rasmussen and Williams, 5.4.2).
   */
  leaveOneOut(): readonly number[] {
    this.#inverse ??= this.#inverted()
    const inverse = this.#inverse
    return this.#samples.map((_, at) => {
      const precision = (inverse[at] as Float64Array)[at] as number
      return (this.#weights[at] as number) / Math.sqrt(precision * this.#amplitude)
    })
  }

  #between(one: Sample, other: Sample): number {
    const shared = one.isShort && other.isShort ? this.#shape.shortBias : 0
    return similarity(this.#dimensions, this.#shape, one.point, other.point) + shared
  }

  /** The constant mean of the process: the generalised least squares estimate, which gives less weight to correlated samples. */
  #generalisedMean(): number {
    const ones = this.#solve(this.#samples.map(() => 1))
    let total = 0
    let weight = 0
    this.#samples.forEach(({ value }, at) => {
      total += value * (ones[at] as number)
      weight += ones[at] as number
    })
    return total / weight
  }

  #solve(values: readonly number[]): Float64Array {
    return Float64Array.from(this.#factor.solve(Matrix.columnVector([...values])).to1DArray())
  }

  #inverted(): readonly Float64Array[] {
    const count = this.#samples.length
    const inverse = this.#factor.solve(Matrix.eye(count))
    return Array.from({ length: count }, (_, row) => Float64Array.from(inverse.getRow(row)))
  }
}
