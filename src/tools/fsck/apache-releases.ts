import {
  isBefore,
  lacksFix,
  parseRelease,
  releaseText,
  type Release,
  versionText,
} from '../../config/catalogue/release.ts'

/** How the releases differ when they read their data: the first release of each line that has the behaviour. */
const SINCE = {
  /** snapshot.trust.empty exists (ZOOKEEPER-3056), … */
  trustsEmpty: ['3.5.6'],
  /** … and the server then reads its log (ZOOKEEPER-3644). */
  replaysWithoutSnapshot: ['3.5.7'],
  /** jute.maxbuffer.extrasize; before, it is 1024. */
  hasExtraSize: ['3.5.7'],
  readsTemporaryEpoch: ['3.5.10', '3.6.3', '3.7.1'],
  /** Compressed snapshots, and as a side effect names such as `log.1.bak`. */
  readsSuffixes: ['3.6.0'],
  readsDigest: ['3.6.0'],
  readsClosePaths: ['3.6.0'],
  /** The sum of jute.maxbuffer and its extra size does not overflow. */
  capsLimit: ['3.8.5', '3.9.3'],
  readsLastZxid: ['3.9.0'],
  /** ZOOKEEPER-2332 */
  removesEmptyLog: ['3.9.3'],
  /** ZKDatabase.addCommittedProposal */
  refusesGap: ['3.9.4'],
} as const

/** @param release without a patch number: the newest one of its line */
export function does(release: Release, behaviour: keyof typeof SINCE): boolean {
  return lacksFix(release, SINCE[behaviour]) !== true
}

/** The first release of each series that reads its data in the same way, ascending. 3.5.5 is the first stable 3.5. */
const FIRSTS: readonly Release[] = [...new Set(['3.5.5', '3.7.0', '3.8.0', '3.10.0', ...Object.values(SINCE).flat()])]
  .flatMap((text) => parseRelease(text) ?? [])
  .sort((one, other) => one.minor - other.minor || (one.patch ?? 0) - (other.patch ?? 0))

/**
 * Groups the releases that may be meant by their result.
 *
 * @param given null: all releases; without a patch number: those of its line
 * @returns neighbouring releases with the same result, such as `3.5 to 3.9.2`, and the last series among them
 */
export function seriesBy<T>(
  given: Release | null,
  resultOf: (release: Release) => T,
): readonly { readonly releases: string; readonly release: Release; readonly result: T }[] {
  if (given?.patch !== undefined) return []
  const firsts = FIRSTS.filter(({ minor }) => given === null || minor === given.minor)
  const results = firsts.map(resultOf)
  let from = 0
  return firsts.flatMap((release, index) => {
    const result = results[index] as T
    if (index + 1 < firsts.length && results[index + 1] === result) return []
    const releases = rangeText(firsts[from] ?? release, FIRSTS[FIRSTS.indexOf(release) + 1], release)
    from = index + 1
    return [{ releases, release, result }]
  })
}

/** @param next the first release after the range */
function rangeText(first: Release, next: Release | undefined, last: Release): string {
  const isLineStart = FIRSTS.find(({ minor }) => minor === first.minor) === first
  const start = isLineStart ? releaseText(first) : versionText(first)
  if (next === undefined) return `${start} and later`
  if (isBefore(last, next)) {
    if (first.minor !== last.minor) return `${start} to ${releaseText(last)}`
    return isLineStart ? start : `${start} and later ${releaseText(last)} releases`
  }
  const end = versionText({ ...next, patch: (next.patch ?? 1) - 1 })
  if (end === versionText(first)) return end
  return `${first.minor === last.minor ? versionText(first) : start} to ${end}`
}
