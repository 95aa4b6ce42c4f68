import { ZktuneError } from '../../base/kernel/errors.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import {
  isBefore,
  KNOWN_RELEASES,
  parseRelease,
  releaseOfVersion,
  releaseText,
} from '../../config/catalogue/release.ts'
import type { Release } from '../../config/catalogue/release.ts'

interface TargetRelease {
  readonly release: Release
  /** As precise as it is known: `3.8` or `3.9.6`. */
  readonly version: string
}

/**
 * The release that will use the files of a search: `--zookeeper-version`, otherwise the one that the trials run on.
 *
 * @param text the value of --zookeeper-version
 * @param installed version of the Apache ZooKeeper for the trials; null for the built-in engine, or if it is unknown
 * @param file the starting file; null: there is none
 * @throws ZktuneError BadConfigValue for a release that is not known
 */
export function targetRelease(
  text: string | undefined,
  installed: string | null,
  file: Released | null = null,
): TargetRelease {
  const found = text === undefined ? releaseOfVersion(installed) : null
  if (found !== null && installed !== null) return { release: found, version: installed }
  const release = file === null ? releaseOf(text) : releaseFor(text, file)
  return { release, version: text ?? releaseText(release) }
}

interface Released {
  readonly file: string
  /** From the tag of a container image. */
  readonly release?: Release | null
}

/**
 * The release whose rules and defaults apply: `--zookeeper-version`, then the one in the tag of a container image.
 *
 * @throws ZktuneError BadConfigValue for an unknown release
 */
export function releaseFor(text: string | undefined, { file, release = null }: Released): Release {
  if (text !== undefined || release === null) return releaseOf(text)
  if (KNOWN_RELEASES.includes(releaseText(release))) return release
  const oldest = KNOWN_RELEASES[0] ?? ''
  const newest = KNOWN_RELEASES.at(-1) ?? ''
  // The reader has a note about a release that is older.
  if (isBefore(release, { major: 3, minor: 5 })) return releaseOf(oldest)
  throw new ZktuneError('BadConfigValue', {
    where: file,
    what: `the container image runs ZooKeeper ${releaseText(release)}, and zktune knows the releases ${oldest} to ${newest}`,
    mend: `Add --zookeeper-version ${newest} to use the rules of the closest one.`,
  })
}

/** @param text the value of --zookeeper-version; @throws ZktuneError BadConfigValue for an unknown release */
export function releaseOf(text: string | undefined): Release {
  if (text === undefined) return RELEASE_DEFAULT
  const release = parseRelease(text)
  if (release !== null && KNOWN_RELEASES.includes(releaseText(release))) return release
  throw new ZktuneError('BadConfigValue', {
    where: '--zookeeper-version',
    what: `unsupported ZooKeeper release "${text}"`,
    mend: `Use one of ${KNOWN_RELEASES.join(', ')}.`,
  })
}
