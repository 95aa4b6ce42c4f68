/** Queries running servers, without a session and without writes. */
import { untilAborted } from '../../base/io/until-aborted.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { isClusterAddress } from '../../config/formats/cluster-address.ts'
import { adminPortsAt } from '../../harness/ensemble/remote/admin-ports.ts'
import type { RemoteAccess } from '../../plan/model/engine.ts'
import type { Counters } from '../../harness/ensemble/answers/server-answer.ts'
import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import {
  basicCountersAt,
  clientsOf,
  countersAt,
  environmentsAt,
  reportsOf,
} from '../../harness/ensemble/remote/server-report.ts'
import type { AskOptions, ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { shownCertificates } from '../../harness/ensemble/remote/shown-certificates.ts'
import { Forwards } from '../../harness/kubernetes/forwards.ts'
import type { Gap } from '../../harness/kubernetes/read-cluster.ts'
import type { RunningServers } from '../../tools/inputs/running-servers.ts'
import { needsLongerReading, READING_MAX_MS } from '../../tools/production/latency/reading-length.ts'
import type { Caller } from '../call/caller.ts'
import { declaredPorts, ensembleAt, noForward, podReports, type PodReports } from './cluster-source.ts'

const ASK_TIMEOUT_MS = 3_000
const FORWARDED_TIMEOUT_MS = 5_000
/** containerd keeps a forwarded connection open for a second after the server has closed it. */
const FORWARDED_TURN_MS = 300
/** Time between two readings of the counters, for the current request rate. */
const RATE_OVER_MS = 1_000
const POLL_MS = 2_000

/** The counters of all servers at two moments, in the same order; null: a server offers none. */
export interface CounterReadings {
  readonly seconds: number
  readonly earlier: readonly (Counters | null)[]
  readonly later: readonly (Counters | null)[]
}

export interface AskedServers {
  readonly connect: string
  readonly running: RunningServers
  readonly readings: CounterReadings
}

export interface ReadingOptions {
  /** Time between the readings. Default: one second. */
  readonly overMs?: number
  /** Reads for longer than `overMs` until there are enough writes for their latency. */
  readonly awaitsWrites?: boolean
  /** See `AskOptions`. */
  readonly metricsPort?: number | null
  /** Leaves out the pods that zktune cannot ask, instead of failing. */
  readonly allowsGaps?: boolean
}

interface ReadServers extends Omit<AskedServers, 'connect'> {
  readonly gaps: readonly Gap[]
}

/** Takes two readings, or one if no server serves. @throws the reason of the signal; errors of reading the access files */
export async function readServers(
  connect: string,
  access: RemoteAccess,
  caller: Caller,
  { metricsPort = null, allowsGaps = false, ...length }: ReadingOptions,
): Promise<ReadServers> {
  const { progress, signal } = caller
  const admin = adminPortsAt(connect, access)
  const ask: AskOptions = { tls: readAccess(access).tls, timeoutMs: ASK_TIMEOUT_MS, ...admin, metricsPort }
  const ensemble = isClusterAddress(connect) ? await ensembleAt(connect, caller) : null
  progress.show({ phase: `querying ${connect}`, totalMs: null, opsPerSecond: null })
  if (ensemble === null)
    return {
      ...(await readAgain({ reports: await unlessAborted(reportsOf(connect, ask), signal) }, ask, caller, length)),
      gaps: [],
    }
  using forwards = new Forwards(ensemble)
  const routed = { ...ask, ...declaredPorts(ensemble, ask), timeoutMs: FORWARDED_TIMEOUT_MS, route: forwards.route }
  const { gaps, ...first } = await unlessAborted(podReports(ensemble, forwards, routed), signal)
  if (gaps[0] !== undefined && !allowsGaps) throw noForward(connect, gaps[0])
  return { ...(await readAgain(first, routed, caller, length)), gaps }
}

async function readAgain(
  { reports, firstMs }: Pick<PodReports, 'reports'> & Partial<PodReports>,
  ask: AskOptions,
  { progress, signal }: Caller,
  { overMs = RATE_OVER_MS, awaitsWrites = false }: ReadingOptions,
): Promise<Omit<AskedServers, 'connect'>> {
  const connect = reports.map(({ endpoint }) => endpoint).join()
  const isSilent = reports.every(({ silence }) => silence !== null)
  const startMs = performance.now()
  if (overMs > RATE_OVER_MS) progress.show({ phase: 'counting requests', totalMs: overMs, opsPerSecond: null })
  const sleep = (ms: number): Promise<unknown> =>
    unlessAborted(new Promise((resolve) => setTimeout(resolve, ms)), signal)
  const earlier = reports.map(({ counters }) => counters)
  if (!isSilent) await sleep(overMs)
  let waitedMs = performance.now() - startMs
  let endMs = Date.now()
  let counting = isSilent ? Promise.resolve([]) : countersAt(connect, ask)
  const isTooShort = async (): Promise<boolean> =>
    awaitsWrites && needsLongerReading(earlier, await unlessAborted(counting, signal), performance.now() - startMs)
  while (await isTooShort()) {
    progress.show({ phase: 'waiting for more writes', totalMs: null, opsPerSecond: null })
    await sleep(Math.max(0, Math.min(POLL_MS, startMs + READING_MAX_MS - performance.now())))
    waitedMs = performance.now() - startMs
    endMs = Date.now()
    counting = countersAt(connect, ask)
  }
  // One after the other, because each counts the connection of the other.
  const turnOf = (work: Promise<unknown>): Promise<unknown> =>
    unlessAborted(ask.route === undefined ? work : untilAborted(work, AbortSignal.timeout(FORWARDED_TURN_MS)), signal)
  await turnOf(counting)
  const basicStartMs = performance.now()
  const summing = isSilent ? Promise.resolve([]) : basicCountersAt(connect, ask)
  await turnOf(summing)
  const describing = isSilent ? Promise.resolve([]) : environmentsAt(connect, ask)
  await turnOf(describing)
  const listing = Promise.all(reports.map((report) => clientsOf(report, ask)))
  const [later, basic, environments, clients] = await unlessAborted(
    Promise.all([counting, summing, describing, listing]),
    signal,
  )
  progress.end()
  const forwardedMs =
    firstMs &&
    (later.some((counters) => counters !== null) ? startMs + waitedMs - firstMs.mntr : basicStartMs - firstMs.srvr)
  const betweenMs = uptimeBetween(reports, later) ?? forwardedMs ?? waitedMs
  return {
    readings: { seconds: betweenMs / 1_000, earlier, later },
    running: {
      reports,
      betweenMs,
      endMs,
      environments,
      certificates: await unlessAborted(shownCertificates(reports, ask), signal),
      connections: clients.map(({ connections }) => connections),
      unlistedPorts: clients.map(({ unlistedPort }) => unlistedPort),
      later: basic.map(
        (counters, index) => new Map([...counters, ...(later[index] ?? []), ...(clients[index]?.timeouts ?? [])]),
      ),
    },
  }
}

/** The time between two readings on the clock of a server, which includes slow answers. */
function uptimeBetween(reports: readonly ServerReport[], later: readonly (Counters | null)[]): number | null {
  const timesMs = reports.map(
    ({ counters }, index) => Number(later[index]?.get('uptime')) - Number(counters?.get('uptime')),
  )
  return timesMs.find((ms) => ms > 0) ?? null
}

/** @throws the signal's reason when it aborts first */
async function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const result = await untilAborted(work, signal)
  signal.throwIfAborted()
  return result as T
}

