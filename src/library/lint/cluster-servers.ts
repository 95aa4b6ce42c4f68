import { ZktuneError } from '../../base/kernel/errors.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ownerText } from '../../config/deployment/pod-owner.ts'
import type { UserFiles } from '../../files/user-files.ts'
import { clusterAddressText } from '../../config/formats/cluster-address.ts'
import { clusterFiles } from '../../tools/inputs/cluster-files.ts'
import { gapNotes } from '../../tools/inputs/cluster-notes.ts'
import type { Caller } from '../call/caller.ts'
import { configurationAt } from '../plan/cluster-source.ts'

/** The configuration at a `k8s://` address. @param files gets its texts @throws ZktuneError */
export async function clusterServers(
  input: string,
  files: UserFiles,
  caller: Caller,
): Promise<readonly DeployedServer[]> {
  const cluster = await configurationAt(input, caller)
  const { namespace, name } = cluster.address
  const { deployment, notes, managed } = clusterFiles(cluster, clusterAddressText({ namespace, name, context: null }))
  const gaps = gapNotes(cluster.gaps.filter(({ part }) => part !== 'zones'))
  for (const note of [...gaps, ...notes]) caller.progress.note(note)
  if (deployment === null)
    throw new ZktuneError('BadConfigValue', {
      where: input,
      what: 'there is no configuration to check',
      mend: 'Specify a copy of zoo.cfg.',
    })
  if (managed !== null) caller.progress.note(ownerText(managed))
  for (const [path, text] of deployment.texts?.reveal() ?? []) files.texts.set(path, text)
  return deployment.servers
}
