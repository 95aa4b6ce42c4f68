/** The installation of Apache ZooKeeper for a run: the one that is closest to the release of the user's servers. */
import { dirname } from 'node:path'
import { ZktuneError, type ErrorFacts } from '../../base/kernel/errors.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { exactRelease, parseRelease, releaseText, versionText, type Release } from '../../config/catalogue/release.ts'
import { installableVersion, OLDEST_INSTALLABLE, TESTED_RELEASES } from '../../config/catalogue/tested-releases.ts'
import { refuseUnlessCan, type EngineKind } from '../../plan/model/engine.ts'
import type { WantedRelease } from '../../plan/model/plan.ts'
import {
  installedRelease,
  installedReleases,
  type ZooKeeperInstallation,
} from '../../harness/ensemble/apache/find-zookeeper.ts'
import type { Environment } from '../../harness/ensemble/apache/release-cache.ts'
import type { AppliedSetting } from '../call/caller.ts'

interface ReleaseRequest {
  /** Null: nothing names the release of the user's servers. */
  readonly wanted: WantedRelease | null
  /** `--zookeeper-home` */
  readonly home: string | null
  readonly hasHosts: boolean
}

export interface ChosenRelease {
  /** The folder that the wanted release has selected; null: the usual installation. */
  readonly home: string | null
  /** Null: unknown. */
  readonly version: string | null
  /** Null: the run has the wanted release, or the user has chosen another. */
  readonly warning: ErrorFacts | null
}

const SUPPORTED = `${OLDEST_INSTALLABLE} to ${TESTED_RELEASES.at(-1) ?? ''}`

/** @throws ZktuneError NotSupported when a release that an argument names is not installed */
export function chooseRelease({ wanted, home, hasHosts }: ReleaseRequest, environment: Environment): ChosenRelease {
  const release = exactRelease(wanted?.version ?? null)
  if (hasHosts) return onHosts(wanted, home)
  const usual = installedRelease({ home, environment })?.version ?? null
  const asUsual = { home: null, version: usual, warning: null }
  if (wanted === null || release === null) return asUsual
  if (wanted.by === 'argument') return matches(usual, release) ? asUsual : required(wanted, release, environment)
  const warned = (chosen: ChosenRelease, mend: string): ChosenRelease =>
    matches(chosen.version, release) ? chosen : { ...chosen, warning: mismatch(wanted, chosen.version, mend) }
  if (home !== null)
    return wanted.by === 'flag' && usual !== null ? warned(asUsual, 'Remove --zookeeper-home.') : asUsual
  const installed = installedReleases(environment)
  const exact = installed.find(({ version }) => matches(version, release))
  if ((environment['ZOOKEEPER_HOME'] ?? '') !== '') {
    return warned(asUsual, `Unset ZOOKEEPER_HOME.${exact === undefined ? ` ${installFix(release)}` : ''}`)
  }
  const line = { major: release.major, minor: release.minor }
  const ofLine = matches(usual, line) ? undefined : installed.find(({ version }) => matches(version, line))
  const closest = exact ?? ofLine
  return warned(
    closest === undefined || (closest.layout === 'debian' && closest.version === usual) ? asUsual : selected(closest),
    installFix(release),
  )
}

/** @param text `3.9.7`, or a line such as `3.9` @throws ZktuneError BadConfigValue for a release that zktune does not run */
export function versionToInstall(text: string, where: string): string {
  const release = parseRelease(text.trim().replace(/^v/i, ''))
  const version = release === null ? null : installableVersion(release)
  if (version !== null) return version
  throw new ZktuneError('BadConfigValue', {
    where,
    what: `unsupported ZooKeeper release "${text}"`,
    mend: `Use one from ${SUPPORTED}, or a line such as 3.9.`,
  })
}

/**
 * For commands whose `--zookeeper-version` only selects an installation. A default in zktune.ini is meant for other runs.
 * @throws InvalidInput with another engine than Apache ZooKeeper
 */
export function checkReleaseFlag(
  text: string | undefined,
  engine: EngineKind,
  settings: readonly AppliedSetting[],
): void {
  const flag = '--zookeeper-version'
  if (text === undefined || settings.some((setting) => setting.flag === flag)) return
  const problems: Problem[] = []
  refuseUnlessCan(engine, 'java', flag, problems)
  throwProblems(problems)
}

/** A release without a patch number stands for its whole line. */
function matches(version: string | null, wanted: Release): boolean {
  const found = exactRelease(version)
  if (found === null || releaseText(found) !== releaseText(wanted)) return false
  return wanted.patch === undefined || wanted.patch === found.patch
}

/** `--zookeeper-home` and `$ZOOKEEPER_HOME` do not win here, because they cannot be two releases. */
function required(wanted: WantedRelease, release: Release, environment: Environment): ChosenRelease {
  const found = installedReleases(environment).find(({ version }) => matches(version, release))
  if (found === undefined) {
    const what = `Apache ZooKeeper ${wanted.version} is not installed`
    throw new ZktuneError('NotSupported', { where: wanted.where, what, mend: installFix(release) })
  }
  return selected(found)
}

function selected({ layout, home, version }: ZooKeeperInstallation): ChosenRelease {
  return { home: layout === 'debian' ? dirname(home) : home, version, warning: null }
}

/** Hosts do not see the cache of this machine. Only the name of an archive tells their release in advance. */
function onHosts(wanted: WantedRelease | null, home: string | null): ChosenRelease {
  const version = /(\d+\.\d+\.\d+)[^/]*\.(?:tar\.gz|tgz)$/i.exec(home ?? '')?.[1] ?? null
  const release = exactRelease(wanted?.version ?? null)
  if (wanted === null || release === null || matches(version, release)) return { home: null, version, warning: null }
  if (wanted.by === 'argument') {
    const what = 'with --hosts, all configurations run on the same release'
    throw new ZktuneError('UsageConflict', { where: wanted.where, what, mend: 'Compare the releases without --hosts.' })
  }
  if (home !== null && wanted.by !== 'flag') return { home: null, version, warning: null }
  const warning = {
    where: wanted.where,
    what: `it names Apache ZooKeeper ${wanted.version}, and the hosts run ${version ?? 'their own installation'}`,
    mend: `Use --zookeeper-home apache-zookeeper-${installableVersion(release) ?? 'VERSION'}-bin.tar.gz, which is copied to them.`,
  }
  return { home: null, version, warning }
}

function mismatch({ version, where }: WantedRelease, used: string | null, mend: string): ErrorFacts {
  const instead = used === null ? 'which was not found' : `but this run uses ${used}`
  return { where, what: `it names Apache ZooKeeper ${version}, ${instead}`, mend }
}

function installFix(release: Release): string {
  const version = installableVersion(release)
  if (version !== null) return `Run: zktune install ${version}`
  return `Take the results as a hint only: zktune runs the releases ${SUPPORTED}, and not ${versionText(release)}.`
}
