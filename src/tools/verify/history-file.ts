import { closeSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs'
import { dirname } from 'node:path'
import type { History } from './audit/audit-history.ts'
import type { FinalTrees, FinalZnode } from './audit/final-tree.ts'
import type { RecordedOperation } from './audit/recorded-operation.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { VerifiedRun } from './verify-result.ts'

/**
 * A history as JSON lines: first a `run` line with the facts about the run, then one line per operation (`operation`, or
 * `create` for sequential znodes), and at the end the `znode` lines of the final trees.
 */

const FORMAT = 1
const BATCH = 5_000

interface RunLine {
  readonly line: 'run'
  readonly format: typeof FORMAT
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
    ...{ line: 'run', format: FORMAT, run, treesProblem },
    trees: trees === null ? null : { servers: trees.servers, startMs: trees.startMs, endMs: trees.endMs },
  }
  try {
    mkdirSync(dirname(file), { recursive: true })
    const handle = openSync(file, 'w')
    try {
      writeSync(handle, `${JSON.stringify(first)}\n`)
      writeLines(handle, 'operation', operations)
      writeLines(handle, 'create', creates)
      writeLines(handle, 'znode', trees?.znodes ?? [])
    } finally {
      closeSync(handle)
    }
  } catch (error) {
    throw new ZktuneError('DiskFailed', {
      where: file,
      what: `cannot write the history: ${error instanceof Error ? error.message : String(error)}`,
      mend: 'Name another file with --save-history.',
      cause: error,
    })
  }
}

function writeLines(handle: number, line: string, records: readonly object[]): void {
  for (let at = 0; at < records.length; at += BATCH) {
    const batch = records.slice(at, at + BATCH).map((record) => `${JSON.stringify({ line, ...record })}\n`)
    writeSync(handle, batch.join(''))
  }
}

/** @throws ZktuneError BadConfigValue with the line, if the file is no history */
export function readHistory(file: string): SavedHistory {
  const lines = readFile(file).split('\n')
  const first = parsed(file, 1, lines[0] ?? '', isRunLine)
  const operations: RecordedOperation[] = []
  const creates: RecordedOperation[] = []
  const znodes: FinalZnode[] = []
  for (const [index, text] of lines.entries()) {
    if (index === 0 || text === '') continue
    const { line, ...record } = parsed(file, index + 1, text, isRecordLine)
    if (line === 'znode') znodes.push(record as FinalZnode)
    else (line === 'create' ? creates : operations).push(record as RecordedOperation)
  }
  const { run, treesProblem } = first
  const trees = first.trees === null ? null : { ...first.trees, znodes }
  return { run, history: { operations, creates, trees, treesProblem } }
}

function readFile(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new ZktuneError('BadConfigValue', {
      where: `--history ${file}`,
      what: `cannot read the file: ${error instanceof Error ? error.message : String(error)}`,
      mend: 'Name a file that zktune verify has written.',
      cause: error,
    })
  }
}

function parsed<T>(file: string, line: number, text: string, isExpected: (value: unknown) => value is T): T {
  let value: unknown = null
  try {
    value = JSON.parse(text)
  } catch {
    // Reported below.
  }
  if (isExpected(value)) return value
  throw new ZktuneError('BadConfigValue', {
    where: `${file}:${line}`,
    what: 'this line does not belong to a history of zktune verify',
    mend: 'Name a complete file that zktune verify has written.',
  })
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}

function isRunLine(value: unknown): value is RunLine {
  return isRecord(value) && value['line'] === 'run' && value['format'] === FORMAT && isRecord(value['run'])
}

type RecordLine = { readonly line: 'operation' | 'create' | 'znode' } & (RecordedOperation | FinalZnode)

function isRecordLine(value: unknown): value is RecordLine {
  if (!isRecord(value) || typeof value['path'] !== 'string') return false
  if (value['line'] === 'znode') return isRecord(value['stat']) && Array.isArray(value['servers'])
  const hasTimes = typeof value['startMs'] === 'number' && typeof value['endMs'] === 'number'
  return ['operation', 'create'].includes(String(value['line'])) && isRecord(value['outcome']) && hasTimes
}
