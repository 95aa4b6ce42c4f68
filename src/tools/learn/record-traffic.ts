import { once } from 'node:events'
import { parseConnectString } from '../../protocol/client/connect-string.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { TlsClientOptions, TlsServerOptions } from '../../base/kernel/ports.ts'
import { addedTime } from './added-time.ts'
import { ForwardingProxy, type Address, type ProxyOptions } from './forwarding-proxy.ts'
import { learnedWorkload, type LearnedWorkload } from './learned-workload.ts'
import type { RecordedTrace, TraceOptions } from './trace-recorder.ts'
import { TraceRecorder } from './trace-recorder.ts'
import { TrafficReader } from './traffic-reader.ts'
import { Traffic } from './traffic.ts'

export type { Address }

interface RecordOptions extends Pick<ProxyOptions, 'onProblem'> {
  readonly listen: Address
  /** The connect string. Each client is connected to the next of its servers. */
  readonly connect: string
  /** To the servers; null: without TLS. */
  readonly serverTls: TlsClientOptions | null
  /** For clients with TLS; null: their requests are forwarded, but cannot be read. */
  readonly clientTls: TlsServerOptions | null
  /** Also writes a trace; null: only statistics. */
  readonly trace: TraceOptions | null
  /** Ends the recording. Open connections are closed, and their clients reconnect elsewhere. */
  readonly signal: AbortSignal
  /** Called when clients can connect. */
  readonly onListening: (at: Address, addedMs: number | null) => void
  /** Called every second with the requests of that second. */
  readonly onSecond: (requests: number) => void
}

/** Where a workload comes from. */
export interface RecordedFrom {
  readonly connectionCount: number
  /** Connections with bytes that are not ZooKeeper's protocol, such as TLS. They were forwarded, and not counted. */
  readonly unreadableCount: number
  /** Connections that a server closed without an answer, for example because of maxClientCnxns. */
  readonly refusedCount?: number
  /** Time that the proxy adds to a question, in milliseconds; null: not measured. */
  readonly addedMs: number | null
}

interface Recorded {
  readonly source: RecordedFrom
  /** Null: no request of an application arrived. */
  readonly workload: LearnedWorkload | null
  /** Null: without a trace. */
  readonly trace: RecordedTrace | null
}

const DENIED = {
  what: 'a server refused a request with NOAUTH. ACLs with the scheme ip see the address of this machine, not that of the client',
  mend: 'If this client depends on such an ACL, run zktune record on its machine.',
}

/**
 * Forwards clients to running servers and derives a workload from their requests, until the signal.
 *
 * @throws ZktuneError CannotListen; BadConfigValue for the connect string; DiskFailed for the trace
 */
export async function recordTraffic(options: RecordOptions): Promise<Recorded> {
  const { listen, signal, onListening, onSecond, serverTls, clientTls, onProblem } = options
  const { hosts: servers } = parseConnectString(options.connect)
  const traffic = new Traffic(options.trace && new TraceRecorder(options.trace))
  let connectionCount = 0
  let unreadableCount = 0
  let wasDenied = false
  const proxy = new ForwardingProxy({
    servers,
    serverTls,
    clientTls,
    onProblem,
    listen: () => {
      const reader = new TrafficReader(traffic, wallMs)
      return {
        onClientData: (bytes) => reader.onClientData(bytes),
        onServerData: (bytes) => {
          reader.onServerData(bytes)
          if (wasDenied || traffic.deniedCount === 0) return
          wasDenied = true
          onProblem({ where: options.connect, ...DENIED })
        },
        onClosed: () => {
          reader.onClosed()
          if (reader.kind === 'client') connectionCount++
          if (reader.kind === 'unreadable') unreadableCount++
        },
      }
    },
  })
  const at = await proxy.listen(listen).catch(async (error: unknown) => {
    await traffic.trace?.end(null)
    throw error
  })
  // The proxy for the questions would let a client without a certificate in.
  const addedMs = clientTls?.mode === 'tls' ? null : await addedTime(servers[0] as Address, serverTls)
  onListening(at, addedMs)
  let before = 0
  const timer = setInterval(() => {
    traffic.expire(wallMs())
    const { requestCount } = traffic.requests
    onSecond(requestCount - before)
    before = requestCount
  }, 1_000)
  if (!signal.aborted) await once(signal, 'abort')
  clearInterval(timer)
  await proxy.close()
  const { requests, tree, watches } = traffic
  const workload = learnedWorkload({
    requests,
    tree: tree.shape.znodeCount === 0 ? null : tree.shape,
    readShare: 0,
    inFlight: traffic.inFlight.quantile(0.5),
    watches,
  })
  const trace = await traffic.trace?.end(workload).catch((error: unknown) => {
    // A full disk must not cost the profile as well.
    if (!(error instanceof ZktuneError)) throw error
    onProblem(error)
    return null
  })
  const { refusedCount } = proxy
  return { source: { connectionCount, unreadableCount, refusedCount, addedMs }, workload, trace: trace ?? null }
}

/** With a fraction, unlike `Date.now()`. */
function wallMs(): number {
  return performance.timeOrigin + performance.now()
}
