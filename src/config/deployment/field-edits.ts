/** Sets a field of a StatefulSet or of its Service, so that pods can start without a quorum. */
import { appended, lineOffset, nodesAt } from '../formats/yaml-edits.ts'
import { YamlNode } from '../formats/yaml-node.ts'
import type { DeployedServer } from './deployment.ts'
import { impossible, type Edit, type EditedFiles } from './variable-edits.ts'

export const POD_FIELDS = { podManagementPolicy: 'Parallel', publishNotReadyAddresses: true } as const

const NOT_HERE = impossible('zktune cannot change this field in the file')

/** @returns null if the field has its value */
export function nextFieldEdit({ container }: DeployedServer, name: string, files: EditedFiles): Edit | null {
  const set = container?.statefulSet
  if (container === undefined || set === undefined) return NOT_HERE
  const isOfSet = name === 'podManagementPolicy'
  if (!(isOfSet ? set.isOrdered : set.hidesUnreadyPods())) return null
  const { file } = container
  const text = files.textOf(file) ?? ''
  const owner = isOfSet
    ? nodesAt(text, container.place).find((node) => node.at('kind').text === 'StatefulSet')
    : serviceIn(text, set.service)
  if (owner === undefined) return NOT_HERE
  const value = isOfSet ? POD_FIELDS.podManagementPolicy : POD_FIELDS.publishNotReadyAddresses
  const { text: old, place } = owner.at('spec', name)
  if (old === null) {
    const edit = appended(owner, 'spec', { [name]: value })
    return edit === null ? NOT_HERE : { kind: 'text', file, ...edit }
  }
  const start = text.indexOf(old, lineOffset(text, place.line) + place.column - 1)
  return start === -1 ? NOT_HERE : { kind: 'text', file, start, end: start + old.length, text: String(value) }
}

function serviceIn(text: string, name: string): YamlNode | undefined {
  const documents = YamlNode.documents(text)
  return ('length' in documents ? documents : []).find(
    (node) => node.at('kind').text === 'Service' && node.at('metadata', 'name').text === name,
  )
}
