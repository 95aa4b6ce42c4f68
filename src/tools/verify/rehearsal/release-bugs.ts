/** The known bugs that can break a promise in a rolling restart, whatever it changes. */
import { exactRelease } from '../../../config/catalogue/release.ts'
import { affects } from '../../../advice/releases/known-bug.ts'
import { KNOWN_BUGS } from '../../../advice/releases/known-bugs.ts'

export interface ReleaseBugs {
  readonly version: string
  readonly ids: readonly string[]
}

const OF_ANY_ENSEMBLE = KNOWN_BUGS.filter(
  ({ side, harm, onlyWhen, exposedBy }) =>
    side === 'server' &&
    harm === 'loses-data' &&
    onlyWhen === undefined &&
    exposedBy.every((each) => each === 'ensemble'),
)

/** @param versions of the test servers; null: unknown, or the built-in engine. @returns null if none has such a bug */
export function dataLossBugs(versions: readonly (string | null)[], serverCount: number): ReleaseBugs | null {
  if (serverCount === 1) return null
  for (const version of versions) {
    const release = exactRelease(version)
    if (version === null || release === null) continue
    const ids = OF_ANY_ENSEMBLE.filter((bug) => affects(bug, release) === true).map(({ id }) => id)
    if (ids.length > 0) return { version, ids }
  }
  return null
}

/** After this bug, a follower logs the transactions of its catch-up a second time. */
const REPEATS_BUG = 'ZOOKEEPER-4394'

/** @param ids the servers whose logs have transactions twice @returns sentences after a blank; empty without such servers */
export function repeatsText(ids: readonly number[], versions: readonly (string | null)[]): string {
  if (ids.length === 0) return ''
  const bug = KNOWN_BUGS.find(({ id }) => id === REPEATS_BUG)
  const version = versions.find((each) => {
    const release = exactRelease(each)
    return bug !== undefined && release !== null && affects(bug, release) === true
  })
  const cause =
    version === undefined ? '' : ` In ${version}, the known bug ${REPEATS_BUG} can cause that in any rolling restart.`
  return ` The log of server ${ids.join(', ')} has transactions twice.${cause}`
}
