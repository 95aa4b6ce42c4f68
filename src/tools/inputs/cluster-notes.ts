/** The facts from Kubernetes that no log or configuration has, as sentences. */
import { bytesOf } from '../../base/kernel/quantity.ts'
import { grouped, sizeText } from '../../base/text/numbers.ts'
import { ofKind, selects } from '../../harness/kubernetes/objects.ts'
import { LOG_LINES_MAX, type ClusterReading, type Gap, type ReadPod } from '../../harness/kubernetes/read-cluster.ts'
import { restartNotes } from './cluster-pods.ts'

const ZONE_LABEL = 'topology.kubernetes.io/zone'
const FREE_SHARE_MIN = 0.2
const PARTS: Readonly<Record<Gap['part'], { readonly name: string; readonly fix: string }>> = {
  objects: {
    name: 'some objects',
    fix: 'Use the Role in docs/reference/inputs.md#kubernetes, or specify a saved manifest.',
  },
  zones: { name: 'the zones', fix: 'Use a ClusterRole that may get nodes.' },
  log: { name: 'the log', fix: 'Check that kubectl logs works, or specify a saved log.' },
  'previous log': { name: 'the previous log', fix: 'Specify a copy from your log store.' },
  inside: {
    name: 'throttling, free space and the settings in use',
    fix: 'Allow pods/exec for an image with sh, or specify copies of cpu.stat and zoo.cfg.',
  },
  settings: { name: 'the settings in use', fix: 'If they differ from the manifest, name a copy of zoo.cfg.' },
  answers: {
    name: 'load, latency and role',
    fix: 'Check that kubectl port-forward works, or specify the saved output of mntr.',
  },
}

export function gapNotes(gaps: readonly Gap[]): readonly string[] {
  const texts = gaps.map(({ part, why, fix = PARTS[part].fix }) => {
    const pods = gaps.flatMap((each) => (each.part === part && each.why === why ? (each.pod ?? []) : []))
    return `Not read: ${PARTS[part].name}${pods.length === 0 ? '' : ` of ${pods.sort().join(', ')}`}. Reason: ${why}. Fix: ${fix}`
  })
  return [...new Set(texts)].sort()
}

export function clusterNotes(cluster: ClusterReading): readonly string[] {
  return [
    ...restartNotes(cluster),
    ...cluster.pods.flatMap(podNotes),
    ...(cluster.pods.length < 3 ? [] : [...placementNotes(cluster), ...budgetNotes(cluster)]),
    ...claimNotes(cluster),
  ]
}

function podNotes({ name, inside, log }: ReadPod): readonly string[] {
  const full = inside?.volumes.find(({ usedBytes, freeBytes }) => freeBytes < FREE_SHARE_MIN * (usedBytes + freeBytes))
  return [
    full !== undefined && `${name} has only ${sizeText(full.freeBytes)} free in ${full.path}.`,
    log.split('\n').length > LOG_LINES_MAX &&
      `Only the last ${grouped(LOG_LINES_MAX)} lines of the log of ${name} are read.`,
  ].filter((note) => note !== false)
}

function placementNotes({ pods, objects }: ClusterReading): readonly string[] {
  const nodes = pods.flatMap(({ object }) => object?.spec.nodeName ?? [])
  const zones = nodes.flatMap(
    (node) =>
      objects.find(({ kind, metadata }) => kind === 'Node' && metadata.name === node)?.metadata.labels?.[ZONE_LABEL] ??
      [],
  )
  const places = [...nodes.map((node) => `on the node ${node}`), ...zones.map((zone) => `in the zone ${zone}`)]
  const countAt = (place: string): number => places.filter((each) => each === place).length
  const crowded = places.find((place) => 2 * countAt(place) >= pods.length)
  return crowded === undefined
    ? []
    : [`${countAt(crowded)} of ${pods.length} pods are ${crowded}. Its failure leaves no majority of the pods.`]
}

function budgetNotes({ pods, objects }: ClusterReading): readonly string[] {
  return ofKind(objects, 'PodDisruptionBudget')
    .filter(({ spec }) => pods.some(({ object }) => object !== null && selects(spec.selector?.matchLabels, object)))
    .filter(({ status }) => 2 * (status?.desiredHealthy ?? Infinity) <= pods.length)
    .map(
      ({ metadata, status }) =>
        `The disruption budget ${metadata.name} keeps only ${status?.desiredHealthy} of ${pods.length} pods during a drain, which is not a majority.`,
    )
}

/** The template of a claim cannot change, so it keeps its size after an expansion. */
function claimNotes({ sets: [set], pods, objects }: ClusterReading): readonly string[] {
  return (set?.spec.volumeClaimTemplates ?? []).flatMap(({ metadata: { name }, spec }) => {
    const written = bytesOf(spec.resources?.requests?.storage ?? '', 'kubernetes')
    const sizes = ofKind(objects, 'PersistentVolumeClaim')
      .filter(({ metadata }) => pods.some((pod) => metadata.name === `${name}-${pod.name}`))
      .flatMap(({ status }) => bytesOf(status?.capacity?.storage ?? '', 'kubernetes') ?? [])
    if (written === null || sizes.length === 0 || Math.min(...sizes) === written) return []
    return `The smallest volume "${name}" has ${sizeText(Math.min(...sizes))}. Sizes refer to the ${sizeText(written)} of its template, unless recommend gets --volume.`
  })
}
