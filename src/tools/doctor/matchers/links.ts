/** Tells a link that a limit or a port breaks from one that a restart closes. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { counted, sizeText } from '../../../base/text/numbers.ts'
import { fullSyncMs, initLimitMsFor, isInitLimitTooShort } from '../../../advice/sizing/full-sync.ts'
import { countOf, inOrder, largest, only, type EvidenceSet } from '../evidence-set.ts'
import type { SignalEvent } from '../../inputs/observations.ts'
import { who } from '../finding.ts'
import type { RuleInput, RuleMatch } from '../rule.ts'
import { timeText } from '../../inputs/time-text.ts'
import { afterStart, frequentGroups, spanMs } from './repetition.ts'
import { WAIT_MS } from './waits.ts'
import { snapshotBytesOf } from '../../../advice/sizing/snapshot-model.ts'

const secondsText = (ms: number): string => durationText(ms, 2)
const TICK_EXAMPLE_MS = 2_000
/** A follower logs one failed attempt to join in up to so many entries. */
const LINES_OF_ATTEMPT = 3
/** A leader that does not listen yet refuses a connection, and drops no packet. */
const DROPPED = /timed out|Timeout|NoRouteToHost|unreachable/i
const CHANGES_LEAST = 5
const CHANGES_MS = 600_000

type TickFact = 'isTickKnown' | 'ticks' | 'tickMs' | 'wanted'

/** A limit that lasts this long. Without a known tickTime, its ticks are only an example. */
function limitOf(evidence: EvidenceSet, ms: number): Pick<RuleMatch<TickFact>, 'facts' | 'raiseTo'> {
  const known = evidence.setting('tickTime')
  const tickMs = known ?? TICK_EXAMPLE_MS
  const ticks = Math.ceil(ms / tickMs)
  return {
    raiseTo: known === null ? null : ticks,
    facts: { isTickKnown: known !== null, ticks, tickMs, wanted: secondsText(known === null ? ms : ticks * tickMs) },
  }
}

/** True unless the server joined soon afterwards, as it does after a restart of the leader. */
function isLasting(evidence: EvidenceSet, events: readonly SignalEvent[]): boolean {
  const [first] = events
  const last = events.at(-1)
  if (first === undefined || last === undefined) return false
  const elections = evidence
    .all('looking')
    .filter(({ source, atMs }) => source === last.source && atMs > first.firstMs && atMs < last.lastMs)
  if (elections.length >= 2 || countOf(events) > 2 * LINES_OF_ATTEMPT) return true
  return !evidence.isFiltered(last) && evidence.next(last, 'elected', 'serving') === undefined
}

export function quorumPort({ evidence, open, note }: RuleInput): RuleMatch<'isOneAttempt'> | null {
  const refused = only(open, 'leader-unreachable')
  const waits = only(open, 'epoch-timeout')
  if (!isLasting(evidence, refused) && !isLasting(evidence, waits)) {
    const dropped = evidence.explain(refused.filter(({ quote }) => DROPPED.test(quote)))
    const last = dropped.at(-1)
    if (last !== undefined) note({ who: who(evidence, [last]), quote: last.quote }, dropped)
    return null
  }
  const causes = evidence.explain([...refused, ...waits])
  return { causes, facts: { isOneAttempt: countOf(causes) <= LINES_OF_ATTEMPT } }
}

type InitFact = TickFact | 'hasFailed' | 'isDuringCopy' | 'limit' | 'needed' | 'size'

export function initLimit({ evidence, open, follow }: RuleInput): RuleMatch<InitFact> | null {
  const limitMs = evidence.limitMs('initLimit')
  const copies = evidence.all('full-copy')
  const broken = evidence.around(copies, ['join-broken', 'follower-silent'], limitMs ?? 60_000)
  const timeouts = only(open, 'join-timeout')
  // Once, it is a leader that stopped.
  const isRepeated = timeouts.length > 0 || (copies.length >= 2 && countOf(broken) >= 2)
  const failures = evidence.explain([...timeouts, ...(isRepeated ? broken : [])])
  const load = largest(only(open, 'load-time'))
  const tree = largest(only(open, 'tree-size'))
  const neededMs = Math.max(
    load?.amount ?? 0,
    fullSyncMs(snapshotBytesOf({ znodes: tree?.limit || 0, dataBytes: tree?.amount ?? 0 })),
  )
  const hasFailed = failures.length > 0
  const isAtRisk = !evidence.given.isStandalone && limitMs !== null && isInitLimitTooShort(limitMs, neededMs)
  if (!hasFailed && !isAtRisk) return null
  const size = load?.amount === neededMs ? load : tree
  const wantedMs = initLimitMsFor(Math.max(neededMs, hasFailed ? (limitMs ?? 20_000) : 0))
  const { facts, ...change } = limitOf(evidence, wantedMs)
  return {
    ...change,
    causes: [...failures, ...(size === undefined ? [] : [size])],
    effects: follow(failures),
    facts: {
      ...facts,
      hasFailed,
      isDuringCopy: hasFailed && (copies.length > 0 || size !== undefined),
      limit: limitMs !== null && secondsText(limitMs),
      needed: secondsText(neededMs),
      size: tree && sizeText(tree.amount),
    },
  }
}

