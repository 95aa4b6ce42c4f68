import { ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { cachedReleases, installedVersion } from '../../harness/ensemble/apache/find-zookeeper.ts'
import { APACHE_ARCHIVE, checksumIn, fromArchive } from '../../harness/ensemble/apache/install/from-archive.ts'
import { fromMaven } from '../../harness/ensemble/apache/install/from-maven.ts'
import { installRelease, type ReleaseSource } from '../../harness/ensemble/apache/install/install-release.ts'
import { versionToInstall } from '../../library/plan/chosen-release.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { InstallFlags } from '../../library/call/options.ts'
import type { Shell } from '../shell/shell.ts'

const DEFAULT_HINT =
  'To make Apache the default engine, add the line engine=apache at the top of zktune.ini, in your working directory or in ~/.config/zktune.'

/** Prints only the folder on stdout, so that a script can use it. Without a release, it lists the installed ones. */
export async function install(release: string | undefined, flags: InstallFlags, shell: Shell): Promise<ExitCode> {
  if (release === undefined) return list(flags, shell)
  const { environment, progress } = shell
  const problems: Problem[] = []
  const version = gather(problems, () => versionToInstall(release, 'zktune install'))
  const source = gather(problems, () => sourceOf(flags, shell))
  throwProblems(problems)
  if (version === null || source === null) throw new TypeError('there are no errors, so both exist')
  const { home, isNew } = await installRelease(version, source, environment)
  const unchecked =
    !isNew && flags.sha512 !== undefined ? ' To check --sha512, delete its folder and install it again.' : ''
  progress.note(`Apache ZooKeeper ${version} is ${isNew ? '' : 'already '}installed.${unchecked}`)
  const isDefault = installedVersion({ home: null, environment }) === version
  progress.note(DEFAULT_HINT)
  progress.note(`Next: zktune bench --engine apache${isDefault ? '' : ` --zookeeper-version ${version}`}`)
  shell.print(flags.json === true ? documentOf([{ version, home }]) : `${home}\n`)
  return EXIT.done
}

function list({ json, maven, mirror, sha512 }: InstallFlags, shell: Shell): ExitCode {
  if (maven === true || mirror !== undefined || sha512 !== undefined) {
    const mend = 'Specify one, such as: zktune install 3.9'
    throw new ZktuneError('UsageConflict', { where: 'zktune install', what: 'the release is missing', mend })
  }
  const releases = cachedReleases(shell.environment).map(({ version, home }) => ({ version: version ?? '', home }))
  if (releases.length === 0) shell.progress.note('No release is installed. To get one: zktune install 3.9')
  shell.print(json === true ? documentOf(releases) : releases.map((each) => `${each.version}\t${each.home}\n`).join(''))
  return EXIT.done
}

function documentOf(releases: readonly { readonly version: string; readonly home: string }[]): string {
  return `${JSON.stringify({ schemaVersion: 1, command: 'install', releases }, null, 2)}\n`
}

function sourceOf({ maven, mirror, sha512 }: InstallFlags, { environment, signal, progress }: Shell): ReleaseSource {
  const options = { environment, signal, onStep: (text: string) => progress.note(text) }
  if (maven !== true) {
    const checksum = sha512 === undefined ? null : checksumOf(sha512)
    return fromArchive({ ...options, mirror: mirrorOf(mirror ?? APACHE_ARCHIVE), sha512: checksum })
  }
  if (mirror === undefined && sha512 === undefined) return fromMaven(options)
  throw new ZktuneError('UsageConflict', {
    where: mirror === undefined ? '--sha512' : '--mirror',
    what: 'this flag is for the archive, and Maven has its own repositories and checksums',
    mend: 'Remove it, or remove --maven.',
  })
}

/** The error does not repeat the text, which may have a password. */
function mirrorOf(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return url
  throw new ZktuneError('BadConfigValue', {
    where: '--mirror',
    what: 'the address must begin with https:// or http://',
    mend: `Specify the folder with the releases, such as ${APACHE_ARCHIVE}. For a release on this machine, unpack it and use --zookeeper-home.`,
  })
}

function checksumOf(text: string): string {
  const checksum = checksumIn(text)
  if (checksum !== null) return checksum
  const mend = "Copy it from the file that ends in -bin.tar.gz.sha512 on Apache's download page."
  throw new ZktuneError('BadConfigValue', { where: '--sha512', what: 'a SHA-512 has 128 hexadecimal digits', mend })
}
