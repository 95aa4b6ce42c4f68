import type { CpuThrottling } from '../../base/io/cgroup.ts'
import type { ProcessTotals, ThreadTimes } from '../../base/io/process-totals.ts'
import type { Network, TlsClientOptions } from '../../base/kernel/ports.ts'
import type { SaslLogin } from '../../protocol/sasl/digest-client.ts'
import type { ServerRole } from '../../engine/process/server-message.ts'
import type { ProbeKind } from '../../engine/process/server-probe.ts'
import type { EnsembleTls } from './run-certificates.ts'
import type { Counters } from './server-figures.ts'
import type { ServerEvent } from './server-event.ts'

export type { ProbeKind }

/** A program that influences a result, for example `Java` `17.0.15`. */
export interface Software {
  readonly name: string
  readonly version: string
}

export interface RunningServer {
  readonly id: number
  /** Process id; while the role is `down`, that of the latest process. Null for a remote server. */
  readonly pid: number | null
  readonly role: ServerRole
  readonly host: string
  /** Name in the file of `--hosts`. Absent: this machine, or a remote server. */
  readonly machine?: string
  /** Uses TLS if the ensemble has it. */
  readonly clientPort: number
  /** Null without an AdminServer. */
  readonly adminPort: number | null
  /** Port of the REST gateway on the loopback address. Null without a gateway, or when the port is unknown. */
  readonly gatewayPort: number | null
  /** Null for a remote server. */
  readonly dataDir: string | null
  /** Path of the zoo.cfg; null for a remote server. */
  readonly config: string | null
  /** Shell command that restarts the server after its process was killed; null for a remote server. */
  readonly restartCommand: string | null
}

/** TLS settings for clients of the ensemble. */
interface ClientTls {
  /** Settings for zktune's own client. Contains a private key, so do not write it to a report. */
  readonly client: TlsClientOptions
  /** PEM files for other clients; null when the run did not create certificates. */
  readonly files: EnsembleTls['files'] | null
}

/** Counters by server id, accumulated since the server's start; null for a server that does not report them. */
export type ServerCounters = ReadonlyMap<number, Counters | null>

/** Resources that a server process has used since its start. */
export interface ServerUse extends ProcessTotals {
  readonly pid: number
  /** Resident memory at the moment. */
  readonly memoryBytes: number | null
  /** Time of the just-in-time compiler, over all its threads; null for other servers than a JVM. */
  readonly compilationMs: number | null
  /** Absent or empty: unknown. */
  readonly threads?: readonly ThreadTimes[]
  /** Without /proc, for a built-in server: the time in which its event loop did not wait. */
  readonly loopMs?: number
  /** Absent or null: no CPU limit is known. */
  readonly throttling?: CpuThrottling | null
}

/** JVMs that run the servers of several ensembles, one after the other. */
export interface KeptJvms {
  /** Whether all of them have run a server before. */
  readonly areWarm: boolean
  /** Why a JVM of the previous ensemble could not be kept, as a clause; null: no reason. */
  readonly problem: string | null
}

/** Duration of a server restart. */
export interface ServerReturn {
  /** From the start of the process until the server listens, in milliseconds. Includes loading its own data. */
  readonly startMs: number
  /**
   * From then until the server serves clients, in milliseconds: finding the leader and receiving missing data from it.
   */
  readonly syncMs: number
}

/** The memory and the files of a server at one moment. */
export interface ServerFootprint {
  /** Proportional set size (PSS); null without /proc. */
  readonly memoryBytes: number | null
  /** Size of each file of the transaction log without preallocated space, by path. */
  readonly logBytes: Readonly<Record<string, number>>
  /** The newest first. */
  readonly snapshots: readonly { readonly name: string; readonly bytes: number; readonly ageMs: number }[]
}

/** A fault of a disk, until its end. */
export interface DiskDisturbance {
  end(): Promise<void>
}

