/** The place of an incident in the ranking that `lint`, `doctor` and `recommend` share. */
import { compareHarms, type Harm } from '../../advice/lint/harm.ts'
import type { Incident } from './diagnosis.ts'

type Ranked = Pick<Incident, 'kind' | 'impact' | 'harm'>

const HARMS: Readonly<Partial<Record<Incident['kind'], Harm>>> = {
  'does-not-start': 'cannot-start',
  'restart-loop': 'cannot-start',
  'large-record': 'cannot-start',
  'class-path': 'cannot-start',
  'damaged-data': 'loses-data',
  'wiped-data': 'loses-data',
  'no-quorum': 'loses-quorum',
  'missing-member': 'loses-quorum',
}

/** Every other outage ranks with a lost quorum. */
export function incidentHarm({ kind, impact, harm }: Ranked): Harm {
  return harm ?? HARMS[kind] ?? (impact === 'outage' ? 'loses-quorum' : 'other')
}

/** An error in a file goes before all that harms less. The incidents of logs keep their order, in which a cause leads. */
export function withFileErrorsByHarm<Item extends Ranked>(items: readonly Item[]): readonly Item[] {
  const ranked: Item[] = []
  for (const item of items) {
    const at = ranked.findIndex((each) => compareHarms(item.harm ?? 'other', incidentHarm(each)) < 0)
    ranked.splice(at < 0 ? ranked.length : at, 0, item)
  }
  return ranked
}
