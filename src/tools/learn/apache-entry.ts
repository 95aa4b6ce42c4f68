import { OpCode } from '../../protocol/wire/op-code.ts'
import { eventOf, sessionNumber, Transaction, type TransactionKind } from './transaction.ts'

/*
 * An entry of Apache's transaction log:
 *
 *   session u64 │ xid u32 │ zxid u64 │ time u64 │ type u32 ││ the transaction │ digest (3.6)
 */
const TIME_AT = 20
const TYPE_AT = 28
const BODY_AT = 32
const TWO_32 = 2 ** 32
const SEQUENCE_DIGITS = 10
const ZERO = 0x30

/** Reads an entry whose checksum is correct. An entry of an unknown form becomes `other`. */
export function readApacheEntry(bytes: Buffer, start: number, end: number, into: Transaction): Transaction {
  const session = sessionNumber(bytes.readInt32BE(start), bytes.readInt32BE(start + 4))
  into.reset(bytes.readUInt32BE(start + TIME_AT) * TWO_32 + bytes.readUInt32BE(start + TIME_AT + 4), session)
  const body = new Body(bytes, start + BODY_AT, end)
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

function readSingle(type: number, body: Body, into: Transaction): void {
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

function takePath(body: Body, into: Transaction): void {
  const pathAt = body.at + 4
  into.takePath(body.bytes, pathAt, body.skipSized())
}

const partReader = { plain: new Transaction(), withPaths: new Transaction(true) }

/** A failed multi has errors beside its other operations. */
function readMulti(body: Body, into: Transaction): void {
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
function createdKind(type: number, body: Body, pathEnd: number, into: Transaction): TransactionKind {
  body.skipAcl()
  // Containers and znodes with a time to live are never ephemeral, and their transaction has no such field.
  into.isEphemeral = (type === OpCode.create || type === OpCode.create2) && body.byte() === 1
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

/** Reads fields in Jute's encoding. @throws RangeError at the end */
class Body {
  readonly bytes: Buffer
  at: number
  readonly #end: number

  constructor(bytes: Buffer, at: number, end: number) {
    this.bytes = bytes
    this.at = at
    this.#end = end
  }

  get isAtEnd(): boolean {
    return this.at >= this.#end
  }

  byte(): number {
    return this.bytes[this.#take(1)] as number
  }

  int32(): number {
    return this.bytes.readInt32BE(this.#take(4))
  }

  /** Skips a string or buffer. @returns where it ends */
  skipSized(): number {
    this.#take(Math.max(0, this.int32()))
    return this.at
  }

  /** @returns the size of a buffer; 0 for null */
  valueBytes(): number {
    const start = this.at + 4
    return this.skipSized() - start
  }

  /** A record within a buffer. */
  part(): Body {
    const start = this.at + 4
    return new Body(this.bytes, start, this.skipSized())
  }

  skipAcl(): void {
    for (let count = this.int32(); count > 0; count--) {
      this.#take(4)
      this.skipSized()
      this.skipSized()
    }
  }

  #take(size: number): number {
    const from = this.at
    this.at += size
    if (this.at > this.#end) throw new RangeError('the entry ends early')
    return from
  }
}
