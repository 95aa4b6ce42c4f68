import { closeSync, createReadStream, openSync, readSync } from 'node:fs'
import { pipeline } from 'node:stream/promises'
import { constants, createGunzip, gunzipSync } from 'node:zlib'
import { explainSystemError } from '../../../base/io/system-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { TRACED_KINDS, TRACE_FORMAT, TRACE_VERSION, type TraceHeader, type TraceLine } from './trace-format.ts'

/** More than the first line needs, also when another program has compressed the file again. */
const HEAD_BYTES = 64 * 1024
const NEWLINE = 0x0a
/** The first field of a znode. It saves the parsing of other lines. */
const ZNODE_WITHIN = 12
const COUNTS = ['seconds', 'requests', 'sessions', 'znodes'] as const

/** @throws ZktuneError BadConfigValue when the file is not a complete trace, DiskFailed when it cannot be read */
export function readTraceHeader(file: string): TraceHeader {
  const head = headOf(file)
  const text = (isGzip(head) ? unpacked(head) : head).toString()
  const header = objectIn(text.slice(0, Math.max(0, text.indexOf('\n'))))
  if (header?.['format'] !== TRACE_FORMAT) {
    const mend = 'Name a file that zktune record --trace or zktune workload --trace has written.'
    throw new ZktuneError('BadConfigValue', { where: file, what: 'this is not a trace of zktune', mend })
  }
  if (typeof header['version'] !== 'number' || header['version'] > TRACE_VERSION) {
    const what = `the trace has version ${String(header['version'])}, and this release reads version ${TRACE_VERSION}`
    throw new ZktuneError('NotSupported', { where: file, what, mend: 'Use a later release of zktune.' })
  }
  const { workload, requests } = header
  const isWhole = COUNTS.every((key) => typeof header[key] === 'number') && typeof workload === 'object'
  if (!isWhole || workload === null || requests === 0) {
    const mend = 'Record it again, and end the recording with Ctrl-C or --duration.'
    throw new ZktuneError('BadConfigValue', { where: file, what: 'the recording was not completed', mend })
  }
  return header as unknown as TraceHeader
}

/**
 * Reads a trace in pieces.
 *
 * @param onLine called for each line behind the header. @returns false when no more requests are wanted, only znodes
 * @throws ZktuneError DamagedFile with the number of the line
 */
export async function readTrace(file: string, onLine: (line: TraceLine) => boolean): Promise<void> {
  const input = createReadStream(file)
  const lines = new Lines(file, onLine)
  const takeAll = async (chunks: AsyncIterable<Buffer>): Promise<void> => {
    for await (const chunk of chunks) lines.push(chunk)
    lines.end()
  }
  try {
    if (isGzip(headOf(file))) await pipeline(input, createGunzip(), takeAll)
    else await pipeline(input, takeAll)
  } catch (error) {
    if (error instanceof ZktuneError) throw error
    throw damaged(`${file}:${lines.number}`, error instanceof Error ? error.message : String(error), error)
  }
}

class Lines {
  /** The number of the last complete line, from 1. */
  number = 0
  #wantsRequests = true
  readonly #file: string
  readonly #onLine: (line: TraceLine) => boolean
  #rest: Buffer = Buffer.alloc(0)

  constructor(file: string, onLine: (line: TraceLine) => boolean) {
    this.#file = file
    this.#onLine = onLine
  }

  push(chunk: Buffer): void {
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk])
    let start = 0
    for (let end = bytes.indexOf(NEWLINE); end >= 0; end = bytes.indexOf(NEWLINE, start)) {
      this.#take(bytes, start, end)
      start = end + 1
    }
    this.#rest = Buffer.from(bytes.subarray(start))
  }

  end(): void {
    if (this.#rest.length > 0) this.#take(this.#rest, 0, this.#rest.length)
  }

  #take(bytes: Buffer, start: number, end: number): void {
    this.number++
    if (this.number === 1 || start === end) return
    const isWanted = this.#wantsRequests || bytes.toString('latin1', start, start + ZNODE_WITHIN).includes('"znode"')
    if (!isWanted) return
    const text = bytes.toString('utf8', start, end)
    const line = objectIn(text)
    const problem = line === null ? 'this is not a JSON object' : problemIn(line)
    if (problem !== null) throw damaged(`${this.#file}:${this.number}`, problem)
    if (!this.#onLine(line as unknown as TraceLine)) this.#wantsRequests = false
  }
}

/** @returns what is wrong with a line; null: nothing */
function problemIn(line: Readonly<Record<string, unknown>>): string | null {
  const { znode, bytes = 0, at, session, op, path, parts } = line
  const isSize = typeof bytes === 'number' && bytes >= 0 && bytes < 2 ** 31
  if (znode !== undefined) return isPath(znode) && isSize ? null : 'a znode needs a path and a size'
  if (typeof at !== 'number' || typeof session !== 'number') return 'a request needs the numbers "at" and "session"'
  if (!TRACED_KINDS.some((known) => known === op)) return `there is no operation "${String(op)}"`
  if (!isSize) return '"bytes" is not a size'
  if (op === 'multi') return Array.isArray(parts) ? null : 'a multi needs "parts"'
  return op === 'connect' || op === 'close' || isPath(path) ? null : `the operation "${String(op)}" needs a path`
}

function isPath(value: unknown): boolean {
  return typeof value === 'string' && value.startsWith('/')
}

function headOf(file: string): Buffer {
  try {
    const fd = openSync(file, 'r')
    try {
      const head = Buffer.alloc(HEAD_BYTES)
      return head.subarray(0, readSync(fd, head))
    } finally {
      closeSync(fd)
    }
  } catch (error) {
    const { what, mend } = explainSystemError(error)
    throw new ZktuneError('DiskFailed', { where: file, what: `cannot read the trace: ${what}`, mend, cause: error })
  }
}

function isGzip(head: Buffer): boolean {
  return head[0] === 0x1f && head[1] === 0x8b
}

/** The beginning of a compressed file. */
function unpacked(head: Buffer): Buffer {
  try {
    return gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH })
  } catch {
    return Buffer.alloc(0)
  }
}

/** @returns null for other texts */
function objectIn(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : null
  } catch {
    return null
  }
}

function damaged(where: string, what: string, cause?: unknown): ZktuneError {
  const mend = 'Copy the file again, or record a new one.'
  return new ZktuneError('DamagedFile', { where, what, mend, ...(cause === undefined ? {} : { cause }) })
}
