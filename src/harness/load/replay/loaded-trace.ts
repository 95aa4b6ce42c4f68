import { ZktuneError } from '../../../base/kernel/errors.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { isZnode, TRACED_KINDS, type TracedKind, type TracedPart, type TracedRequest } from '../trace/trace-format.ts'
import { readTrace } from '../trace/trace-reader.ts'

/** Each takes about 24 bytes. */
const REQUESTS_MAX = 20_000_000
const FIRST_CAPACITY = 4_096
const NO_PATH = -1

const ERRORS: ReadonlyMap<string, number> = new Map(
  Object.entries(WireError).map(([name, code]) => [name.toUpperCase(), code]),
)

export interface StartZnode {
  readonly valueBytes: number
  /** Null: not ephemeral. */
  readonly owner: number | null
}

interface TraceSelection {
  readonly file: string
  /** Milliseconds since the first request; later requests are not needed. */
  readonly untilMs: number
  readonly isOwn: (session: number) => boolean
}

/** One request. The object is reused. */
export interface ReplayedRequest {
  session: number
  op: TracedKind
  path: string
  valueBytes: number
  setsWatch: boolean
  isEphemeral: boolean
  /** One of WireError; the answer in the recording. */
  error: number
  parts: readonly TracedPart[]
}

const NO_PARTS: readonly TracedPart[] = []

/** The part of a trace that one load generator repeats, in a compact form. */
export class LoadedTrace {
  /** Znodes at the start by path, without the root. */
  readonly tree = new Map<string, StartZnode>()
  /** Sessions of this generator that exist before the first request. */
  readonly openSessions = new Set<number>()
  largestValueBytes = 0
  #count = 0
  #atMs = new Float64Array(FIRST_CAPACITY)
  /** Session, path, size and error of each request. */
  #numbers = new Int32Array(4 * FIRST_CAPACITY)
  /** Kind and two flags. */
  #kinds = new Uint8Array(FIRST_CAPACITY)
  readonly #paths: string[] = []
  readonly #parts = new Map<number, readonly TracedPart[]>()

  /** @throws ZktuneError for a file that is damaged or too large */
  static async read({ file, untilMs, isOwn }: TraceSelection): Promise<LoadedTrace> {
    const trace = new LoadedTrace()
    const pathNumbers = new Map<string, number>()
    const known = new Set<number>()
    await readTrace(file, (line) => {
      if (isZnode(line)) {
        trace.tree.set(line.znode, { valueBytes: line.bytes, owner: line.session ?? null })
        trace.largestValueBytes = Math.max(trace.largestValueBytes, line.bytes)
        return true
      }
      if (line.at > untilMs) return false // the znodes behind it belong to later requests
      if (!isOwn(line.session)) return true
      if (!known.has(line.session) && line.op !== 'connect') trace.openSessions.add(line.session)
      known.add(line.session)
      trace.#add(line, pathNumbers)
      if (trace.#count < REQUESTS_MAX) return true
      const what = `the part to replay has more than ${REQUESTS_MAX.toLocaleString('en-US')} requests`
      throw new ZktuneError('NotSupported', { where: file, what, mend: 'Replay a shorter part with --duration.' })
    })
    // Sessions that only hold ephemeral znodes.
    for (const { owner } of trace.tree.values()) {
      if (owner !== null && isOwn(owner) && !known.has(owner)) trace.openSessions.add(owner)
    }
    return trace
  }

  /** @returns milliseconds since the first request; Infinity behind the last one */
  atMs(index: number): number {
    return index < this.#count ? (this.#atMs[index] as number) : Infinity
  }

  read(index: number, into: ReplayedRequest): void {
    const at = 4 * index
    const [session, path, valueBytes, error] = [at, at + 1, at + 2, at + 3].map((place) => this.#numbers[place]) as [
      number,
      number,
      number,
      number,
    ]
    const kind = this.#kinds[index] as number
    into.session = session
    into.op = TRACED_KINDS[kind >> 2] as TracedKind
    into.path = path === NO_PATH ? '' : (this.#paths[path] as string)
    into.valueBytes = valueBytes
    into.setsWatch = (kind & 1) !== 0
    into.isEphemeral = (kind & 2) !== 0
    into.error = error
    into.parts = this.#parts.get(index) ?? NO_PARTS
  }

  #add(
    { at, session, op, path, bytes = 0, watch, ephemeral, error, parts }: TracedRequest,
    paths: Map<string, number>,
  ) {
    const index = this.#count++
    if (index === this.#atMs.length) this.#grow()
    this.#atMs[index] = at
    this.#numbers.set([session, this.#pathNumber(path, paths), bytes, errorCodeOf(error)], 4 * index)
    this.#kinds[index] = (TRACED_KINDS.indexOf(op) << 2) | (watch === true ? 1 : 0) | (ephemeral === true ? 2 : 0)
    if (parts !== undefined) this.#parts.set(index, parts)
    this.largestValueBytes = Math.max(this.largestValueBytes, bytes, ...(parts ?? []).map((part) => part.bytes ?? 0))
  }

  #pathNumber(path: string | undefined, paths: Map<string, number>): number {
    if (path === undefined) return NO_PATH
    const known = paths.get(path)
    if (known !== undefined) return known
    paths.set(path, this.#paths.length)
    return this.#paths.push(path) - 1
  }

  #grow(): void {
    const length = 2 * this.#atMs.length
    const [atMs, numbers, kinds] = [new Float64Array(length), new Int32Array(4 * length), new Uint8Array(length)]
    atMs.set(this.#atMs)
    numbers.set(this.#numbers)
    kinds.set(this.#kinds)
    this.#atMs = atMs
    this.#numbers = numbers
    this.#kinds = kinds
  }
}

function errorCodeOf(name: string | undefined): number {
  if (name === undefined) return WireError.ok
  return ERRORS.get(name) ?? (Number(name.replace('ERROR ', '')) || WireError.systemError)
}
