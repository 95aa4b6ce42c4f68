import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'
import type { ClientFiles } from './up-text.ts'
import { javaFlags, kazooText } from './up-text.ts'

interface CertsFacts {
  readonly folder: string
  /** ISO 8601. */
  readonly validUntil: string
  readonly servers: readonly {
    readonly host: string
    readonly keyStore: string
    /** For zoo.cfg. */
    readonly settings: Readonly<Record<string, string>>
  }[]
  readonly client: ClientFiles
  readonly port: string
}

/** `zktune certs`. Ends with a newline. */
export function certsText({ folder, validUntil, servers, client, port }: CertsFacts, style: Style): string {
  const [first] = servers
  if (first === undefined) throw new TypeError('there is at least one server')
  const address = `${first.host.includes(':') ? `[${first.host}]` : first.host}:${port}`
  const lines = [
    `Keys and certificates for development in ${strong(folder, style)}, valid until ${validUntil.slice(0, 10)}.`,
    '',
    `Add to the zoo.cfg of ${first.host}, and delete clientPort:`,
    ...Object.entries(first.settings).map(([key, value]) => `  ${key}=${value}`),
    ...(servers.length === 1 ? [] : ['', 'The other servers have their own key store:']),
    ...servers.slice(1).map(({ host, keyStore }) => `  ${host}  ${keyStore}`),
    '',
    'Connect with kazoo:',
    `  ${kazooText(address, client)}`,
    'Connect with zkCli.sh:',
    `  ${javaFlags({ tls: client, sasl: null })} zkCli.sh -server ${address}`,
  ]
  return `${lines.join('\n')}\n`
}
