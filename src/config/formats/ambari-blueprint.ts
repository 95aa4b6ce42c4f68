/** The settings of ZooKeeper in a blueprint of Apache Ambari. A blueprint has only overrides of the defaults of its stack. */
import { propertyLine } from '../zoocfg/properties.ts'
import type { MadeLine, Variable } from './container.ts'
import type { YamlNode } from './yaml-node.ts'

export interface Blueprint {
  readonly lines: readonly MadeLine[]
  /** In MiB; null: not set. */
  readonly heap: Variable | null
}

/** @returns null for other documents */
export function readBlueprint(document: YamlNode): Blueprint | null {
  const groups = document.at('host_groups').items
  const configurations = [document, ...groups].flatMap((owner) => owner.at('configurations').items)
  const fieldsOf = (type: string): YamlNode['fields'] =>
    configurations.flatMap(
      (each) => (each.at(type, 'properties').isMap ? each.at(type, 'properties') : each.at(type)).fields,
    )
  const settings = new Map(
    fieldsOf('zoo.cfg').flatMap((field) => (field.value.text === null ? [] : [[field.name, field]])),
  )
  if (document.at('Blueprints').isAbsent && groups.length === 0 && settings.size === 0) return null
  const heap = fieldsOf('zookeeper-env').findLast(({ name }) => name === 'zk_server_heapsize')
  return {
    lines: [...settings.values()].map(({ name, key, value }) => ({
      text: propertyLine(name, value.text ?? ''),
      place: key.place,
    })),
    heap:
      heap === undefined
        ? null
        : { name: heap.name, value: (heap.value.text ?? '').replace(/m$/i, ''), place: heap.key.place },
  }
}
