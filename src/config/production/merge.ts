import { FACT_KINDS, FACT_NAMES } from './fact-kinds.ts'
import { hasLibrary, LIBRARIES, librariesText } from './libraries.ts'
import type { Fact, FactName, Facts } from './production.ts'

const TRUST = { estimated: 0, measured: 1, stated: 2 } as const

/**
 * Joins what several inputs say about one ensemble. A stated value wins over a measured one, and that over an estimated
 * one. Among equals, the value that is harder for the servers wins, so several readings give their peak. An
 * estimated peak also wins over a lower measurement, which can be from a quiet hour.
 */
export function mergedFacts(parts: readonly Facts[]): Facts {
  const merged: Partial<Record<FactName, Fact<number | string>>> = {}
  for (const name of FACT_NAMES) {
    for (const part of parts) {
      const next = part[name]
      const kept = merged[name]
      if (next !== undefined && (kept === undefined || replaces(next, kept, name))) merged[name] = next
    }
  }
  return withCommonLibraries(merged as Facts, parts)
}

/** A setting can use only a library that all servers have. */
function withCommonLibraries(merged: Facts, parts: readonly Facts[]): Facts {
  const { libraries } = merged
  if (libraries === undefined || libraries.basis === 'stated') return merged
  const common = LIBRARIES.filter((library) => parts.every((part) => hasLibrary(part, library) !== false))
  return { ...merged, libraries: { ...libraries, value: librariesText(common) } }
}

function replaces(next: Fact<number | string>, kept: Fact<number | string>, name: FactName): boolean {
  const { keeps, grows, cost } = FACT_KINDS[name]
  const isPeak = cost === 'longest' || (grows && cost === null && name !== 'pathBytes')
  if (isPeak && next.basis !== 'stated' && kept.basis !== 'stated' && next.value !== kept.value)
    return next.value > kept.value
  if (next.basis !== kept.basis) return TRUST[next.basis] > TRUST[kept.basis]
  if (keeps === 'later' || next.basis === 'stated') return true
  if (next.value === kept.value) return (next.period?.seconds ?? 0) > (kept.period?.seconds ?? 0)
  return keeps === 'larger' ? next.value > kept.value : next.value < kept.value
}

/** Only the values of a record, without its inputs and its snapshot. */
export function factsIn(record: Facts): Facts {
  return mergedFacts([record])
}
