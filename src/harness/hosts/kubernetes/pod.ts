import { metadata } from './metadata.ts'
import type { PackageSource } from './package-source.ts'
import { placement } from './placement.ts'
import type { PodName } from './pod-names.ts'
import type { PodPlan, PodSize, Storage } from './pod-plan.ts'
import { apacheVariables, installSteps, nodeImage, softwareMounts, softwareVolumes } from './software.ts'

/** Folders of a server, each with a volume of its own. */
export const DATA_DIR = '/data'
export const LOG_DIR = '/log'

const CONTAINER = 'zktune'
/** User and group `node` of the official Node image, and `zookeeper` of the official ZooKeeper image. */
const IMAGE_USER = 1000
/**
 * As process 1, the shell collects processes whose parent has ended, and ends at once when the pod is deleted. A plain
 * `sleep` does neither. With `shareProcessNamespace`, `kubectl exec` hangs when the pod is deleted.
 */
const IDLE = 'trap exit TERM; sleep infinity & wait'

const ANNOTATIONS = {
  'kubectl.kubernetes.io/default-container': CONTAINER,
  // The proxy of a service mesh would be measured as well.
  'linkerd.io/inject': 'disabled',
  // Autoscalers must not remove the node during a measurement.
  'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
  'karpenter.sh/do-not-disrupt': 'true',
}
const MESH_LABEL = { 'sidecar.istio.io/inject': 'false' }

export function pod(plan: PodPlan, source: PackageSource, { host, pod: name, role }: PodName): object {
  const isServer = role === 'server'
  const rules = containerRules(isServer ? plan.serverSize : plan.loadSize)
  const steps = installSteps(plan, source, role).map((step) => ({ ...step, ...rules }))
  const variables = isServer ? apacheVariables(plan) : []
  const folders = isServer ? [folder('data', DATA_DIR), folder('log', LOG_DIR)] : []
  const { labels, ...named } = metadata(plan, name)
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...named, labels: { ...labels, role, ...MESH_LABEL }, annotations: ANNOTATIONS },
    spec: withoutEmptyLists({
      hostname: host,
      automountServiceAccountToken: false,
      // Variables such as ZKTUNE_PORT, made from the names of services, would set flags of zktune.
      enableServiceLinks: false,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: IMAGE_USER,
        runAsGroup: IMAGE_USER,
        fsGroup: IMAGE_USER,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      ...placement(plan, role),
      initContainers: steps,
      containers: [
        withoutEmptyLists({
          name: CONTAINER,
          image: nodeImage(plan, source),
          command: ['sh', '-c', IDLE],
          env: variables,
          ...rules,
          volumeMounts: [...softwareMounts(steps), ...folders],
        }),
      ],
      volumes: [
        ...softwareVolumes(plan, source, steps),
        ...(isServer ? [volume('data', plan.storage), volume('log', plan.storage)] : []),
      ],
    }),
  }
}

/** The API treats an empty list as an absent one. */
function withoutEmptyLists(fields: Readonly<Record<string, unknown>>): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !Array.isArray(value) || value.length > 0))
}

/** Equal requests and limits in all containers give the pod the quality of service "Guaranteed". */
function containerRules(size: PodSize): object {
  return {
    resources: { requests: size, limits: size },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  }
}

function folder(name: string, mountPath: string): object {
  return { name, mountPath }
}

/** A persistent volume is deleted with its pod. */
function volume(name: 'data' | 'log', storage: Storage | null): object {
  if (storage === null) return { name, emptyDir: {} }
  const storageClassName = name === 'data' ? storage.dataClass : storage.logClass
  const spec = {
    accessModes: ['ReadWriteOnce'],
    ...(storageClassName === null ? {} : { storageClassName }),
    resources: { requests: { storage: storage.size } },
  }
  return { name, ephemeral: { volumeClaimTemplate: { spec } } }
}
