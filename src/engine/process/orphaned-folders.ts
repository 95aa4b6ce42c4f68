import { readdirSync, rmdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { OWNER_FILE } from '../../base/io/run-owner.ts'

/** Removes the folders of a server whose parent process has ended. The last server also removes the run's folder. */
export function removeOrphanedNow(ownFolders: readonly string[]): void {
  for (const folder of ownFolders) rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  for (const root of new Set(ownFolders.map((folder) => dirname(folder)))) {
    try {
      const isLast = readdirSync(root).every((name) => name === OWNER_FILE)
      if (isLast) rmSync(join(root, OWNER_FILE), { force: true })
      rmdirSync(root)
    } catch {
      // The folder still contains another server, or another server has removed it.
    }
  }
}
