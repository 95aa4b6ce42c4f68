/** `zktune diff zoo.cfg 3.8.0 3.9.4`. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { commandLine } from '../../base/text/command-line.ts'
import type { Release } from '../../config/catalogue/release.ts'
import { UserFiles } from '../../files/user-files.ts'
import { readWholeEnsemble } from '../../files/whole-ensemble.ts'
import { releaseDifferences, type ReleaseDifferences } from '../../advice/releases/release-diff.ts'
import { planErrorsOf } from '../../files/plan-errors.ts'
import { STDIN } from '../../files/profile-files.ts'
import { readOneServer } from '../../files/server-files.ts'
import { planChange } from '../../advice/rollout/plan-change.ts'
import { planSummary } from '../../advice/rollout/plan-summary.ts'
import { releaseCountText, releaseDiffDocument, releaseDiffRecords } from '../../report/config/release-document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { checkRelease, releaseNamed } from '../config/explain-release.ts'
import { releaseOf } from '../../library/plan/release-flag.ts'
import type { DiffFlags } from '../../library/call/options.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'
import { refuseOutput, savePlan } from './diff-plan.ts'
import { installedReleases } from '../../harness/ensemble/apache/find-zookeeper.ts'

const USAGE = 'Specify one file and two releases: zktune diff zoo.cfg 3.8.4 3.9.4'

export function namesRelease(operands: readonly string[]): boolean {
  return operands.some((word) => releaseNamed(word) !== null)
}

/** @param operands in any order. With one release, the first is that of `--zookeeper-version` or of the file's image. */
export function diffReleases(operands: readonly string[], flags: DiffFlags, shell: Shell): void {
  const named: Release[] = []
  const paths: string[] = []
  for (const word of operands) {
    const release = releaseNamed(word)
    if (release === null) paths.push(word)
    else named.push(checkRelease(release, word))
  }
  if (paths.length > 1) throw usageError('diff compares two files, or two releases for one file')
  const [path = null] = paths
  const files = new UserFiles()
  const file = path === null ? null : readOneServer(path, files)
  if (file?.note !== undefined) shell.progress.note(file.note)
  const flagged = flags.zookeeperVersion === undefined ? [] : [releaseOf(flags.zookeeperVersion)]
  const given = [...flagged, ...named]
  const [from, to, third] = given.length === 1 && file?.release !== undefined ? [file.release, ...given] : given
  if (third !== undefined) throw usageError('three releases are too many')
  if (from === undefined || to === undefined) throw usageError('the release that runs today is unknown')
  // The release of a container is in its file, so its plan needs the new file.
  if (path === null || file?.container !== undefined) refuseOutput(flags.output)
  else if (flags.output !== undefined) {
    const deployment = readWholeEnsemble(path, files)
    const plan = planChange(deployment, deployment, { releases: [from, to] })
    for (const error of planErrorsOf(plan, { before: deployment, after: deployment })) shell.progress.note(error)
    shell.progress.note(`${planSummary(plan)} Checklist: ${savePlan(plan, deployment, deployment, flags.output)}`)
  }
  const differences = releaseDifferences([from, to], file)
  if (flags.plain === true) shell.print(recordsText(releaseDiffRecords(differences)))
  else if (flags.quiet === true) shell.print(`${releaseCountText(differences)}\n`)
  else if (flags.json === true) shell.print(documentOf('diff', { files: paths, ...differences }))
  else
    shell.print(
      terminalText(releaseDiffDocument(differences, path, rehearsalOf(differences, path, shell)), shell.terminal),
    )
}

/** @returns nothing if zktune cannot run one of the releases */
function rehearsalOf({ releases }: ReleaseDifferences, path: string | null, { environment }: Shell): readonly string[] {
  const installed = installedReleases(environment).map(({ version }) => version)
  const [from, to] = releases
  if (from === to || releases.some((version) => /^3\.[0-4]\./.test(version))) return []
  return [
    ...releases
      .filter((version) => !installed.includes(version))
      .map((version) => commandLine('zktune install', [version])),
    commandLine('zktune verify', [], {
      '--engine': 'apache',
      '--config': path === STDIN ? null : path,
      '--zookeeper-version': from,
      '--change-to-version': to,
    }),
  ]
}

function usageError(what: string): ZktuneError {
  return new ZktuneError('UsageConflict', { where: 'zktune diff', what, mend: USAGE })
}
