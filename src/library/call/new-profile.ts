import { basename, extname } from 'node:path'
import { checkOutputFile, writeOutputFile } from '../../base/io/output-file.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Caller } from './caller.ts'

const PROFILE_NAME = /^[a-z0-9][\w.-]*$/i
const DEFAULT_NAME = 'recorded'

/**
 * Also checks that the file can be written, because a recording of an hour would be lost otherwise.
 *
 * @param file for the profile; absent: it is printed
 * @param flag that names the file
 * @throws ZktuneError BadConfigValue for the name; DiskFailed for an existing file or a folder without access
 */
export function profileNameFor(file: string | undefined, flag = '--output'): string {
  if (file === undefined) return DEFAULT_NAME
  const name = basename(file, extname(file))
  if (extname(file).toLowerCase() !== '.ini' || !PROFILE_NAME.test(name)) {
    throw new ZktuneError('BadConfigValue', {
      where: `${flag} ${file}`,
      what: 'a profile needs a file name of letters, digits, dots and dashes with the extension .ini',
      mend: 'Write for example orders.ini.',
    })
  }
  checkOutputFile(file, { where: `${flag} ${file}`, isNew: true })
  return name
}

/**
 * A recording cannot be repeated, so the text is printed if the file cannot be written.
 *
 * @throws ZktuneError DiskFailed, also for an existing file
 */
export function saveProfile(file: string, text: string, { progress }: Caller, flag = '--output'): void {
  try {
    writeOutputFile(file, text, { where: `${flag} ${file}`, isNew: true })
  } catch (error) {
    progress.end()
    progress.note(`The profile could not be saved. This is its text:\n${text}`)
    throw error
  }
}
