import { CLIENT_BUGS } from './client-bugs.ts'
import { HARMS, type KnownBug } from './known-bug.ts'
import { SERVER_BUGS } from './server-bugs.ts'
import { VULNERABILITIES } from './vulnerabilities.ts'

/** Bugs that any ensemble can meet come first, and among them the worst. */
export const KNOWN_BUGS: readonly KnownBug[] = [
  ...onSide('server', SERVER_BUGS),
  ...VULNERABILITIES,
  ...onSide('client', CLIENT_BUGS),
].toSorted(
  (one, other) =>
    Number(one.onlyWhen !== undefined) - Number(other.onlyWhen !== undefined) ||
    HARMS.indexOf(one.harm) - HARMS.indexOf(other.harm),
)

/** @param id `ZOOKEEPER-3988` or `CVE-2024-23944`, in any case. @returns null if the tables lack it */
export function findBug(id: string): KnownBug | null {
  const wanted = id.toUpperCase()
  return KNOWN_BUGS.find((bug) => bug.id === wanted || bug.otherIds?.includes(wanted) === true) ?? null
}

/** For rules about one bug. */
export function fixedReleasesOf(id: string): readonly string[] {
  const bug = findBug(id)
  if (bug === null) throw new TypeError(`${id} is not among the known bugs`)
  return bug.fixed
}

function onSide(side: KnownBug['side'], bugs: readonly Omit<KnownBug, 'side'>[]): readonly KnownBug[] {
  return bugs.map(({ id, otherIds, ...rest }) => ({ id, ...(otherIds && { otherIds }), side, ...rest }))
}
