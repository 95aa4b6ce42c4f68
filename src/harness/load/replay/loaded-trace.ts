import { grouped } from '../../../base/text/numbers.ts'
import { WORKLOAD_LIMITS } from '../../../plan/profiles/profile.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { parentPath } from '../../../protocol/wire/path.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import {
  isZnode,
  TRACED_KINDS,
  type TracedKind,
  type TracedPart,
  type TracedRequest,
  type TraceLine,
} from '../trace/trace-format.ts'
import { readTrace } from '../trace/trace-reader.ts'

/** Each takes about 24 bytes. */
const REQUESTS_MAX = 20_000_000
/** Twice as many as a recording can have, because a trace need not name parents. */
const ZNODES_MAX = 2_000_000
const PATHS_MAX = 10_000_000
const FIRST_CAPACITY = 4_096
const NO_PATH = -1

const ERRORS: ReadonlyMap<string, number> = new Map(
  Object.entries(WireError).map(([name, code]) => [name.toUpperCase(), code]),
)

interface StartZnode {
  readonly valueBytes: number
  /** Null: not ephemeral. */
  readonly owner: number | null
}

interface TraceSelection {
  readonly file: string
  /** Milliseconds since the first request; later requests are not needed. */
  readonly untilMs: number
  readonly isOwn: (session: number) => boolean
  /** Ends the reading early. */
  readonly signal: AbortSignal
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
const EMPTY_FOLDER: StartZnode = { valueBytes: 0, owner: null }

/** The part of a trace that one load generator repeats, in a compact form. */
export class LoadedTrace {
  /** Znodes at the start by path, parents first and without the root. Parents that the trace does not name are empty. */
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
  static async read({ file, untilMs, isOwn, signal }: TraceSelection): Promise<LoadedTrace> {
    const trace = new LoadedTrace()
    const pathNumbers = new Map<string, number>()
    const known = new Set<number>()
    const limit = (
      count: number,
      max: number,
      things: string,
      mend = 'Replay a shorter part with --duration.',
    ): void => {
      if (count <= max) return
      const what = `the part to replay has more than ${grouped(max)} ${things}`
      throw new ZktuneError('NotSupported', { where: file, what, mend })
    }
    const take = (line: TraceLine): boolean => {
      if (isZnode(line)) {
        trace.#addZnode(line.znode, { valueBytes: line.bytes ?? 0, owner: line.session ?? null })
        limit(trace.tree.size, ZNODES_MAX, 'znodes at its start', 'Record a smaller part of the tree.')
        return true
      }
      if (line.at > untilMs) return false // the znodes behind it belong to later requests
      if (!isOwn(line.session)) return true
      if (!known.has(line.session) && line.op !== 'connect') trace.openSessions.add(line.session)
      known.add(line.session)
      trace.#add(line, pathNumbers)
      limit(trace.#count, REQUESTS_MAX, 'requests')
      limit(pathNumbers.size, PATHS_MAX, 'paths')
      limit(known.size, PATHS_MAX, 'sessions')
      return true
    }
    await readTrace(file, take, signal)
    // Sessions that only hold ephemeral znodes.
    for (const { owner } of trace.tree.values()) {
      if (owner !== null && isOwn(owner) && !known.has(owner)) trace.openSessions.add(owner)
    }
    limit(trace.openSessions.size, WORKLOAD_LIMITS.sessions.max, 'sessions at its start', 'Record fewer clients.')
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
    for (const part of [{ bytes }, ...(parts ?? [])])
      this.largestValueBytes = Math.max(this.largestValueBytes, part.bytes ?? 0)
  }

  #addZnode(path: string, znode: StartZnode): void {
    if (path === '/') return
    const missing: string[] = []
    for (let above = parentPath(path); above !== '/' && !this.tree.has(above); above = parentPath(above))
      missing.push(above)
    for (const above of missing.reverse()) this.tree.set(above, EMPTY_FOLDER)
    this.tree.set(path, znode)
    this.largestValueBytes = Math.max(this.largestValueBytes, znode.valueBytes)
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
    const atMs = new Float64Array(length)
    const numbers = new Int32Array(4 * length)
    const kinds = new Uint8Array(length)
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
