/** Groups the pods of a namespace by their owners, and the owners by ensemble. */
import { ofKind, type ClusterObject, type ObjectOf, type PodSpec } from './objects.ts'
import { configMapsOf, hasServer, serverContainer } from './server-container.ts'

/** A StatefulSet, a Deployment, or another owner of pods. */
export interface Workload {
  readonly name: string
  readonly set: ObjectOf<'StatefulSet'> | null
  readonly spec: PodSpec
  readonly pods: readonly ObjectOf<'Pod'>[]
}

export function workloadsIn(objects: readonly ClusterObject[]): readonly Workload[] {
  const sets = ofKind(objects, 'StatefulSet')
  const all = ofKind(objects, 'Pod').filter((pod) => !isLeftOver(pod))
  return [...new Set([...sets.map(({ metadata }) => metadata.name), ...all.map(ownerNameOf)])].flatMap((name) => {
    const set = sets.find(({ metadata }) => metadata.name === name) ?? null
    const pods = all.filter((pod) => ownerNameOf(pod) === name)
    const spec = set?.spec.template.spec ?? pods[0]?.spec
    return spec === undefined ? [] : { name, set, spec, pods }
  })
}

/** One name for each ensemble. */
export function ensembleNames(all: readonly Workload[]): readonly string[] {
  const servers = all.filter(({ spec }) => hasServer(spec))
  return [...new Set(servers.map(({ name }) => ensembleNamed(name, servers)[0]?.name ?? name))]
}

/** @param name of one workload, or `zk` for `zk-1`, `zk-2` and `zk-3` */
export function ensembleNamed(name: string, all: readonly Workload[]): readonly Workload[] {
  const named = all.find((each) => each.name === name)
  if (named === undefined) return all.filter((each) => hasServer(each.spec) && isSingle(each) && stemOf(each) === name)
  return all.filter((each) => each === named || (hasServer(each.spec) && arePeers(named, each)))
}

/** Similar names alone can also be those of standalone servers. */
function arePeers(one: Workload, other: Workload): boolean {
  const share = (namesOf: (workload: Workload) => readonly (string | undefined)[]): boolean =>
    namesOf(one).some((name) => Boolean(name) && namesOf(other).includes(name))
  const areAlike = isSingle(one) && isSingle(other) && stemOf(one) === stemOf(other)
  return (
    (lists(one, other) && lists(other, one)) ||
    share(({ set }) => [set?.metadata.ownerReferences?.find(({ kind }) => kind === 'ZookeeperCluster')?.name]) ||
    (areAlike && (share(({ set }) => [set?.spec.serviceName]) || share(({ spec }) => configMapsOf(spec))))
  )
}

/** Whether a server line in the container names the other workload, or one of its pods. */
function lists({ spec }: Workload, { name }: Workload): boolean {
  const lines = JSON.stringify(serverContainer(spec) ?? {}).matchAll(/(?<![\w.-])([\w-]+)(?:\.[\w.-]+)?:\d+:\d+/g)
  return [...lines].some(([, host = '']) => host === name || host.replace(/-\d+$/, '') === name)
}

function isSingle({ set, pods }: Workload): boolean {
  return (set?.spec.replicas ?? pods.length) <= 1
}

function stemOf({ name }: Workload): string {
  return name.replace(/-?\d+$|-[a-z]$/, '')
}

/** A ReplicaSet keeps an evicted pod beside the one that replaces it. */
function isLeftOver({ metadata, status }: ObjectOf<'Pod'>): boolean {
  const kind = metadata.ownerReferences?.[0]?.kind
  return kind === 'Job' || (kind === 'ReplicaSet' && status?.phase === 'Failed')
}

/** A pod has no owner while a rollout replaces its StatefulSet. A ReplicaSet is named after its Deployment. */
function ownerNameOf({ metadata: { name, ownerReferences: [owner] = [] } }: ObjectOf<'Pod'>): string {
  if (owner === undefined) return name.replace(/-\d+$/, '')
  return owner.kind === 'ReplicaSet' ? owner.name.replace(/-[^-]+$/, '') : owner.name
}
