import { randomBytes } from 'node:crypto'
import { shellWord } from '../../../base/text/command-line.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { endpointText, parseConnectString, type ConnectString } from '../../../protocol/client/connect-string.ts'
import { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { RealClock } from '../../../base/io/real-clock.ts'
import { RealEntropy } from '../../../base/io/real-entropy.ts'
import { RealNetwork } from '../../../base/io/real-network.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { PlannedRemote } from '../../../plan/model/engine.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { SaslLogin } from '../../../protocol/sasl/digest-client.ts'
import { isKeeper } from '../answers/answer-values.ts'
import type { Ensemble, RunningServer, ServerCounters, ServerUse, Software } from '../ensemble.ts'
import type { ServerEvent } from '../server-event.ts'
import { kerberosError } from './kerberos-error.ts'
import { readAccess, type ReadAccess } from './remote-access.ts'
import { removeTree } from './remove-tree.ts'
import { reportOf, type ServerReport } from './server-report.ts'

const ASK_TIMEOUT_MS = 3_000
const CONNECT_TIMEOUT_MS = 15_000
const ROUND_TRIP_READS = 20
const SESSION_TIMEOUT_MS = 30_000
/** Time limit for removing the run's data, long enough for an ensemble to recover from a failure. */
const REMOVE_DEADLINE_MS = 60_000

interface RemoteOptions {
  /** Root znode of the run; null: a new one with a random name. */
  readonly chroot: string | null
  /** Authenticate the clients of the run as a temporary user if no user is configured. */
  readonly provesUser: boolean
  readonly signal?: AbortSignal
  /** Called when the run's data could not be removed, instead of throwing the error. */
  readonly onLeftBehind?: (error: ZktuneError) => void
}

/** A remote ensemble. The run creates one root znode, writes only below it, and removes it at the end. */
export class RemoteEnsemble implements Ensemble {
  readonly kind = 'remote'
  readonly hosts: string
  readonly chroot: string
  readonly tls: Ensemble['tls']
  readonly digest: string | null
  readonly sasl: SaslLogin | null
  readonly software: readonly Software[]
  /** Time to connect and to create the root znode, in milliseconds. */
  readonly bootMs: number
  readonly folder = null
  readonly control = null
  readonly #target: ConnectString
  readonly #access: ReadAccess
  readonly #adminPort: number | null
  /** Random data of the root znode. It proves that this run has created the znode. */
  readonly #token: string
  readonly #onLeftBehind: RemoteOptions['onLeftBehind']
  #stopped: Promise<void> | null = null

  private constructor(
    target: ConnectString,
    access: ReadAccess,
    remote: PlannedRemote,
    made: {
      readonly chroot: string
      readonly token: string
      readonly onLeftBehind: RemoteOptions['onLeftBehind']
      readonly bootMs: number
      readonly reports: readonly ServerReport[]
    },
  ) {
    this.#target = target
    this.#access = access
    this.#adminPort = remote.access.adminPort
    this.hosts = hostsText(target)
    this.chroot = made.chroot
    this.#token = made.token
    this.#onLeftBehind = made.onLeftBehind
    this.tls = access.tls === null ? null : { client: access.tls, files: null }
    this.digest = access.digest
    this.sasl = access.sasl
    this.bootMs = made.bootMs
    const versions = new Set(made.reports.flatMap(({ version }) => (version === null ? [] : [version])))
    const keeper = made.reports
      .flatMap(({ basicCounters, counters }) => [basicCounters, counters ?? []])
      .map((each) => new Map(each))
      .find((counters) => isKeeper({ counters }))
    this.software =
      keeper === undefined
        ? [...versions].map((version) => ({ name: 'ZooKeeper', version }))
        : [{ name: 'ClickHouse Keeper', version: keeper.get('version')?.split('-')[0] ?? '' }]
  }

  /**
   * Connects and creates the root znode of the run.
   * @throws ZktuneError CannotConnect, ForeignData when the root znode already exists, BadConfigValue, or NotSupported
   * without permission to create it
   */
  static async connect(remote: PlannedRemote, options: RemoteOptions): Promise<RemoteEnsemble> {
    const target = parseConnectString(remote.connect)
    const read = readAccess(remote.access)
    const throwAway = options.provesUser ? `zktune:${randomBytes(16).toString('hex')}` : null
    const access = { ...read, digest: read.digest ?? throwAway }
    const chroot = `${target.chroot}${options.chroot ?? `/zktune-${randomBytes(6).toString('hex')}`}`
    const startedMs = performance.now()
    await using client = clientOf(target, access)
    const token = `zktune ${randomBytes(16).toString('hex')}`
    try {
      await connected(client, target, options.signal)
      await makeRoot(client, chroot, token)
    } catch (error) {
      throw (await kerberosError(error, target, access)) ?? error
    }
    const bootMs = performance.now() - startedMs
    const ask = { tls: access.tls, timeoutMs: ASK_TIMEOUT_MS, adminPort: remote.access.adminPort }
    const reports = await Promise.all(target.hosts.map((endpoint) => reportOf(endpoint, ask)))
    return new RemoteEnsemble(target, access, remote, {
      chroot,
      token,
      onLeftBehind: options.onLeftBehind,
      bootMs,
      reports,
    })
  }

  /** The logs of a remote server are not accessible. */
  events(): Promise<readonly ServerEvent[]> {
    return Promise.resolve([])
  }

  async servers(): Promise<readonly RunningServer[]> {
    return (await this.#reports()).map(({ id, role, host, port, hasAdminServer }, index) => ({
      id: id ?? index + 1,
      pid: null,
      role,
      host,
      clientPort: port,
      adminPort: hasAdminServer ? this.#adminPort : null,
      gatewayPort: null,
      dataDir: null,
      config: null,
      restartCommand: null,
    }))
  }

  logs(): Promise<ReadonlyMap<number, string>> {
    return Promise.resolve(new Map())
  }

  usage(): Promise<ReadonlyMap<number, ServerUse>> {
    return Promise.resolve(new Map())
  }

  async counters(): Promise<ServerCounters> {
    const reports = await this.#reports()
    return new Map(reports.map(({ id, counters }, index) => [id ?? index + 1, counters]))
  }

  /**
   * Removes the root znode of the run, and reconnects if necessary.
   * @throws ZktuneError ConnectionLost, naming the remaining znode and the command that removes it
   */
  stop(): Promise<void> {
    this.#stopped ??= this.#removeRoot()
    return this.#stopped
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }

  async #removeRoot(): Promise<void> {
    const untilMs = performance.now() + REMOVE_DEADLINE_MS
    let cause: unknown = null
    while (performance.now() < untilMs) {
      const client = clientOf(this.#target, this.#access)
      try {
        await client.connected({ timeoutMs: Math.max(1, untilMs - performance.now()) })
        if (await wasCreatedByRun(client, this.chroot, this.#token)) await removeTree(client, this.chroot, untilMs)
        return
      } catch (error) {
        cause = error
        if (error instanceof ZooKeeperError && error.code === WireError.noAuth) break
      } finally {
        await client.close({ deadlineMs: 1_000 })
      }
    }
    const error = new ZktuneError('ConnectionLost', {
      where: this.hosts,
      what: `cannot remove the test data below ${this.chroot}`,
      mend: `Remove it manually: zkCli.sh -server ${this.hosts.split(',')[0]} deleteall ${shellWord(this.chroot)}`,
      cause,
    })
    if (this.#onLeftBehind === undefined) throw error
    this.#onLeftBehind(error)
  }

  #reports(): Promise<readonly ServerReport[]> {
    const ask = { tls: this.#access.tls, timeoutMs: ASK_TIMEOUT_MS, adminPort: this.#adminPort }
    return Promise.all(this.#target.hosts.map((endpoint) => reportOf(endpoint, ask)))
  }
}

/**
 * Writes nothing, and needs no admin command.
 *
 * @returns the fastest of some reads, for each server that gives a session
 * @throws ZktuneError CannotConnect when none does
 */
export async function roundTripsUs(remote: PlannedRemote, signal?: AbortSignal): Promise<readonly number[]> {
  const target = parseConnectString(remote.connect)
  const access = readAccess(remote.access)
  {
    await using client = clientOf(target, access)
    await connected(client, target, signal)
  }
  const trips: number[] = []
  for (const endpoint of target.hosts) {
    await using client = clientOf({ ...target, hosts: [endpoint] }, access)
    try {
      await client.connected({ timeoutMs: ASK_TIMEOUT_MS, signal })
      let fastestMs = Infinity
      for (let read = 0; read < ROUND_TRIP_READS; read++) {
        const startMs = performance.now()
        await client.exists('/')
        fastestMs = Math.min(fastestMs, performance.now() - startMs)
      }
      trips.push(Math.round(1_000 * fastestMs))
    } catch (error) {
      signal?.throwIfAborted()
      if (!(error instanceof ZktuneError || error instanceof ZooKeeperError)) throw error
    }
  }
  return trips
}

function hostsText({ hosts }: ConnectString): string {
  return hosts.map(endpointText).join(',')
}

function clientOf(target: ConnectString, { tls, digest, sasl }: ReadAccess): ZooKeeperClient {
  const client = new ZooKeeperClient({
    network: new RealNetwork(),
    clock: new RealClock(),
    entropy: new RealEntropy(),
    connectString: hostsText(target),
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    ...(tls === null ? {} : { tls }),
    sasl,
  })
  // If the server rejects the credentials, the session ends, and `connected` reports it.
  if (digest !== null) client.addAuth('digest', digest).catch(() => undefined)
  return client
}

async function connected(client: ZooKeeperClient, target: ConnectString, signal?: AbortSignal): Promise<void> {
  try {
    await client.connected({ timeoutMs: CONNECT_TIMEOUT_MS, signal })
  } catch (error) {
    if (error instanceof ZooKeeperError && error.code === WireError.authFailed) {
      throw new ZktuneError('CannotConnect', {
        where: hostsText(target),
        what: error.detail ?? 'the servers rejected the login',
        mend: 'Check the user and the password in the file of --auth-file or --sasl-file.',
        cause: error,
      })
    }
    if (signal?.aborted === true || !(error instanceof ZktuneError)) throw error
    throw new ZktuneError('CannotConnect', {
      where: hostsText(target),
      what: `no session within ${durationText(CONNECT_TIMEOUT_MS)}: ${error.what}`,
      mend: 'Check the servers with zktune inspect --from …, and whether they require --tls-ca, --auth-file or --sasl-file.',
      cause: error,
    })
  }
}

async function makeRoot(client: ZooKeeperClient, chroot: string, token: string): Promise<void> {
  const untilMs = performance.now() + CONNECT_TIMEOUT_MS
  for (;;) {
    try {
      await client.create(chroot, token)
      return
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
      // After a lost connection the znode may or may not exist. If it does, it contains the token of this run.
      if (error.code === WireError.connectionLoss && performance.now() < untilMs) continue
      if (error.code === WireError.nodeExists && (await wasCreatedByRun(client, chroot, token))) return
      throw rootCreationError(chroot, error)
    }
  }
}

/** @returns false also when the znode does not exist */
async function wasCreatedByRun(client: ZooKeeperClient, chroot: string, token: string): Promise<boolean> {
  try {
    return Buffer.from((await client.getData(chroot)).data ?? []).toString() === token
  } catch (error) {
    if (error instanceof ZooKeeperError && error.code === WireError.noNode) return false
    throw error
  }
}

function rootCreationError(chroot: string, cause: ZooKeeperError): ZktuneError {
  const parent = chroot.slice(0, Math.max(1, chroot.lastIndexOf('/')))
  const facts = { where: chroot, cause }
  switch (cause.code) {
    case WireError.nodeExists:
      return new ZktuneError('ForeignData', {
        ...facts,
        what: 'this znode already exists, and zktune writes only below a znode that it has created',
        mend: 'Use another znode for --chroot, or omit the flag.',
      })
    case WireError.noNode:
      return new ZktuneError('BadConfigValue', {
        ...facts,
        what: `the parent znode ${parent} does not exist`,
        mend: 'Use an existing root znode in the connect string, or omit it.',
      })
    case WireError.sessionClosedRequireSaslAuth:
      return new ZktuneError('NotSupported', {
        ...facts,
        what: 'the servers accept only clients that log in',
        mend: 'Use --sasl-file for a SASL login, or --auth-file for digest authentication.',
      })
    case WireError.noAuth:
      return new ZktuneError('NotSupported', {
        ...facts,
        what: `no permission to create znodes in ${parent}`,
        mend: 'Use --auth-file or --sasl-file with an authorized user, or a root znode in the connect string that everyone may write to.',
      })
    default:
      return new ZktuneError('ServerFailed', {
        ...facts,
        what: `cannot create the root znode of the run: ${cause.codeName}`,
        mend: 'Check that the ensemble has a quorum: zktune inspect --from …',
      })
  }
}
