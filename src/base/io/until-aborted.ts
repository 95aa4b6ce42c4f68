import { setTimeout as sleep } from 'node:timers/promises'

/**
 * Waits for `work` until the signal aborts. Later failures of `work` are ignored.
 * @returns null when the signal aborted first
 */
export async function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  let onAbort = (): void => undefined
  const aborted = new Promise<null>((resolve) => {
    onAbort = () => resolve(null)
    signal.addEventListener('abort', onAbort, { once: true })
    if (signal.aborted) resolve(null)
  })
  try {
    return await Promise.race([work, aborted])
  } catch (error) {
    if (signal.aborted) return null
    throw error
  } finally {
    // A signal may outlive many calls.
    signal.removeEventListener('abort', onAbort)
    work.catch(() => undefined)
  }
}

/** Resolves after the time, or as soon as the signal aborts. */
export async function pause(ms: number, signal: AbortSignal): Promise<void> {
  await sleep(ms, undefined, { signal }).catch(() => undefined)
}
