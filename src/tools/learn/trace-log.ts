import { readUint64 } from '../../base/kernel/big-endian.ts'
import { logsIn, snapshotsIn, type ApacheFile } from '../fsck/apache-files.ts'
import { scanLog } from '../fsck/apache-log.ts'
import { scanSnapshot, type OnZnode } from '../../harness/snapshot/apache-snapshot.ts'
import { readBuiltinHistory } from '../fsck/builtin-history.ts'
import type { DataFolders } from '../fsck/data-folders.ts'
import { ZXID_AT } from '../fsck/entry-body.ts'
import { learnResults, learnTransaction } from './answer.ts'
import { readApacheEntry } from './apache-entry.ts'
import { readBuiltinCommand } from './builtin-command.ts'
import { KnownTree } from './known-tree.ts'
import type { TraceRecorder } from './trace-recorder.ts'
import { ownerNumber, Transaction } from './transaction.ts'

const OWN_FOLDER = '/zookeeper'

/**
 * Writes the transaction log of a server to a trace. It begins with the oldest intact snapshot, because the tree at the
 * start must be known.
 */
export async function traceLog({ format, folder, logFolder }: DataFolders, trace: TraceRecorder): Promise<void> {
  const tree = new KnownTree((...znode) => trace.earlier(...znode))
  if (format === 'apache') await traceApacheLog(folder, logFolder, trace, tree)
  else traceBuiltinLog(folder, logFolder, trace, tree)
}

async function traceApacheLog(folder: string, logFolder: string, trace: TraceRecorder, tree: KnownTree): Promise<void> {
  const start = await oldestIntact(snapshotsIn(folder))
  const startZxid = start?.zxid ?? 0
  // A server writes a snapshot while it applies changes, so the file may have later znodes.
  if (start !== null) await scanSnapshot(start.path, startZxid, takeZnode(trace, tree, startZxid))
  const transaction = new Transaction(true)
  for (const { path, zxid } of logsIn(logFolder)) {
    scanLog(path, zxid, (bytes, from, end) => {
      if (readUint64(bytes, from + ZXID_AT) <= startZxid) return
      readApacheEntry(bytes, from, end, transaction)
      if (trace.request(transaction, true) !== null) learnTransaction(transaction, tree)
    })
  }
}

function traceBuiltinLog(folder: string, logFolder: string, trace: TraceRecorder, tree: KnownTree): void {
  const transaction = new Transaction(true)
  readBuiltinHistory(folder, logFolder, {
    onZnode: takeZnode(trace, tree, Infinity),
    onCommand: (command, { error, path, results }) => {
      readBuiltinCommand(command, transaction)
      if (path !== '') transaction.path = path
      const line = trace.request(transaction, true)
      if (line === null) return
      line.error = error
      if (results !== null) learnResults({ parts: transaction.parts, line }, results, tree)
      else if (error === 0) learnTransaction(transaction, tree)
    },
  })
}

/** @param lastZxid later znodes do not count */
function takeZnode(trace: TraceRecorder, tree: KnownTree, lastZxid: number): OnZnode {
  return (bytes, start, end, valueBytes, createdBy, ownerAt) => {
    const path = bytes.toString('utf8', start, end)
    if (createdBy > lastZxid || path === OWN_FOLDER || path.startsWith(`${OWN_FOLDER}/`)) return
    const owner = ownerNumber(bytes.readInt32BE(ownerAt), bytes.readInt32BE(ownerAt + 4))
    if (owner !== 0) trace.knowSession(owner)
    tree.exists(path, valueBytes, owner)
  }
}

/** @param files newest first */
async function oldestIntact(files: readonly ApacheFile[]): Promise<ApacheFile | null> {
  for (const file of files.toReversed()) {
    const { damage } = await scanSnapshot(file.path, file.zxid)
    if (damage === null) return file
  }
  return null
}
