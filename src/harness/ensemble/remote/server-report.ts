import { get } from 'node:http'
import { endpointText, parseConnectString, type Endpoint } from '../../../protocol/client/connect-string.ts'
import type { TlsClientOptions } from '../../../base/kernel/ports.ts'
import { errnoOf } from '../../../base/io/system-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { connectionsIn, type Connection } from '../answers/connections.ts'
import { askServer, isNotAllowed, isNotServing, parseRole } from '../four-letter-word.ts'
import type { ServerRole } from '../../../engine/process/server-message.ts'
import { isKeeper } from '../answers/answer-values.ts'
import { answerOf, type Counters, type ServerAnswer } from '../answers/server-answer.ts'
import type { AdminPorts } from './admin-ports.ts'
import { adminPortOf } from './admin-ports.ts'
import { DIRECT, type Route } from './route.ts'
import { tlsFailureText } from './tls-failure.ts'

/** The report of a remote server about itself. */
export interface ServerReport {
  /** As in the connect string: `zk1:2181`. */
  readonly endpoint: string
  readonly host: string
  readonly port: number
  readonly role: ServerRole
  /** Why `srvr` gave no figures. `closed`: without an answer, as at a connection limit or on a TLS port. */
  readonly silence: 'no quorum' | 'closed' | 'no answer' | null
  /** The error of the connection, such as `connect ECONNREFUSED 10.0.0.1:2181`; null: none. */
  readonly failure: string | null
  /** Set if the server has taken the connection, and the TLS handshake has failed. */
  readonly isTlsFailure?: true
  /** For example `3.8.0`; null when not reported. */
  readonly version: string | null
  /** Id from the server's myid; null when not reported, or for a standalone server without myid. */
  readonly id: number | null
  /** Settings from `conf` or the AdminServer, by key; null when neither reports them. */
  readonly settings: ReadonlyMap<string, string> | null
  /** Source of the settings. */
  readonly settingsFrom: 'conf' | 'AdminServer' | null
  /** Lines of the server list, as in zoo.cfg; empty when not reported or standalone. */
  readonly members: readonly string[]
  /** JVM properties that begin with `zookeeper.`, from the AdminServer; null when not reported. */
  readonly properties: ReadonlyMap<string, string> | null
  /** From `mntr`, the AdminServer or the Prometheus metrics; null when the server offers none of them. */
  readonly counters: Counters | null
  /** The few counters that `srvr` reports; empty when the server does not answer it. */
  readonly basicCounters: Counters
  /** True when the AdminServer answered. */
  readonly hasAdminServer: boolean
  /** Set if the user has named the port of the AdminServer for this server. */
  readonly hasOwnAdminPort?: true
  /** Why information is missing, in sentences. */
  readonly notes: readonly string[]
}

export interface AskOptions extends AdminPorts {
  readonly tls: TlsClientOptions | null
  readonly timeoutMs: number
  /** Port of every server's Prometheus metrics, for servers that allow neither mntr nor an AdminServer; null or absent: none. */
  readonly metricsPort?: number | null
  readonly route?: Route
  /** Called before each four-letter word. */
  readonly onWord?: (word: string) => void
  /** Called when an HTTP port has taken the connection, and does not answer in time. */
  readonly onSilentPort?: () => void
}

interface ServerClients {
  readonly timeouts: Counters
  readonly connections: readonly Connection[]
  /** The other client port, if the list lacks its connections. */
  readonly unlistedPort: number | null
}

const ADMIN_ANSWER_MAX = 32 * 2 ** 20
const SILENCE_NOTES = {
  'no quorum': 'No quorum: the server runs, but it has no leader.',
  closed: 'Closed without an answer: the address of this machine is at the connection limit, or the port requires TLS.',
}

/**
 * Queries all servers of a connect string, see `reportOf`.
 * @throws ZktuneError BadConfigValue for an invalid connect string
 */
export function reportsOf(connect: string, options: AskOptions): Promise<readonly ServerReport[]> {
  return Promise.all(parseConnectString(connect).hosts.map((endpoint) => reportOf(endpoint, options)))
}

