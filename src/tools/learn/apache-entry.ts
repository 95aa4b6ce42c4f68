import { readUint64 } from '../../base/kernel/big-endian.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { BODY_AT, EntryBody, TIME_AT, TYPE_AT } from '../fsck/entry-body.ts'
import { eventOf, sessionNumber, Transaction, type TransactionKind } from './transaction.ts'

const SEQUENCE_DIGITS = 10
const ZERO = 0x30

/** Reads an entry whose checksum is correct. An entry of an unknown form becomes `other`. */
export function readApacheEntry(bytes: Buffer, start: number, end: number, into: Transaction): Transaction {
  const session = sessionNumber(bytes.readInt32BE(start), bytes.readInt32BE(start + 4))
  into.reset(readUint64(bytes, start + TIME_AT), session)
  const body = new EntryBody(bytes, start + BODY_AT, end)
  const type = bytes.readInt32BE(start + TYPE_AT)
  try {
    if (type === OpCode.multi) readMulti(body, into)
    else readSingle(type, body, into)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    into.reset(into.timeMs, session)
  }
  return into
}

function readSingle(type: number, body: EntryBody, into: Transaction): void {
  const event = eventOf(type)
  if (event !== null) into.kind = event
  switch (type) {
    case OpCode.createSession:
      into.timeoutMs = body.int32()
      return
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL: {
      const pathAt = body.at + 4
      const pathEnd = body.skipSized()
      into.takePath(body.bytes, pathAt, pathEnd)
      into.valueBytes = body.valueBytes()
      into.kind = createdKind(type, body, pathEnd, into)
      return
    }
    case OpCode.delete:
    case OpCode.deleteContainer:
    case OpCode.check:
      takePath(body, into)
      into.kind = type === OpCode.check ? 'other' : 'delete'
      return
    case OpCode.setData:
      takePath(body, into)
      into.valueBytes = body.valueBytes()
      into.kind = 'set'
  }
}

function takePath(body: EntryBody, into: Transaction): void {
  const pathAt = body.at + 4
  into.takePath(body.bytes, pathAt, body.skipSized())
}

const partReader = { plain: new Transaction(), withPaths: new Transaction(true) }

/** A failed multi has errors beside its other operations. */
function readMulti(body: EntryBody, into: Transaction): void {
  const count = body.int32()
  into.kind = 'multi'
  for (let index = 0; index < count; index++) {
    const type = body.int32()
    const part = body.part()
    if (type === OpCode.error) into.kind = 'failed'
    const inner = (into.keepsPaths ? partReader.withPaths : partReader.plain).reset(0, 0)
    readSingle(type, part, inner)
    into.takePart(inner)
  }
}

/**
 * @param body behind the value
 * @param pathEnd end of the path, which contains the sequence number
 * @param into learns whether the znode is ephemeral
 */
function createdKind(type: number, body: EntryBody, pathEnd: number, into: Transaction): TransactionKind {
  into.isEphemeral = body.isEphemeralAfterAcl(type)
  const sequence = sequenceBefore(body.bytes, pathEnd)
  // The sequence number is the number of children that the parent ever had, which the creation increases. Releases up to
  // 3.4 do not write it, and a name may end with digits by chance.
  if (sequence !== null && (body.isAtEnd ? sequence > 0 : body.int32() === sequence + 1)) return 'sequential'
  return into.isEphemeral ? 'ephemeral' : 'create'
}

/** @returns the last ten digits before `end` as a number; null if there are others */
function sequenceBefore(bytes: Uint8Array, end: number): number | null {
  let number = 0
  for (let at = end - SEQUENCE_DIGITS; at < end; at++) {
    const digit = (bytes[at] as number) - ZERO
    if (!(digit >= 0 && digit <= 9)) return null
    number = number * 10 + digit
  }
  return number
}
