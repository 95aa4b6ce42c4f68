/** The labels that tell servers and ensembles apart. */
import { anyValue, type Matcher } from '../../../config/production/history-input.ts'
import type { Labels } from './series.ts'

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

/** A pod keeps its name at a restart, but not its address. */
export function serverName(labels: Labels): string {
  const valuesOf = (names: readonly string[]): readonly string[] => names.flatMap((name) => labels[name] ?? [])
  const asked = valuesOf(ASKED_LABELS).join(':')
  if (!LOCAL.test(asked)) return asked
  return `${valuesOf(POD_LABELS)[0] ?? valuesOf(TARGET_LABELS).join(' ')} ${asked}`.trim()
}

export function serverKey(labels: Labels): string {
  return [...ENSEMBLE_LABELS.flatMap((name) => labels[name] ?? []), serverName(labels)].join(' ') || 'server'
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
