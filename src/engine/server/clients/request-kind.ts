import { OpCode } from '../../../protocol/wire/op-code.ts'

/**
 * How the server handles a client's request; it depends on the op code.
 *
 * - `read`: answered by this server from the applied state
 * - `watches`: like `read`, but the reply has no record and watch events may precede it
 * - `write`: replicated
 * - `closeLocal`: closeSession of a local session; answered by this server
 * - `refuse`: a known operation that clients may not use; answered with an error, the connection stays open
 * - `readOnly`: a write or sync in read-only mode; answered with NOTREADONLY, the connection stays open
 * - `unknown`: an unknown op code; answered with UNIMPLEMENTED, then the connection closes
 */
export type RequestKind =
  | 'read'
  | 'watches'
  | 'write'
  | 'closeSession'
  | 'closeLocal'
  | 'sync'
  | 'ping'
  | 'auth'
  | 'sasl'
  | 'refuse'
  | 'readOnly'
  | 'unknown'

export function requestKindOf(type: number): RequestKind {
  switch (type) {
    case OpCode.getData:
    case OpCode.exists:
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getACL:
    case OpCode.getEphemerals:
    case OpCode.getAllChildrenNumber:
    case OpCode.multiRead:
    case OpCode.addWatch:
    case OpCode.whoAmI:
      return 'read'
    case OpCode.setData:
    case OpCode.create:
    case OpCode.create2:
    case OpCode.delete:
    case OpCode.multi:
    case OpCode.setACL:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.reconfig:
      return 'write'
    case OpCode.ping:
      return 'ping'
    case OpCode.sync:
      return 'sync'
    case OpCode.closeSession:
      return 'closeSession'
    case OpCode.setWatches:
    case OpCode.setWatches2:
    case OpCode.checkWatches:
    case OpCode.removeWatches:
      return 'watches'
    case OpCode.auth:
      return 'auth'
    case OpCode.sasl:
      return 'sasl'
    case OpCode.deleteContainer:
      return 'refuse'
    // Apache 3.8 does not answer a check outside a multi, and writes a log that it cannot read again (ZOOKEEPER-2623).
    // Later versions reject it as unknown, and so does this server. Clients may not send createSession.
    default:
      return 'unknown'
  }
}

/** The kinds in read-only mode. closeSession stays allowed: in this mode clients have local sessions only. */
export function readOnlyKindOf(type: number): RequestKind {
  const kind = requestKindOf(type)
  return kind === 'write' || kind === 'sync' ? 'readOnly' : kind
}

/** True if the replicated service must answer the request. */
export function isReplicated(kind: RequestKind): boolean {
  return kind === 'write' || kind === 'sync' || kind === 'closeSession'
}
