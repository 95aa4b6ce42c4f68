/** The facts about pods that a saved configuration lacks. A resumed search, or a command that names the copy, needs them too. */
import { dirname, join } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { Secret } from '../../base/kernel/secret.ts'
import type { DeployedServer, Deployment, SecretFile } from '../../config/deployment/deployment.ts'
import { HELM_RELEASE, isOperator, type ManagedPods } from '../../config/deployment/pod-owner.ts'
import { UserFiles } from '../../files/user-files.ts'
import { runningConfigurationsAt } from '../../files/server-files.ts'

const FILE = '.zktune-pods'

export interface PodFacts {
  readonly managed: ManagedPods
  /** Empty for a manifest, which has them. */
  readonly server: Pick<DeployedServer, 'container' | 'host'>
}

export function podFactsFile(folder: string, facts: PodFacts): SecretFile {
  return { file: `${folder}/${FILE}`, text: new Secret(`${JSON.stringify({ schemaVersion: 1, ...facts })}\n`) }
}

export function withPodFacts(deployment: Deployment, { managed, server }: PodFacts): Deployment {
  const { owner } = managed
  // Release 0.4.0 has saved these facts also beside the manifest of a Helm release, which needs none.
  if (owner?.kind === HELM_RELEASE && deployment.servers[0]?.container !== undefined) return deployment
  const facts = { ...server, ...(owner !== null && isOperator(owner) && { operator: owner }) }
  return { ...deployment, managed, servers: deployment.servers.map((each) => ({ ...each, ...facts })) }
}

/** @throws ZktuneError BadConfigValue */
export function withSavedPodFacts(deployment: Deployment): Deployment {
  const saved = new UserFiles().decoded(
    join(dirname(runningConfigurationsAt(deployment.name)[0] ?? deployment.name), FILE),
  )
  if (saved === null) return deployment
  try {
    return withPodFacts(deployment, JSON.parse(saved.text) as PodFacts)
  } catch {
    throw new ZktuneError('BadConfigValue', {
      where: saved.file,
      what: 'this file is damaged',
      mend: 'Read the cluster again with --from k8s://NAMESPACE/NAME, and name no file.',
    })
  }
}
