/** Messages as JSON, one a line, between two processes that share only a pair of byte streams. */
import type { Readable, Writable } from 'node:stream'

import type { revealing } from '../kernel/secret.ts'

const NEWLINE = 10
/** Results of a long phase have some megabytes. */
const LINE_MAX_BYTES = 256 * 2 ** 20

interface LineHooks {
  readonly onLine: (line: string) => void
  /** Called once, when no further line can arrive. */
  readonly onEnd: () => void
}

/** Reads lines, also very long ones, without copying their beginning again for each chunk. */
export function readLines(input: Readable, { onLine, onEnd }: LineHooks): void {
  let parts: Buffer[] = []
  let sizeBytes = 0
  let hasEnded = false
  const end = (): void => {
    if (!hasEnded) onEnd()
    hasEnded = true
  }
  input.on('data', (chunk: Buffer) => {
    let start = 0
    for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, start)) {
      parts.push(chunk.subarray(start, at))
      const line = Buffer.concat(parts).toString()
      parts = []
      sizeBytes = 0
      start = at + 1
      if (!hasEnded) onLine(line)
    }
    if (start === chunk.length) return
    parts.push(chunk.subarray(start))
    sizeBytes += chunk.length - start
    if (sizeBytes <= LINE_MAX_BYTES) return
    parts = []
    input.destroy()
  })
  input.on('end', end)
  input.on('close', end)
  input.on('error', end)
}

/** Has no effect when the other side is gone. */
export function writeMessage(output: Writable, message: object, replacer?: typeof revealing): void {
  if (output.writable) output.write(`${JSON.stringify(message, replacer)}\n`)
}
