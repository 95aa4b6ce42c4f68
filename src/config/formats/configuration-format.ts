/** Recognises the formats in which ZooKeeper configurations are kept, by content first and then by file name. */
import { TEMPLATE_ENDING } from './template.ts'

type ConfigurationFormat =
  /** `key=value`: zoo.cfg, Kafka's zookeeper.properties, Pulsar's zookeeper.conf. */
  | 'properties'
  /** Compose files and Kubernetes manifests, also as JSON. */
  | 'yaml'
  /** `NAME=value` for containers. */
  | 'variables'
  | 'xml'
  /** A systemd unit, or a drop-in for one. */
  | 'unit'
  /** `java.env` and other files with the options of the JVM. */
  | 'shell'

const YAML_NAME = /\.(ya?ml|json)$/i
const ENV_NAME = /\.env$|(^|[\\/])\.env\b[^\\/]*$|\.env\.[\w-]+$/i
const XML_NAME = /\.xml$/i
const YAML_START = /^(services|apiVersion|kind)[ \t]*:(?:[ \t]|$)/m
const VARIABLE = /^[ \t]*(?:export[ \t]+)?ZOO(?:KEEPER)?_[A-Z0-9_]+[ \t]*=/m
const DOCUMENT_NAME = /\.(md|log)$/i
const UNIT_NAME = /\.service$/i
const UNIT = /^[ \t]*\[Service\][ \t]*\r?$/m
const SHELL_NAME =
  /(^|[\\/])(java\.env|zookeeper-env\.sh|environment|hbase-env(?:-zookeeper|-master)?\.sh|jvm\.config)$/i
const FLAGS = /^[ \t]*(?:export[ \t]+)?(?:(?:SERVER_)?JVMFLAGS|ZK_SERVER_HEAP)\+?=/m
const SETTING = /^[ \t]*(?:dataDir|clientPort|tickTime)[ \t]*=/m

export function formatOf(path: string, text: string): ConfigurationFormat {
  const file = path.replace(TEMPLATE_ENDING, '')
  const content = text.replace(/^\ufeff|^\u00ef\u00bb\u00bf/, '').trimStart()
  if (/^<(?![%#])/.test(content) || XML_NAME.test(file)) return 'xml'
  if (YAML_NAME.test(file) || /^\{(?![{%#])/.test(content) || YAML_START.test(content)) return 'yaml'
  if (UNIT_NAME.test(file) || (UNIT.test(content) && !SETTING.test(content))) return 'unit'
  if (SHELL_NAME.test(file) || (FLAGS.test(content) && /\.sh$/.test(file))) return 'shell'
  if (ENV_NAME.test(file) || (VARIABLE.test(content) && !DOCUMENT_NAME.test(file))) return 'variables'
  return FLAGS.test(content) && !SETTING.test(content) && !/\.cfg$/.test(file) && !DOCUMENT_NAME.test(file)
    ? 'shell'
    : 'properties'
}

/** Whether the name alone shows that a file describes containers or another program's configuration. */
export function isOtherFormat(file: string): boolean {
  return [YAML_NAME, ENV_NAME, XML_NAME, UNIT_NAME, SHELL_NAME, TEMPLATE_ENDING].some((name) => name.test(file))
}

/**
 * Decodes a file as its byte order mark or XML declaration says; otherwise as UTF-8 if that is valid, and as Latin-1 if not.
 *
 * @param bytes decoded as latin1
 */
export function decodedText(bytes: string): string {
  return decoded(bytes).text
}

/** A text in the encoding of a file, and with its byte order mark. Both `bytes` and the result are decoded as latin1. */
export function encodedLike(bytes: string, text: string): string {
  const { encoding } = decoded(bytes)
  const [mark = ''] = /^(?:\u00ef\u00bb\u00bf|\u00ff\u00fe|\u00fe\u00ff)/.exec(bytes) ?? []
  if (encoding === 'utf-8') return mark + latin1Of(new TextEncoder().encode(text))
  const units = text.split('').map((unit) => unit.charCodeAt(0))
  if (encoding.startsWith('utf-16')) {
    return (
      mark +
      latin1Of(units.flatMap((unit) => (encoding === 'utf-16le' ? [unit & 0xff, unit >> 8] : [unit >> 8, unit & 0xff])))
    )
  }
  // One byte for each character. The old text has every character that is not ASCII.
  const codes = new Map(
    decodedText(bytes)
      .split('')
      .map((unit, index) => [unit.charCodeAt(0), bytes.charCodeAt(index)]),
  )
  return latin1Of(units.map((unit) => (unit < 0x80 ? unit : (codes.get(unit) ?? unit))))
}

function latin1Of(octets: Iterable<number>): string {
  return Array.from(octets, (octet) => String.fromCharCode(octet)).join('')
}

function decoded(bytes: string): { readonly text: string; readonly encoding: string } {
  const octets = new Uint8Array(bytes.length)
  for (let at = 0; at < bytes.length; at++) octets[at] = bytes.charCodeAt(at)
  const [first = 0, second = 0] = octets
  const declared = /^<\?xml[^>]*?encoding\s*=\s*["']([\w.-]+)["']/.exec(bytes)?.[1]
  let encoding = declared === undefined || /^utf-?16/i.test(declared) ? 'utf-8' : declared
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0 && octets.length > 1)) encoding = 'utf-16le'
  else if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) encoding = 'utf-16be'
  for (const label of [encoding, 'latin1']) {
    try {
      const decoder = new TextDecoder(label, { fatal: true })
      return { text: decoder.decode(octets), encoding: decoder.encoding }
    } catch {
      // Not in this encoding, or an encoding that is not known.
    }
  }
  return { text: bytes, encoding: 'latin1' }
}
