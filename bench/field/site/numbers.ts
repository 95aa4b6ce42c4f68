export const DAY_SECONDS = 86_400

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

/** By nearest rank; NaN without values. */
export function quantile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(share * values.length) - 1] ?? NaN
}

export function median(values: readonly number[]): number {
  return (
    (quantile(values, 0.5) -
      quantile(
        values.map((value) => -value),
        0.5,
      )) /
    2
  )
}
