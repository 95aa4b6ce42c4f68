import { seconds } from '../../base/text/numbers.ts'

/** Sentences about a rehearsal. */
export function outageText({
  longestWaitMs,
  longestOutageMs,
}: {
  readonly longestWaitMs?: number
  readonly longestOutageMs: number
}): string {
  const wait = longestWaitMs === undefined ? '' : `Longest wait of a client: ${seconds(longestWaitMs)} s. `
  return `${wait}Longest outage of writes: ${seconds(longestOutageMs)} s.`
}
