/** A rendered chart can be too large to parse whole, and most of it describes other programs. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { sizeText } from '../../base/text/numbers.ts'

const PARSED_CHARACTERS_MAX = 2 ** 20
/** Each tried edit parses the text again. */
const WHOLE_CHARACTERS_MAX = 2 ** 14
const OF_SERVER = /zookeeper|\bzoo[\w.-]{0,40}\.cfg|\bZOO_|zkServer|QuorumPeerMain/i
const KIND = /^kind:[ \t]*["']?(\w+)/m
const NAME = /(?<![\w/.-])name:[ \t]*["']?([\w.-]+)/g
const REFERENCED_KINDS = ['ConfigMap', 'Secret', 'PersistentVolumeClaim']
const SETTINGS_NAME = /^[ \t]+["']?(?:zoo[\w.-]{0,40}\.cfg|zookeeper\.(?:properties|conf))["']?:/im

/**
 * The text with blanks in place of the objects that have nothing to do with ZooKeeper. All positions stay as they are.
 *
 * @throws ZktuneError BadConfigValue if the rest is still too large
 */
export function relevantObjects(file: string, text: string): string {
  const objects = objectsIn(text)
  const size = objects.reduce((sum, { part, isRelevant }) => sum + (isRelevant ? part.length : 0), 0)
  if (size > PARSED_CHARACTERS_MAX) {
    throw new ZktuneError('BadConfigValue', {
      where: file,
      what: `the YAML documents that mention ZooKeeper have ${sizeText(size)}; the limit is ${sizeText(PARSED_CHARACTERS_MAX)}`,
      mend: 'Specify a file with only the ZooKeeper servers and their ConfigMaps and Secrets.',
    })
  }
  return objects
    .map(({ part, isRelevant }, index) => {
      if (isRelevant) return part
      const blanks = part.replaceAll(/[^\r\n]+/g, (line) => ' '.repeat(line.length))
      // Without the marker, the blanks would continue a block of text.
      return objects[index - 1]?.isRelevant === true ? `---${blanks.slice(3)}` : blanks
    })
    .join('')
}

/** A large text without those objects of these kinds that have nothing to do with ZooKeeper. */
export function withoutUnrelated(text: string, kinds: readonly string[]): string {
  return objectsIn(text)
    .flatMap(({ part, kind, isRelevant }) => (isRelevant || !kinds.includes(kind) ? part : []))
    .join('')
}

function objectsIn(
  text: string,
): readonly { readonly part: string; readonly kind: string; readonly isRelevant: boolean }[] {
  if (text.length <= WHOLE_CHARACTERS_MAX) return [{ part: text, kind: '', isRelevant: true }]
  const objects = text.split(/^(?=---)/m).map((part) => {
    const kind = KIND.exec(part)?.[1] ?? ''
    const isServer = REFERENCED_KINDS.includes(kind)
      ? SETTINGS_NAME.test(part)
      : kind !== 'CustomResourceDefinition' && OF_SERVER.test(part)
    return { part, kind, isServer }
  })
  const names = new Set(objects.flatMap(({ part, isServer }) => (isServer ? (part.match(/[\w.-]+/g) ?? []) : [])))
  const isNamed = (part: string): boolean => [...part.matchAll(NAME)].some(([, name = '']) => names.has(name))
  // A container can have all signs of ZooKeeper in its ConfigMap.
  const hasServer =
    text.length > PARSED_CHARACTERS_MAX || objects.some(({ part, isServer }) => isServer && part.includes('containers'))
  return objects.map(({ part, kind, isServer }) => ({
    part,
    kind,
    isRelevant: !hasServer || isServer || ([...REFERENCED_KINDS, 'Service'].includes(kind) && isNamed(part)),
  }))
}
