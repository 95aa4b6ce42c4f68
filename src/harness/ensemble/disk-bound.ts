/** Bounds the disk use of test servers, without a change of their settings. */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { freeBytesAt } from '../../base/io/machine-room.ts'
import { MIB } from '../../base/kernel/units.ts'
import type { LocalServer } from './local-server.ts'
import { filesIn } from './server-footprint.ts'

/** A server with fewer bytes keeps all files, so a short trial runs as it would without a bound. */
const KEPT_BYTES = 256 * MIB
/** On a small disk, all servers together keep this share of the free space. */
const OF_FREE_SPACE = 0.25
const LOOK_MS = 250

/** @returns ends the work */
export function boundDiskUse(servers: readonly LocalServer[], dataFolder: string): () => void {
  let isPurging = false
  const look = async (): Promise<void> => {
    for (const { paths, process: server } of servers) {
      const folders = [...new Set([paths.dataDir, paths.dataLogDir ?? paths.dataDir])]
      const files = folders.flatMap((folder) => filesIn(join(folder, dataFolder), /^(log|snapshot)\./))
      const freeBytes = Math.min(...folders.map((folder) => freeBytesAt([folder]) ?? Infinity))
      const keptBytes = Math.min(KEPT_BYTES, (OF_FREE_SPACE * freeBytes) / servers.length)
      const usedBytes = files.reduce((sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0), 0)
      if (server.isAlive && usedBytes > keptBytes) await server.purge()
    }
  }
  const timer = setInterval(() => {
    if (isPurging) return
    isPurging = true
    // A fault or the end of the run can remove a folder at any time.
    void look()
      .catch(() => undefined)
      .finally(() => (isPurging = false))
  }, LOOK_MS).unref()
  return () => clearInterval(timer)
}
