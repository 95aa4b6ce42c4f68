import { parseAllDocuments, type Document } from 'yaml'

export function isStatefulSet(document: Document, name: string): boolean {
  return document.get('kind') === 'StatefulSet' && document.getIn(['metadata', 'name']) === name
}

/**
 * A manifest that restarts, adds and removes no pod when it is applied.
 *
 * @param replicaCount null: as written
 * @param isRendered leaves out the Secrets, for which a chart makes new passwords in each rendering, and other programs
 * @returns null if the StatefulSet is no document of its own
 */
export function stageManifest(
  text: string,
  name: string,
  replicaCount: number | null,
  isRendered: boolean,
): string | null {
  const documents = [...parseAllDocuments(text, { version: '1.1' })]
  const set = documents.find((document) => isStatefulSet(document, name))
  if (set === undefined || set.errors.length > 0) return null
  if (replicaCount !== null) set.setIn(['spec', 'replicas'], replicaCount)
  // Kubernetes refuses OnDelete beside the rollingUpdate that it has filled in.
  set.setIn(['spec', 'updateStrategy'], set.createNode({ type: 'OnDelete', rollingUpdate: null }))
  const own = set.toString({ lineWidth: 0 })
  const isPart = (document: Document): boolean =>
    ['ConfigMap', 'Service', 'NetworkPolicy'].includes(String(document.get('kind'))) &&
    own.includes(String(document.getIn(['metadata', 'name'])))
  return documents
    .filter((document) => document === set || !isRendered || isPart(document))
    .map((document) => (document === set ? own : text.slice(document.range[0], document.range[2])))
    .map((part) => `${/^---/m.test(part) ? '' : '---\n'}${part}${part.endsWith('\n') ? '' : '\n'}`)
    .join('')
}
