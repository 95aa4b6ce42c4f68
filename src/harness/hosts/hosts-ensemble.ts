import { addAbortListener } from 'node:events'
import { isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { durationText } from '../../base/kernel/duration-text.ts'
import type { Ensemble } from '../ensemble/ensemble.ts'
import { stoppingOnce } from '../ensemble/ensemble.ts'
import { LOCAL_ASK_TIMEOUT_MS } from '../ensemble/four-letter-word.ts'
import type { LocalEnsemble } from '../ensemble/local-ensemble.ts'
import { issueRunCertificates, writeRunCertificates } from '../ensemble/run-certificates.ts'
import { configLinesOf } from '../ensemble/planned-start.ts'
import type { StartingTree } from '../ensemble/prepared-tree.ts'
import { RunFolders } from '../ensemble/run-folders.ts'
import { makeRunUsers, newRunPassword, type EnsembleSasl } from '../ensemble/run-users.ts'
import { hasPeerTls, type ServerPorts } from '../ensemble/server-config.ts'
import { sortedByTime, type ServerEvent } from '../ensemble/server-event.ts'
import { countersById } from '../ensemble/server-figures.ts'
import { needsSasl } from '../ensemble/ensemble-network.ts'
import type { RunOptions, EnsemblePart } from '../ensemble/ensemble-options.ts'
import { atHost, ZktuneError } from '../../base/kernel/errors.ts'
import type { Network } from '../../base/kernel/ports.ts'
import { machineMs, machineOffsetMs } from '../load/machine-clock.ts'
import type { PortRange } from '../../plan/profiles/hosts-file.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { hostPortText } from '../../config/zoocfg/server-line.ts'
import type { StartedPart } from './agent/agent-message.ts'
import type { AgentConnection } from './agent-connection.ts'
import { HostServers } from './host-servers.ts'
import { hostsControl } from './hosts-control.ts'

/** A host that runs servers. */
export interface ServerHost {
  readonly agent: AgentConnection
  /** Where its servers listen. */
  readonly address: string
  readonly dataDir: string | null
  readonly logDir: string | null
  readonly ports: PortRange | null
  /** The installation on this host; null for the built-in engine. */
  readonly apache: RunPlan['apache']
  /** The copy on this host; null: the servers start empty. */
  readonly tree: StartingTree | null
}

interface StartOptions extends RunOptions {
  /** How clients in this process reach the servers. */
  readonly network: Network
}

interface Part extends ServerHost {
  readonly servers: HostServers
}

type RunSecrets = Pick<EnsemblePart, 'certificates' | 'saslPassword'>

interface Started {
  readonly parts: readonly Part[]
  readonly results: readonly StartedPart[]
  readonly ports: readonly ServerPorts[]
}

/** Another program may take a port after it was released and before the server listens on it. */
const PORT_ATTEMPTS = 5
const SETTLED_TIMEOUT_MS = 30_000
const SETTLED_POLL_MS = 20

let nextPart = 1

/** An ensemble whose servers run on several hosts. All times are converted to the clock of this process. */
export interface HostsEnsemble extends Ensemble, Pick<LocalEnsemble, 'saslFiles'> {
  readonly kind: LocalEnsemble['kind']
  readonly folder: string
}

/**
 * @param hosts the host of each server, by id from 1
 * @throws ZktuneError see `startEnsemble`; ConnectionLost
 */
export async function startOnHosts(
  plan: RunPlan,
  hosts: readonly ServerHost[],
  options: StartOptions,
): Promise<HostsEnsemble> {
  const { clients } = plan
  const settings = configLinesOf(plan, hosts[0]?.tree ?? { login: null, keepsAcls: false })
  const addresses = [...new Set(hosts.map(({ address }) => address))]
  const isPeerTls = hosts.length > 1 && hasPeerTls(settings)
  const certificates =
    clients.tls === 'none' && !isPeerTls
      ? null
      : await issueRunCertificates(clients.tls, isPeerTls, {
          names: ['localhost', ...addresses.filter((each) => isIP(each) === 0)],
          addresses: ['127.0.0.1', ...addresses.filter((each) => isIP(each) !== 0)],
        })
  const hasClientSasl = clients.auth === 'sasl'
  const saslPassword = needsSasl(settings, { sasl: hasClientSasl }) ? newRunPassword() : null
  const access = await clientAccess({ certificates, saslPassword: hasClientSasl ? saslPassword : null })
  let ensemble: HostsEnsemble | undefined
  try {
    ensemble = hostsEnsemble(
      plan,
      await startParts(plan, hosts, { certificates, saslPassword }, options),
      access,
      options,
    )
    await untilSettled(ensemble, options.signal)
    return ensemble
  } catch (error) {
    await ensemble?.stop()
    access.removeFiles()
    throw error
  }
}

function hostsEnsemble(
  plan: RunPlan,
  { parts, results, ports }: Started,
  access: ClientAccess,
  options: StartOptions,
): HostsEnsemble {
  const losses: ServerEvent[] = []
  const subscriptions = parts.flatMap(({ agent, servers }) => [
    agent.onEvent((event) => {
      if (event.kind !== 'server-exit' || event.part !== servers.part) return
      options.onServerExit?.(event.server, event.code, event.signal, event.hasMemoryKill)
    }),
    agent.onLost(({ what }) => {
      const at = { atMs: performance.now(), kind: 'lost-host', durationMs: null } as const
      const detail = `host ${agent.host}: ${what.split('\n')[0] ?? ''}`
      losses.push(...servers.ids.map((server) => ({ ...at, server, detail })))
      options.onHostLost?.({ host: agent.host, servers: servers.ids, what })
    }),
  ])
  const ofAll = async <Item>(ask: (part: Part) => Promise<readonly Item[]>): Promise<Item[]> =>
    (await Promise.all(parts.map(ask))).flat()
  const eventsOf = async ({ agent, servers }: Part): Promise<ServerEvent[]> => {
    const { offsetMs } = agent.clock.difference(machineMs())
    const events = await servers.callOr([], 'events')
    return events.map((event) => ({ ...event, atMs: event.atMs - offsetMs - machineOffsetMs() }))
  }
  const control = hostsControl(parts.map(({ servers }) => servers))
  return {
    kind: plan.apache === null ? 'builtin' : 'apache',
    chroot: '',
    hosts: ports.map(({ host = null, client }) => hostPortText({ host, port: client })).join(','),
    folder: results.map(({ folder }, index) => `${parts[index]?.agent.host ?? ''}:${folder}`).join(', '),
    bootMs: Math.max(...results.map(({ bootMs }) => bootMs)),
    software: results[0]?.software ?? [],
    jvms: options.jvms && {
      areWarm: results.every(({ jvms }) => jvms?.areWarm === true),
      problem: results.flatMap(({ jvms }) => jvms?.problem ?? [])[0] ?? null,
    },
    tls: access.tls,
    digest: parts[0]?.tree?.login ?? null,
    sasl: access.sasl?.login ?? null,
    saslFiles: access.sasl?.files ?? null,
    network: options.network,
    control,
    servers: async () => (await ofAll(({ servers }) => servers.servers())).sort((one, other) => one.id - other.id),
    events: async () => sortedByTime([...(await ofAll(eventsOf)), ...losses]),
    counters: async () => countersById(await control.ask('mntr', LOCAL_ASK_TIMEOUT_MS)),
    logs: async () => new Map(await ofAll(({ servers }) => servers.callOr([], 'logs'))),
    usage: async () => new Map(await ofAll(({ servers }) => servers.callOr([], 'usage'))),
    ...stoppingOnce(async () => {
      for (const end of subscriptions) end()
      await Promise.all(parts.map(({ servers }) => servers.callOr(undefined, 'stop')))
      access.removeFiles()
    }),
  }
}

/** Each host has waited for its own servers. Now they must agree on one leader. */
async function untilSettled(ensemble: Ensemble, signal: AbortSignal | undefined): Promise<void> {
  const deadlineMs = performance.now() + SETTLED_TIMEOUT_MS
  for (;;) {
    const roles = (await ensemble.servers()).map(({ role }) => role)
    if (!roles.includes('down') && roles.filter((role) => role === 'leader').length <= 1) return
    signal?.throwIfAborted()
    if (performance.now() > deadlineMs) {
      throw new ZktuneError('Timeout', {
        where: 'ensemble',
        what: `the servers did not agree on a leader within ${durationText(SETTLED_TIMEOUT_MS)}`,
        mend: 'Check the network between the hosts.',
      })
    }
    await sleep(SETTLED_POLL_MS)
  }
}

/** The credentials that clients on this machine need to connect, with their files. */
interface ClientAccess {
  readonly tls: Ensemble['tls']
  readonly sasl: EnsembleSasl | null
  readonly removeFiles: () => void
}

async function clientAccess({ certificates, saslPassword }: RunSecrets): Promise<ClientAccess> {
  if (certificates === null && saslPassword === null) return { tls: null, sasl: null, removeFiles: () => undefined }
  const folders = await RunFolders.make({ replicas: 0 })
  const removeFiles = (): void => {
    process.off('exit', removeFiles)
    folders.removeNow()
  }
  process.on('exit', removeFiles)
  return {
    tls: certificates && writeRunCertificates(folders.run, certificates).clients,
    sasl: saslPassword === null ? null : makeRunUsers(folders.run, saslPassword),
    removeFiles,
  }
}

async function startParts(
  plan: RunPlan,
  hosts: readonly ServerHost[],
  secrets: RunSecrets,
  options: StartOptions,
): Promise<Started> {
  for (let attempt = 1; ; attempt++) {
    const name = `${attempt}-${nextPart++}`
    const distinct = [...new Set(hosts)]
    const parts = distinct.map((host): Part => {
      const ids = hosts.flatMap((each, index) => (each === host ? [index + 1] : []))
      return { ...host, servers: new HostServers(host.agent, name, ids) }
    })
    try {
      return await startOnce(plan, parts, hosts.length, secrets, options)
    } catch (error) {
      await Promise.all(parts.map(({ servers }) => servers.callOr(undefined, 'stop')))
      const isPortTaken = error instanceof ZktuneError && error.code === 'PortInUse'
      if (!isPortTaken || attempt === PORT_ATTEMPTS) throw error
    }
  }
}

async function startOnce(
  plan: RunPlan,
  parts: readonly Part[],
  count: number,
  secrets: RunSecrets,
  { signal, keep = false, boundsDisk = false, jvms, readyTimeoutMs }: StartOptions,
): Promise<Started> {
  const held = await Promise.all(
    parts.map(({ servers, address, ports }) => servers.call('hold', servers.ids.length, address, ports)),
  )
  const ports = Array.from({ length: count }, (_, index) => {
    const at = parts.findIndex(({ servers }) => servers.ids.includes(index + 1))
    const own = held[at]?.[parts[at]?.servers.ids.indexOf(index + 1) ?? -1]
    if (own === undefined) throw new RangeError(`server ${index + 1} has no ports`)
    return own
  })
  signal?.throwIfAborted()
  const stop = (): void => parts.forEach(({ servers }) => servers.tell('stop'))
  using _stop = signal && addAbortListener(signal, stop)
  const options = { keep, boundsDisk, jvmPool: jvms?.name ?? null, readyTimeoutMs: readyTimeoutMs ?? null }
  const results = parts.map(async ({ servers, dataDir, logDir, apache, tree }) => {
    const own = { ...plan, apache, dataParent: dataDir, logParent: logDir }
    try {
      return await servers.call('start', own, { ids: servers.ids, ports, tree, ...secrets }, options)
    } catch (error) {
      throw onHost(servers.host, error)
    }
  })
  return { parts, results: await Promise.all(results), ports }
}

/** Adds the name of the host to an error. */
export function onHost(host: string, error: unknown): unknown {
  if (!(error instanceof ZktuneError) || error.host === host) return error
  const { code, where, what, mend } = error
  return new ZktuneError(code, { ...atHost(host, where), what, mend, cause: error })
}
