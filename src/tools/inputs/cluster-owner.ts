/** Finds the operator or the Helm release that writes the objects of an ensemble. */
import type { PodOwner } from '../../config/deployment/pod-owner.ts'
import type { ServerPod } from '../../harness/kubernetes/find-ensemble.ts'

const OPERATORS = ['strimzi', 'pravega', 'stackable'] as const
const WORKLOADS = ['StatefulSet', 'ReplicaSet', 'ReplicationController', 'DaemonSet']

export function ownerOf({ set, object, container, name: podName }: ServerPod): PodOwner | null {
  const { ownerReferences: [owner] = [], annotations = {}, labels = {} } = (set ?? object)?.metadata ?? {}
  // An operator copies the labels of Helm from its resource, so it comes first.
  if (owner !== undefined && !WORKLOADS.includes(owner.kind)) {
    const kafka = labels['strimzi.io/cluster']
    if (kafka !== undefined) return { kind: 'Kafka resource', name: kafka, product: 'strimzi' }
    return {
      kind: owner.kind,
      name: owner.name,
      product: OPERATORS.find((each) => owner.apiVersion?.includes(`.${each}.`)) ?? null,
    }
  }
  const release = annotations['meta.helm.sh/release-name']
  if (release === undefined && ![labels['app.kubernetes.io/managed-by'], labels['heritage']].includes('Helm'))
    return null
  // With a mounted zoo.cfg, Bitnami's image ignores the values for its lines.
  const isBitnami =
    /^zookeeper-\d/.test(labels['helm.sh/chart'] ?? '') &&
    container.env?.some(({ name }) => name === 'BITNAMI_DEBUG') === true &&
    container.volumeMounts?.some(({ mountPath }) => mountPath?.endsWith('/zoo.cfg')) !== true
  return {
    kind: 'Helm release',
    name: release ?? labels['app.kubernetes.io/instance'] ?? labels['release'] ?? `of ${podName}`,
    product: isBitnami ? 'bitnami' : null,
  }
}
