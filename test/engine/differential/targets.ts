import { startEnsemble } from '../../../src/harness/ensemble/start-ensemble.ts'
import { homeOf } from '../../releases/releases.ts'
import { digestId, SUPER } from './pools.ts'
import type { Target } from './conversation.ts'

export interface RunningTarget extends Target, AsyncDisposable {}

const SERVING_DEADLINE_MS = 60_000

/** The same settings for both servers. Ticks are short, and container znodes are not removed during a sequence. */
const SETTINGS = {
  tickTime: '500',
  initLimit: '20',
  syncLimit: '20',
  minSessionTimeout: '1000',
  maxSessionTimeout: '60000',
  maxClientCnxns: '0',
  forceSync: 'no',
  preAllocSize: '4096',
  extendedTypesEnabled: 'true',
  enforceQuota: 'true',
  'znode.container.checkIntervalMs': '100000000',
  'admin.enableServer': 'false',
  '4lw.commands.whitelist': '*',
  'DigestAuthenticationProvider.superDigest': digestId(SUPER),
}

/**
 * @param release null: the installed ZooKeeper, 3.8.0 in Debian; otherwise made from its published jars
 *
 * @throws when the software is missing, because a skipped test would hide failures
 */
export async function startApacheTarget(servers: number, release: string | null = null): Promise<RunningTarget> {
  const home = release === null ? null : homeOf(release)
  return await startTarget(`Apache ZooKeeper ${release ?? '3.8.0'}`, servers, 'apache', home)
}

export async function startOwnTarget(servers: number): Promise<RunningTarget> {
  return await startTarget('zktune', servers, 'builtin')
}

async function startTarget(
  name: string,
  replicas: number,
  engine: 'builtin' | 'apache',
  zookeeperHome: string | null = null,
): Promise<RunningTarget> {
  const ensemble = await startEnsemble({
    engine,
    zookeeperHome,
    replicas,
    settings: SETTINGS,
    heapBytes: 256 * 2 ** 20,
    readyTimeoutMs: SERVING_DEADLINE_MS,
  })
  const servers = await ensemble.servers()
  return {
    name,
    ports: servers.map(({ clientPort }) => clientPort),
    [Symbol.asyncDispose]: () => ensemble.stop(),
  }
}
