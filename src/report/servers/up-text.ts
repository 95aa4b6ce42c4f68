import { shellWord } from '../../base/text/command-line.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import { reasonLines } from '../config/plan-text.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { plainTable } from '../document/terminal/table.ts'

/** A running server. */
interface ShownServer {
  readonly id: number
  /** Name of its host; absent: this machine. */
  readonly machine?: string
  readonly pid: number | null
  readonly role: string
  readonly clientPort: number
}

/** PEM files for TLS clients. */
export interface ClientFiles {
  readonly ca: string
  readonly cert: string | null
  readonly key: string | null
  readonly keyStore: string | null
}

export interface UpFacts {
  /** A connect string. */
  readonly hosts: string
  readonly bootMs: number
  /** Null: no TLS. */
  readonly tls: ClientFiles | null
  /** `digest`: clients should authenticate. */
  readonly auth: 'none' | 'digest' | 'sasl'
  /** Files with the SASL login; null: no SASL. */
  readonly sasl: { readonly jaas: string; readonly login: string } | null
  readonly servers: readonly ShownServer[]
  /** The data folder; null: data is deleted on exit. */
  readonly keptIn: string | null
  /** A power failure can lose acknowledged writes. */
  readonly isUnsafe: boolean
  /** The simulated network between servers, in words; null: none. */
  readonly links: string | null
  readonly notHonoured: readonly { readonly key: string; readonly reason: string }[]
}

/** `zktune up`, once all servers are ready. Ends with a newline. */
export function upText(facts: UpFacts, style: Style): string {
  const isOnHosts = facts.servers.some(({ machine }) => machine !== undefined)
  const table = plainTable(
    [
      { title: 'server', align: 'right' },
      ...(isOnHosts ? [{ title: 'host', align: 'left' } as const] : []),
      { title: 'role', align: 'left' },
      { title: 'pid', align: 'right' },
      { title: 'client port', align: 'right' },
    ],
    facts.servers.map(({ id, machine, role, pid, clientPort }) => [
      String(id),
      ...(isOnHosts ? [machine ?? ''] : []),
      role,
      String(pid ?? ''),
      String(clientPort),
    ]),
    style,
  )
  const first = facts.hosts.split(',')[0] ?? facts.hosts
  const ignored = reasonLines(facts.notHonoured, style)
  const lines = [
    strong(facts.hosts, style),
    `${counted(facts.servers.length, 'server')} ready, startup took ${grouped(facts.bootMs)} ms.`,
    ...(facts.links === null ? [] : [`Simulated network between servers: ${facts.links}.`]),
    '',
    table,
    '',
    ...tlsLines(first, facts),
    ...(facts.auth === 'digest' ? DIGEST_LINES : []),
    ...saslLines(first, facts),
    ...(facts.isUnsafe ? [warned('Warning: a power failure can lose acknowledged writes.', style)] : []),
    facts.keptIn === null
      ? `Data is deleted on exit${isOnHosts ? '' : '; --data DIR keeps it'}.`
      : `Data: ${facts.keptIn}`,
    ...(ignored.length === 0 ? [] : ['', ...ignored]),
    '',
    ...(facts.tls === null && facts.sasl === null
      ? [`Stop with Ctrl-C. Connect from another terminal: zkCli.sh -server ${first}`]
      : ['Stop with Ctrl-C. Connect from another terminal:', `${javaFlags(facts)} zkCli.sh -server ${first}`]),
  ]
  return `${lines.join('\n')}\n`
}

/** The servers do not require authentication: clients decide with ACLs who may use their znodes. */
const DIGEST_LINES: readonly string[] = [
  'Digest authentication, and a znode that only its creator can use, in zkCli.sh:',
  '  addauth digest USER:PASSWORD',
  '  create /mine data auth::cdrwa',
  '',
]

function tlsLines(first: string, { tls, sasl }: Pick<UpFacts, 'tls' | 'sasl'>): string[] {
  if (tls === null) return []
  const { ca, cert, key } = tls
  const own = cert === null ? [] : [`  certificate ${cert}`, `  key         ${key}`]
  const node = [`ca: '${ca}'`, ...(cert === null ? [] : [`cert: '${cert}', key: '${key}'`])]
  return [
    'TLS clients need these files, which are deleted on exit:',
    `  CA          ${ca}`,
    ...own,
    // Clients that must also log in have their line below.
    ...(sasl === null
      ? [
          `  kazoo       ${kazooText(first, tls)}`,
          `  zktune      await connect('${first}', { tls: { ${node.join(', ')} } })`,
        ]
      : []),
    '',
  ]
}

/** @param server its address */
export function kazooText(server: string, tls: ClientFiles): string {
  return `KazooClient('${server}'${kazooTls(tls)})`
}

function kazooTls({ ca, cert, key }: ClientFiles): string {
  const own = cert === null ? '' : `, certfile='${cert}', keyfile='${key}'`
  return `, use_ssl=True, ca='${ca}'${own}`
}

/** @param first the address of a server */
function saslLines(first: string, { tls, sasl }: Pick<UpFacts, 'tls' | 'sasl'>): string[] {
  if (sasl === null) return []
  const login = `dict(zip(('username', 'password'), open('${sasl.login}').read().strip().split(':')))`
  return [
    'Clients log in with SASL. These files contain the login and are deleted on exit:',
    `  JAAS        ${sasl.jaas}`,
    `  user:pass   ${sasl.login}`,
    `  kazoo       KazooClient('${first}'${tls === null ? '' : kazooTls(tls)}, sasl_options={'mechanism': 'DIGEST-MD5', **${login}})`,
    '',
  ]
}

/** For the shell scripts of ZooKeeper. */
export function javaFlags({ tls, sasl }: Pick<UpFacts, 'tls' | 'sasl'>): string {
  const flags = [
    // In its FIPS mode, the default since 3.9, Apache's client refuses DIGEST-MD5.
    ...(sasl === null ? [] : [`java.security.auth.login.config=${sasl.jaas}`, 'zookeeper.fips-mode=false']),
    ...(tls === null ? [] : tlsFlags(tls).map((flag) => `zookeeper.${flag}`)),
  ]
  return `CLIENT_JVMFLAGS=${shellWord(flags.map((flag) => `-D${flag}`).join(' '))}`
}

function tlsFlags(tls: ClientFiles): readonly string[] {
  return [
    'client.secure=true',
    'clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
    `ssl.trustStore.location=${tls.ca}`,
    ...(tls.keyStore === null ? [] : [`ssl.keyStore.location=${tls.keyStore}`]),
  ]
}
