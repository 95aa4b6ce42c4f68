import type { Environment } from '../../library/call/caller.ts'

/** Whether this is a GitHub Actions job, which shows annotations beside the tested change. */
export function isOnGitHub(environment: Environment): boolean {
  return environment['GITHUB_ACTIONS'] === 'true'
}

/**
 * A command of GitHub's runner: `::error title=zktune::set.p99<20ms…`. It is one line; special characters are percent-encoded.
 *
 * Source: docs.github.com, "Workflow commands for GitHub Actions"; the escapes are those of actions/toolkit, command.ts.
 */
export function annotation(level: 'error' | 'warning' | 'notice', title: string, text: string): string {
  const escaped = (part: string): string => part.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
  return `::${level} title=${escaped(title).replaceAll(':', '%3A').replaceAll(',', '%2C')}::${escaped(text)}`
}
