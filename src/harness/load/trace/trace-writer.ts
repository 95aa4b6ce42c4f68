import { closeSync, createWriteStream, openSync, rmSync, writeFileSync, writeSync, type WriteStream } from 'node:fs'
import { createGzip, gzipSync, type Gzip } from 'node:zlib'
import { explainSystemError } from '../../../base/io/system-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import {
  TRACE_END,
  TRACE_FORMAT,
  TRACE_LIMITS,
  TRACE_VERSION,
  type TraceHeader,
  type TraceLine,
} from './trace-format.ts'
import { excessIn, problemIn } from './trace-shapes.ts'

/** The header is written last, so it has a fixed size. */
const HEADER_BYTES = 4_096
const CHUNK_CHARACTERS = 64 * 1024
/** If the disk is slower than the requests, further lines are left out. */
const WAITING_BYTES_MAX = 64 * 1024 * 1024
/** A larger file ends early. With compression, this is more than 50 million requests. */
const FILE_BYTES_MAX = 2 ** 30
/** Only the user can read the file. */
const FILE_MODE = 0o600

export type TraceFacts = Omit<TraceHeader, 'format' | 'version'>

const NOTHING: TraceFacts = {
  from: null,
  seconds: 0,
  requests: 0,
  sessions: 0,
  znodes: 0,
  names: 'made-up',
  workload: null,
}

/** Writes a trace while it is recorded. The name decides about compression: `.gz`. */
export class TraceWriter {
  readonly #file: string
  readonly #fd: number
  readonly #isCompressed: boolean
  readonly #out: WriteStream
  readonly #gzip: Gzip | null
  readonly #bytesMax: number
  #text = ''
  #error: Error | null = null

  private constructor(file: string, fd: number, bytesMax: number) {
    this.#bytesMax = bytesMax
    this.#file = file
    this.#fd = fd
    this.#isCompressed = /\.gz$/i.test(file)
    const header = this.#headerBytes(NOTHING)
    writeFileSync(fd, header)
    this.#out = createWriteStream(file, { fd, start: header.length, autoClose: false })
    this.#gzip = this.#isCompressed ? createGzip() : null
    this.#gzip?.pipe(this.#out)
    for (const stream of [this.#out, this.#gzip]) stream?.on('error', (error: Error) => (this.#error ??= error))
  }

  /**
   * @param file must not exist
   * @param bytesMax lines behind this size are left out
   * @throws ZktuneError DiskFailed
   */
  static create(file: string, bytesMax = FILE_BYTES_MAX): TraceWriter {
    let fd: number | null = null
    try {
      fd = openSync(file, 'wx', FILE_MODE)
      return new TraceWriter(file, fd, bytesMax)
    } catch (error) {
      if (fd === null) throw failed(file, error, 'Specify a new file in an existing, writable folder.')
      closeSync(fd)
      rmSync(file, { force: true })
      throw failed(file, error, 'Use a disk with more free space.')
    }
  }

  /** The file has reached its largest size. */
  get isFull(): boolean {
    return this.#out.bytesWritten >= this.#bytesMax
  }

  /** @returns false when the line is left out, because a reader would refuse it, the file is full, or the disk is full or too slow */
  write(line: TraceLine): boolean {
    if (this.#error !== null || this.isFull || this.#stream.writableLength > WAITING_BYTES_MAX) return false
    // Clients may send any path, also one that no server accepts.
    if ((problemIn({ ...line }) ?? excessIn(line)) !== null) return false
    const text = JSON.stringify(line)
    if (Buffer.byteLength(text) > TRACE_LIMITS.lineBytes) return false
    this.#text += `${text}\n`
    if (this.#text.length >= CHUNK_CHARACTERS) this.#flush()
    return true
  }

  /** Completes the file. @throws ZktuneError DiskFailed when a line could not be written */
  async end(facts: TraceFacts): Promise<void> {
    this.#text += `${JSON.stringify(TRACE_END)}\n`
    this.#flush()
    await new Promise<void>((resolve) => {
      if (this.#error !== null) return resolve()
      for (const stream of [this.#out, this.#gzip]) stream?.once('error', () => resolve())
      this.#out.once('finish', () => resolve())
      this.#stream.end()
    })
    try {
      if (this.#error !== null) throw this.#error
      writeSync(this.#fd, this.#headerBytes(facts), 0, null, 0)
    } catch (error) {
      // Without its header the file cannot be replayed, and it fills the disk.
      rmSync(this.#file, { force: true })
      throw failed(this.#file, error, 'Use a disk with more free space, or record for a shorter time.')
    } finally {
      closeSync(this.#fd)
    }
  }

  /** Removes the file, because there is nothing to write. */
  async discard(): Promise<void> {
    await this.end(NOTHING).finally(() => rmSync(this.#file, { force: true }))
  }

  get #stream(): Gzip | WriteStream {
    return this.#gzip ?? this.#out
  }

  #flush(): void {
    if (this.#text !== '' && this.#error === null) this.#stream.write(this.#text)
    this.#text = ''
  }

  /** Without compression, so that the size does not depend on the content. A file may have several gzip members. */
  #headerBytes(facts: TraceFacts): Buffer {
    const header: TraceHeader = { format: TRACE_FORMAT, version: TRACE_VERSION, ...facts }
    const line = Buffer.alloc(HEADER_BYTES, ' ')
    line.write(JSON.stringify(header))
    line.write('\n', HEADER_BYTES - 1)
    return this.#isCompressed ? gzipSync(line, { level: 0 }) : line
  }
}

function failed(file: string, error: unknown, mend: string): ZktuneError {
  const { what } = explainSystemError(error)
  return new ZktuneError('DiskFailed', { where: file, what: `cannot write the trace: ${what}`, mend, cause: error })
}
