import { askServer } from './four-letter-word.ts'
import type { ServerToStart } from './local-engine.ts'
import type { ServerProcess } from './local-process.ts'

/** A server of a local ensemble, with its current process. */
export interface LocalServer extends Pick<
  ServerToStart,
  'paths' | 'host' | 'clientPort' | 'tls' | 'relayPorts' | 'disk'
> {
  /** Null without an AdminServer. */
  adminPort: number | null
  /** Null without a REST gateway. */
  readonly gatewayPort: number | null
  /** The latest process; replaced by each restart. */
  process: ServerProcess
}

export async function byServerId<Value>(
  servers: readonly LocalServer[],
  valueOf: (server: LocalServer) => Promise<Value>,
): Promise<ReadonlyMap<number, Value>> {
  return new Map(await Promise.all(servers.map(async (server) => [server.paths.id, await valueOf(server)] as const)))
}

/** Sends a four-letter word. An answer is empty if there was none in time. */
export function askAll(
  servers: readonly LocalServer[],
  word: string,
  timeoutMs: number,
): Promise<ReadonlyMap<number, string>> {
  return byServerId(servers, ({ host, clientPort: port, tls }) =>
    askServer({ host, port }, word, timeoutMs, tls).catch(() => ''),
  )
}
