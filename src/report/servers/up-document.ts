import { commandLine, shellWord } from '../../base/text/command-line.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import type { RunningServer } from '../../harness/ensemble/ensemble.ts'
import type { EnsembleTls } from '../../harness/ensemble/run-certificates.ts'
import { ignoredSettings } from '../config/plan-document.ts'
import {
  commandAfter,
  commands,
  facts,
  group,
  indented,
  line,
  paragraph,
  right,
  table,
  titled,
  warnings,
  type Document,
} from '../document/document.ts'
import { marked, strong } from '../document/text.ts'

/** A running server. */
type ShownServer = Pick<RunningServer, 'id' | 'machine' | 'pid' | 'role' | 'clientPort'>

/** PEM files for TLS clients. */
export type ClientFiles = EnsembleTls['files']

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
  /** The hardware profile and what is emulated of it; absent or null: none. */
  readonly hardware?: string | null
  /** The state with which the servers start; absent or null: nothing. */
  readonly state?: string | null
  /** `user:password` of the superuser for a copy of the user's znodes; absent or null: the servers have no copy. */
  readonly digest?: string | null
  readonly notHonoured: readonly { readonly key: string; readonly reason: string }[]
}

/** `zktune up`, once all servers are ready. */
export function upDocument(up: UpFacts): Document {
  const isOnHosts = up.servers.some(({ machine }) => machine !== undefined)
  const first = up.hosts.split(',')[0] ?? up.hosts
  const stop = 'Stop with Ctrl-C. Connect from another terminal:'
  return [
    group(
      line(strong(up.hosts)),
      line(`${counted(up.servers.length, 'server')} ready, startup took ${grouped(up.bootMs)} ms.`),
      up.links === null ? null : line(`Simulated network between servers: ${up.links}.`),
      up.hardware ? paragraph(`Hardware: ${up.hardware}.`) : null,
      up.state ? paragraph(`Test data: ${up.state}.`) : null,
    ),
    table(
      [...right('server'), ...(isOnHosts ? ['host'] : []), 'role', ...right('pid', 'client port')],
      up.servers.map(({ id, machine = '', role, pid, clientPort }) => [
        String(id),
        ...(isOnHosts ? [machine] : []),
        role,
        String(pid ?? ''),
        String(clientPort),
      ]),
    ),
    tlsFiles(first, up),
    up.auth === 'digest' ? DIGEST : null,
    saslFiles(first, up),
    copyLogin(up),
    group(
      warnings(up.isUnsafe ? ['a power failure can lose acknowledged writes.'] : []),
      line(
        up.keptIn === null
          ? `Data is deleted on exit${isOnHosts ? '' : '; --data DIR keeps it'}.`
          : `Data: ${up.keptIn}`,
      ),
    ),
    ignoredSettings(up.notHonoured),
    up.tls === null && up.sasl === null
      ? commandAfter(stop, clientCommand(first, up))
      : titled(stop, commands(clientCommand(first, up))),
  ]
}

/** @param server its address */
export function clientCommand(server: string, access: Pick<UpFacts, 'tls' | 'sasl'>): string {
  const command = commandLine('zkCli.sh', [], { '-server': server })
  return access.tls === null && access.sasl === null ? command : `${javaFlags(access)} ${command}`
}

function copyLogin({ digest = null }: UpFacts): Document {
  if (digest === null) return null
  const title = 'Your znodes have the ACLs of the snapshot. This login may use all of them, in zkCli.sh:'
  return titled(title, indented(2, commands(`addauth digest ${digest}`)))
}

/** The servers do not require authentication: clients decide with ACLs who may use their znodes. */
const DIGEST = titled(
  'Digest authentication, and a znode that only its creator can use, in zkCli.sh:',
  indented(2, commands('addauth digest USER:PASSWORD', 'create /mine data auth::cdrwa')),
)

function tlsFiles(first: string, { tls, sasl }: Pick<UpFacts, 'tls' | 'sasl'>): Document {
  if (tls === null) return null
  const { ca, cert, key } = tls
  const node = [`ca: '${ca}'`, ...(cert === null ? [] : [`cert: '${cert}', key: '${key}'`])]
  return toCopy('TLS clients need these files, which are deleted on exit:', {
    CA: ca,
    certificate: cert,
    key,
    // Clients that must also log in have their line below.
    kazoo: sasl === null ? kazooText(first, tls) : null,
    zktune: sasl === null ? `await connect('${first}', { tls: { ${node.join(', ')} } })` : null,
  })
}

function toCopy(title: string, texts: Readonly<Record<string, string | null>>): Document {
  const rows = Object.entries(texts).map(
    ([label, text]) => [label, text === null ? null : marked('command', text)] as const,
  )
  return titled(title, indented(2, facts(rows, 12)))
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
function saslFiles(first: string, { tls, sasl }: Pick<UpFacts, 'tls' | 'sasl'>): Document {
  if (sasl === null) return null
  const login = `dict(zip(('username', 'password'), open('${sasl.login}').read().strip().split(':')))`
  return toCopy('Clients log in with SASL. These files contain the login and are deleted on exit:', {
    JAAS: sasl.jaas,
    'user:pass': sasl.login,
    kazoo: `KazooClient('${first}'${tls === null ? '' : kazooTls(tls)}, sasl_options={'mechanism': 'DIGEST-MD5', **${login}})`,
  })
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
