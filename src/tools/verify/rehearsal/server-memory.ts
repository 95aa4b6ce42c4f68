import type { ServerView } from '../../../config/deployment/server-view.ts'
import { memoryLimitBytes } from './deployment-facts.ts'
import { heapBytesOf } from './test-setup.ts'

/** Only a lower limit, or a larger heap under a limit, is the fault of the change. */
export function hasTighterMemory(old: ServerView, next: ServerView): boolean {
  const limitBytes = memoryLimitBytes(next)
  if (limitBytes === null) return false
  return limitBytes < (memoryLimitBytes(old) ?? Infinity) || (heapBytesOf(next) ?? 0) > (heapBytesOf(old) ?? Infinity)
}
