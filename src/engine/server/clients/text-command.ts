/** The only four letter word with an argument: stmk, followed by a long. */
const WORD_WITH_ARGUMENT = Buffer.from('stmk').readInt32BE(0)
const ARGUMENT_SIZE_BYTES = 8

/** Data received in place of a first frame: a four letter word, or another protocol. */
export class TextCommand {
  /** The four bytes as an integer. */
  readonly number: number
  #argument: Buffer

  /** @param argument the bytes after the four letters; kept, not copied */
  constructor(number: number, argument: Buffer) {
    this.number = number
    this.#argument = argument
  }

  get argument(): Buffer {
    return this.#argument
  }

  /** True if no more bytes are needed to answer. */
  get isWhole(): boolean {
    return this.number !== WORD_WITH_ARGUMENT || this.#argument.length >= ARGUMENT_SIZE_BYTES
  }

  /** True for the start of a TLS handshake record: type 22, version 3.x. */
  get looksLikeTls(): boolean {
    return this.number >>> 16 === 0x1603
  }

  push(bytes: Buffer): void {
    this.#argument = Buffer.concat([this.#argument, bytes])
  }
}
