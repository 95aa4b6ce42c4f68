import { assert } from '../../../base/kernel/assert.ts'
import { DecodeError, type ByteReader, type ByteWriter } from '../../../base/kernel/bytes.ts'
import { readSyncRequest, writeSyncResponse } from '../../../protocol/wire/sync.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { Xid } from '../../../protocol/wire/xid.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { executeRead, type Reader } from '../../tree/operations/reads.ts'
import type { ClientOutput } from './client-output.ts'
import type { RequestKind } from './request-kind.ts'

/** Apache's reply to an unknown operation has no zxid. */
const NO_ZXID = -1

/** The state that a server needs to answer a request locally. */
export interface AnswerContext {
  readonly tree: DataTree
  readonly output: ClientOutput
  readonly caller: Reader
  /** For output that may be discarded. */
  readonly scratch: ByteWriter
}

/**
 * Writes the reply to a request from the state that this server has applied.
 *
 *
 * @param from positioned at the request record
 */
export function answerLocally(kind: RequestKind, xid: number, type: number, from: ByteReader, to: AnswerContext): void {
  const { tree, output } = to
  switch (kind) {
    case 'read': {
      output.beginReply(xid, tree.lastZxid, WireError.ok)
      const error = executeRead(tree, type, from, output.bytes, to.caller)
      if (error !== WireError.ok) output.failReply(error)
      break
    }
    case 'watches': {
      // Setting watches may write events, which precede the reply. The reply itself has no record.
      const error = executeRead(tree, type, from, to.scratch, to.caller)
      to.scratch.truncate(0)
      output.beginReply(xid, tree.lastZxid, error)
      break
    }
    case 'ping':
      output.beginReply(Xid.ping, tree.lastZxid, WireError.ok)
      break
    case 'closeLocal':
      output.beginReply(xid, tree.lastZxid, WireError.ok)
      break
    case 'refuse':
      // deleteContainer is reserved for the leader, because it checks no ACL.
      output.beginReply(xid, tree.lastZxid, WireError.badArguments)
      break
    case 'readOnly':
      output.beginReply(xid, tree.lastZxid, WireError.notReadOnly)
      break
    case 'unknown':
      output.beginReply(xid, NO_ZXID, WireError.unimplemented)
      break
    default:
      assert(false, 'only local requests are answered here')
  }
  output.endFrame()
}

/** The response repeats the path of the request. */
export function answerSync(xid: number, from: ByteReader, to: AnswerContext): void {
  const { output } = to
  output.beginReply(xid, to.tree.lastZxid, WireError.ok)
  try {
    writeSyncResponse(output.bytes, readSyncRequest(from).path)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    output.failReply(WireError.marshallingError)
  }
  output.endFrame()
}
