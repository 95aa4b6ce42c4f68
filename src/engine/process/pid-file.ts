import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileTextSync } from '../../base/io/file-text.ts'
import { explainSystemError } from '../../base/io/system-error.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'

/**
 * File in dataDir with the pid of the server process, in decimal. With it, an ensemble finds a manually restarted
 * server.
 */
export const PID_FILE = 'zktune.pid'

/** @throws ZktuneError `DiskFailed` */
export function writePidFile(dataDir: string): void {
  const file = join(dataDir, PID_FILE)
  try {
    writeFileSync(file, `${process.pid}\n`)
  } catch (error) {
    const { what, mend } = explainSystemError(error)
    throw new ZktuneError('DiskFailed', { where: file, what: `cannot write to the file: ${what}`, mend, cause: error })
  }
}

/** @returns null without a valid pid file. The process may have ended */
export function readPidFile(dataDir: string): number | null {
  const pid = Number(fileTextSync(join(dataDir, PID_FILE)))
  return Number.isSafeInteger(pid) && pid > 0 ? pid : null
}

/** Does not remove the file of another process. */
export function removePidFile(dataDir: string): void {
  if (readPidFile(dataDir) === process.pid) rmSync(join(dataDir, PID_FILE), { force: true })
}
