import { statSync } from 'node:fs'

/** Returns null if the file system refuses: the file is missing, closed to this user, or was removed meanwhile. */
export function ifReadable<Value>(read: () => Value): Value | null {
  try {
    return read()
  } catch {
    return null
  }
}

export function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}
