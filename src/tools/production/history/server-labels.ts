/** The labels that tell servers and ensembles apart. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import { anyValue, type Matcher } from '../../../config/production/history-input.ts'
import { type Labels } from './series.ts'

export const ENSEMBLE_LABELS = [
  'job',
  'namespace',
  'kubernetes_namespace',
  'cluster',
  'zk_cluster',
  'ensemble',
  'env',
  'environment',
  'strimzi_io_cluster',
  'app_kubernetes_io_instance',
]
const POD_LABELS = ['pod', 'kubernetes_pod_name', 'pod_name', 'k8s_pod_name']
const TARGET_LABELS = ['instance', 'exported_instance', 'host', 'host_name']
/** One exporter can ask several servers. */
const ASKED_LABELS = ['zk_host', 'zk_instance', 'server', 'port']
export const SERVER_LABELS = [...POD_LABELS, ...ASKED_LABELS, ...TARGET_LABELS]
const LOCAL = /^(?:localhost|127\.|\[?::1\b|0\.0\.0\.0|:?\d*$)/
/** These tell servers apart if the usual labels are all the same, as behind a gateway. */
const MEMBER_LABELS = [
  'exported_pod',
  'exported_instance',
  'target',
  'myid',
  'server_id',
  'replicaId',
  'replicaid',
  'member',
  'hostname',
  'node',
]
/** Prometheus removes labels with two underscores, so no series has this one. */
const NAME_LABEL = '__server__'

/**
 * Only all servers together show which labels name one: `server="zookeeper"` can be on each.
 *
 * @param servers a series of each server
 * @returns a function that adds the name of its server to the labels of a series
 */
export function serverLabeller(servers: readonly Labels[]): (labels: Labels) => Labels {
  const differ = (valueOf: (labels: Labels) => string, within: (labels: Labels) => string): boolean =>
    groupsOf(servers, (labels) => [...valuesOf(labels, ENSEMBLE_LABELS), within(labels)].join()).some(
      (own) => new Set(own.map(valueOf).filter(Boolean)).size > 1,
    )
  const asksSeveral = differ(askedAddress, exporterName)
  const usualName = (labels: Labels): string => {
    const asked = askedAddress(labels)
    if (!asksSeveral) return exporterName(labels) || asked
    return LOCAL.test(asked) ? `${exporterName(labels)} ${asked}`.trim() : asked
  }
  const further = MEMBER_LABELS.filter((name) => differ((labels) => labels[name] ?? '', usualName))
  return (labels) => ({ ...labels, [NAME_LABEL]: [usualName(labels), ...valuesOf(labels, further)].join(' ').trim() })
}

export function podOf(labels: Labels): string | undefined {
  return valuesOf(labels, POD_LABELS)[0]
}

/** A pod keeps its name at a restart, but not its address. */
function exporterName(labels: Labels): string {
  return podOf(labels) ?? valuesOf(labels, TARGET_LABELS).join(' ')
}

/** A port with a name, such as `metrics`, is that of the exporter. */
function askedAddress(labels: Labels): string {
  const names = ASKED_LABELS.filter((name) => name !== 'port' || /^\d+$/.test(labels[name] ?? ''))
  return valuesOf(labels, names).join(':')
}

function valuesOf(labels: Labels, names: readonly string[]): readonly string[] {
  return names.flatMap((name) => labels[name] ?? [])
}

/** @param labels from `serverLabeller` */
export function serverName(labels: Labels): string {
  return labels[NAME_LABEL] ?? ''
}

export function serverKey(labels: Labels): string {
  return [...valuesOf(labels, ENSEMBLE_LABELS), serverName(labels)].join(' ') || 'server'
}

/** Selects all series of these servers, also those of their JVMs, which can lack the labels of the user's selector. */
export function serverMatchers(servers: readonly Labels[]): readonly Matcher[] {
  return [...ENSEMBLE_LABELS, ...SERVER_LABELS]
    .filter((label) => servers.some((labels) => label in labels))
    .map((label) => matcherFor(label, servers))
}

export function matcherFor(label: string, servers: readonly Labels[]): Matcher {
  return anyValue(
    label,
    servers.map((labels) => labels[label] ?? ''),
  )
}
