/** The largest part of the contents of a heap or a volume. */
import type { HeapParts } from '../sizing/demand.ts'

/** `writes`: the latest ones, which a server keeps. `catch-up`: the writes that a follower has missed. */
export type Filler = keyof HeapParts | 'catch-up' | 'snapshots' | 'logs'

/** Plural noun phrases. */
export const FILLER_TEXTS: Readonly<Record<Filler, string>> = {
  znodes: 'the znodes',
  values: 'the values of the znodes',
  watches: 'watches',
  writes: 'the latest writes',
  connections: 'connections',
  'catch-up': 'the writes that a follower has missed',
  snapshots: 'snapshots',
  logs: 'transaction logs',
}

export function largestHeapPart(parts: HeapParts): keyof HeapParts {
  return (Object.keys(parts) as (keyof HeapParts)[]).reduce((most, each) => (parts[each] > parts[most] ? each : most))
}
