/** Whether a rehearsal shows that the new value of a setting works. */
import { seconds } from '../../../base/text/numbers.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { derivedDefault } from '../../../advice/explain/effective.ts'
import { isInitLimitTooShort } from '../../../advice/sizing/full-sync.ts'
import type { Difference } from './rehearsal.ts'
import { LOWER_LIMIT, SETTING_CHECKS, type SettingChange } from './setting-checks.ts'
import type { ShownState } from './shown-state.ts'

/** Exactly one of the two is set. */
type Finding = Pick<Difference, 'untested' | 'testedBy'>

/** For a value that the test servers get. */
export function settingFinding(key: string, old: ServerView, next: ServerView, shown: ShownState): Finding {
  const knob = findKnob(key)
  if (knob === null) return { untested: 'zktune does not know this setting' }
  if (textOf(key, old) === textOf(key, next)) return { untested: null, testedBy: 'start' }
  const [, check, ...doubts] = SETTING_CHECKS.find(([keys]) => keys.test(key)) ?? []
  if (check === undefined) {
    if (knob.group === 'security')
      return { untested: 'the test servers and clients have their own users, keys and ACLs' }
    return { untested: 'the test servers get the value, but no step depends on it' }
  }
  const change = { key, old, next, was: numberOf(key, old), is: numberOf(key, next) }
  const untested = doubts.map((doubt) => doubt(change)).find((why) => why !== null) ?? shorterTime(change, shown)
  if (untested === null) return { untested, testedBy: check }
  return isReached(key, next, shown) ? { untested: null, testedBy: 'your-data' } : { untested }
}

/** The limits in ticks count by their time. */
function shorterTime({ key, old, next }: SettingChange, shown: ShownState): string | null {
  const isShorter = (limit: string): boolean => !(limitMs(limit, next) >= limitMs(limit, old))
  if (key === 'tickTime') {
    const shorter = [...TICK_LIMITS, 'maxSessionTimeout'].filter(
      (each) => isShorter(each) && !isReached(each, next, shown),
    )
    return shorter.length === 0 ? null : `it shortens ${shorter.join(', ')}, and ${LOWER_LIMIT}`
  }
  if (!TICK_LIMITS.includes(key) || !isShorter(key)) return null
  if (key !== 'initLimit' || shown.copyMs === null) return LOWER_LIMIT
  return `a server without data needed ${seconds(shown.copyMs)} s for your tree, which is close to the limit`
}

const TICK_LIMITS = ['initLimit', 'syncLimit']

/** Whether the servers have worked at this limit with the state of production. */
function isReached(key: string, next: ServerView, { copyMs, hasOwnZnodes, clients }: ShownState): boolean {
  if (key === 'initLimit') return copyMs !== null && !isInitLimitTooShort(limitMs(key, next), copyMs)
  if (key === 'jute.maxbuffer') return hasOwnZnodes
  // A record does not say how many clients share an address.
  if (key === 'maxClientCnxns') return clients !== null && numberOf(key, next) >= clients
  if (key !== 'maxCnxns' || clients === null) return false
  return numberOf(key, next) >= clients / Math.max(1, next.members.servers.length - 1)
}

export function limitMs(key: string, view: ServerView): number {
  return TICK_LIMITS.includes(key) ? (view.number(key) ?? 0) * view.tickTimeMs : numberOf(key, view)
}

/** NaN for a value that is no number. */
function numberOf(key: string, view: ServerView): number {
  const written = view.written(key)
  // -1 selects the default.
  if (key === 'maxSessionTimeout' && written === '-1') return Number(defaultOf(key, view))
  return written === null ? Number(defaultOf(key, view) ?? NaN) : (view.number(key) ?? NaN)
}

function textOf(key: string, view: ServerView): string | null {
  return view.whole(key)?.reveal() ?? defaultOf(key, view)
}

/** Null: there is none, or it depends on the machine. */
export function defaultOf(key: string, view: ServerView): string | null {
  const derived = derivedDefault(key, view)?.value
  return derived ?? (findKnob(key)?.computedDefault === undefined ? view.defaultOf(key)?.toString() : null) ?? null
}
