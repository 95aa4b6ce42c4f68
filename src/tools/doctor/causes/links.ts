/** The links between the leader and its followers: initLimit, syncLimit, the quorum port, and changes of the leader. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { counted, sizeText } from '../../../base/text/numbers.ts'
import { countOf, largest, type Case } from '../case.ts'
import { LINK_EFFECTS, SESSION_EFFECTS, who, type Finding } from '../finding.ts'
import type { Sighting } from '../observations.ts'
import { timeText } from '../time-text.ts'

const secondsText = (ms: number): string => durationText(ms, 2)
/** A follower must receive, load and write the data. Slow servers reach this rate. */
const COPY_BYTES_PER_MS = 20_000
const INIT_LEAST_MS = 30_000
const TICK_DEFAULT_MS = 2_000

/** `initLimit=30`, or without a known tickTime the time that the product must reach. */
function limitText(
  found: Case,
  key: 'initLimit' | 'syncLimit',
  ms: number,
): Pick<Finding, 'changes'> & { readonly text: string } {
  const tickMs = found.setting('tickTime')
  const ticks = Math.ceil(ms / (tickMs ?? TICK_DEFAULT_MS))
  return tickMs === null
    ? {
        text: `${key} so that ${key} × tickTime is at least ${secondsText(ms)} (${ticks} with tickTime=${TICK_DEFAULT_MS})`,
      }
    : { text: `${key}=${ticks}, which is ${secondsText(ticks * tickMs)},`, changes: found.raise(key, ticks) }
}

/** True unless the server joined soon afterwards, as it does after a restart of the leader. */
function isLasting(found: Case, sightings: readonly Sighting[]): boolean {
  const last = sightings.at(-1)
  return last !== undefined && (countOf(sightings) >= 3 || found.next(last, 'elected') === undefined)
}

export function quorumPort(found: Case): readonly Finding[] {
  const refused = found.open('leader-unreachable')
  const waits = found.open('join-timeout').length > 0 ? [] : found.open('epoch-timeout')
  if (!isLasting(found, refused) && !isLasting(found, waits)) return []
  const causes = found.explain([...refused, ...waits])
  return [
    {
      ...{ kind: 'no-quorum', impact: 'outage', causes, certainty: refused.length > 0 ? 'likely' : 'possible' },
      title: 'Followers do not reach the quorum port of the leader',
      effects: found.explain(found.around(causes, [...LINK_EFFECTS, 'no-leader', 'election-unanswered'])),
      happened: 'The election ends, but the followers do not connect to the new leader, and the next election begins.',
      cause:
        'Elections use the second port of a server line, and followers the first one, often 2888. That port is blocked, or the leader listens on another address, or it is still loading its data.',
      fix: [
        'Open the quorum port between all servers, in the firewall and in the Service or the published ports.',
        "If a server's own name resolves to loopback or to an outside address, correct that, or set quorumListenOnAllIPs=true.",
        'If the leader needs long to load its snapshot, raise initLimit above that time.',
      ],
      collect: ['the logs of all servers for the same minute'],
    },
  ]
}

export function initLimit(found: Case): readonly Finding[] {
  const copies = found.all('full-copy')
  const broken = found.around(copies, ['join-broken', 'follower-silent'], found.limitMs('initLimit') ?? 60_000)
  const timeouts = found.take('join-timeout')
  // Once, it is a leader that stopped.
  const causes = [
    ...timeouts,
    ...found.explain(timeouts.length > 0 || (copies.length >= 2 && countOf(broken) >= 2) ? broken : []),
  ]
  const limitMs = found.limitMs('initLimit')
  const [load, tree] = [largest(found.all('load-time')), largest(found.all('tree-size'))]
  const neededMs = Math.max(load?.amount ?? 0, (tree?.amount ?? 0) / COPY_BYTES_PER_MS)
  const hasFailed = causes.length > 0
  if (!hasFailed && (limitMs === null || neededMs < 0.7 * limitMs)) return []
  const size = load?.amount === neededMs ? load : tree
  const { text, ...changes } = limitText(
    found,
    'initLimit',
    Math.max(3 * neededMs, hasFailed ? 3 * (limitMs ?? 20_000) : 0, INIT_LEAST_MS),
  )
  const figures = [
    limitMs === null ? '' : ` initLimit × tickTime is ${secondsText(limitMs)}.`,
    size === undefined
      ? ''
      : size === load
        ? ` Loading or writing the data took ${secondsText(neededMs)}.`
        : ` Copying ${sizeText(size.amount)} can take ${secondsText(neededMs)}.`,
  ]
  return [
    {
      ...{
        kind: 'init-limit',
        impact: hasFailed ? 'outage' : 'risk',
        causes: [...causes, ...(size === undefined ? [] : [size])],
        ...changes,
      },
      certainty: hasFailed && (copies.length > 0 || size !== undefined) ? 'likely' : 'possible',
      title: `Followers ${hasFailed ? 'do' : 'may'} not get the data of the leader within initLimit`,
      effects: found.explain(
        found.around(causes, [
          ...LINK_EFFECTS,
          ...SESSION_EFFECTS,
          'no-leader',
          'few-followers',
          'election-unanswered',
        ]),
      ),
      happened: `${hasFailed ? 'The time to join the leader ran out, and the follower began again.' : 'A follower that needs a full copy may never finish it.'}${figures.join('')}`,
      cause:
        'A joining follower must receive, load and write the data within initLimit × tickTime. The data is too large for this limit, or the leader, a disk or the network is too slow.',
      fix: [
        `Set ${text} on every server.`,
        'Delete the znodes that the application does not need: each election takes longer with more data.',
      ],
      collect: tree === undefined ? ['a snapshot, from which zktune doctor shows where the data is'] : [],
    },
  ]
}

