/** The keys of changes to a deployment that concern no setting, such as `volume:/datalog`. */

/**
 * `line`: only the line of zoo.cfg, not its setting. `duplicate`: its lines before the last one. `option`: a JVM property.
 * `encoding`: that of a file. `port`: a mapping of a Compose service. `words`: a text in a file. `field`: one of a manifest.
 */
const PARTS = ['volume', 'variable', 'option', 'line', 'duplicate', 'encoding', 'port', 'words', 'field'] as const

export interface DeploymentPart {
  readonly part: (typeof PARTS)[number]
  readonly name: string
}

/** The new value of a folder that gets a volume. */
export const PERSISTENT = 'persistent'

/** The new encoding of a file: without a byte order mark, and for a shell with LF line ends. */
export const PLAIN_TEXT = 'UTF-8'

export interface ServicePort {
  readonly service: string
  /** In the container. */
  readonly port: number
}

export function portKey({ service, port }: ServicePort): string {
  return partKey('port', `${service}/${port}`)
}

export function servicePortOf(key: string): ServicePort | null {
  const [, service, port] = /^port:(.*)\/(\d+)$/.exec(key) ?? []
  return service === undefined ? null : { service, port: Number(port) }
}

export interface FileWords {
  /** Without its folder. */
  readonly file: string
  /** No secret. */
  readonly words: string
}

export function wordsKey(file: string, words: string): string {
  return partKey('words', `${fileNameOf(file)}/${words}`)
}

export function fileWordsOf(key: string): FileWords | null {
  const [, file, words = ''] = /^words:([^/]*)\/(.*)$/.exec(key) ?? []
  return file === undefined ? null : { file, words }
}

export function encodingKey(file: string): string {
  return partKey('encoding', fileNameOf(file))
}

export function fileNameOf(path: string): string {
  return path.replace(/.*[/\\]/, '')
}

export function partKey(part: DeploymentPart['part'], name: string): string {
  return `${part}:${name}`
}

/** Null for the key of a setting or a size. */
export function partOf(key: string): DeploymentPart | null {
  const part = PARTS.find((each) => key.startsWith(`${each}:`))
  return part === undefined ? null : { part, name: key.slice(part.length + 1) }
}

/** `publish port 2181 of zk1`; null for the key of a setting or a size. */
export function partChangeText(key: string, to: string | null): string | null {
  const part = partOf(key)
  if (part === null) return null
  const port = servicePortOf(key)
  if (port !== null) return `publish port ${to} of ${port.service}`
  const { file, words } = fileWordsOf(key) ?? {}
  if (words !== undefined)
    return to === null ? `remove ${words} from ${file}` : `replace ${words} with ${to} in ${file}`
  if (part.part === 'field') return `set ${part.name} to ${to}`
  if (part.part === 'option' && to !== null) return `add -D${part.name}=${to}`
  if (part.part === 'encoding') return `save ${part.name} as plain ${to}`
  return part.part === 'volume' ? `a volume for ${part.name}` : `remove the ${part.part} ${part.name}`
}
