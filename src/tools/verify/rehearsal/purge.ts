/** Brings the folders of a stopped Apache server into the state that they have some days after a change. */
import { copyFileSync, rmSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'

import { endsWithSeal } from '../../../harness/snapshot/apache-snapshot.ts'
import { compressionOf } from '../../../harness/snapshot/snapshot-content.ts'
import { zxidInName, type ApacheFile, filesIn } from '../../fsck/apache-files.ts'

const DATA_FOLDER = 'version-2'

export interface ServerFiles {
  readonly dataDir: string
  readonly dataLogDir: string
  /** When the old server had stopped, by `Date.now()`. */
  readonly changedAtMs: number
}

/** The first snapshot of the tree that the new server has written; null: none. */
export function firstNewSnapshot(server: ServerFiles): string | null {
  return dataFiles(server.dataDir, 'snapshot').find((file) => isNew(file, server))?.path ?? null
}

/**
 * Deletes the snapshots of the old server, and the logs that no other snapshot needs. Source: PurgeTxnLog.
 *
 * @param spare a snapshot of another new server. A follower writes its first one only after `snapCount` writes
 */
export function purge(server: ServerFiles, spare: string): void {
  const old = dataFiles(server.dataDir, 'snapshot').filter((file) => !isNew(file, server))
  // From an older snapshot, the server would replay a part of its log that it never reads after a real purge.
  if (firstNewSnapshot(server) === null && old.some(({ zxid }) => zxid > (zxidInName(basename(spare)) ?? 0))) return
  for (const { path } of old) rmSync(path)
  if (firstNewSnapshot(server) === null) copyFileSync(spare, join(server.dataDir, DATA_FOLDER, basename(spare)))
  const [oldest] = dataFiles(server.dataDir, 'snapshot')
  const earlierLogs = dataFiles(server.dataLogDir, 'log').filter(({ zxid }) => zxid <= (oldest?.zxid ?? 0))
  // The last of them can also have later transactions.
  for (const { path } of earlierLogs.slice(0, -1)) rmSync(path)
}

/** A server that starts without data saves its empty tree as snapshot.0, and a stop can cut a snapshot short. */
function isNew({ path, zxid }: ApacheFile, { changedAtMs }: ServerFiles): boolean {
  const writtenAtMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
  const isWhole = (): boolean => !path.endsWith('.tmp') && (compressionOf(path) !== 'none' || endsWithSeal(path))
  return writtenAtMs > changedAtMs && zxid > 0 && isWhole()
}

/** Oldest first. */
function dataFiles(parent: string, kind: 'snapshot' | 'log'): readonly ApacheFile[] {
  return filesIn(join(parent, DATA_FOLDER), kind).toReversed()
}
