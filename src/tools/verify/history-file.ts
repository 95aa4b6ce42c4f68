import { writeOutputFile } from '../../base/io/output-file.ts'
import { readInputChunks } from '../../base/io/input-file.ts'
import { LineSplitter } from '../../base/io/line-splitter.ts'
import { explainSystemError } from '../../base/io/system-error.ts'
import { misfitIn } from '../../base/io/shape-check.ts'
import { jsonRecordIn } from '../../base/kernel/shape.ts'
import { grouped, sizeText } from '../../base/text/numbers.ts'
import { parentPath } from '../../protocol/wire/path.ts'
import type { History } from './audit/audit-history.ts'
import { OWN_OF_SERVER, type FinalTrees, type FinalZnode } from './audit/final-tree.ts'
import type { RecordedOperation } from './audit/recorded-operation.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { withWritesInFlight } from './coverage.ts'
import { LATER_LINE, RUN_LINE } from './history-shapes.ts'
import type { VerifiedRun } from './verify-result.ts'

/**
 * A history as JSON lines: first a `run` line with the facts about the run, then one line per operation (`operation`, or
 * `create` for sequential znodes), the `znode` lines of the final trees, and an `end` line. Format 1 has no `end` line.
 */

const FORMAT = 2
/** A run has about a million operations at most, and each takes 250 bytes. */
const LIMITS = { fileBytes: 2 ** 30, lineBytes: 16 * 2 ** 20, records: 2_500_000 }
const BATCH = 5_000

interface RunLine {
  readonly line: 'run'
  readonly format: number
  readonly run: VerifiedRun
  /** The final trees without their znodes; null: not read. */
  readonly trees: Omit<FinalTrees, 'znodes'> | null
  readonly treesProblem: string | null
}

export interface SavedHistory {
  readonly run: VerifiedRun
  readonly history: History
}

/** @throws ZktuneError DiskFailed */
export function writeHistory(file: string, { run, history }: SavedHistory): void {
  const { trees, treesProblem, operations, creates } = history
  const first: RunLine = {
    line: 'run',
    format: FORMAT,
    run,
    treesProblem,
    trees: trees === null ? null : { servers: trees.servers, startMs: trees.startMs, endMs: trees.endMs },
  }
  function* lines(): Iterable<string> {
    yield `${JSON.stringify(first)}\n`
    yield* batchesOf('operation', operations)
    yield* batchesOf('create', creates)
    yield* batchesOf('znode', trees?.znodes ?? [])
    yield* batchesOf('end', [{}])
  }
  writeOutputFile(file, lines(), { makesFolders: true, mend: 'Specify another file with --save-history.' })
}

function* batchesOf(line: string, records: readonly object[]): Iterable<string> {
  for (let at = 0; at < records.length; at += BATCH) {
    const batch = records.slice(at, at + BATCH).map((record) => `${JSON.stringify({ line, ...record })}\n`)
    yield batch.join('')
  }
}

/** @throws ZktuneError BadConfigValue with the line, if the file is no complete history */
export function readHistory(file: string): SavedHistory {
  const reader = new HistoryReader(file)
  try {
    readInputChunks(file, LIMITS.fileBytes, (chunk) => reader.push(chunk))
  } catch (error) {
    if (error instanceof ZktuneError) throw error
    throw new ZktuneError('BadConfigValue', {
      where: `--history ${file}`,
      what: `cannot read the file: ${explainSystemError(error).what}`,
      mend: 'Specify a file that zktune verify has written.',
      cause: error,
    })
  }
  return reader.end()
}

const FOREIGN = 'this line does not belong to a history of zktune verify'

