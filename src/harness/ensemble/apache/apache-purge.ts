import { rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { ServerPaths } from '../run-folders.ts'
import { filesIn } from '../server-footprint.ts'

/** The newest snapshot may be unfinished. */
const SNAPSHOTS_KEPT = 2

/** Apache purges at most once an hour, and allows a purge from outside while it runs. The rule is that of PurgeTxnLog. */
export async function purgeApacheFiles({
  dataDir,
  dataLogDir,
}: Pick<ServerPaths, 'dataDir' | 'dataLogDir'>): Promise<void> {
  const snapshots = newestFirst(dataDir, /^snapshot\.[0-9a-f]+(\.\w+)?$/)
  const oldest = snapshots[SNAPSHOTS_KEPT - 1]
  if (oldest === undefined) return
  // The last log that begins before a snapshot can have later transactions.
  const [, ...logs] = newestFirst(dataLogDir ?? dataDir, /^log\.[0-9a-f]+$/).filter(({ zxid }) => zxid <= oldest.zxid)
  for (const { path } of [...logs, ...snapshots.slice(SNAPSHOTS_KEPT)].reverse()) await rm(path, { force: true })
}

function newestFirst(folder: string, name: RegExp): readonly { readonly path: string; readonly zxid: bigint }[] {
  return filesIn(join(folder, 'version-2'), name)
    .map((path) => ({ path, zxid: BigInt(`0x${basename(path).split('.')[1]}`) }))
    .sort((one, other) => Number(other.zxid - one.zxid))
}
