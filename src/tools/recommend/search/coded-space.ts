/**
 * Configurations as points, with one coordinate per knob: 0 to 1 for a number, the index of the word for a category. The search only sees
 * these points.
 */
import type { Prng } from '../../../base/kernel/prng.ts'
import type { CodedDimension } from '../space/knob-range.ts'

export type { CodedDimension }

export type Point = Float64Array

export interface CodedSpace {
  readonly dimensions: readonly CodedDimension[]
  /**
   * The nearest point that represents a distinct configuration: numbers are rounded to their text, and a knob without effect has a fixed
   * value.
   */
  snap(point: Point): Point
  isFeasible(point: Point): boolean
}

/** Number of random draws before the space is considered to have no feasible point left. */
const DRAWS_MAX = 2_000

/** @returns null when no feasible point was found */
export function randomPoint(space: CodedSpace, prng: Prng): Point | null {
  for (let draw = 0; draw < DRAWS_MAX; draw++) {
    const drawn = space.dimensions.map((dimension) =>
      dimension.kind === 'number' ? usually(dimension, prng.float()) : prng.below(dimension.count),
    )
    const point = space.snap(new Float64Array(drawn))
    if (space.isFeasible(point)) return point
  }
  return null
}

/**
 * Points that place each number exactly once in each of `count` equal parts of its usual range, and use each word equally often. Source:
 * McKay, Beckman and Conover (1979). An infeasible point is replaced by a random one.
 */
export function latinHypercube(space: CodedSpace, count: number, prng: Prng): readonly Point[] {
  const columns = space.dimensions.map((dimension) => {
    const order = prng.shuffle(Array.from({ length: count }, (_, index) => index))
    return order.map((part) => {
      return dimension.kind === 'number' ? usually(dimension, (part + prng.float()) / count) : part % dimension.count
    })
  })
  return Array.from({ length: count }, (_, row) => {
    const point = space.snap(Float64Array.from(columns, (column) => column[row] as number))
    return space.isFeasible(point) ? point : randomPoint(space, prng)
  }).filter((point) => point !== null)
}

/** A point near another one: each coordinate changes with a given probability, and at least one does. May be infeasible. */
export function mutated(
  space: CodedSpace,
  from: Point,
  { chance, step }: { readonly chance: number; readonly step: number },
  prng: Prng,
): Point {
  const point = from.slice()
  const sure = prng.below(space.dimensions.length)
  space.dimensions.forEach((dimension, index) => {
    if (index !== sure && !prng.chance(chance)) return
    if (dimension.kind === 'category') point[index] = prng.below(dimension.count)
    else point[index] = Math.min(1, Math.max(0, (point[index] as number) + step * normal(prng)))
  })
  return space.snap(point)
}

function usually({ usual: [from, to] = [0, 1] }: CodedDimension & { readonly kind: 'number' }, share: number): number {
  return from + share * (to - from)
}

/** A random number from the standard normal distribution, by Box and Muller. */
export function normal(prng: Prng): number {
  return Math.sqrt(-2 * Math.log(1 - prng.float())) * Math.cos(2 * Math.PI * prng.float())
}

export function isSamePoint(one: Point, other: Point): boolean {
  return one.every((coordinate, index) => Math.abs(coordinate - (other[index] as number)) < 1e-9)
}
