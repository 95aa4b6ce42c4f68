/** The limits, volumes and settings of one pod, by the keys of a change. */
import { bytesOf } from '../../base/kernel/quantity.ts'
import { GIB, MIB } from '../../base/kernel/units.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { CORES_KEY, MEMORY_KEY } from '../../config/deployment/limit-edits.ts'
import { type ServerView, ownView } from '../../config/deployment/server-view.ts'
import type { PodValues } from '../../advice/explain/drift.ts'
import { coresOf } from '../../config/formats/kubernetes.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY } from '../../advice/sizing/provision.ts'
import { ofKind } from '../../harness/kubernetes/objects.ts'
import type { ClusterReading, ReadPod } from '../../harness/kubernetes/read-cluster.ts'
import { serverInside, serversInManifest } from './cluster-files.ts'

export function podValues(pod: ReadPod, cluster: ClusterReading): PodValues {
  const inside = serverInside(pod)
  const view = inside && ownView(inside)
  const files = inside ?? serversInManifest(cluster)[0] ?? null
  const { cpu = '', memory = '' } = pod.container.resources?.limits ?? {}
  const memoryBytes = bytesOf(memory, 'kubernetes')
  const startedAtMs = Date.parse(pod.status?.state?.running?.startedAt ?? '')
  const mountedAtMs = pod.inside?.mountedAtMs ?? null
  const mayBeNewer = mountedAtMs !== null && !(mountedAtMs <= startedAtMs)
  return {
    valueOf: (key) => {
      if (pod.object === null) return undefined
      if (key === CORES_KEY) return coresOf(cpu)?.toString() ?? null
      if (key === MEMORY_KEY) return memoryBytes === null ? null : String(Math.floor(memoryBytes / MIB))
      if (key === VOLUME_KEY) return claimedGiB(pod, cluster, files, 'dataDir')
      if (key === LOG_VOLUME_KEY) return claimedGiB(pod, cluster, files, 'dataLogDir')
      return view === null ? undefined : settingIn(view, key)
    },
    mayLackRestart: (key) => mayBeNewer && findKnob(key) !== null && view?.jvmSetting(key) === null,
  }
}

function settingIn(view: ServerView, key: string): string | null | undefined {
  const { heap, collector } = view.jvm ?? {}
  if (key === 'jvm.heapMiB') return heap?.kind === 'known' ? String(Math.round(heap.bytes / MIB)) : undefined
  if (key === 'jvm.collector') return collector?.kind === 'known' ? collector.name : undefined
  if (key === 'size' || key === 'observers')
    return view.voters.length > 1 ? String((key === 'size' ? view.voters : view.observers).length) : undefined
  const knob = findKnob(key)
  return knob === null || knob.isSecret === true || view.setting(key).kind === 'unknown' ? undefined : view.written(key)
}

/** The template of a claim keeps its size after an expansion, so only the claim itself tells. */
function claimedGiB(
  { name, object, container }: ReadPod,
  { objects }: ClusterReading,
  files: DeployedServer | null,
  key: 'dataDir' | 'dataLogDir',
): string | undefined {
  const folder = files && ownView(files).written(key)
  const [mount] = (container.volumeMounts ?? [])
    .filter(({ mountPath = '' }) => `${folder}/`.startsWith(mountPath.replace(/\/?$/, '/')))
    .sort((one, other) => (other.mountPath?.length ?? 0) - (one.mountPath?.length ?? 0))
  if (mount === undefined) return undefined
  const volume = object?.spec.volumes?.find((each) => each.name === mount.name)
  const claimName = volume === undefined ? `${mount.name}-${name}` : volume.persistentVolumeClaim?.claimName
  const claim = ofKind(objects, 'PersistentVolumeClaim').find(({ metadata }) => metadata.name === claimName)
  const bytes = bytesOf(claim?.status?.capacity?.storage ?? '', 'kubernetes')
  return bytes === null ? undefined : String(Number((bytes / GIB).toPrecision(4)))
}
