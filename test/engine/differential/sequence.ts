/**
 * Sequences of operations as plain values, so that they can be printed, shortened and repeated.
 *
 * In paths, `~` stands for the subtree of the sequence, which differs in each run. All other text is sent unchanged.
 */

export interface AclEntry {
  readonly perms: number
  readonly scheme: string | null
  readonly id: string | null
}

/**
 * The last zxid that a client claims to have seen: 0, its latest one, one larger than any real zxid, or its latest one
 * after the given step.
 */
export type Since = 'zero' | 'seen' | 'future' | { readonly step: number }

export interface CreateFields {
  readonly path: string | null
  /** One Latin-1 character per byte. */
  readonly data: string | null
  readonly acl: readonly (AclEntry | null)[] | null
  readonly flags: number
}

interface WatchLists {
  readonly since: Since
  readonly data: readonly string[] | null
  readonly exist: readonly string[] | null
  readonly child: readonly string[] | null
}

export type Request =
  | ({ readonly op: 'create' | 'create2' | 'createContainer' } & CreateFields)
  | ({ readonly op: 'createTTL'; readonly ttlMs: number } & CreateFields)
  | { readonly op: 'delete' | 'check'; readonly path: string | null; readonly version: number }
  | {
      readonly op: 'exists' | 'getData' | 'getChildren' | 'getChildren2'
      readonly path: string | null
      readonly watch: boolean
    }
  | { readonly op: 'setData'; readonly path: string | null; readonly data: string | null; readonly version: number }
  | { readonly op: 'getACL' | 'sync' | 'getAllChildrenNumber' | 'getEphemerals'; readonly path: string | null }
  | {
      readonly op: 'setACL'
      readonly path: string | null
      readonly acl: readonly (AclEntry | null)[] | null
      readonly version: number
    }
  | { readonly op: 'multi' | 'multiRead'; readonly requests: readonly Request[]; readonly hasEnd: boolean }
  | { readonly op: 'checkWatches' | 'removeWatches'; readonly path: string | null; readonly type: number }
  | { readonly op: 'addWatch'; readonly path: string | null; readonly mode: number }
  | ({ readonly op: 'setWatches' } & WatchLists)
  | ({
      readonly op: 'setWatches2'
      readonly persistent: readonly string[] | null
      readonly recursive: readonly string[] | null
    } & WatchLists)
  | { readonly op: 'auth'; readonly scheme: string | null; readonly auth: string | null }
  | { readonly op: 'whoAmI' | 'ping' | 'closeSession' }
  | {
      readonly op: 'reconfig'
      readonly joining: string | null
      readonly leaving: string | null
      readonly members: string | null
    }
  | { readonly op: 'deleteContainer'; readonly path: string | null }
  /** An op code that does not exist. */
  | { readonly op: 'unknown'; readonly code: number }

export type OpName = Request['op']

/** A request to send, possibly malformed. */
export interface RequestFrame {
  readonly request: Request
  /** Default: the next number of the connection. */
  readonly xid?: number
  /** Number of bytes removed from the end of the record. */
  readonly cut?: number
  /** Number of bytes added after the record. */
  readonly extra?: number
}

export type Step =
  /** Opens a new session. */
  | {
      readonly kind: 'connect'
      readonly session: string
      readonly server: number
      readonly timeoutMs: number
      readonly since: 'zero' | 'future'
      readonly password: 'zeros' | 'empty' | 'null'
      /** Null: the request does not contain the flag, as with old clients. */
      readonly readOnly: boolean | null
    }
  /** Reconnects the session. If the old connection still exists, the server must close it. */
  | {
      readonly kind: 'attach'
      readonly session: string
      readonly server: number
      readonly timeoutMs: number
      readonly since: Since
      readonly password: 'right' | 'wrong'
    }
  /** Sends on the connection that the session had before it moved to another server. */
  | { readonly kind: 'sendLeft'; readonly session: string; readonly frames: readonly RequestFrame[] }
  /** Reconnects with the shortest possible timeout, disconnects and waits until the session has expired. */
  | { readonly kind: 'expire'; readonly session: string; readonly server: number; readonly timeoutMs: number }
  /** Closes the connection without a closeSession request. */
  | { readonly kind: 'cut'; readonly session: string }
  /** Sends several requests in one write. */
  | { readonly kind: 'send'; readonly session: string; readonly frames: readonly RequestFrame[] }
  /** Sends invalid bytes, given in hexadecimal. The server must close the connection. */
  | { readonly kind: 'raw'; readonly session: string; readonly bytes: string }

/** `id` is the index of the step in the original sequence. Shortening a sequence does not change it. */
export type NumberedStep = Step & { readonly id: number }

export interface Sequence {
  readonly seed: number
  readonly steps: readonly NumberedStep[]
}

const WRITES: ReadonlySet<OpName> = new Set([
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'setData',
  'setACL',
  'multi',
  'closeSession',
])

/** Whether the reply contains the zxid of the request itself. Failed writes have one too. */
export function isWrite(op: OpName): boolean {
  return WRITES.has(op)
}

/** Whether the server closes the connection after its reply. */
export function endsConnection({ request }: RequestFrame): boolean {
  switch (request.op) {
    case 'closeSession':
    case 'unknown':
      return true
    case 'auth':
      return request.auth === null || (request.scheme !== 'digest' && request.scheme !== 'ip')
    default:
      return false
  }
}

/** A request as one line of a transcript. */
export function requestText({ request, xid, cut, extra }: RequestFrame): string {
  const odd = [
    xid === undefined ? '' : ` xid=${xid}`,
    cut === undefined ? '' : ` cut by ${cut}`,
    extra === undefined ? '' : ` and ${extra} more bytes`,
  ].join('')
  const { op, ...fields } = request
  const text = JSON.stringify(fields).replace(/(.)\1{40,}/g, (run: string) => `${run.slice(0, 8)}…${run.length}`)
  return `${op} ${text}${odd}`
}
