import { addProblems } from '../../base/kernel/problems.ts'
import { AgentConnection } from '../../harness/hosts/agent-connection.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { CleanedHost } from '../shell/documents.ts'
import { readHosts } from '../../library/plan/plan-hosts.ts'
import type { Shell } from '../shell/shell.ts'

/**
 * Removes what crashed runs have left on the hosts of a file, also on those that no run uses at the moment.
 *
 * @returns the hosts that were reached, and the errors of the others
 */
export async function cleanHosts(
  file: string,
  isDryRun: boolean,
  { version, signal }: Pick<Shell, 'version' | 'signal'>,
): Promise<{ readonly cleaned: readonly CleanedHost[]; readonly problems: readonly Problem[] }> {
  const problems: Problem[] = []
  const cleaned = await Promise.all(
    readHosts(file).hosts.map(async ({ name, run, dataDir, logDir }) => {
      const folders = [dataDir, logDir].filter((folder) => folder !== null)
      try {
        const agent = await AgentConnection.open({ host: name, run }, { version, signal })
        try {
          const found = await agent.call(isDryRun ? 'findLeftovers' : 'removeLeftovers', folders)
          return [{ host: name, ...found }]
        } finally {
          await agent.close()
        }
      } catch (error) {
        addProblems(problems, error)
        return []
      }
    }),
  )
  return { cleaned: cleaned.flat(), problems }
}
