import { existsSync, rmSync, statfsSync } from 'node:fs'
import { open, type FileHandle } from 'node:fs/promises'
import { join } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'

/** Filling a larger file system could harm other programs of the machine. */
const SIZE_MAX_BYTES = 4 * 2 ** 30
const CHUNKS = [1024 * 1024, 4_096].map((sizeBytes) => Buffer.alloc(sizeBytes, 'zktune '))
const REFILL_MS = 50

/** Fills a file system with one file, and keeps it full when other programs free space. */
export class DiskFiller {
  readonly #path: string
  readonly #file: FileHandle
  readonly #timer: NodeJS.Timeout
  #filling: Promise<void> = Promise.resolve()
  #isOver = false

  private constructor(path: string, file: FileHandle) {
    this.#path = path
    this.#file = file
    this.#timer = setInterval(() => {
      this.#filling = this.#filling.then(() => this.#fill())
    }, REFILL_MS)
  }

  /** @param folder that is removed after the run, so that no file stays behind if this process is killed */
  static async begin(folder: string): Promise<DiskFiller> {
    requireSmallDisk(folder)
    const path = join(folder, 'filler')
    const filler = new DiskFiller(path, await open(path, 'w'))
    await filler.#fill()
    return filler
  }

  async end(): Promise<void> {
    this.#isOver = true
    clearInterval(this.#timer)
    await this.#filling
    await this.#file.close()
    rmSync(this.#path, { force: true })
  }

  async #fill(): Promise<void> {
    for (const chunk of CHUNKS) {
      try {
        while (!this.#isOver) await this.#file.write(chunk)
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error
      }
    }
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
