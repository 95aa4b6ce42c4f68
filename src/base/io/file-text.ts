/** For files that may be missing, such as those of /proc and the output of a server. The text is then empty. */
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'

export function fileTextSync(path: string, encoding: BufferEncoding = 'utf8'): string {
  try {
    return readFileSync(path, encoding)
  } catch {
    return ''
  }
}

export function fileText(path: string, encoding: BufferEncoding = 'utf8'): Promise<string> {
  return readFile(path, encoding).catch(() => '')
}
