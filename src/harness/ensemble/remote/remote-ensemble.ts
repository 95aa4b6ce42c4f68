import { randomBytes } from 'node:crypto'
import { shellWord } from '../../../base/text/command-line.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { endpointText, parseConnectString, type ConnectString } from '../../../protocol/client/connect-string.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { PlannedRemote } from '../../../plan/model/engine.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { isKeeper } from '../answers/answer-values.ts'
import type { RunOptions } from '../ensemble-options.ts'
import type { Ensemble, Software } from '../ensemble.ts'
import { stoppingOnce } from '../ensemble.ts'
import { adminPortOf, adminPortsAt } from './admin-ports.ts'
import { kerberosError } from './kerberos-error.ts'
import { realClient } from './real-client.ts'
import { readAccess, type ReadAccess } from './remote-access.ts'
import { removeTree } from './remove-tree.ts'
import type { ServerReport } from './server-report.ts'
import { reportsOf } from './server-report.ts'

const ASK_TIMEOUT_MS = 3_000
const CONNECT_TIMEOUT_MS = 15_000
const ROUND_TRIP_READS = 20
const SESSION_TIMEOUT_MS = 30_000
/** Time limit for removing the run's data, long enough for an ensemble to recover from a failure. */
const REMOVE_DEADLINE_MS = 60_000

interface RemoteOptions extends Pick<RunOptions, 'signal' | 'onLeftBehind'> {
  /** Authenticate the clients of the run as a temporary user if no user is configured. */
  readonly provesUser: boolean
}

/**
 * Connects to a remote ensemble. The run creates one root znode, writes only below it, and removes it at the end.
 *
 * @throws ZktuneError CannotConnect, ForeignData when the root znode already exists, BadConfigValue, or NotSupported
 * without permission to create it
 */
export async function connectEnsemble(remote: PlannedRemote, options: RemoteOptions): Promise<Ensemble> {
  const target = parseConnectString(remote.connect)
  const admin = adminPortsAt(remote.connect, remote.access)
  const read = readAccess(remote.access)
  const throwAway = options.provesUser ? `zktune:${randomBytes(16).toString('hex')}` : null
  const access = { ...read, digest: read.digest ?? throwAway }
  const chroot = `${target.chroot}${remote.chroot ?? `/zktune-${randomBytes(6).toString('hex')}`}`
  const startedMs = performance.now()
  await using client = clientOf(target, access)
  // The random data of the root znode proves that this run has created it.
  const token = `zktune ${randomBytes(16).toString('hex')}`
  try {
    await connected(client, target, options.signal)
    await makeRoot(client, chroot, token)
  } catch (error) {
    throw (await kerberosError(error, target, access)) ?? error
  }
  const bootMs = performance.now() - startedMs
  const reports = (): Promise<readonly ServerReport[]> =>
    reportsOf(remote.connect, { tls: access.tls, timeoutMs: ASK_TIMEOUT_MS, ...admin })
  return {
    kind: 'remote',
    hosts: hostsText(target),
    chroot,
    tls: access.tls && { client: access.tls, files: null },
    digest: access.digest,
    sasl: access.sasl,
    software: softwareIn(await reports()),
    bootMs,
    folder: null,
    control: null,
    // The logs and the processes of remote servers are not accessible.
    events: () => Promise.resolve([]),
    logs: () => Promise.resolve(new Map()),
    usage: () => Promise.resolve(new Map()),
    counters: async () => new Map((await reports()).map(({ id, counters }, index) => [id ?? index + 1, counters])),
    servers: async () =>
      (await reports()).map(({ id, role, host, port, hasAdminServer }, index) => ({
        id: id ?? index + 1,
        pid: null,
        role,
        host,
        clientPort: port,
        adminPort: hasAdminServer ? adminPortOf({ host, port }, admin) : null,
        gatewayPort: null,
        dataDir: null,
        config: null,
        restartCommand: null,
      })),
    ...stoppingOnce(async () => {
      const error = await removeRoot(target, access, chroot, token)
      if (error === null) return
      if (options.onLeftBehind === undefined) throw error
      options.onLeftBehind(error)
    }),
  }
}

function softwareIn(reports: readonly ServerReport[]): readonly Software[] {
  const versions = new Set(reports.flatMap(({ version }) => version ?? []))
  const keeper = reports
    .flatMap(({ basicCounters, counters }) => [basicCounters, counters ?? []])
    .map((each) => new Map(each))
    .find((counters) => isKeeper({ counters }))
  return keeper === undefined
    ? [...versions].map((version) => ({ name: 'ZooKeeper', version }))
    : [{ name: 'ClickHouse Keeper', version: keeper.get('version')?.split('-')[0] ?? '' }]
}

/** Reconnects if necessary. @returns null, or an error with the remaining znode and the command that removes it */
async function removeRoot(
  target: ConnectString,
  access: ReadAccess,
  chroot: string,
  token: string,
): Promise<ZktuneError | null> {
  const untilMs = performance.now() + REMOVE_DEADLINE_MS
  let cause: unknown = null
  while (performance.now() < untilMs) {
    const client = clientOf(target, access)
    try {
      await client.connected({ timeoutMs: Math.max(1, untilMs - performance.now()) })
      if (await wasCreatedByRun(client, chroot, token)) await removeTree(client, chroot, untilMs)
      return null
    } catch (error) {
      cause = error
      if (error instanceof ZooKeeperError && error.code === WireError.noAuth) break
    } finally {
      await client.close({ deadlineMs: 1_000 })
    }
  }
  const hosts = hostsText(target)
  return new ZktuneError('ConnectionLost', {
    where: hosts,
    what: `cannot remove the test data below ${chroot}`,
    mend: `Remove it manually: zkCli.sh -server ${hosts.split(',')[0]} deleteall ${shellWord(chroot)}`,
    cause,
  })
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

function clientOf(target: ConnectString, access: ReadAccess): ZooKeeperClient {
  return realClient(access, { connectString: hostsText(target), sessionTimeoutMs: SESSION_TIMEOUT_MS })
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
