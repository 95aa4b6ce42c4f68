/** Recognises the formats in which ZooKeeper configurations are kept, by content first and then by file name. */

type ConfigurationFormat =
  /** `key=value`: zoo.cfg, Kafka's zookeeper.properties, Pulsar's zookeeper.conf. */
  | 'properties'
  /** Compose files and Kubernetes manifests, also as JSON. */
  | 'yaml'
  /** `NAME=value` for containers. */
  | 'variables'
  | 'xml'

const YAML_NAME = /\.(ya?ml|json)$/i
const ENV_NAME = /\.env$|(^|[\\/])\.env\b[^\\/]*$|\.env\.[\w-]+$/i
const XML_NAME = /\.xml$/i
const YAML_START = /^(services|apiVersion|kind)[ \t]*:(?:[ \t]|$)/m
const VARIABLE = /^[ \t]*(?:export[ \t]+)?ZOO_[A-Z0-9_]+[ \t]*=/m

export function formatOf(file: string, text: string): ConfigurationFormat {
  const content = text.replace(/^\ufeff|^\u00ef\u00bb\u00bf/, '').trimStart()
  if (content.startsWith('<') || XML_NAME.test(file)) return 'xml'
  if (YAML_NAME.test(file) || content.startsWith('{') || YAML_START.test(content)) return 'yaml'
  return ENV_NAME.test(file) || VARIABLE.test(content) ? 'variables' : 'properties'
}

/** Whether the name alone shows that a file describes containers or another program's configuration. */
export function isOtherFormat(file: string): boolean {
  return [YAML_NAME, ENV_NAME, XML_NAME].some((name) => name.test(file))
}

/**
 * Decodes a file as its byte order mark or XML declaration says; otherwise as UTF-8 if that is valid, and as Latin-1 if not.
 *
 * @param bytes decoded as latin1
 */
export function decodedText(bytes: string): string {
  const octets = Uint8Array.from(bytes, (character) => character.charCodeAt(0))
  const [first = 0, second = 0] = octets
  const declared = /^<\?xml[^>]*?encoding\s*=\s*["']([\w.-]+)["']/.exec(bytes)?.[1]
  const encoding =
    (first === 0xff && second === 0xfe) || (first !== 0 && second === 0 && octets.length > 1)
      ? 'utf-16le'
      : (first === 0xfe && second === 0xff) || (first === 0 && second !== 0)
        ? 'utf-16be'
        : declared === undefined || /^utf-?16/i.test(declared)
          ? 'utf-8'
          : declared
  for (const label of [encoding, 'latin1']) {
    try {
      return new TextDecoder(label, { fatal: true }).decode(octets)
    } catch {
      // Not in this encoding, or an encoding that is not known.
    }
  }
  return bytes
}
