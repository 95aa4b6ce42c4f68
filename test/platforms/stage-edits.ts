/** Makes the edits of a stage in one zoo.cfg, from the sentences of the checklist alone. */
import { findEntry, readProperties, setProperty, withoutProperty } from '../../src/config/zoocfg/properties.ts'
import type { Section } from './checklist.ts'

interface EditedServer {
  readonly id: number
  readonly isObserver: boolean
}

/** @throws for a sentence that it does not understand */
export function withStageEdits(text: string, { edits }: Section, server: EditedServer): string {
  let edited = text
  for (const sentence of edits.split(/\. (?=Set |Delete )|\.$/).filter(Boolean)) {
    const [, verb, items = '', scope] = /^(Set|Delete) (.*?)(?: on (servers? [\d, ]+|the \w+))?$/.exec(sentence) ?? []
    if (verb === undefined) throw new Error(`not an edit: ${sentence}`)
    if (scope !== undefined && !isIn(scope, server)) continue
    // The options of the JVM are in another file.
    for (const item of items.split(/, | and /).filter((each) => !/^(-D|the heap )/.test(each))) {
      const properties = readProperties(edited)
      edited =
        verb === 'Set' ? setProperty(properties, ...assignment(item, text, server)) : withoutProperty(properties, item)
    }
  }
  return edited
}

export function valueIn(text: string, key: string): string | null {
  return findEntry(readProperties(text), key)?.value ?? null
}

function isIn(scope: string, { id, isObserver }: EditedServer): boolean {
  if (scope.startsWith('the')) return isObserver === (scope === 'the observers')
  return scope.match(/\d+/g)?.includes(String(id)) === true
}

/** @param text before the stage */
function assignment(item: string, text: string, { id }: EditedServer): readonly [key: string, value: string] {
  const [, key = '', words = ''] = /^([^= ]+)(?:=| to )(.*)$/.exec(item) ?? []
  if (item.startsWith(`${key}=`)) return [key, words]
  const [, other] = /^the present (\S+) of each server$/.exec(words) ?? []
  const [, ports] = /^its present host with (.*)$/.exec(words) ?? []
  const [, port] = /^a free port for each server \((\d+) /.exec(words) ?? []
  const [, folder] = /^a folder for each server \((\S+) /.exec(words) ?? []
  if (other !== undefined) return [key, valueIn(text, other) ?? '']
  if (ports !== undefined) return [key, `${valueIn(text, key)?.split(':')[0]}${ports}`]
  if (port !== undefined) return [key, String(Number(port) + 10 * id)]
  if (folder !== undefined) return [key, `${folder}-of-${id}`]
  throw new Error(`not a value: ${item}`)
}
