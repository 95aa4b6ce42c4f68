import type { BootResult, GcPauses } from '../result/bench-result.ts'
import { groupsOf } from '../../../base/kernel/groups.ts'

export const GC_PAUSES_MIN = 10

export function gcPausesOf({ phases, events }: Pick<BootResult, 'phases' | 'events'>): GcPauses {
  const periods = phases.map(({ startMs, seconds, cutSeconds }) => ({
    fromMs: startMs + 1_000 * cutSeconds,
    toMs: startMs + 1_000 * (cutSeconds + seconds),
  }))
  const pauses = countedPauses(
    events.filter(({ atMs }) => periods.some(({ fromMs, toMs }) => atMs >= fromMs && atMs <= toMs)),
  )
  return {
    ...pauses,
    seconds: phases.reduce((sum, { seconds }) => sum + seconds, 0),
    isTooShort: pauses.count < GC_PAUSES_MIN,
  }
}

/** Counts the GC pauses of the server with the most, and finds the longest one of all. */
export function countedPauses(events: BootResult['events']): Pick<GcPauses, 'count' | 'longestMs'> {
  const pauses = events.filter(({ kind }) => kind === 'gc-pause')
  const count = Math.max(0, ...groupsOf(pauses, ({ server }) => server).map(({ length }) => length))
  return {
    count,
    longestMs: count === 0 ? null : pauses.reduce((most, { durationMs }) => Math.max(most, durationMs ?? 0), 0),
  }
}
