/** The engines, and what each of them supports. */
import type { Problem } from '../../base/kernel/problems.ts'

/** `builtin` comes with zktune, `apache` is installed locally, `remote` is already running. */
export type EngineKind = 'builtin' | 'apache' | 'remote'

export const ENGINES: readonly EngineKind[] = ['builtin', 'apache', 'remote']

/** TLS for running servers; all texts are paths of PEM files. */
export interface RemoteTls {
  /** Null: the default CA certificates of Node. */
  readonly ca: string | null
  readonly cert: string | null
  /** Null: the key is in `cert`. */
  readonly key: string | null
  readonly passphraseFile: string | null
  readonly verifiesHost: boolean
}

/** How to connect to running servers. The plan has only the paths of files with secrets. */
export interface RemoteAccess {
  /** Null: without TLS. */
  readonly tls: RemoteTls | null
  /** A file whose first line is `user:password` (scheme digest); null: no authentication. */
  readonly authFile: string | null
  /** A file with the SASL login; null or absent: no SASL. */
  readonly saslFile?: string | null
  /** AdminServer port of all servers, or the first of `adminPorts`. */
  readonly adminPort: number
  /** One AdminServer port for each server, in their order; absent if one port is given. */
  readonly adminPorts?: readonly number[]
}

export interface PlannedRemote {
  /** `host:port,host:port/parent` */
  readonly connect: string
  /** The parent znode of the test data, relative to the connect string; null: a new unique znode. */
  readonly chroot: string | null
  readonly access: RemoteAccess
}

/** Features that only some engines support. */
export type Capability =
  | 'java'
  | 'quorum-rule'
  | 'boot'
  | 'settings'
  | 'folders'
  | 'certificates'
  | 'users'
  | 'links'
  | 'connect'
  | 'gateway'
  | 'hardware'

interface CapabilityRow {
  /** Follows the words `the engine "apache"`. */
  readonly problem: string
  readonly engines: readonly EngineKind[]
  /** The fix, a full sentence. */
  readonly mend: string
}

/** All differences between the engines. */
const CAPABILITIES: Readonly<Record<Capability, CapabilityRow>> = {
  java: {
    problem: 'does not use Java',
    engines: ['apache'],
    mend: 'Remove it, or use --engine apache.',
  },
  'quorum-rule': {
    problem: 'supports only majority quorums',
    engines: ['builtin'],
    mend: 'Remove it, or use --engine builtin.',
  },
  boot: {
    problem: 'cannot be started, because it is already running',
    engines: ['builtin', 'apache'],
    mend: 'Use zktune bench to measure it, or zktune inspect --from to inspect it.',
  },
  settings: {
    problem: 'is already running, so its size and settings cannot be changed',
    engines: ['builtin', 'apache'],
    mend: 'Remove it, or use --engine builtin or apache.',
  },
  folders: {
    problem: 'is already running, so its folders cannot be changed',
    engines: ['builtin', 'apache'],
    mend: 'Remove it.',
  },
  certificates: {
    problem: 'has its own certificates',
    engines: ['builtin', 'apache'],
    mend: 'Use --tls, --tls-ca, --tls-cert and --tls-key to connect with TLS.',
  },
  users: {
    problem: 'has its own users',
    engines: ['builtin', 'apache'],
    mend: 'Use --sasl-file to log in with SASL.',
  },
  links: {
    problem: 'has its own network, so delays cannot be simulated',
    engines: ['builtin', 'apache'],
    mend: 'Remove it, or use --engine builtin or apache.',
  },
  hardware: {
    problem: 'runs on its own hardware, so no other can be emulated',
    engines: ['builtin', 'apache'],
    mend: 'Remove it, or use --engine builtin or apache.',
  },
  gateway: {
    problem: 'has no REST gateway for the run',
    engines: ['builtin'],
    mend: 'Use --workload http-admin to measure the AdminServer, or --engine builtin.',
  },
  connect: {
    problem: 'is started by the run, so there is nothing to connect to',
    engines: ['remote'],
    mend: 'Remove it, or use --engine remote.',
  },
}

export function can(engine: EngineKind, capability: Capability): boolean {
  return CAPABILITIES[capability].engines.includes(engine)
}

/** Adds a problem if the engine lacks the capability. @param where the flag, profile or line that needs it */
export function refuseUnlessCan(engine: EngineKind, capability: Capability, where: string, problems: Problem[]): void {
  if (can(engine, capability)) return
  const { problem, mend } = CAPABILITIES[capability]
  problems.push({ code: 'NotSupported', where, what: `the engine "${engine}" ${problem}`, mend })
}