export function syncLimit(input: RuleInput): RuleMatch<TickFact | 'isOfLeader' | 'limit' | 'silence'> | null {
  const { evidence, open, follow } = input
  // A leader also resigns when its followers stop.
  const resigned = only(open, 'majority-lost').filter(
    (each) => evidence.around([each], ['peer-left', 'peer-down'], 2_000).length === 0 && !hasLeft(evidence, each),
  )
  const causes = evidence.explain([...open.filter(({ signal }) => signal !== 'majority-lost'), ...resigned])
  const [first] = causes
  if (first === undefined) return null
  const limitMs = evidence.limitMs('syncLimit')
  const effects = follow(causes)
  const isOfLeader = first.signal === 'leader-silent'
  // A leader that wakes up finds its followers gone.
  const woke = [...causes, ...effects].find(
    ({ signal, firstMs }) => isOfLeader && /^(follower-|majority)/.test(signal) && firstMs > first.firstMs,
  )
  const silenceMs = limitMs === null || woke === undefined ? null : limitMs + woke.firstMs - first.firstMs
  const { facts, ...change } = limitOf(evidence, Math.min(60_000, 2 * (silenceMs ?? limitMs ?? 10_000)))
  return {
    ...change,
    causes,
    effects,
    facts: {
      ...facts,
      isOfLeader,
      limit: limitMs !== null && secondsText(limitMs),
      silence: silenceMs !== null && secondsText(silenceMs),
    },
  }
}

function hasLeft(evidence: EvidenceSet, resigned: SignalEvent): boolean {
  const sinceMs = resigned.firstMs - 2 * (evidence.limitMs('syncLimit') ?? 10_000)
  return evidence.all('peer-left').some(({ lastMs, firstMs }) => lastMs >= sinceMs && firstMs <= resigned.lastMs)
}

export function leaderChanges({
  evidence,
  open,
  follow,
  note,
}: RuleInput): RuleMatch<'isRepeated' | 'isLeader' | 'elections' | 'isUnexplained' | 'period' | 'longest'> | null {
  const closed = inOrder(only(open, 'leader-closed', 'join-broken'))
  const loops = frequentGroups(evidence, afterStart(evidence, only(open, 'elected', 'looking', 'leaderless')))
  // Each election has one of each line, and earlier rules explain only the first two.
  const hasElections = evidence.all('elected', 'looking').length > 0
  const repeated = loops.filter(([first]) => !hasElections || first?.signal !== 'leaderless')
  // With the lines before it, a long election is a time without a quorum.
  const isBare = evidence.all('started', 'launching', 'looking', 'election-unanswered').length === 0
  const slow = only(open, 'elected').filter(({ amount }) => isBare && amount >= WAIT_MS)
  const longest = largest(slow)
  const isFrequent = (each: SignalEvent): boolean =>
    countOf(
      closed.filter((other) => other.source === each.source && Math.abs(other.firstMs - each.firstMs) <= CHANGES_MS),
    ) >= CHANGES_LEAST
  const last = closed.at(-1)
  const counters = only(open, 'many-elections')
  const isOpenEnd =
    last !== undefined && evidence.isExcerpt(last) && evidence.next(last, 'elected', 'serving') === undefined
  if (counters.length + repeated.length + slow.length === 0 && !isOpenEnd && !closed.slice(-50).some(isFrequent)) {
    if (last !== undefined) note({ time: timeText(last.atMs) })
    return null
  }
  const count = Math.max(
    slow.length,
    ...repeated.map(countOf),
    ...counters.map(({ amount }) => amount),
    ...evidence.namesOf(closed).map((name) => countOf(closed.filter((each) => evidence.nameOf(each) === name))),
  )
  const roles = only([...repeated.flat(), ...slow], 'elected')
  return {
    causes: evidence.explain([...new Set([...closed, ...counters, ...repeated.flat(), ...slow])]),
    effects: follow([...closed, ...repeated.flat()]),
    facts: {
      isRepeated: count > 1,
      isLeader: count > 1 && roles.length > 1 && roles.every(({ subject }) => subject === 'LEADING'),
      isUnexplained: closed.length + counters.length === 0,
      elections: counted(count, 'election'),
      period: repeated[0]?.length === count && secondsText(spanMs(repeated[0])),
      longest: longest && secondsText(longest.amount),
    },
  }
}
