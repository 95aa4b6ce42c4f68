import { execFile } from 'node:child_process'
import { appendFileSync, mkdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { RunFolders } from '../../ensemble/run-folders.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'

/** Files from the other side, in a temporary folder that `zktune clean` finds if this process is killed. */
export class ReceivedFiles {
  #folders: Promise<RunFolders> | null = null
  readonly #onExit = (): void => void this.#folders?.then((folders) => folders.removeNow())

  /** Appends bytes to a file. @param bytes as base64 @returns its path */
  async append(name: string, bytes: string): Promise<string> {
    if (this.#folders === null) process.on('exit', this.#onExit)
    this.#folders ??= RunFolders.make({ replicas: 0 })
    const path = join((await this.#folders).run, basename(name))
    appendFileSync(path, Buffer.from(bytes, 'base64'), { mode: 0o600 })
    return path
  }

  /** @param path of a `.tar.gz` @returns the folder with its content */
  async unpack(path: string): Promise<string> {
    const folder = `${path}-unpacked`
    mkdirSync(folder)
    try {
      await promisify(execFile)('tar', ['-xzf', path, '-C', folder])
      return folder
    } catch (error) {
      throw new ZktuneError('BadConfigValue', {
        where: basename(path),
        what: `cannot unpack the archive: ${error instanceof Error ? error.message.trim() : String(error)}`,
        mend: 'Use a .tar.gz of a binary release, and check that tar is installed on the host.',
        cause: error,
      })
    }
  }

  async remove(): Promise<void> {
    process.off('exit', this.#onExit)
    const folders = await this.#folders
    folders?.removeNow()
  }
}
