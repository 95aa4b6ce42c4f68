/** Reads all that Kubernetes knows about an ensemble. A part that fails is a gap, and costs no other part. */
import { Secret } from '../../base/kernel/secret.ts'
import { kubernetesYaml } from '../../base/text/kubernetes-yaml.ts'
import { withSource } from '../../config/formats/cluster-address.ts'
import { withoutServerFields } from '../../config/formats/stage-manifest.ts'
import { whyNotRunning, type PodEnsemble, type ServerPod } from './find-ensemble.ts'
import { getObjects, runKubectl, type Kubectl } from './kubectl.ts'
import { ofKind, selects, type ClusterObject } from './objects.ts'
import { readInside, type PodInside, type PodParts } from './pod-inside.ts'
import { configMapsOf } from './server-container.ts'

export const LOG_LINES_MAX = 20_000
const LOG_BYTES_MAX = 16 * 2 ** 20
const LISTED_KINDS = 'services,events,persistentvolumeclaims,poddisruptionbudgets.policy'

export interface Gap {
  readonly part: 'objects' | 'zones' | 'log' | 'previous log' | 'inside' | 'settings' | 'answers'
  /** Null: the part belongs to no single pod. */
  readonly pod: string | null
  /** A clause. */
  readonly why: string
  /** A sentence, in place of the usual one for this part. */
  readonly fix?: string
}

export interface ReadPod extends ServerPod {
  readonly log: string
  readonly previousLog: string
  readonly inside: PodInside | null
}

export interface ClusterReading extends Pick<PodEnsemble, 'address' | 'sets'> {
  readonly pods: readonly ReadPod[]
  /** The nodes of the pods; the Services, events, claims and disruption budgets of the namespace. */
  readonly objects: readonly ClusterObject[]
  /** The StatefulSets with their ConfigMaps and Services, for `kubectl apply`. */
  readonly manifest: Secret | null
  readonly gaps: readonly Gap[]
}

export async function readObjects({
  kubectl,
  address,
  sets,
  setFailure,
  isSubchart,
  pods,
}: PodEnsemble): Promise<Omit<ClusterReading, 'pods'>> {
  const gaps: Gap[] = setFailure === null ? [] : [{ part: 'objects', pod: null, why: setFailure }]
  const get = async (part: Gap['part'], words: readonly string[]): Promise<readonly ClusterObject[]> => {
    if (words.length === 0) return []
    const { objects, failure } = await getObjects(kubectl, [...new Set(words), '--ignore-not-found'])
    if (failure !== null) gaps.push({ part, pod: null, why: failure })
    return objects
  }
  const [listed, maps, nodes] = await Promise.all([
    get('objects', [LISTED_KINDS]),
    get(
      'objects',
      sets.flatMap(({ spec }) => configMapsOf(spec.template.spec)).map((name) => `configmap/${name}`),
    ),
    get(
      'zones',
      pods.length === 1 ? [] : pods.flatMap(({ object }) => object?.spec.nodeName ?? []).map((name) => `node/${name}`),
    ),
  ])
  const services = ofKind(listed, 'Service').filter(
    ({ metadata, spec }) =>
      sets.some((set) => set.spec.serviceName === metadata.name) ||
      pods.some(({ object }) => object !== null && selects(spec.selector, object)),
  )
  const manifest =
    sets.length === 0
      ? null
      : new Secret(
          withSource(withoutServerFields(kubernetesYaml([...services, ...maps, ...sets])), address, isSubchart),
        )
  return { address, sets, objects: [...listed, ...nodes], manifest, gaps }
}

export async function readPods(
  { kubectl, pods }: PodEnsemble,
  parts: PodParts,
): Promise<Pick<ClusterReading, 'pods' | 'gaps'>> {
  const gaps: Gap[] = []
  return { pods: await Promise.all(pods.map((pod) => readPod(kubectl, pod, parts, gaps))), gaps }
}

async function readPod(kubectl: Kubectl, pod: ServerPod, parts: PodParts, gaps: Gap[]): Promise<ReadPod> {
  const { name, container, status } = pod
  const logOf = async (part: 'log' | 'previous log'): Promise<string> => {
    if (parts === 'settings') return ''
    const { output, failure } = await runKubectl(kubectl, [
      'logs',
      name,
      `--container=${container.name}`,
      `--previous=${part === 'previous log'}`,
      `--tail=${LOG_LINES_MAX}`,
      `--limit-bytes=${LOG_BYTES_MAX}`,
    ])
    const isCut = Buffer.byteLength(output) >= LOG_BYTES_MAX
    if (failure !== null || isCut) gaps.push({ part, pod: name, why: failure ?? 'it exceeds the size limit' })
    return output
  }
  const isRunning = whyNotRunning(pod) === null
  const [log, previousLog, inside] = await Promise.all([
    isRunning || status?.state?.terminated !== undefined ? logOf('log') : '',
    status?.lastState?.terminated === undefined ? '' : logOf('previous log'),
    isRunning ? readInside(kubectl, pod, parts) : null,
  ])
  if (typeof inside === 'string') gaps.push({ part: 'inside', pod: name, why: inside })
  else if (inside?.zooCfg === '')
    gaps.push({ part: 'settings', pod: name, why: 'no JVM in the container was started with a readable zoo.cfg' })
  return { ...pod, log, previousLog, inside: typeof inside === 'string' ? null : inside }
}
