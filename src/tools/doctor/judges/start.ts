/** Follows a server through its starts and exits. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { largest } from '../case.ts'
import type { Sighting } from '../observations.ts'
import type { Hearing, Judgement } from '../rule.ts'
import { timeText } from '../time-text.ts'

const LOOP_STARTS = 4
const LOOP_MS = 15 * 60_000

/** The other servers miss this one until it is back. */
function exitOf({ found, open, follow }: Hearing): Pick<Judgement, 'causes' | 'effects'> {
  found.explain([...open, ...found.around(open, ['gave-up', 'bad-config'], 2_000)])
  const last = open.at(-1)
  const backMs = last === undefined ? 0 : (found.next(last, 'elected')?.atMs ?? Infinity) - last.lastMs
  return { causes: open, effects: follow(open, backMs) }
}

export function refusedStart(hearing: Hearing): Judgement<'isPast' | 'again'> {
  const { found, open } = hearing
  const last: Sighting | undefined = open.at(-1)
  const again = last && found.next(last, 'elected', 'started')
  const isPast = again !== undefined && (again.signal === 'elected' || found.next(again, 'gave-up') === undefined)
  return { ...exitOf(hearing), facts: { isPast, again: again && timeText(again.atMs) } }
}

export function unexplainedExit(hearing: Hearing): Judgement<'isOfData'> {
  return { ...exitOf(hearing), facts: { isOfData: hearing.open.some(({ quote }) => quote.includes('load database')) } }
}

export function restartLoop({ found, open, earlier }: Hearing): Judgement<'starts' | 'period' | 'load'> | null {
  // The kernel's line about a kill does not name the server.
  if (earlier.some(({ kind }) => kind === 'memory-limit')) return null
  const explained = earlier
    .filter(({ impact, kind }) => impact === 'outage' && kind !== 'no-quorum')
    .flatMap(({ causes }) => found.namesOf(causes))
  const starts = open.filter((each) => !explained.includes(found.nameOf(each)))
  const causes = found.namesOf(starts).flatMap((name) => {
    const own = starts.filter((each) => found.nameOf(each) === name)
    const index = own.findLastIndex((each, at) => each.atMs - (own[at - LOOP_STARTS + 1]?.atMs ?? -Infinity) <= LOOP_MS)
    return index === -1 ? [] : own.slice(index - LOOP_STARTS + 1, index + 1)
  })
  if (causes.length === 0) return null
  const load = largest(found.all('load-time'))
  return {
    causes,
    facts: { starts: LOOP_STARTS, period: durationText(LOOP_MS), load: load && durationText(load.amount, 2) },
  }
}
