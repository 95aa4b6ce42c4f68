import { ZktuneError } from '../../base/kernel/errors.ts'
import { readingFiles } from '../../harness/snapshot/reading-files.ts'
import { logsIn, snapshotsIn } from '../fsck/apache-files.ts'
import { scanLog } from '../fsck/apache-log.ts'
import { scanSnapshot, type OnZnode } from '../../harness/snapshot/apache-snapshot.ts'
import { builtinSnapshotsIn, readBuiltinLog } from '../fsck/builtin-commands.ts'
import { scanBuiltinSnapshot } from '../../harness/snapshot/builtin-snapshot.ts'
import { findData, type DataFolders } from '../fsck/data-folders.ts'
import { ReadOnlyDisk } from '../../harness/snapshot/read-only-disk.ts'
import { readApacheEntry } from './apache-entry.ts'
import { readBuiltinCommand } from './builtin-command.ts'
import { learnTransaction } from './answer.ts'
import { KnownTree } from './known-tree.ts'
import { learnedWorkload, type LearnedWorkload } from './learned-workload.ts'
import { traceLog } from './trace-log.ts'
import type { RecordedTrace, TraceOptions } from './trace-recorder.ts'
import { TraceRecorder } from './trace-recorder.ts'
import { Transaction } from './transaction.ts'
import { TreeShape } from './tree-shape.ts'
import { RequestStatistics } from './request-statistics.ts'

interface LearnOptions {
  /** See `findData`. */
  readonly path: string
  /** Null: as in zoo.cfg, otherwise the same folder. */
  readonly dataLogDir: string | null
  readonly readShare: number
  /** Also writes a trace; null: only statistics. */
  readonly trace: TraceOptions | null
  /** Called before each file. */
  readonly onFile: (file: string) => void
}

/** Where a workload comes from. */
export interface LearnedFrom {
  readonly format: 'apache' | 'builtin'
  readonly folder: string
  readonly logFolder: string
  readonly logFileCount: number
  /** Files that could not be read completely, with the reason. */
  readonly unread: readonly string[]
}

interface Learned {
  readonly source: LearnedFrom
  readonly workload: LearnedWorkload
  /** Null: without a trace. */
  readonly trace: RecordedTrace | null
}

/**
 * Derives a workload from the data files of one server. Only reads, so the server may be running.
 *
 * @throws ZktuneError DiskFailed when there is no data, no write, or a file cannot be read
 */
export async function learnWorkload(options: LearnOptions): Promise<Learned> {
  const [folders, ...others] = findData(options.path, options.dataLogDir)
  if (folders === undefined || others.length > 0) {
    const what = `the folder has the data of ${others.length + 1} servers`
    throw nothingIn(
      options.path,
      what,
      'Specify the dataDir of one server. All servers of an ensemble have the same log.',
    )
  }
  return await readingFiles(options.path, () => learnFrom(folders, options))
}

async function learnFrom(
  folders: DataFolders,
  { readShare, onFile, trace: traceOptions }: LearnOptions,
): Promise<Learned> {
  const { format, folder, logFolder } = folders
  const trace = traceOptions && new TraceRecorder(traceOptions)
  const requests = new RequestStatistics()
  const unread: string[] = []
  const saved = await (format === 'apache' ? readApacheTree : readBuiltinTree)(folder, unread, onFile)
  // The log of a young server has its whole tree.
  const young = saved === null || saved.znodeCount === 0 ? new KnownTree(null) : null
  const transaction = new Transaction(young !== null)
  const add = (): void => {
    requests.add(transaction)
    if (young !== null) learnTransaction(transaction, young)
  }
  const logFileCount = readLogs(folders, transaction, add, unread, onFile)
  const tree = young?.shape ?? saved
  const workload = learnedWorkload({
    requests,
    tree: tree === null || tree.znodeCount === 0 ? null : tree,
    readShare,
    inFlight: null,
    watches: null,
  })
  if (workload === null) {
    await trace?.end(null)
    const mend = 'Specify a server that clients have written to. A separate transaction log needs --data-log-dir.'
    throw nothingIn(logFolder, 'the transaction log has no writes of clients', mend)
  }
  if (trace !== null) {
    onFile(logFolder)
    await traceLog(folders, trace)
  }
  const source = { format, folder, logFolder, logFileCount, unread }
  return { source, workload, trace: (await trace?.end(workload)) ?? null }
}

/** @param add is called when `transaction` has been read @returns the number of files */
function readLogs(
  { format, logFolder }: DataFolders,
  transaction: Transaction,
  add: () => void,
  unread: string[],
  onFile: (file: string) => void,
): number {
  if (format === 'builtin') {
    onFile(logFolder)
    const { fileCount, damage } = readBuiltinLog(logFolder, (command) => {
      readBuiltinCommand(command, transaction)
      add()
    })
    if (damage !== null) unread.push(`${damage.where}: ${damage.what}`)
    return fileCount
  }
  const files = logsIn(logFolder)
  for (const { path, zxid } of files) {
    onFile(path)
    const { ending, endOffset } = scanLog(path, zxid, (bytes, start, end) => {
      readApacheEntry(bytes, start, end, transaction)
      add()
    })
    if (ending !== 'clean' && ending !== 'empty')
      unread.push(`${path}: damaged or incomplete from byte ${endOffset} on`)
  }
  return files.length
}

function addTo(tree: TreeShape): OnZnode {
  return (bytes, start, end, valueBytes) => tree.add(bytes, start, end, valueBytes)
}

/** The newest complete snapshot; null when there is none. */
async function readApacheTree(
  folder: string,
  unread: string[],
  onFile: (file: string) => void,
): Promise<TreeShape | null> {
  for (const { path, zxid } of snapshotsIn(folder)) {
    onFile(path)
    const tree = new TreeShape()
    const { damage } = await scanSnapshot(path, zxid, addTo(tree))
    if (damage === null) return tree
    unread.push(`${path}: ${damage}`)
  }
  return null
}

function readBuiltinTree(folder: string, unread: string[], onFile: (file: string) => void): TreeShape | null {
  for (const name of builtinSnapshotsIn(folder)) {
    onFile(`${folder}/${name.name}`)
    const tree = new TreeShape()
    const { damage } = scanBuiltinSnapshot(new ReadOnlyDisk(), folder, name, addTo(tree))
    if (damage === null) return tree
    unread.push(`${damage.where}: ${damage.what}`)
  }
  return null
}

function nothingIn(where: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('DiskFailed', { where, what, mend })
}
