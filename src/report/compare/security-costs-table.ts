import type { CompareResult } from '../../tools/compare/compare-result.ts'
import type { SecurityCosts } from '../../tools/compare/security-costs.ts'
import { significant } from '../../base/text/numbers.ts'
import { right, table, type Table } from '../document/document.ts'

const ROWS: readonly (readonly [Exclude<keyof SecurityCosts, 'arm'>, string])[] = [
  ['opensPerSecond', 'new sessions per second'],
  ['returnMs', '25 sessions reconnect, ms'],
  ['cpuUsPerOperation', 'server CPU per operation, µs'],
]

/** Costs of security for each configuration, with the ratio to the first one; null if they do not differ in security. */
export function securityCostsTable({ securityCosts }: Pick<CompareResult, 'securityCosts'>): Table | null {
  const [first, ...others] = securityCosts ?? []
  if (first === undefined) return null
  const textOf = (value: number | null): string => (value === null ? '-' : significant(value, 2))
  return table(
    ['cost of security', ...right(first.arm, ...others.flatMap(({ arm }) => [arm, `${arm} / ${first.arm}`]))],
    ROWS.map(([key, name]) => {
      const base = first[key]
      const ratioOf = (value: number | null): string =>
        base === null || value === null || base === 0 ? '-' : significant(value / base, 2)
      return [name, textOf(base), ...others.flatMap((costs) => [textOf(costs[key]), ratioOf(costs[key])])]
    }),
  )
}