/** Queries everything that a server reports without a session. Never rejects because of the server. */
export async function reportOf(endpoint: Endpoint, options: AskOptions): Promise<ServerReport> {
  const adminPort = adminPortOf(endpoint, options)
  const notes: string[] = []
  const failures: ZktuneError[] = []
  const ask = async (word: string): Promise<string> => {
    try {
      const answer = await askWord(endpoint, word, options)
      if (!isNotAllowed(answer)) return answer
      notes.push(`${word} is not allowed by 4lw.commands.whitelist.`)
    } catch (error) {
      if (!(error instanceof ZktuneError)) throw error
      if (word === 'srvr') failures.push(error)
    }
    return ''
  }
  const srvr = await ask('srvr')
  const [failure] = failures
  const isClosed =
    failure === undefined ? notes.length === 0 : ['ECONNRESET', 'EPIPE'].includes(errnoOf(failure.cause) ?? '')
  const silence = silenceOf(srvr, isClosed, failure !== undefined)
  if (silence !== null)
    notes.push(
      tlsFailureText(failure?.cause, options.tls) ??
        (silence === 'no answer' ? `Not reachable: ${failure?.what}.` : SILENCE_NOTES[silence]),
    )
  const isReachable = srvr !== '' && silence === null
  const adminOf = (command: string): Promise<ServerAnswer | null> =>
    adminPort === null ? Promise.resolve(null) : askAdmin(endpoint.host, adminPort, command, options)
  const [conf, mntr, ...answers] = await Promise.all([
    isReachable ? ask('conf') : '',
    isReachable ? ask('mntr') : '',
    adminOf('configuration'),
    adminOf('system_properties'),
  ])

  const isOfKeeper = isKeeper(answerOf(srvr))
  if (isOfKeeper) notes.push('This is ClickHouse Keeper. Its settings are not checked.')
  const reported = answerOf(isOfKeeper ? '' : conf)
  // Several servers on one host cannot all have the AdminServer at that port.
  const [ownId, adminId] = [reported, answers[0]].map((each) => each?.settings.get('serverId'))
  const isOfOther = ownId !== undefined && ownId !== adminId
  const [configuration, system] = isOfOther ? [null, null] : answers
  const settings = reported.settings.size > 0 ? reported.settings : (configuration?.settings ?? null)
  const settingsFrom = reported.settings.size > 0 ? 'conf' : 'AdminServer'
  if (isReachable && !isOfKeeper && settings === null && adminPort !== null) {
    notes.push(`No AdminServer at ${endpoint.host}:${adminPort}. Use --admin-port for another port.`)
  }
  const id = Number(settings?.get('serverId') ?? Number.NaN)
  return {
    endpoint: endpointText(endpoint),
    host: endpoint.host,
    port: endpoint.port,
    role: parseRole(srvr),
    silence,
    failure: failure?.cause instanceof Error ? failure.cause.message : (failure?.what ?? null),
    ...(isOfTls(failure?.cause) && { isTlsFailure: true as const }),
    version: /^Zookeeper version: ([^,\s]+?)(?:--?[0-9a-f]{40}|-\$\{.*?\})?(?:,|\s)/m.exec(srvr)?.[1] ?? null,
    id: Number.isInteger(id) ? id : null,
    settings,
    settingsFrom: settings === null ? null : settingsFrom,
    members: reported.members,
    properties: system?.properties ?? null,
    counters: mntr === '' ? await countersByHttp(endpoint, options) : answerOf(mntr).counters,
    basicCounters: answerOf(srvr).counters,
    hasAdminServer: configuration !== null || system !== null,
    ...(options.adminPortByServer && { hasOwnAdminPort: true as const }),
    notes,
  }
}

/** By the error codes of Node and OpenSSL. */
function isOfTls(error: unknown): boolean {
  return (
    error instanceof Error &&
    'code' in error &&
    /^ERR_(SSL|TLS)_|^EPROTO$|CERT|_SIGNATURE|^INVALID_(CA|PURPOSE)$/.test(String(error.code))
  )
}

function silenceOf(srvr: string, isClosed: boolean, hasFailed: boolean): ServerReport['silence'] {
  if (isNotServing(srvr)) return 'no quorum'
  if (srvr !== '') return null
  if (isClosed) return 'closed'
  return hasFailed ? 'no answer' : null
}

/**
 * The counters only, for a second reading.
 *
 * @returns null for a server that offers none
 * @throws ZktuneError BadConfigValue for an invalid connect string
 */
export function countersAt(connect: string, options: AskOptions): Promise<readonly (Counters | null)[]> {
  return Promise.all(parseConnectString(connect).hosts.map((endpoint) => countersOf(endpoint, options)))
}

/** The figures of `srvr` and `wchs`, for a second reading; empty for a server that does not answer. */
export function basicCountersAt(connect: string, options: AskOptions): Promise<readonly Counters[]> {
  const figuresOf = async (endpoint: Endpoint): Promise<Counters> => {
    const ask = (word: string): Promise<string> => askWord(endpoint, word, options).catch(() => '')
    return answerOf(`${await ask('srvr')}\n${await ask('wchs')}`).counters
  }
  return Promise.all(parseConnectString(connect).hosts.map(figuresOf))
}

