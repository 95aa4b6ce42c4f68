import type { ByteReader, ByteWriter } from '../../../base/kernel/bytes.ts'
import type { AuditLog } from '../audit-log.ts'
import type { ServerStatistics } from '../admin/server-statistics.ts'
import type { SlabArena } from '../../../base/kernel/slab-arena.ts'
import type { LargeFrames } from '../../../protocol/wire/frame-reader.ts'
import type { ReplicatedService } from '../replication/replicated-service.ts'
import type { ServerSettings } from '../settings.ts'
import type { ConnectionThrottle } from './connection-throttle.ts'
import type { LocalSessions } from './local-sessions.ts'
import type { PathStatistics } from './path-statistics.ts'
import type { PendingPool } from './pending-request.ts'
import type { RequestThrottle } from './request-throttle.ts'

/** Objects that all connections of a server share. */
export interface ClientSideParts {
  readonly service: ReplicatedService
  readonly settings: ServerSettings
  readonly statistics: ServerStatistics
  readonly pool: PendingPool
  readonly localSessions: LocalSessions
  readonly connectionThrottle: ConnectionThrottle
  /** Null: the number of requests in progress is not limited. */
  readonly requestThrottle: RequestThrottle | null
  /** Null: paths of requests are not counted. */
  readonly pathStatistics: PathStatistics | null
  /** Null: no audit log. */
  readonly audit: AuditLog | null
  /** Null: no limits for large requests. */
  readonly largeFrames: LargeFrames | null
  /** Shared by all connections, because a request is read without interruption. */
  readonly reader: ByteReader
  /** Memory for output. */
  readonly arena: SlabArena
  /** Memory for commands, which stay there until the log has written them. */
  readonly commandArena: SlabArena
  /** For output that may be discarded. */
  readonly scratch: ByteWriter
  nowMs(): number
  /** Fills the buffer with unpredictable bytes. */
  readonly fill: (bytes: Uint8Array) => void
}
