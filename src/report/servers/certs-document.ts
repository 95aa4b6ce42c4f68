import { clientCommand, kazooText, type ClientFiles } from './up-document.ts'
import {
  commands,
  facts,
  group,
  indented,
  line,
  listing,
  titled,
  type Document,
  type Fact,
} from '../document/document.ts'
import { marked, strong } from '../document/text.ts'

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

/** `zktune certs`. */
export function certsDocument({ folder, validUntil, servers, client, port }: CertsFacts): Document {
  const [first] = servers
  if (first === undefined) throw new TypeError('there is at least one server')
  const address = `${first.host.includes(':') ? `[${first.host}]` : first.host}:${port}`
  const settings = Object.entries(first.settings).map(([key, value]) => `${key}=${value}`)
  const stores = servers.slice(1).map(({ host, keyStore }): Fact => [host, marked('command', keyStore)])
  return [
    line('Keys and certificates for development in ', strong(folder), `, valid until ${validUntil.slice(0, 10)}.`),
    titled(
      `Add to the zoo.cfg of ${first.host}, and delete clientPort:`,
      indented(2, listing(settings.join('\n'), 'properties')),
    ),
    titled(
      'The other servers have their own key store:',
      indented(2, facts(stores, 2 + Math.max(...servers.map(({ host }) => host.length)))),
    ),
    group(
      titled('Connect with kazoo:', indented(2, commands(kazooText(address, client)))),
      titled('Connect with zkCli.sh:', indented(2, commands(clientCommand(address, { tls: client, sasl: null })))),
    ),
  ]
}
