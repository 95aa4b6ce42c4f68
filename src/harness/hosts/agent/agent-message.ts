/**
 * `zktune agent` reads and writes these messages as JSON, one a line. Its first message is an `AgentHello`. Then
 * it answers each `ToAgent` with one `FromAgent` of the same id, in any order, and sends events in between.
 *
 * All times are by `machineMs` of the agent's host. The other side converts them.
 */
import type { ErrorCode, ErrorFacts } from '../../../base/kernel/errors.ts'
import type { ConnectTo, TlsSession } from '../../../base/kernel/ports.ts'
import type { MissingProvider } from '../../../plan/gaps/withheld-settings.ts'
import type { PortRange } from '../../../plan/profiles/hosts-file.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { EnsemblePart } from '../../ensemble/ensemble-options.ts'
import type {
  KeptJvms,
  ProbeKind,
  RunningServer,
  ServerFootprint,
  ServerReturn,
  ServerUse,
  Software,
} from '../../ensemble/ensemble.ts'
import type { Found } from '../../ensemble/leftovers.ts'
import type { Exit } from '../../ensemble/local-process.ts'
import type { ServerPorts } from '../../ensemble/server-config.ts'
import type { ServerEvent } from '../../ensemble/server-event.ts'
import type { FromGenerator, ToGenerator } from '../../load/generator-message.ts'
import type { Environment } from '../../measure/result/bench-result.ts'
import type { DiskResult, ProbedWrites } from '../../measure/machine/disk-probe.ts'

/** Raise it with each change of these messages or of the plan. Builds with the same version of zktune can differ in them. */
export const AGENT_PROTOCOL = 10

export interface AgentHello {
  readonly kind: 'zktune-agent'
  /** Version of zktune. Both sides must have the same. */
  readonly version: string
  /** `AGENT_PROTOCOL`; missing before zktune 0.2.0. Both sides must have the same. */
  readonly protocol?: number
  /** A terminal changes and repeats what it gets, so it cannot carry messages. */
  readonly isTerminal: boolean
}

/** Facts about the host that do not change during a run. */
export interface HostFacts {
  readonly environment: Omit<Environment, 'tls'>
  /** The resources for servers: less than the machine has when the cgroup has limits. */
  readonly room: { readonly cores: number; readonly memoryBytes: number; readonly freeBytes: number | null }
  /** IP addresses at which other hosts may reach this one. */
  readonly addresses: readonly string[]
}

export interface ClockReading {
  readonly machineMs: number
  /** Wall time in milliseconds since 1970. */
  readonly wallMs: number
}

/** Load of the machine, or of the agent's cgroup if that has limits. */
export interface MachineUse {
  /** Time that all its cores together were idle, and that has passed for all of them. */
  readonly idleMs: number
  readonly totalMs: number
  readonly memoryUsedBytes: number
}

/** The result of connecting to another host. */
export type Reached =
  | { readonly kind: 'reached'; /** The shortest of several TCP round trips. */ readonly roundTripMs: number }
  | { readonly kind: 'failed'; readonly why: string }

export interface HostEndpoint {
  readonly host: string
  readonly port: number
}

/** The part of a plan that one host carries out. */
export interface HostWork {
  /** Has the voters, sessions, load generators and folders of this host only. */
  readonly plan: RunPlan
  /** As in `--fault`. */
  readonly faults: readonly string[]
}

export interface PartOptions {
  readonly keep: boolean
  readonly boundsDisk?: boolean
  /** The name of a `JvmPool`; null: new JVMs. The agent keeps the JVMs of the latest name. */
  readonly jvmPool: string | null
  readonly readyTimeoutMs: number | null
}

export interface StartedPart {
  readonly bootMs: number
  readonly folder: string
  readonly software: readonly Software[]
  readonly jvms?: KeptJvms | undefined
}

/** Every request that an agent answers. `part` names servers that were started together. */
export interface AgentCalls {
  facts(dataDir: string | null, logDir: string | null): Promise<HostFacts>
  clock(): Promise<ClockReading>
  machineUse(): Promise<MachineUse>
  /** @throws InvalidInput with everything that prevents the work on this host */
  check(work: HostWork): Promise<void>
  missingProvider(plan: RunPlan): Promise<MissingProvider | null>
  probeDisks(dataDir: string | null, logDir: string | null, writes: ProbedWrites, ms: number): Promise<DiskResult>
  /** Reserves free ports for servers. Until `start` or `release` they answer with what they receive. */
  hold(part: string, servers: number, address: string, ports: PortRange | null): Promise<readonly ServerPorts[]>
  release(part: string): Promise<void>
  /** Connects to ports that another agent holds. */
  reach(endpoints: readonly HostEndpoint[]): Promise<readonly Reached[]>

