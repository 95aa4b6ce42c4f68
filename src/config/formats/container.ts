/**
 * The zoo.cfg that the official container image generates from `ZOO_*` variables, if there is no zoo.cfg yet.
 *
 * Source: docker-entrypoint.sh and Dockerfile of 31z4/zookeeper-docker, 3.8.6 and 3.9.4 (the same in both).
 */
import { closestName } from '../../base/kernel/did-you-mean.ts'

/** A position in a file, from 1. */
export interface Place {
  readonly line: number
  readonly column: number
}

export interface Variable {
  readonly name: string
  readonly value: string
  readonly place: Place
}

/** A line of a zoo.cfg that is generated from another file, or that stands in it. */
export interface MadeLine {
  readonly text: string
  readonly place: Place
  /** Such as `ZOO_TICK_TIME`; null for a default of the program that writes the file; undefined for a line as written. */
  readonly variable?: string | null
}

interface ContainerFiles {
  readonly lines: readonly MadeLine[]
  /** The content of the myid file. */
  readonly myid: string
}

/** In the order of docker-entrypoint.sh. */
const KEYS: readonly (readonly [key: string, variable: string, imageDefault: string])[] = [
  ['dataDir', 'ZOO_DATA_DIR', '/data'],
  ['dataLogDir', 'ZOO_DATA_LOG_DIR', '/datalog'],
  ['tickTime', 'ZOO_TICK_TIME', '2000'],
  ['initLimit', 'ZOO_INIT_LIMIT', '5'],
  ['syncLimit', 'ZOO_SYNC_LIMIT', '2'],
  ['autopurge.snapRetainCount', 'ZOO_AUTOPURGE_SNAPRETAINCOUNT', '3'],
  ['autopurge.purgeInterval', 'ZOO_AUTOPURGE_PURGEINTERVAL', '0'],
  ['maxClientCnxns', 'ZOO_MAX_CLIENT_CNXNS', '60'],
  ['standaloneEnabled', 'ZOO_STANDALONE_ENABLED', 'true'],
  ['admin.enableServer', 'ZOO_ADMINSERVER_ENABLED', 'true'],
]
const WHITELIST = '4lw.commands.whitelist'
const SERVERS_DEFAULT = 'server.1=localhost:2888:3888;2181'
const ID_DEFAULT = '1'

/** Variables that the image or ZooKeeper's scripts read for other purposes. */
const OTHERS: readonly string[] = [
  ...['ZOO_MY_ID', 'ZOO_SERVERS', 'ZOO_4LW_COMMANDS_WHITELIST', 'ZOO_CFG_EXTRA', 'ZOO_CONF_DIR', 'ZOO_LOG_DIR'],
  ...['ZOO_LOG4J_PROP', 'ZOO_LOG_FILE', 'ZOO_DATADIR_AUTOCREATE_DISABLE'],
]
/** Variables of other images, which generate zoo.cfg differently. */
const OF_OTHER_IMAGES =
  /^(ZOOKEEPER_|ALLOW_ANONYMOUS_LOGIN$|ZOO_(PORT_NUMBER|SERVER_ID|ENABLE_AUTH|HEAP_SIZE|PRE_ALLOC_SIZE)$)/

/** @param origin the position for lines that come from defaults of the image */
export function containerFiles(variables: readonly Variable[], origin: Place): ContainerFiles {
  const byName = new Map(variables.map((variable) => [variable.name, variable]))
  const lines: MadeLine[] = []
  for (const [key, name, imageDefault] of KEYS) {
    const given = byName.get(name)
    lines.push(
      given === undefined
        ? { text: `${key}=${imageDefault}`, place: origin, variable: null }
        : { text: `${key}=${given.value}`, place: given.place, variable: name },
    )
  }
  // The shell splits the value at whitespace; an empty value means "not set".
  const addWords = (name: string, otherwise: string | null): void => {
    const given = byName.get(name)
    const words = (given?.value ?? '').split(/\s+/).filter((word) => word !== '')
    if (given !== undefined && words.length > 0) {
      for (const word of words) lines.push({ text: word, place: given.place, variable: name })
    } else if (otherwise !== null) {
      lines.push({ text: otherwise, place: origin, variable: null })
    }
  }
  addWords('ZOO_SERVERS', SERVERS_DEFAULT)
  const whitelist = byName.get('ZOO_4LW_COMMANDS_WHITELIST')
  if (whitelist !== undefined && whitelist.value !== '') {
    lines.push({ text: `${WHITELIST}=${whitelist.value}`, place: whitelist.place, variable: whitelist.name })
  }
  addWords('ZOO_CFG_EXTRA', null)
  return { lines, myid: `${byName.get('ZOO_MY_ID')?.value || ID_DEFAULT}\n` }
}

/** The variable that sets a key of zoo.cfg. */
export function variableFor(key: string): string {
  if (key === WHITELIST) return 'ZOO_4LW_COMMANDS_WHITELIST'
  if (key.startsWith('server.')) return 'ZOO_SERVERS'
  return KEYS.find(([each]) => each === key)?.[1] ?? 'ZOO_CFG_EXTRA'
}

/** Whether the image makes lines of zoo.cfg or the myid file from the variable. */
export function isSettingVariable(name: string): boolean {
  const others = ['ZOO_MY_ID', 'ZOO_SERVERS', 'ZOO_4LW_COMMANDS_WHITELIST', 'ZOO_CFG_EXTRA']
  return others.includes(name) || KEYS.some(([, variable]) => variable === name)
}

/** Whether the variables belong to another image. */
export function isOfAnotherImage(names: readonly string[]): boolean {
  return names.some((name) => OF_OTHER_IMAGES.test(name))
}

/** @returns undefined unless it is a `ZOO_*` variable that the image does not read */
export function unknownVariable(name: string): { readonly meant: string | null } | undefined {
  const known = [...KEYS.map(([, variable]) => variable), ...OTHERS]
  if (!name.startsWith('ZOO_') || known.includes(name)) return undefined
  return { meant: closestName(name, known) }
}
