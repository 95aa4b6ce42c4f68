/** The client port in the settings of pods. */
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { whyNotRunning, type PodEnsemble } from '../../harness/kubernetes/find-ensemble.ts'
import { readInside } from '../../harness/kubernetes/pod-inside.ts'
import type { ClusterReading } from '../../harness/kubernetes/read-cluster.ts'
import { declaredClientPort } from '../../harness/kubernetes/server-container.ts'
import { serverInside, serversInManifest } from './cluster-files.ts'
import { ownView } from '../../config/deployment/server-view.ts'

/** It looks into a pod only if no object tells the port. @returns null if the settings have no single one */
export async function configuredPort(
  { kubectl, pods }: PodEnsemble,
  objects: Pick<ClusterReading, 'manifest'>,
  usesTls: boolean,
): Promise<number | null> {
  const written = portIn(serversInManifest(objects), usesTls)
  const pod = pods.find((each) => whyNotRunning(each) === null)
  if (written !== null || pod === undefined || declaredClientPort(pod.container, usesTls) !== null) return written
  const inside = await readInside(kubectl, pod, 'settings')
  const server = typeof inside === 'string' ? null : serverInside({ name: pod.name, inside })
  return server && portIn([server], usesTls)
}

/** The default of an image does not count, because a script can replace it. */
function portIn(servers: readonly DeployedServer[], usesTls: boolean): number | null {
  const ports = servers.map(ownView).flatMap((view) => {
    const isSecure = usesTls && !(view.isTrue('client.portUnification') && view.written('secureClientPort') === null)
    const setting = view.setting(isSecure ? 'secureClientPort' : 'clientPort')
    if (setting.kind === 'default')
      return view.members.servers.map((line) => line[isSecure ? 'secureClient' : 'client']?.port ?? 0)
    return setting.kind === 'known' && setting.source.kind !== 'start script' ? Number(setting.value) : 0
  })
  const [port = 0, ...others] = new Set(ports)
  return others.length === 0 && Number.isInteger(port) && port > 0 ? port : null
}
