const SHARE_OF_WAIT = 0.05
const PAUSE_MAX_MS = 100

/** The pause between two questions to a server that starts. It grows with the wait, because each question slows the start. */
export function pollPauseMs(sinceMs: number, leastMs: number): number {
  return Math.min(PAUSE_MAX_MS, Math.max(leastMs, SHARE_OF_WAIT * (performance.now() - sinceMs)))
}
