/** One change in a write, as requested by the client. */
export type Change =
  | {
      readonly kind: 'create'
      readonly path: string
      readonly value: string
      readonly isEphemeral: boolean
      readonly isSequential: boolean
    }
  | { readonly kind: 'set'; readonly path: string; readonly value: string; readonly version: number }
  | { readonly kind: 'delete'; readonly path: string; readonly version: number }
  | { readonly kind: 'check'; readonly path: string; readonly version: number }

/** A write that a client has sent. */
export interface Write {
  /** Unique. It is part of the request's data, so the ledger can find the write in the log. */
  readonly id: string
  /** Name of the client and number of its session: `c1.2`. */
  readonly client: string
  /** Number of writes that this client sent before. */
  readonly order: number
  /** Number of the client's connection. Writes on a broken connection may be lost. */
  readonly connection: number
  /** Only a multi has more than one change. */
  readonly changes: readonly Change[]
  readonly isMulti: boolean
  /** The highest zxid in any reply when this write was sent. The write must get a higher one. */
  readonly floorZxid: number
}

/** The reply to a write: received or expected. */
export interface WriteAnswer {
  /** For a multi: the first error that is not 0. */
  readonly error: number
  /** Data version of the last znode that was set; null when no znode was set or the reply does not contain it. */
  readonly version: number | null
  /** Path of the last znode created; null when no znode was created or the reply does not contain it. */
  readonly path: string | null
}

export interface ReadAnswer {
  readonly path: string
  /** 0 or NO_NODE. */
  readonly error: number
  readonly value: string | null
  readonly version: number
  /** zxid of the reply: the last one that the server had applied. */
  readonly zxid: number
}

export const WRITE_ID = /<c\d+\.\d+\.\d+>/

/** Error codes of the protocol. They are repeated here because checkers share no code with the code under test. */
export const NO_NODE = -101
export const BAD_VERSION = -103
export const NODE_EXISTS = -110
export const CONNECTION_LOSS = -4
export const SESSION_EXPIRED = -112
export const NOT_READ_ONLY = -119
export const EPHEMERAL_ON_LOCAL_SESSION = -120
export const THROTTLED = -127