/** The connections of a server, and the number of sessions with each timeout, from `cons` or the AdminServer. */
export async function clientsOf(report: ServerReport, options: AskOptions): Promise<ServerClients> {
  const { tls } = options
  const adminPort = adminPortOf(report, options)
  const { host, port, silence, hasAdminServer, settings } = report
  const cons = silence === null ? await askWord({ host, port }, 'cons', options).catch(() => '') : ''
  const hasList = cons.includes('(queued=')
  // `cons` lists only the port that gets the question.
  const ports = ['clientPort', 'secureClientPort'].map((key) => Number(settings?.get(key)))
  const otherPort = ports.every((each) => each > 0) ? (ports[tls === null || port === ports[0] ? 1 : 0] ?? null) : null
  const asksAdmin = (!hasList || otherPort !== null) && adminPort !== null && hasAdminServer
  const page = asksAdmin ? await pageAt({ host, port: adminPort }, '/commands/connections', options) : ''
  const hasPage = page.includes('"connections"')
  const text = hasPage ? page : cons
  const unlistedPort = hasPage || !hasList ? null : otherPort
  return { timeouts: answerOf(text).counters, connections: connectionsIn(text), unlistedPort }
}

/** The answer of each server to `envi`, or that of its AdminServer, by key; empty for a server that offers neither. */
export function environmentsAt(connect: string, options: AskOptions): Promise<readonly ReadonlyMap<string, string>[]> {
  const environmentOf = async (endpoint: Endpoint): Promise<ReadonlyMap<string, string>> => {
    const { environment } = answerOf(await askWord(endpoint, 'envi', options).catch(() => ''))
    const adminPort = adminPortOf(endpoint, options)
    if (environment.size > 0 || adminPort === null) return environment
    return (await askAdmin(endpoint.host, adminPort, 'environment', options))?.environment ?? environment
  }
  return Promise.all(parseConnectString(connect).hosts.map(environmentOf))
}

async function countersOf(endpoint: Endpoint, options: AskOptions): Promise<Counters | null> {
  const answer = await askWord(endpoint, 'mntr', options).catch(() => '')
  const { counters } = answerOf(answer)
  return counters.size > 0 ? counters : await countersByHttp(endpoint, options)
}

/** Servers have the same counters in `mntr`, in the command `monitor` of the AdminServer, and as Prometheus metrics. */
async function countersByHttp(endpoint: Endpoint, options: AskOptions): Promise<Counters | null> {
  const { host } = endpoint
  const { metricsPort = null } = options
  const adminPort = adminPortOf(endpoint, options)
  const monitor = adminPort === null ? null : await askAdmin(host, adminPort, 'monitor', options)
  if (monitor !== null) return monitor.counters
  const metrics = metricsPort === null ? '' : await pageAt({ host, port: metricsPort }, '/metrics', options)
  const { counters } = answerOf(metrics)
  return counters.has('znode_count') ? counters : null
}

async function askAdmin(
  host: string,
  port: number,
  command: string,
  options: AskOptions,
): Promise<ServerAnswer | null> {
  const text = await adminText({ host, port }, command, options)
  return text === '' ? null : answerOf(text)
}

/** @returns '' when no AdminServer answers, or when it does not support the command */
export async function adminText(endpoint: Endpoint, command: string, options: AskOptions): Promise<string> {
  const text = await pageAt(endpoint, `/commands/${command}`, options)
  // Another program can answer on this port, and a server without a quorum answers with an error.
  const isAnswer = new RegExp(`"command" ?: ?"${command}"`).test(text) && !/"error" ?: ?"/.test(text)
  return isAnswer ? text : ''
}

export function askWord(
  endpoint: Endpoint,
  word: string,
  { route = DIRECT, timeoutMs, tls, onWord }: AskOptions,
): Promise<string> {
  onWord?.(word)
  return route(endpoint, (at) => askServer(at, word, timeoutMs, tls))
}

export function pageAt(endpoint: Endpoint, path: string, options: AskOptions): Promise<string> {
  const { route = DIRECT } = options
  return route(endpoint, (at) => textAt({ ...at, path }, options)).catch(() => '')
}

/** @returns '' without an answer */
function textAt(
  at: { readonly host: string; readonly port: number; readonly path: string },
  { timeoutMs, onSilentPort }: AskOptions,
): Promise<string> {
  return new Promise((resolve) => {
    const request = get({ ...at, timeout: timeoutMs }, (response) => {
      const chunks: Buffer[] = []
      let size = 0
      response.on('data', (chunk: Buffer) => {
        size += chunk.length
        if (size > ADMIN_ANSWER_MAX) response.destroy()
        else chunks.push(chunk)
      })
      response.once('error', () => resolve(''))
      response.once('close', () => resolve(Buffer.concat(chunks).toString()))
    })
    request.once('timeout', () => {
      if (request.socket?.connecting === false) onSilentPort?.()
      request.destroy()
    })
    request.once('error', () => resolve(''))
  })
}