export function syncLimit(found: Case): readonly Finding[] {
  const timeouts = found.open('leader-silent', 'follower-silent')
  // A leader also resigns when its followers stop.
  const resigned = found
    .open('majority-lost')
    .filter((each) => found.around([each], ['peer-left', 'peer-down'], 2_000).length === 0 && !hasLeft(found, each))
  const causes = found.explain([...timeouts, ...resigned])
  const [first] = causes
  if (first === undefined) return []
  const limitMs = found.limitMs('syncLimit')
  const effects = found.explain(found.around(causes, [...LINK_EFFECTS, ...SESSION_EFFECTS]))
  const isOfLeader = first.signal === 'leader-silent'
  // A leader that wakes up finds its followers gone.
  const woke = isOfLeader
    ? [...causes, ...effects].find(
        ({ signal, firstMs }) => /^(follower-|majority)/.test(signal) && firstMs > first.firstMs,
      )
    : undefined
  const silenceMs = limitMs === null || woke === undefined ? null : limitMs + woke.firstMs - first.firstMs
  const { text, ...changes } = limitText(found, 'syncLimit', Math.min(60_000, 2 * (silenceMs ?? limitMs ?? 10_000)))
  return [
    {
      ...{ kind: 'sync-limit', impact: 'outage', certainty: 'possible', causes, effects, ...changes },
      title: `${isOfLeader ? 'The leader' : 'A follower'} was silent for longer than syncLimit`,
      happened: `${limitMs === null ? 'No message arrived within syncLimit × tickTime' : `No message arrived within ${secondsText(limitMs)} (syncLimit × tickTime)`}.${silenceMs === null ? '' : ` The leader was silent for about ${secondsText(silenceMs)}.`}`,
      cause: `${isOfLeader ? 'The leader' : 'The follower'} was paused, its disk stalled, or the network between the servers failed. These inputs do not tell which.`,
      fix: [
        {
          since: '3.5.10',
          text: 'Find the cause first: set jvm.pause.monitor=true, so that the next pause is logged with its reason.',
          before: 'Find the cause first: turn on the GC log of the servers, which shows the next pause.',
        },
        `If such stalls cannot be avoided, set ${text} on every server. A real crash is then noticed later.`,
      ],
      collect: [
        `the log and the GC log of the ${isOfLeader ? 'leader' : 'follower'} for the same minute`,
        'packet loss between the servers',
      ],
    },
  ]
}

function hasLeft(found: Case, resigned: Sighting): boolean {
  const sinceMs = resigned.firstMs - 2 * (found.limitMs('syncLimit') ?? 10_000)
  return found.all('peer-left').some(({ lastMs, firstMs }) => lastMs >= sinceMs && firstMs <= resigned.lastMs)
}

const CHANGES_LEAST = 5
const CHANGES_MS = 600_000

export function leaderChanges(found: Case): readonly Finding[] {
  const closed = found.open('leader-closed', 'join-broken')
  const isFrequent = (each: Sighting): boolean =>
    countOf(
      closed.filter((other) => other.origin === each.origin && Math.abs(other.firstMs - each.firstMs) <= CHANGES_MS),
    ) >= CHANGES_LEAST
  const last = closed.at(-1)
  const counters = found.take('many-elections')
  const isOpenEnd = last !== undefined && found.isExcerpt(last) && found.next(last, 'elected') === undefined
  if (counters.length === 0 && !isOpenEnd && !closed.slice(-50).some(isFrequent)) {
    if (last !== undefined)
      found.notes.push(
        `A leader closed its links${timeText(last.atMs) === null ? '' : `, last at ${timeText(last.atMs)}`}. That is normal when it restarts.`,
      )
    return []
  }
  const causes = [...found.explain(closed), ...counters]
  const count = Math.max(
    ...counters.map(({ amount }) => amount),
    ...found.namesOf(closed).map((name) => countOf(closed.filter((each) => found.nameOf(each) === name))),
  )
  return [
    {
      ...{ kind: 'leader-changes', impact: 'errors', certainty: 'possible', causes },
      title:
        count > 1
          ? `${who(found, causes)} lost the leader again and again`
          : `The leader closed its link to ${who(found, causes)}`,
      effects: found.explain(
        found.around(closed, [...LINK_EFFECTS, ...SESSION_EFFECTS]).filter(({ signal }) => signal !== 'leader-closed'),
      ),
      happened: `The server needed ${counted(count, 'election')}. Its clients lose their connection each time.`,
      cause:
        'The leader restarted or resigned, it dropped a slow follower, or a proxy closed the link. Only the log of the leader tells which.',
      fix: ['Run zktune doctor with the logs of all servers.'],
      collect: ['the log of the leader for the same minute'],
    },
  ]
}
