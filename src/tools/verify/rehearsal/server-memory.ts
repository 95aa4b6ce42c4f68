import { readFile } from 'node:fs/promises'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { memoryLimitBytes } from './deployment-facts.ts'
import { heapBytesOf } from './test-setup.ts'

/**
 * The memory of a process that the kernel cannot take back under a limit. Mapped files, such as jars, do not count.
 *
 * @returns null without /proc
 */
export async function anonymousMemoryBytes(pid: number): Promise<number | null> {
  const status = await readFile(`/proc/${pid}/status`, 'latin1').catch(() => '')
  const kib = /^RssAnon:\s*(\d+)/m.exec(status)?.[1]
  return kib === undefined ? null : Number(kib) * 1_024
}

/** Only a lower limit, or a larger heap under a limit, is the fault of the change. */
export function hasTighterMemory(old: ServerView, next: ServerView): boolean {
  const limitBytes = memoryLimitBytes(next)
  if (limitBytes === null) return false
  return limitBytes < (memoryLimitBytes(old) ?? Infinity) || (heapBytesOf(next) ?? 0) > (heapBytesOf(old) ?? Infinity)
}