/** @throws ZktuneError CannotConnect when no server serves */
export function refuseSilence(reports: readonly ServerReport[], connect: string): void {
  if (reports.some(({ silence }) => silence === null)) return
  const among = (kind: ServerReport['silence']): string =>
    reports.flatMap(({ silence, endpoint }) => (silence === kind ? [endpoint] : [])).join(', ')
  const waiting = among('no quorum')
  const closing = among('closed')
  const down = among('no answer')
  const refusal = (what: string, mend: string): ZktuneError =>
    new ZktuneError('CannotConnect', { where: connect, what, mend })
  if (waiting !== '') {
    throw refusal(
      `no quorum: ${waiting} answered without a leader${down === '' ? '' : `, and ${down} did not answer`}`,
      'Start the other servers. zktune doctor finds the cause in their logs.',
    )
  }
  if (closing !== '') {
    throw refusal(
      `forwarded port, connection limit or TLS: ${closing} closed the connection without an answer`,
      'If Docker, kubectl or a tunnel forwards the port, its server is starting or gone: wait, or forward it again. If the servers require TLS, add --tls-ca and --tls-cert. Otherwise the address of this machine is at maxClientCnxns: ask from another machine.',
    )
  }
  throw refusal(
    `no server answered: ${whyNot(reports)}`,
    'Check that the servers are running. If they require TLS, add --tls-ca and --tls-cert.',
  )
}

/** The reason of the first server, with its address when there are several. */
function whyNot(reports: readonly ServerReport[]): string {
  const [first] = reports
  const why = first?.failure ?? ''
  return reports.length === 1 ? why : `${first?.endpoint ?? ''}: ${why}`
}
