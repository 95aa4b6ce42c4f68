import type { DiskModel } from '../../base/kernel/disk-model.ts'
import type { TlsClientOptions } from '../../base/kernel/ports.ts'
import type { PeerPorts } from './link-relay.ts'
import type { ServerPaths } from './run-folders.ts'
import type { ServerProcess } from './local-process.ts'

/** A server of a local ensemble, with its current process. */
export interface LocalServer {
  readonly paths: ServerPaths
  /** Address on which it listens. */
  readonly host: string
  readonly clientPort: number
  /** How zktune connects to the client port; null without TLS. */
  readonly tls: TlsClientOptions | null
  /** Null without an AdminServer. */
  adminPort: number | null
  /** Null without a REST gateway. */
  readonly gatewayPort: number | null
  /** Relay ports through which the server reaches the others, by server id; only for servers with a link. */
  readonly relayPorts: ReadonlyMap<number, PeerPorts>
  /** The disk that it emulates; null: none. */
  readonly disk: DiskModel | null
  /** The latest process; replaced by each restart. */
  process: ServerProcess
}