class HistoryReader {
  readonly #file: string
  readonly #splitter = new LineSplitter(LIMITS.lineBytes, (bytes, start, end) => {
    this.#number++
    const text = bytes.toString('utf8', start, end)
    if (text.trim() !== '') this.#take(jsonRecordIn(text) ?? this.#refuse(FOREIGN))
  })
  readonly #operations: RecordedOperation[] = []
  readonly #creates: RecordedOperation[] = []
  readonly #znodes: FinalZnode[] = []
  #first: RunLine | null = null
  #number = 0
  #hasEndMark = false

  constructor(file: string) {
    this.#file = file
  }

  push(chunk: Buffer): void {
    if (!this.#splitter.push(chunk)) {
      this.#number++
      this.#refuse(`the line is longer than ${sizeText(LIMITS.lineBytes)}`)
    }
    if (this.#number > LIMITS.records) this.#refuse(`the history has more than ${grouped(LIMITS.records)} lines`)
  }

  end(): SavedHistory {
    this.#splitter.end()
    const { format, run, trees, treesProblem } = this.#first ?? this.#refuse('the file is empty')
    const znodes = this.#znodes
    if (format === 1 ? trees !== null && endsEarly(znodes) : !this.#hasEndMark)
      this.#refuse(`the history is truncated: ${format === 1 ? 'its last znodes are' : 'its end mark is'} missing`)
    const history = {
      operations: this.#operations,
      creates: this.#creates,
      treesProblem,
      trees: trees === null ? null : { ...trees, znodes },
    }
    // The operations are the evidence, not the saved numbers.
    const isCounted = run.faults.some(({ writesInFlight }) => writesInFlight !== undefined)
    const faults = isCounted ? withWritesInFlight(run.faults, history) : run.faults
    // Other fields must not reach the result, where they would replace those of the audit.
    const { startedAt, engine, software, servers, settings, seed, durationMs, partial, fullLoad } = run
    return {
      run: {
        startedAt,
        engine,
        software,
        servers,
        settings,
        seed,
        durationMs,
        faults,
        partial,
        ...(fullLoad && { fullLoad }),
      },
      history,
    }
  }

  #take(fields: Readonly<Record<string, unknown>>): void {
    if (this.#first === null) return this.#takeFirst(fields)
    if (this.#hasEndMark) this.#refuse('the history goes on after its end mark')
    const misfit = misfitIn(fields, LATER_LINE)
    if (misfit !== null) this.#refuse(misfit)
    const { line, ...record } = fields
    if (line === 'end') this.#hasEndMark = true
    else if (line === 'znode') {
      const znode = record as unknown as FinalZnode
      const known = this.#first.trees?.servers ?? []
      if (!znode.servers.every((id) => known.includes(id)))
        this.#refuse('the znode names a server whose tree was not read')
      this.#znodes.push(znode)
    } else {
      const operation = record as unknown as RecordedOperation
      if (operation.endMs < operation.startMs) this.#refuse('the operation ends before it starts')
      const list = line === 'create' ? this.#creates : this.#operations
      list.push(operation)
    }
  }

  #takeFirst(fields: Readonly<Record<string, unknown>>): void {
    const { line, format } = fields
    if (line !== 'run' || typeof format !== 'number' || format < 1) this.#refuse(FOREIGN)
    if (format > FORMAT)
      this.#refuse(
        `the history has format ${format}, and this release reads up to ${FORMAT}`,
        'Use a later release of zktune.',
      )
    const misfit = misfitIn(fields, RUN_LINE)
    if (misfit !== null) this.#refuse(misfit)
    this.#first = fields as unknown as RunLine
  }

  #refuse(what: string, mend = 'Specify a complete file that zktune verify has written.'): never {
    throw new ZktuneError('BadConfigValue', { where: `${this.#file}:${Math.max(1, this.#number)}`, what, mend })
  }
}

/** The znodes are in the order of their levels, so a cut leaves the last parent with too few children. */
function endsEarly(znodes: readonly FinalZnode[]): boolean {
  const parent = znodes.findLast(({ stat }) => stat.numChildren > 0)
  if (parent === undefined) return znodes.length === 0
  const children = new Set(
    znodes.map(({ path }) => path).filter((path) => path !== '/' && parentPath(path) === parent.path),
  )
  if (parentPath(OWN_OF_SERVER) === parent.path) children.add(OWN_OF_SERVER)
  return children.size < parent.stat.numChildren
}
