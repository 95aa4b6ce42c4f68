import type { LoadClient } from '../../../src/harness/load/watching-session.ts'
import type { ClientRequest } from '../../../src/protocol/client/client-request.ts'
import { bytesOf } from '../../../src/base/kernel/byte-string.ts'
import type { CompactBytes } from '../../../src/base/kernel/byte-string.ts'
import { ByteReader, ByteWriter } from '../../../src/base/kernel/bytes.ts'
import { readCreateRequest } from '../../../src/protocol/wire/create.ts'
import { readDeleteRequest } from '../../../src/protocol/wire/delete.ts'
import { readExistsRequest } from '../../../src/protocol/wire/exists.ts'
import { readGetChildrenRequest } from '../../../src/protocol/wire/get-children.ts'
import { readGetDataRequest } from '../../../src/protocol/wire/get-data.ts'
import { readMultiOperation } from '../../../src/protocol/wire/multi.ts'
import { OpCode } from '../../../src/protocol/wire/op-code.ts'
import { readSetDataRequest } from '../../../src/protocol/wire/set-data.ts'
import { readSyncRequest } from '../../../src/protocol/wire/sync.ts'
import { opName } from '../../protocol/wire/counterparts.ts'

interface Asked {
  readonly operation: string
  readonly path: string
  readonly data: Buffer | null
  /** Answers the request. @param record response record; empty when absent */
  readonly reply: (error: number, record?: Buffer) => void
}

const NOTHING = new ByteReader(Buffer.alloc(0))

/** A session whose replies the test provides one by one. It parses requests like a server. */
export class ScriptedConnection implements LoadClient {
  /** Unanswered requests, oldest first. */
  readonly asked: Asked[] = []
  /** All requests so far, `getData /a` for example. */
  readonly log: string[] = []

  submit(request: ClientRequest): void {
    const out = new ByteWriter()
    request.writeTo(out)
    const { path, data } = recordOf(request.type, new ByteReader(out.take()))
    const operation = opName(request.type) ?? 'unknown'
    this.log.push(`${operation} ${path}`)
    this.asked.push({
      operation,
      path,
      data,
      reply: (error, record) => request.onReply(error, 1, record === undefined ? NOTHING : new ByteReader(record)),
    })
  }

  /** Answers the oldest request. */
  answer(error = 0, record?: Buffer): Asked {
    const asked = this.asked.shift()
    if (asked === undefined) throw new Error('no unanswered request')
    asked.reply(error, record)
    return asked
  }
}

function recordOf(type: number, from: ByteReader): { readonly path: string; readonly data: Buffer | null } {
  const copy = (data: CompactBytes | null): Buffer | null => (data === null ? null : Buffer.from(bytesOf(data)))
  switch (type) {
    case OpCode.create: {
      const { path, data } = readCreateRequest(from)
      return { path, data: copy(data) }
    }
    case OpCode.setData: {
      const { path, data } = readSetDataRequest(from)
      return { path, data: copy(data) }
    }
    case OpCode.delete:
      return { path: readDeleteRequest(from).path, data: null }
    case OpCode.getData:
      return { path: readGetDataRequest(from).path, data: null }
    case OpCode.exists:
      return { path: readExistsRequest(from).path, data: null }
    case OpCode.getChildren:
      return { path: readGetChildrenRequest(from).path, data: null }
    case OpCode.sync:
      return { path: readSyncRequest(from).path ?? '', data: null }
    case OpCode.multi: {
      const paths: string[] = []
      for (let next = readMultiOperation(from); next !== null; next = readMultiOperation(from)) {
        paths.push(next.request.path)
      }
      return { path: paths.join(' '), data: null }
    }
    default:
      throw new Error(`unexpected request type ${type}`)
  }
}