/** Stops and starts individual servers. */
export interface ServerControl {
  /** Stops a server and waits until its process has ended. `onServerExit` is not called. */
  stop(id: number): Promise<void>
  /** As `stop`, but with SIGKILL: the server gets no chance to close its files. */
  kill(id: number): Promise<void>
  isRunning(id: number): Promise<boolean>
  /** Measures inside a server that serves clients. @throws ZktuneError ServerFailed */
  probe(id: number, kind: ProbeKind): Promise<number>
  footprint(id: number): Promise<ServerFootprint>
  /** Apache ZooKeeper leaves a snapshot in the page cache, and the system writes it to the disk later. This writes it now. */
  flushSnapshots(id: number): Promise<void>
  /**
   * Sends a four-letter word to all servers.
   * @returns the answers by server id; empty when there was none in time
   */
  ask(word: string, timeoutMs: number): Promise<ReadonlyMap<number, string>>
  /** The current process of the server may end by itself: `onServerExit` is not called for it. */
  allowExit(id: number): void
  /** Freezes a running server (SIGSTOP). It continues at the latest when this process ends. */
  pause(id: number): Promise<void>
  /** Ends a pause (SIGCONT). Has no effect on a server that is running or stopped. */
  resume(id: number): Promise<void>
  /**
   * Delays all data between two servers, in addition to a planned delay, or cuts their link: then nothing arrives, and no
   * connection closes. Clients are not affected. Only for an ensemble that was started with `hasRelays`.
   * @param delayMs in each direction; Infinity cuts the link
   * @returns ends the disturbance; further calls have no effect
   */
  disturbLink(one: number, other: number, delayMs: number): () => void
  /** Delays each synced write of a server. @throws ZktuneError NotSupported */
  slowDisk(id: number, delayMs: number): Promise<DiskDisturbance>
  /** Fills the file system of a server's transaction log. @throws ZktuneError NotSupported on a large one */
  fillDisk(id: number): Promise<DiskDisturbance>
  /**
   * Deletes data and transaction log of a stopped server, as if its machine were replaced. Its id and configuration
   * stay.
   */
  loseData(id: number): Promise<void>
  /** @throws ZktuneError Timeout, Interrupted, or the reason why the server ended during startup */
  start(
    id: number,
    patience: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  ): Promise<ServerReturn>
}

/**
 * A running ensemble: started by zktune or remote. Disposing it stops the servers that zktune has started and removes
 * the data of the run.
 */
export interface Ensemble extends AsyncDisposable {
  readonly kind: 'builtin' | 'apache' | 'remote'
  /** Software of the servers, besides zktune and Node. */
  readonly software: readonly Software[]
  /** Connect string without a root znode: `127.0.0.1:p,127.0.0.1:p`. */
  readonly hosts: string
  /** Root znode for the clients of the run; empty for the whole tree. */
  readonly chroot: string
  /** Null without TLS. */
  readonly tls: ClientTls | null
  /** `user:password` with which clients of the run authenticate; null without authentication. Secret. */
  readonly digest: string | null
  /** The SASL login of the clients of the run; null without SASL. Secret. */
  readonly sasl: SaslLogin | null
  /** Folder with the configurations, and by default the data, of the run; null for a remote ensemble. */
  readonly folder: string | null
  /** Startup time in milliseconds, from the start of the first process until every server serves clients. */
  readonly bootMs: number
  /** Absent: the servers have no JVMs that outlive them. */
  readonly jvms?: KeptJvms | undefined
  /** How clients in this process reach the servers; absent: directly. */
  readonly network?: Network
  /** Null for a remote ensemble. */
  readonly control: ServerControl | null
  /**
   * Events inside the servers that may have affected clients, by time. Reads the server logs, so avoid frequent calls.
   */
  events(): Promise<readonly ServerEvent[]>
  /** The output of each server, its log included; empty for a remote ensemble. */
  logs(): Promise<ReadonlyMap<number, string>>
  /** Resources used by each server; without remote servers. */
  usage(): Promise<ReadonlyMap<number, ServerUse>>
  /** Current counters of all servers. */
  counters(): Promise<ServerCounters>
  /** Queries the current role of each server. */
  servers(): Promise<readonly RunningServer[]>
  /** Same as disposing the ensemble. Further calls have no effect. */
  stop(): Promise<void>
}

/** The two ways to end an ensemble. Only the first call does the work. */
export function stoppingOnce(work: () => Promise<void>): Pick<Ensemble, 'stop' | typeof Symbol.asyncDispose> {
  let stopped: Promise<void> | undefined
  const stop = (): Promise<void> => (stopped ??= work())
  return { stop, [Symbol.asyncDispose]: stop }
}
