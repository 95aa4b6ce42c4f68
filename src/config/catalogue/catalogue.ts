import { NameIndex } from '../../base/kernel/did-you-mean.ts'
import { CATALOGUE_DATA } from './catalogue-data.ts'
import type { Knob } from './knob.ts'
import { OWN_CATALOGUE_DATA } from './own-catalogue-data.ts'

const PROPERTY_PREFIX = 'zookeeper.'
/** `server.3` is an instance of `server.N`. Apache reads every suffix of the last two: `authProvider.sasl`. */
const NUMBERED = /^(?:(server|group|weight)\.\d+|(authProvider|superUser)\..+)$/
/** A shorter last part of a key, such as `enabled`, means nothing without the rest. */
const BARE_LENGTH_MIN = 8
/** A last part that more keys share does not say which one is meant. */
const BARE_SHARED_MAX = 3

/** Keys that people often use by mistake, and the correct ones. */
const COMMON_MISTAKES: ReadonlyMap<string, string> = new Map([
  ['admin.enable', 'admin.enableServer'],
  ['admin.enabled', 'admin.enableServer'],
  ['admin.port', 'admin.serverPort'],
  ['autopurge.interval', 'autopurge.purgeInterval'],
  ['bindAddress', 'clientPortAddress'],
  ['logDir', 'dataLogDir'],
  ['maxClientConnections', 'maxClientCnxns'],
  ['maxConnections', 'maxCnxns'],
  ['maxConnectionsPerClient', 'maxClientCnxns'],
  ['metricsProvider.port', 'metricsProvider.httpPort'],
  ['port', 'clientPort'],
  ['requireClientAuthScheme', 'sessionRequireClientSASLAuth'],
  ['servers', 'server.N'],
  ['sessionTimeout', 'maxSessionTimeout'],
  ['sslClientPort', 'secureClientPort'],
])

const byKey = new Map([...CATALOGUE_DATA, ...OWN_CATALOGUE_DATA].map((knob) => [knob.key, knob]))
const byAlias = new Map(
  CATALOGUE_DATA.flatMap((knob) => (knob.alias === undefined ? [] : [[knob.alias, knob] as const])),
)

/** Keys by what people write for them: the key itself, or its last parts without the prefix. */
const byWritten = new Map<string, string>([
  ...bareNames(byKey.keys()),
  ...[...byKey.keys()].map((key) => [key, key] as const),
])
const written = new NameIndex(byWritten.keys())

/** All settings of an Apache ZooKeeper server, in a fixed order. */
export function allKnobs(): readonly Knob[] {
  return CATALOGUE_DATA
}

/** The settings that only the built-in engine has (`zktune.*`), in a fixed order. */
export function ownKnobs(): readonly Knob[] {
  return OWN_CATALOGUE_DATA
}

/** @returns null for an unknown key; Apache accepts and ignores these */
export function findKnob(key: string): Knob | null {
  const exact = byKey.get(key)
  if (exact !== undefined) return exact
  const [, numbered, named] = NUMBERED.exec(key) ?? []
  const family = numbered ?? named
  return family === undefined ? null : (byKey.get(`${family}.N`) ?? byKey.get(family) ?? null)
}

/** The key that an unknown one probably means: without the prefix, by its heading in the guide, or by similar spelling. */
export function suggestKey(key: string): string | null {
  if (key.startsWith(PROPERTY_PREFIX)) {
    const bare = key.slice(PROPERTY_PREFIX.length)
    return findKnob(bare) === null ? suggestKey(bare) : bare
  }
  const [, family, number] = /^(server|group|weight)[._-]?(\d+)$/i.exec(key) ?? []
  if (family !== undefined) return `${family.toLowerCase()}.${number}`
  const known = keyOfHeading(key) ?? COMMON_MISTAKES.get(key)
  if (known !== undefined) return known
  const closest = written.closest(key)
  return closest === null ? null : (byWritten.get(closest) ?? null)
}

/** The key whose heading in the administrator's guide is `heading`, if the heading does not work as a key. */
export function keyOfHeading(heading: string): string | undefined {
  return byAlias.get(heading)?.key
}

/** `purgeInterval` for `autopurge.purgeInterval`. The shortest of several keys with the same last part counts. */
function* bareNames(keys: Iterable<string>): Iterable<readonly [bare: string, key: string]> {
  const found = new Map<string, string[]>()
  for (const key of keys) {
    for (let dot = key.indexOf('.'); dot !== -1; dot = key.indexOf('.', dot + 1)) {
      const bare = key.slice(dot + 1)
      if (bare.length >= BARE_LENGTH_MIN) found.set(bare, [...(found.get(bare) ?? []), key])
    }
  }
  for (const [bare, owners] of found) {
    const [shortest] = owners.sort((one, other) => one.length - other.length)
    if (shortest !== undefined && owners.length <= BARE_SHARED_MAX) yield [bare, shortest]
  }
}
