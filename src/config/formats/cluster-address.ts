/** A value of `--from` that names an ensemble on Kubernetes: `k8s://NAMESPACE/NAME:PORT@CONTEXT`. */
import { ZktuneError } from '../../base/kernel/errors.ts'

export interface ClusterAddress {
  readonly namespace: string
  /** The StatefulSet, or another owner of pods. Null: the only ZooKeeper. */
  readonly name: string | null
  /** The client port. Absent: each pod tells it. */
  readonly port?: number
  /** Null: the current context of kubectl. */
  readonly context: string | null
}

/** The name of a context can have `/`, `:` and `@`. */
const ADDRESS = /^k8s:\/\/([a-z\d][a-z\d-]*)(?:\/([a-z\d][a-z\d.-]*)?)?(?::([1-9]\d{0,4}))?(?:@([^\p{Cc}]+))?$/u
/** The first line of a manifest that was read from a cluster. An annotation would be applied with the objects. */
const SOURCE_MARK = '# zktune-source: '
/** The second line, if the Helm release also has the pods of another chart. */
const SUBCHART_MARK = '# zktune-subchart'

export function isClusterAddress(input: string): boolean {
  return /^k8s:\//i.test(input)
}

/** @throws ZktuneError BadConfigValue */
export function parseClusterAddress(input: string): ClusterAddress {
  const [, namespace, name = null, port, context = null] = ADDRESS.exec(input) ?? []
  if (namespace !== undefined && Number(port ?? 0) < 2 ** 16)
    return { namespace, name, context, ...(port !== undefined && { port: Number(port) }) }
  throw new ZktuneError('BadConfigValue', {
    where: input,
    what: 'this is not the address of a StatefulSet',
    mend: 'Write k8s://NAMESPACE/NAME in lower case. Add :PORT for another client port, and @CONTEXT for another context of kubectl.',
  })
}

export function clusterAddressText({ namespace, name, port, context }: ClusterAddress): string {
  return `k8s://${namespace}${name === null ? '' : `/${name}`}${port === undefined ? '' : `:${port}`}${context === null ? '' : `@${context}`}`
}

export function withSource(manifest: string, source: ClusterAddress, isSubchart: boolean): string {
  return [SOURCE_MARK + clusterAddressText(source), ...(isSubchart ? [SUBCHART_MARK] : []), manifest].join('\n')
}

export function isOfSubchart(manifest: string): boolean {
  return manifest.split(/\r?\n/, 2)[1] === SUBCHART_MARK
}

/** @returns null for a manifest that the user has written */
export function sourceOf(manifest: string): ClusterAddress | null {
  const [input = ''] = manifest.startsWith(SOURCE_MARK) ? manifest.slice(SOURCE_MARK.length).split(/\r?\n/, 1) : []
  return ADDRESS.test(input) ? parseClusterAddress(input) : null
}
