import { errorText } from '../../base/kernel/errors.ts'
import { securityPlan } from '../../config/lint/security/security-plan.ts'
import type { LintedFiles } from '../../report/config/lint-document.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import type { LintFlags } from '../call/options.ts'
import { configurationsAt, readServers } from '../../config/files/server-files.ts'
import { UserFiles } from '../../config/files/user-files.ts'
import { releaseNotices } from '../config/release-notices.ts'
import { reportedFindings } from '../config/lint-findings.ts'
import { fixFiles, refuseFixOf, type FixedFiles, type FixingCaller } from './fixed-files.ts'

interface Linted extends Pick<FixedFiles, 'unsaved'> {
  readonly findings: readonly LintFinding[]
  readonly files: LintedFiles
}

/** Checks all configurations at the paths. Files of one ensemble are also checked against each other. */
export function lint(paths: readonly string[], flags: LintFlags, caller: FixingCaller): Linted {
  refuseFixOf(paths, flags)
  const texts = new UserFiles()
  const servers = readServers([...new Set(paths.flatMap(configurationsAt))], texts)
  const notes = servers.flatMap(({ note, unread }) =>
    [note ?? [], unread === undefined ? [] : errorText(unread)].flat(),
  )
  for (const note of new Set(notes)) caller.progress.note(note)
  const { findings, ...gaps } = reportedFindings(servers, texts, flags, caller)
  const { corrected, unsaved } = fixFiles(servers, findings, flags, caller)
  const isSecurity = flags.security === true
  const files = {
    ...gaps,
    plan: isSecurity ? securityPlan(findings) : undefined,
    releases: releaseNotices(servers, flags.zookeeperVersion),
    fileCount: new Set(servers.map(({ file }) => file)).size,
    corrected,
    isSecurity,
  }
  return { findings, files, unsaved }
}