  /** Resolves when the servers of the part serve clients. */
  start(part: string, plan: RunPlan, own: EnsemblePart, options: PartOptions): Promise<StartedPart>
  /** Stops the servers, or cancels their start, and removes their folders. */
  stop(part: string): Promise<void>
  servers(part: string): Promise<readonly RunningServer[]>
  /** `atMs` is by `machineMs`. */
  events(part: string): Promise<readonly ServerEvent[]>
  logs(part: string): Promise<readonly (readonly [id: number, text: string])[]>
  usage(part: string): Promise<readonly (readonly [id: number, use: ServerUse])[]>
  ask(part: string, word: string, timeoutMs: number): Promise<readonly (readonly [id: number, answer: string])[]>

  stopServer(part: string, id: number): Promise<void>
  killServer(part: string, id: number): Promise<void>
  startServer(part: string, id: number, timeoutMs: number): Promise<ServerReturn>
  /** Cancels `startServer`. */
  cancelStart(part: string, id: number): Promise<void>
  isRunning(part: string, id: number): Promise<boolean>
  probe(part: string, id: number, kind: ProbeKind): Promise<number>
  footprint(part: string, id: number): Promise<ServerFootprint>
  flushSnapshots(part: string, id: number): Promise<void>
  allowExit(part: string, id: number): Promise<void>
  pause(part: string, id: number): Promise<void>
  resume(part: string, id: number): Promise<void>
  loseData(part: string, id: number): Promise<void>
  /** Begins a disturbance of a disk, which `endDisk` ends. */
  slowDisk(part: string, id: number, delayMs: number): Promise<void>
  fillDisk(part: string, id: number): Promise<void>
  endDisk(part: string, id: number): Promise<void>

  /** Appends bytes to a temporary file. @param bytes as base64 @returns its path */
  receive(name: string, bytes: string): Promise<string>
  /** @param path of a received `.tar.gz` @returns the folder with its content */
  unpack(path: string): Promise<string>

  /** @param generator an id that the caller chooses */
  startGenerator(generator: number): Promise<void>
  tellGenerator(generator: number, message: ToGenerator): Promise<void>
  killGenerator(generator: number): Promise<void>

  /** Connects to a server for a client on the other side. @param connection an id that the caller chooses */
  connect(connection: number, to: ConnectTo): Promise<Tunnelled>
  /** @param bytes as base64 */
  write(connection: number, bytes: string): Promise<void>
  disconnect(connection: number): Promise<void>

  /** @param folders to search besides the temporary folder */
  findLeftovers(folders: readonly string[]): Promise<Found>
  removeLeftovers(folders: readonly string[]): Promise<Found>
}

export interface Tunnelled {
  readonly remoteHost: string
  readonly remotePort: number
  readonly tls: Omit<TlsSession, 'peerCertificate'> | null
}

export interface ToAgent {
  readonly id: number
  readonly call: keyof AgentCalls
  readonly args: readonly unknown[]
}

export type SentFailure = Omit<ErrorFacts, 'cause'> & {
  readonly code: ErrorCode
  /** A server has ended before it served. */
  readonly ended?: { readonly server: number; readonly exit: Exit }
}

export type FromAgent =
  | { readonly kind: 'done'; readonly id: number; readonly result: unknown }
  /** At least one failure. */
  | { readonly kind: 'failed'; readonly id: number; readonly failures: readonly SentFailure[] }
  | AgentEvent

export type AgentEvent =
  /** A server ended although nothing stopped it. */
  | {
      readonly kind: 'server-exit'
      readonly part: string
      readonly server: number
      readonly code: number | null
      readonly signal: NodeJS.Signals | null
      readonly hasMemoryKill: boolean
    }
  | { readonly kind: 'generator'; readonly generator: number; readonly message: FromGenerator }
  | { readonly kind: 'generator-end'; readonly generator: number; readonly how: string; readonly printed: string }
  /** Bytes from a server, as base64. */
  | { readonly kind: 'data'; readonly connection: number; readonly bytes: string }
  /** @param why null when the connection ended cleanly */
  | { readonly kind: 'closed'; readonly connection: number; readonly why: SentFailure | null }
