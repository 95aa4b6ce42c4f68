import type { sentFacts } from '../../base/kernel/errors.ts'
import type { ProbeKind } from './server-probe.ts'

export type ServerRole = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | 'down'

/** Messages from a server process to its parent, over Node's IPC channel. */
export type ServerMessage =
  | {
      /** Sent each time the server starts to serve clients. */
      readonly kind: 'serving'
      readonly role: ServerRole
    }
  | {
      /** Sent at intervals while the server does not serve: why, and what to do. */
      readonly kind: 'waiting'
      readonly text: string
    }
  | {
      /** The answer to a `ProbeKind`. */
      readonly kind: 'probed'
      readonly value: number
    }
  | {
      /** The answer to the order `tell-cpu`: the time of the process, and the time in which its event loop did not wait. */
      readonly kind: 'cpu'
      readonly cpuMs: number
      readonly loopMs: number
    }
  /** Why the process is about to exit with code 1 or 2. */
  | ({ readonly kind: 'failed' } & ReturnType<typeof sentFacts>)

/** Messages of the parent. `stop` is for Windows, where a signal kills at once. */
export type ServerOrder = 'stop' | 'purge' | 'tell-cpu' | ProbeKind
