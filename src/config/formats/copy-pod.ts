/** The new claims of one pod of a StatefulSet, and a second pod through which they get their files. */
import { parseAllDocuments, stringify } from 'yaml'
import { isStatefulSet } from './stage-manifest.ts'

export const COPY_CONTAINER = 'copy'
/** The pod must fit on the node of the server, and a quota can require limits. */
const RESOURCES = { requests: { cpu: '10m', memory: '64Mi' }, limits: { cpu: '500m', memory: '256Mi' } }

interface CopyPod {
  readonly name: string
  readonly set: string
  readonly serverPod: string
  readonly serverContainer: string | null
  /** Those of the new volumes. */
  readonly mountPaths: readonly string[]
  /** A line for a shell. */
  readonly command: string
}

type Fields = Readonly<Record<string, unknown>>

interface Container extends Fields {
  readonly name?: string
  readonly volumeMounts?: readonly { name?: string; mountPath?: string; subPathExpr?: string }[]
}

interface StatefulSet {
  readonly metadata?: { namespace?: string }
  readonly spec?: {
    selector?: { matchLabels?: Fields }
    volumeClaimTemplates?: readonly { metadata?: { name?: string; labels?: Fields }; spec?: Fields }[]
    template?: { spec?: Fields & { containers?: readonly Container[] } }
  }
}

/** @param text the manifest of the stage; @returns null unless each mount is a fixed folder of a claim template */
export function copyPodManifest(text: string, wanted: CopyPod): string | null {
  const set = parseAllDocuments(text, { version: '1.1' }).find((each) => isStatefulSet(each, wanted.set))
  const { metadata: { namespace } = {}, spec } = (set?.toJS() ?? {}) as StatefulSet
  const pod = spec?.template?.spec ?? {}
  const server = pod.containers?.find(({ name }) => name === wanted.serverContainer) ?? {}
  const mounts = (server.volumeMounts ?? []).filter(({ mountPath = '' }) =>
    wanted.mountPaths.includes(mountPath.replace(/\/$/, '')),
  )
  const names = [...new Set(mounts.map(({ name }) => name))]
  const templates = (spec?.volumeClaimTemplates ?? []).filter(({ metadata }) => names.includes(metadata?.name))
  if (names.length === 0 || templates.length < names.length || mounts.some((each) => 'subPathExpr' in each)) return null

  const claimName = (volume = ''): string => `${volume}-${wanted.serverPod}`
  const claims = templates.map(({ metadata, spec: request }) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...metadata,
      name: claimName(metadata?.name),
      namespace,
      labels: { ...metadata?.labels, ...spec?.selector?.matchLabels },
    },
    spec: request,
  }))
  const container = {
    name: COPY_CONTAINER,
    ...picked(server, ['image', 'imagePullPolicy', 'securityContext']),
    command: ['sh', '-c', wanted.command],
    resources: RESOURCES,
    volumeMounts: mounts,
  }
  const copyPod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: wanted.name, namespace },
    spec: {
      ...picked(pod, ['securityContext', 'serviceAccountName', 'imagePullSecrets', 'tolerations']),
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      affinity: onNodeOf(wanted.serverPod),
      containers: [container],
      volumes: names.map((name) => ({ name, persistentVolumeClaim: { claimName: claimName(name) } })),
    },
  }
  return [...claims, copyPod].map((object) => stringify(object, { version: '1.1', lineWidth: 0 })).join('---\n')
}

/** A new volume can be bound to the node or the zone of its first pod. */
function onNodeOf(pod: string): Fields {
  const labelSelector = { matchLabels: { 'statefulset.kubernetes.io/pod-name': pod } }
  const term = { labelSelector, topologyKey: 'kubernetes.io/hostname' }
  return { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } }
}

function picked(fields: Fields, names: readonly string[]): Fields {
  return Object.fromEntries(names.map((name) => [name, fields[name]]))
}
