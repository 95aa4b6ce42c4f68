/** The JVM properties that are settings of ZooKeeper. */
import { findKnob } from './catalogue.ts'
import { KNOB_TEXTS } from './knob-texts.ts'

const PREFIX = 'zookeeper.'

const KEYS: ReadonlyMap<string, string> = new Map(
  Object.entries(KNOB_TEXTS).flatMap(([key, text]) => (text?.property === undefined ? [] : [[text.property, key]])),
)

/** @returns null for a setting that Apache reads only from zoo.cfg, and for an unknown key */
export function propertyOf(key: string): string | null {
  const family = findKnob(key)?.key
  const property = family === undefined ? undefined : KNOB_TEXTS[family]?.property
  if (property === undefined) return null
  return family === key ? property : `${PREFIX}${key}`
}

/** @returns null for a property that is no setting, such as `zookeeper.tickTime` */
export function keyOfProperty(property: string): string | null {
  const key = KEYS.get(property) ?? property.slice(PREFIX.length)
  return propertyOf(key) === property ? key : null
}
