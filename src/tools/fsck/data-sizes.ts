import { existsSync, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { zxidText } from '../../base/kernel/zxid.ts'
import { snapshotsIn, zxidInName } from './apache-files.ts'
import { scanSnapshot, type OnZnode, type SnapshotScan } from '../../harness/snapshot/apache-snapshot.ts'
import { builtinSnapshotsIn } from './builtin-commands.ts'
import { scanBuiltinSnapshot, builtinNameOf } from '../../harness/snapshot/builtin-snapshot.ts'
import { findData, type DataFolders } from './data-folders.ts'
import { readingFiles } from '../../harness/snapshot/reading-files.ts'
import { ReadOnlyDisk } from '../../harness/snapshot/read-only-disk.ts'
import { compressionOf, beginningOf } from '../../harness/snapshot/snapshot-content.ts'
import type { LogScan } from './apache-log.ts'
import { replayApacheLog } from './sizes/apache-replay.ts'
import { replayBuiltinLog } from './sizes/builtin-replay.ts'
import { activityOf, type DataActivity } from './sizes/data-activity.ts'
import { ReplayedTree } from './sizes/replayed-tree.ts'
import { treeSizesOf, type TreeSizes } from './sizes/tree-sizes.ts'

/** The least that a znode takes in a snapshot without compression. */
const ZNODE_BYTES_MIN = 80
const EXPECTED_ZNODES_MAX = 4_000_000
const BUILTIN_SLOT_END = 16
/** The number of entries follows the key of an ACL. */
const ACL_LENGTH_AT = 8

/** The tree of a snapshot, with the transactions that follow it in the log. */
interface SnapshotSizes extends TreeSizes {
  readonly file: string
  /** On disk, so perhaps compressed. */
  readonly fileBytes: number
  /** When the file was last changed, since 1970. */
  readonly savedAtMs: number
  /** Hexadecimal. For Apache: the highest one in a znode. */
  readonly zxid: string
  readonly sessionCount: number
  /** Absent without transactions after the snapshot. */
  readonly replayed?: {
    readonly transactionCount: number
    /** The snapshot alone. */
    readonly savedZnodeCount: number
    readonly savedDataBytes: number
  }
  /** The different ACLs and all their entries. Only for a snapshot of Apache. */
  readonly acls?: { readonly count: number; readonly entryCount: number }
}

/** The newest intact snapshot of one server, and its log. */
export interface DataSizes {
  readonly format: DataFolders['format']
  readonly folder: string
  /** Null: there is none. */
  readonly snapshot: SnapshotSizes | null
  /** Newer snapshots that are incomplete or damaged. */
  readonly unread: readonly { readonly file: string; readonly what: string }[]
}

export interface MeasuredData extends DataSizes {
  readonly activity: DataActivity
}

/** The sizes, and the scans of the files that were read for them, so that fsck reads no file twice. */
export interface DataPass {
  readonly data: MeasuredData
  readonly snapshots: readonly SnapshotScan[]
  readonly logs: readonly LogScan[]
}

/**
 * Finds where the data of a tree is. It only reads, so the server may be running.
 *
 * @param path a snapshot under any name, or what `findData` takes
 * @param onFile called before each file
 * @param logFolder null: as `findData` finds it, and none for a snapshot
 * @returns one entry for each server
 * @throws ZktuneError DiskFailed when there is no data or it cannot be read
 */
export async function measureData(
  path: string,
  onFile: (file: string) => void = () => undefined,
  logFolder: string | null = null,
): Promise<readonly MeasuredData[]> {
  return await readingFiles(path, async () => {
    const format = existsSync(path) && statSync(path).isFile() ? snapshotFormatOf(path) : null
    if (format !== null) return [(await passOver({ format, folder: dirname(path), logFolder }, onFile, [path])).data]
    const all: MeasuredData[] = []
    for (const folders of findData(path, logFolder)) all.push((await passOver(folders, onFile)).data)
    return all
  })
}

/** Recognises a snapshot by its first bytes. @returns null for another file */
export function snapshotFormatOf(file: string): DataFolders['format'] | null {
  const { compression, content } = beginningOf(file)
  if (compression === 'snappy') return content.includes('ZKSN') ? 'apache' : null
  const magic = content.toString('latin1', 0, 8)
  if (magic === 'zktsnap1' && content.length >= BUILTIN_SLOT_END) return 'builtin'
  return magic === 'ZKSN\0\0\0\x02' ? 'apache' : null
}

type Folders = Pick<DataFolders, 'format' | 'folder'> & { readonly logFolder: string | null }

function snapshotFiles({ format, folder }: Folders): readonly string[] {
  if (format === 'apache') return snapshotsIn(folder).map(({ path }) => path)
  return builtinSnapshotsIn(folder).map(({ name }) => `${folder}/${name}`)
}

/** Reads the first intact one of `files`, and then the log. */
export async function passOver(
  folders: Folders,
  onFile: (file: string) => void,
  files = snapshotFiles(folders),
): Promise<DataPass> {
  const { format, folder, logFolder } = folders
  const { loaded, unread, snapshots } = await loadFirst(format, files, onFile)
  const tree = loaded?.tree ?? new ReplayedTree()
  const log =
    logFolder !== null && format === 'apache'
      ? replayApacheLog(logFolder, loaded?.position ?? Infinity, tree, onFile)
      : null
  if (logFolder !== null && format === 'builtin') replayBuiltinLog(logFolder, loaded?.position ?? 0, tree)
  const { replayedCount: transactionCount, saved, addedSessions } = tree
  const snapshot = loaded && {
    ...loaded.facts,
    sessionCount: Math.max(0, loaded.facts.sessionCount + addedSessions),
    ...(transactionCount > 0 && {
      replayed: { transactionCount, savedZnodeCount: saved.znodeCount, savedDataBytes: saved.dataBytes },
    }),
    ...treeSizesOf(tree),
  }
  const savedZxid = Number(snapshot?.zxid ?? 0)
  const lastZxid = Math.max(savedZxid, log?.lastZxid ?? savedZxid + transactionCount)
  const activity = activityOf(tree, snapshot, logFolder ?? folder, lastZxid)
  return { data: { format, folder, snapshot, unread, activity }, snapshots, logs: log?.scans ?? [] }
}

interface Loaded extends Pick<Read, 'position'> {
  readonly tree: ReplayedTree
  readonly facts: Omit<SnapshotSizes, keyof TreeSizes>
}

async function loadFirst(
  format: DataFolders['format'],
  files: readonly string[],
  onFile: (file: string) => void,
): Promise<Pick<DataSizes, 'unread'> & Pick<DataPass, 'snapshots'> & { readonly loaded: Loaded | null }> {
  const unread: DataSizes['unread'][number][] = []
  const snapshots: SnapshotScan[] = []
  for (const file of files) {
    const found = statSync(file, { throwIfNoEntry: false })
    if (found?.isFile() !== true) continue
    onFile(file)
    const tree = new ReplayedTree(Math.min(EXPECTED_ZNODES_MAX, found.size / ZNODE_BYTES_MIN))
    const { damage, zxid, position, scan, ...counts } = await (format === 'apache' ? readApache : readBuiltin)(
      file,
      tree.load,
    )
    if (scan !== null) snapshots.push(scan)
    if (damage === null) {
      const facts = {
        file,
        fileBytes: found.size,
        savedAtMs: Math.round(found.mtimeMs),
        zxid: zxidText(zxid),
        ...counts,
      }
      return { loaded: { tree, facts, position }, unread, snapshots }
    }
    unread.push({ file, what: damage })
  }
  return { loaded: null, unread, snapshots }
}

interface Read extends Pick<SnapshotSizes, 'sessionCount' | 'acls'> {
  readonly damage: string | null
  readonly zxid: number
  /** The zxid or the slot after which a server applies its log. */
  readonly position: number
  /** Null unless a server of Apache reads the file in the same way. */
  readonly scan: SnapshotScan | null
}

async function readApache(file: string, onZnode: OnZnode): Promise<Read> {
  const acls = { count: 0, entryCount: 0 }
  const records = {
    acl: (record: Buffer): void => {
      acls.count++
      acls.entryCount += Math.max(0, record.readInt32BE(ACL_LENGTH_AT))
    },
  }
  const { compression } = beginningOf(file)
  const named = zxidInName(basename(file))
  const scan = await scanSnapshot(file, named ?? 0, onZnode, compression, records)
  const { damage, newestZxid: zxid, sessionCount } = scan
  return {
    damage,
    zxid,
    sessionCount,
    acls,
    position: named ?? zxid,
    scan: compression === compressionOf(file) ? scan : null,
  }
}

function readBuiltin(file: string, onZnode: OnZnode): Read {
  const name = builtinNameOf(file)
  const { damage, zxid, sessionCount } = scanBuiltinSnapshot(new ReadOnlyDisk(), dirname(file), name, onZnode)
  return { damage: damage?.what ?? null, zxid: zxid ?? 0, sessionCount, position: name.slot, scan: null }
}
