import type { Deployment } from '../../config/deployment/deployment.ts'
import { lint, RELEASE_DEFAULT } from '../../config/lint/lint.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import { releaseOfVersion } from '../../config/catalogue/release.ts'
import { counted } from '../../base/text/numbers.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import { code, strong, words, type Text } from '../document/text.ts'

/** Errors and warnings that remain in the recommended file. A search does not find them, because most do not change the speed. */
export function openFindings(
  { zookeeperVersion }: Pick<Recommendation, 'zookeeperVersion'>,
  { servers }: Deployment,
): readonly LintFinding[] {
  return lint(servers, releaseOfVersion(zookeeperVersion) ?? RELEASE_DEFAULT).filter(
    ({ severity }) => severity !== 'info',
  )
}

/** `Lint reports 1 error and 2 warnings in the recommended files.`; empty without findings. */
export function openFindingsText(findings: readonly LintFinding[]): string {
  const parts = (['error', 'warning'] as const).flatMap((severity) => {
    const count = findings.filter((finding) => finding.severity === severity).length
    return count === 0 ? [] : [counted(count, severity)]
  })
  return parts.length === 0 ? '' : `Lint reports ${parts.join(' and ')} in the recommended files.`
}

export function findingText({ severity, file, line: at, message, mend, rule }: LintFinding): Text {
  return words`${strong(severity)}, ${file.replace(/^.*[\\/]/, '')}:${String(at)}: ${message} (${code(rule)}). Fix: ${mend}`
}
