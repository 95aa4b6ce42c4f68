import { bytesOf } from '../../base/kernel/quantity.ts'

/** JVM options from `java.env`, `zookeeper-env.sh` or the command line. */
export interface JvmOptions {
  /** For findings. */
  readonly file: string
  /** `-D` options by name, with the prefix `zookeeper.`. */
  readonly properties: ReadonlyMap<string, string>
  /** Line number of each property, from 1. */
  readonly lines: ReadonlyMap<string, number>
  /** All options of the server's JVM that the user has set, in the order of its command line. */
  readonly options: readonly { readonly text: string; readonly file: string; readonly line: number }[]
  /** Null: the user has set none. */
  readonly heapMaxBytes: number | null
  /** Options that the Java runtime rejects. */
  readonly refused: readonly RefusedOption[]
}

interface RefusedOption {
  readonly option: string
  /** From 1. */
  readonly line: number
  /** The probable option; null: unknown. */
  readonly meant: string | null
}

const JMX_PORT = 'com.sun.management.jmxremote.port'
const JMX_AUTHENTICATE = 'com.sun.management.jmxremote.authenticate'

/**
 * Reads `-D` and `-Xmx` options, `ZK_SERVER_HEAP` (MiB) and `JMXPORT` (see `zkEnv.sh` and `zkServer.sh`) from `java.env` or `zookeeper-env.sh`. Quotes are
 * removed and comments are ignored. Values with a `$` are ignored, because the shell would expand them.
 */
export function readJvmOptions(file: string, text: string): JvmOptions {
  const properties = new Map<string, string>()
  const lines = new Map<string, number>()
  const refused: RefusedOption[] = []
  const options: JvmOptions['options'][number][] = []
  let heapMaxBytes: number | null = null
  for (const [index, line] of text.split(/\r\n|\n|\r/).entries()) {
    if (/^\s*#/.test(line)) continue
    const heap = /^\s*(?:export\s+)?ZK_SERVER_HEAP=["']?(\d+)["']?\s*$/.exec(line)?.[1]
    if (heap !== undefined) heapMaxBytes ??= Number(heap) * 1024 ** 2
    for (const [, name = '', quoted, bare] of line.matchAll(/-D([\w.-]+)(?:=(?:(["'])(?:.*?)\2|([^\s"']*)))?/g)) {
      const value =
        quoted === undefined ? (bare ?? '') : (new RegExp(`-D${name}=${quoted}(.*?)${quoted}`).exec(line)?.[1] ?? '')
      if (value.includes('$')) continue
      properties.set(name, value)
      lines.set(name, index + 1)
    }
    options.push(
      ...[...line.matchAll(/(?<![\w-])-(?:[XD]|javaagent:)[^\s"']+/g)].map(([text]) => ({
        text,
        file,
        line: index + 1,
      })),
    )
    refused.push(...refusedIn(line).map((each) => ({ ...each, line: index + 1 })))
    const jmx = /^\s*(?:export\s+)?(JMX(?:PORT|AUTH))=["']?(\w+)["']?\s*$/.exec(line)
    if (jmx !== null) {
      const name = jmx[1] === 'JMXPORT' ? JMX_PORT : JMX_AUTHENTICATE
      properties.set(name, jmx[2] ?? '')
      lines.set(name, index + 1)
    }
    const size = /(?<![\w-])-Xmx(\d+[kmgt]?)(?!\w)/i.exec(line)?.[1]
    if (size !== undefined) heapMaxBytes = bytesOf(size, 'java')
  }
  // zkServer.sh turns authentication off if only the port is set.
  if (/^\s*(?:export\s+)?JMXPORT=/m.test(text) && !properties.has(JMX_AUTHENTICATE)) {
    properties.set(JMX_AUTHENTICATE, 'false')
  }
  return { file, properties, lines, options, heapMaxBytes, refused }
}

/** Options for memory and `-XX:` in the wrong letter case, and sizes that Java cannot read. */
function refusedIn(line: string): readonly Omit<RefusedOption, 'line'>[] {
  return [...line.matchAll(/(?<![\w.-])-x(?:(m[nsx]|ss)(=?)([^\s"'$]*)|x:[^\s"']*)(?=["'\s]|$)/gi)].flatMap((match) => {
    const [option, name, separator = '', size = ''] = match
    if (name === undefined) return option.startsWith('-XX:') ? [] : [{ option, meant: `-XX:${option.slice(4)}` }]
    const [, digits, unit = ''] = /^(\d+)\s*([kmgt]?)(?:i?b)?$/i.exec(size) ?? []
    const meant = digits === undefined ? null : `-X${name.toLowerCase()}${digits}${unit.toLowerCase()}`
    const isRead =
      separator === '' && /^-X(m[nsx]|ss)\d+[kmgt]?$/i.test(option) && option.startsWith(`-X${name.toLowerCase()}`)
    return isRead ? [] : [{ option, meant }]
  })
}
