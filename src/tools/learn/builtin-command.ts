import { ByteReader, DecodeError } from '../../base/kernel/bytes.ts'
import { readAclVector } from '../../protocol/wire/acl.ts'
import { isEphemeralMode, isSequentialMode } from '../../protocol/wire/create-mode.ts'
import { readMultiOperation } from '../../protocol/wire/multi.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { CommandHeader } from '../../engine/tree/command.ts'
import { eventOf, sessionNumber, Transaction, type TransactionKind } from './transaction.ts'

const header = new CommandHeader()

/** Reads a command of the built-in engine. The log has requests, so it does not tell which of them failed. */
export function readBuiltinCommand(command: Buffer, into: Transaction): Transaction {
  const { sessionHigh, sessionLow, timeMs, type, recordAt } = header.reset(command)
  into.reset(timeMs, sessionNumber(sessionHigh, sessionLow))
  try {
    readRequest(type, new ByteReader(command, recordAt), into)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    into.kind = 'failed'
  }
  return into
}

/** Reads a request behind its header, as clients send it. @throws DecodeError */
export function readRequest(type: number, from: ByteReader, into: Transaction): void {
  const event = eventOf(type)
  if (event !== null) into.kind = event
  switch (type) {
    case OpCode.createSession:
      into.timeoutMs = from.int32('timeout')
      return
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
      readWrite(from, into)
      readAclVector(from, 'acl')
      takeFlags(from.int32('flags'), into)
      return
    case OpCode.delete:
    case OpCode.deleteContainer:
      readPath(from, into)
      into.kind = 'delete'
      return
    case OpCode.setData:
      readWrite(from, into)
      into.kind = 'set'
      return
    case OpCode.multi:
      readMulti(from, into)
      return
    case OpCode.getData:
      return readRead('get', from, into)
    case OpCode.exists:
      return readRead('exists', from, into)
    case OpCode.getChildren:
    case OpCode.getChildren2:
      return readRead('children', from, into)
    case OpCode.sync:
      return readRead('sync', from, into)
  }
}

function readRead(kind: TransactionKind, from: ByteReader, into: Transaction): void {
  into.kind = kind
  readPath(from, into)
  if (kind !== 'sync') into.setsWatch = from.boolean('watch')
}

function readPath(from: ByteReader, into: Transaction): void {
  const path = from.buffer('path')
  if (path !== null) into.takePath(path, 0, path.length)
}

/** Path and value stand first in all requests that write a value. */
function readWrite(from: ByteReader, into: Transaction): void {
  readPath(from, into)
  into.valueBytes = from.buffer('data')?.length ?? 0
}

const partReader = { plain: new Transaction(), withPaths: new Transaction(true) }

function readMulti(from: ByteReader, into: Transaction): void {
  into.kind = 'multi'
  for (let operation = readMultiOperation(from); operation !== null; operation = readMultiOperation(from)) {
    const { kind, request } = operation
    const inner = (into.keepsPaths ? partReader.withPaths : partReader.plain).reset(0, 0)
    const path = Buffer.from(request.path)
    inner.takePath(path, 0, path.length)
    if ('data' in request) inner.valueBytes = request.data?.length ?? 0
    if ('flags' in request) takeFlags(request.flags, inner)
    else if (kind !== 'check') inner.kind = kind === 'delete' ? 'delete' : 'set'
    into.takePart(inner)
  }
}

function takeFlags(flags: number, into: Transaction): void {
  into.isEphemeral = isEphemeralMode(flags)
  if (isSequentialMode(flags)) into.kind = 'sequential'
  else into.kind = into.isEphemeral ? 'ephemeral' : 'create'
}
