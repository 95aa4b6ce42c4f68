import { existsSync, rmSync, statfsSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { errnoOf } from '../../base/io/system-error.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { DiskDisturbance } from './ensemble.ts'

/** Filling a larger file system could harm other programs of the machine. */
const SIZE_MAX_BYTES = 4 * 2 ** 30
const CHUNKS = [1024 * 1024, 4_096].map((sizeBytes) => Buffer.alloc(sizeBytes, 'zktune '))
const REFILL_MS = 50

/**
 * Fills a file system with one file, and keeps it full when other programs free space.
 *
 * @param folder that is removed after the run, so that no file stays behind if this process is killed
 */
export async function fillDisk(folder: string): Promise<DiskDisturbance> {
  requireSmallDisk(folder)
  const path = join(folder, 'filler')
  const file = await open(path, 'w')
  let isOver = false
  const fill = async (): Promise<void> => {
    for (const chunk of CHUNKS) {
      try {
        while (!isOver) await file.write(chunk)
      } catch (error) {
        if (errnoOf(error) !== 'ENOSPC') throw error
      }
    }
  }
  let filling = fill()
  await filling
  const timer = setInterval(() => void (filling = filling.then(fill)), REFILL_MS)
  return {
    async end() {
      isOver = true
      clearInterval(timer)
      await filling
      await file.close()
      rmSync(path, { force: true })
    },
  }
}

/** @throws ZktuneError NotSupported unless the folder is on a small file system */
export function requireSmallDisk(folder: string): void {
  // The start of the ensemble reports a missing folder.
  if (!existsSync(folder)) return
  const { blocks, bsize } = statfsSync(folder)
  if (blocks * bsize <= SIZE_MAX_BYTES) return
  throw new ZktuneError('NotSupported', {
    where: 'fill-disk',
    what: `the data of the servers is on a large file system, which zktune does not fill (${folder})`,
    mend: 'Mount a small one (mount -t tmpfs -o size=1g tmpfs /mnt/small), and use --data-dir /mnt/small.',
  })
}
