/** The commands of `inspect --access` in a checklist. */
import { shellWord } from '../../../base/text/command-line.ts'
import { adminServerWarning } from '../../../advice/lint/security/admin-server.ts'
import { JAAS_KEY } from '../../../advice/lint/security/protection.ts'
import type { AccessCheck, StageServer } from '../../../advice/rollout/change-plan.ts'
import { idsOf } from '../../../advice/rollout/ensemble.ts'
import { fromFlags, hasOnlyLocalPlainPort } from './addresses.ts'
import { adminFlag } from './checks.ts'
import { folderName, labelOf, type StageContext, type Step } from './step.ts'
import { stageView } from '../../../advice/rollout/traits.ts'

/** @returns null if the check needs the files in a container, where zktune does not run */
export function accessStep(question: AccessCheck, running: readonly StageServer[], context: StageContext): Step | null {
  const { plan, stage } = context
  const inspect = `zktune inspect --access ${question}`
  const isInContainer = stage.servers.some(({ source }) => source.container !== undefined)
  switch (question) {
    case 'files':
      return isInContainer ? null : filesStep(inspect, context)
    case 'clients': {
      const local = stage.servers.some(hasOnlyLocalPlainPort) ? ' Those on a loopback address may stay.' : ''
      return {
        text: `Check that no client is left on the plain port.${local} The check cannot see a client that is not connected at the moment`,
        command: `${inspect} ${fromFlags([running], plan)}${adminFlag(running)}`,
      }
    }
    case 'znodes':
      return isInContainer
        ? null
        : {
            text: 'Check on one server that no znode is open. If you want the listed ones open, go on',
            command: `${inspect} --from "$INSTALLED_ZOO_CFG"`,
          }
    case 'stranger': {
      const warning = running[0] && adminServerWarning(stageView(running[0]))
      // Only the files tell the address of a plain port that is not in the server lines.
      const needsFiles = running.some(
        (each) => hasOnlyLocalPlainPort(each) && stageView(each).written('clientPortAddress'),
      )
      const files = needsFiles ? ` --from ${stageFile(context, String(running[0]?.id))}` : ''
      return {
        text: `Check that an unauthenticated client is refused${warning ? ` on the client ports. ${warning.slice(0, -1)}` : ''}`,
        command: `${inspect} ${fromFlags([running], plan, true)}${files}${adminFlag(running)}`,
      }
    }
  }
}

function stageFile({ folders }: StageContext, label: string): string {
  const [folder] = folders
  const hasFiles = folder?.kind === 'files' && folders.every(({ kind }) => kind === 'files')
  return hasFiles ? `${folderName(folder.name, label)}/${shellWord(folder.files[0].name)}` : '"$NEW_ZOO_CFG"'
}

/** The first stage names all stores, also those that only a later one requires. */
function filesStep(inspect: string, context: StageContext): Step {
  const { plan, stage } = context
  const ids = idsOf(stage.servers)
  const label = labelOf(ids)
  const [server] = stage.servers
  // The files lack the option if the user adds it by hand.
  const jaas =
    server && stageView(server).written(JAAS_KEY) === null && stage.edits.find(({ key }) => key === JAAS_KEY)?.value
  const home = plan.stages.some(({ keys }) => keys.includes('release')) ? 'ZOOKEEPER_HOME="$NEW_RELEASE" ' : ''
  const step = {
    text: `Check the stores and the JAAS file of server ${label}, on its machine and as its user`,
    command: `${home}${inspect} --from ${stageFile(context, label)}${jaas ? ` --from ${shellWord(jaas)}` : ''}`,
  }
  if (ids.length === 1) return step
  return {
    text: `Before the first stop, check each server${plan.hasKnownList ? `: ${ids.join(', ')}` : ''}.`,
    steps: [step],
  }
}
