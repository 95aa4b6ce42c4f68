/** Brings the folders of a stopped Apache server into the state that they have some days after a change. */
import { closeSync, copyFileSync, fstatSync, openSync, readdirSync, readSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'

const DATA_FOLDER = 'version-2'
/** The string "/" with its length. Source: SnapStream.isValidSnapshot. */
const END_MARK = Buffer.from('\0\0\0\u0001/')
const COMPRESSED = /\.(gz|snappy)$/

export interface ServerFiles {
  readonly dataDir: string
  readonly dataLogDir: string
  /** When the old server had stopped, by `Date.now()`. */
  readonly changedAtMs: number
}

interface DataFile {
  readonly path: string
  readonly zxid: bigint
}

/** The first snapshot of the tree that the new server has written; null: none. */
export function firstNewSnapshot(server: ServerFiles): string | null {
  return filesIn(server.dataDir, 'snapshot').find((file) => isNew(file, server))?.path ?? null
}

/**
 * Deletes the snapshots of the old server, and the logs that no other snapshot needs. Source: PurgeTxnLog.
 *
 * @param spare a snapshot of another new server. A follower writes its first one only after `snapCount` writes
 */
export function purge(server: ServerFiles, spare: string): void {
  const old = filesIn(server.dataDir, 'snapshot').filter((file) => !isNew(file, server))
  // From an older snapshot, the server would replay a part of its log that it never reads after a real purge.
  if (firstNewSnapshot(server) === null && old.some(({ zxid }) => zxid > zxidOf(basename(spare)))) return
  for (const { path } of old) rmSync(path)
  if (firstNewSnapshot(server) === null) copyFileSync(spare, join(server.dataDir, DATA_FOLDER, basename(spare)))
  const [oldest] = filesIn(server.dataDir, 'snapshot')
  const earlierLogs = filesIn(server.dataLogDir, 'log').filter(({ zxid }) => zxid <= (oldest?.zxid ?? 0n))
  // The last of them can also have later transactions.
  for (const { path } of earlierLogs.slice(0, -1)) rmSync(path)
}

/** A server that starts without data saves its empty tree as snapshot.0, and a stop can cut a snapshot short. */
function isNew({ path, zxid }: DataFile, { changedAtMs }: ServerFiles): boolean {
  const writtenAtMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
  return writtenAtMs > changedAtMs && zxid > 0n && !path.endsWith('.tmp') && (COMPRESSED.test(path) || hasEndMark(path))
}

function zxidOf(name: string): bigint {
  return BigInt(`0x${name.split('.')[1]}`)
}

function hasEndMark(path: string): boolean {
  const file = openSync(path, 'r')
  try {
    const tail = Buffer.alloc(END_MARK.length)
    readSync(file, tail, 0, tail.length, Math.max(0, fstatSync(file).size - tail.length))
    return tail.equals(END_MARK)
  } finally {
    closeSync(file)
  }
}

/** Oldest first. */
function filesIn(parent: string, kind: 'snapshot' | 'log'): readonly DataFile[] {
  const folder = join(parent, DATA_FOLDER)
  return readdirSync(folder)
    .flatMap((name) => {
      const [prefix, digits = ''] = name.split('.')
      return prefix === kind && /^[\da-f]+$/.test(digits) ? [{ path: join(folder, name), zxid: zxidOf(name) }] : []
    })
    .sort((one, other) => Number(one.zxid - other.zxid))
}
