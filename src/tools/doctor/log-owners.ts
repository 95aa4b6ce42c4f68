/** Finds the process of a log that names neither a server nor a client, such as a GC log. */
import { basename, dirname } from 'node:path'
import { only, startOf } from './evidence-set.ts'
import { listText, type Finding } from './finding.ts'
import { NO_TIME, type LogObservations, type SignalEvent, type SourceProcess } from '../inputs/observations.ts'

const PAUSES = ['gc-pause', 'outside-pause', 'pause'] as const
const LOST_LINKS = ['leader-silent', 'follower-silent', 'majority-lost'] as const
/** A process logs its overdue timeouts within this time after a pause. */
const WAKING_MS = 1_500
/** A silence includes the pause that has caused it, apart from rounding. */
const PAUSE_SHARE_MIN = 0.7
const SERVER_NAME = /^(?!.*cli).*(?:zoo|(?<![a-z])zk(?![a-z]))/i

export function withOwners(logs: readonly LogObservations[]): readonly LogObservations[] {
  return logs.map((log) => {
    const open = log.sources.filter(({ isServer, isClient, id }) => !isServer && !isClient && id === null)
    const owned = new Map(open.map((source) => [source, { ...source, ...ownerOf(source, log, logs) }]))
    if (owned.size === 0) return log
    return {
      ...log,
      sources: log.sources.map((source) => owned.get(source) ?? source),
      events: log.events.map((each) => ({ ...each, source: owned.get(each.source) ?? each.source })),
      unknown: log.unknown.map((each) => ({ ...each, source: owned.get(each.source) ?? each.source })),
    }
  })
}

/** @returns nothing for a server */
function ownerOf(
  source: SourceProcess,
  log: LogObservations,
  logs: readonly LogObservations[],
): Partial<SourceProcess> {
  const own = log.events.filter((each) => each.source === source)
  const clients = logs.flatMap(({ sources }) => sources.filter(({ isClient, isServer }) => isClient && !isServer))
  // Without a client, a bare error is the output of the server that the user asks about.
  if (clients.length === 0 && only(own, ...PAUSES, 'heap-nearly-full').length === 0) return {}
  const events = logs.flatMap((each) => each.events)
  const ofServers = events.filter((each) => each.source.isServer)
  const ofClients = events.filter((each) => clients.includes(each.source))
  const pauses = only(own, ...PAUSES).filter(({ atMs }) => atMs !== NO_TIME)
  const meets = (others: readonly SignalEvent[], fits: typeof endsWith): boolean =>
    pauses.some((pause) => others.some((each) => fits(each, pause)))
  if (meets(only(ofServers, 'slow-sync', ...PAUSES), endsWith) || meets(only(ofServers, ...LOST_LINKS), isDuring))
    return {}
  if (SERVER_NAME.test(source.prefix ?? basename(source.file))) return {}
  if (meets(only(ofClients, 'client-timeout', ...PAUSES), endsWith)) return { isClient: true }
  const folder = dirname(source.file)
  const isInServerFolder = SERVER_NAME.test(basename(folder)) && clients.every(({ file }) => dirname(file) !== folder)
  return isInServerFolder ? {} : { isUnowned: true }
}

/** A client of a paused server gives up during the pause. A paused client notices the silence when it wakes up. */
function endsWith({ firstMs, atMs, amount }: SignalEvent, pause: SignalEvent): boolean {
  const isAtEnd = [firstMs, atMs].some((ms) => Math.abs(ms - pause.atMs) <= WAKING_MS)
  return isAtEnd && amount >= PAUSE_SHARE_MIN * pause.amount
}

function isDuring({ firstMs }: SignalEvent, pause: SignalEvent): boolean {
  return firstMs >= startOf(pause) && firstMs <= pause.lastMs + WAKING_MS
}

/** A finding from logs of an unknown process is only possible, and changes no setting. */
export function withOwnerDoubt(finding: Finding): Finding {
  const { causes, cause, fix } = finding
  if (causes.length === 0 || causes.some(({ source }) => source.isUnowned !== true)) return finding
  const files = listText([...new Set(causes.map(({ source }) => source.file))])
  const check = `Check which process wrote ${files}. If it is a client, fix that client and leave the servers as they are. The next steps are for a server.`
  return {
    ...finding,
    certainty: 'possible',
    cause: `The owner of ${files} is unknown: it can be a server or a client. ${cause}`,
    fix: [check, ...fix],
    changes: [],
  }
}
