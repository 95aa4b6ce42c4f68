import { sessionText } from '../../../base/kernel/session-id.ts'
import type { ClientConnection } from '../clients/client-connection.ts'
import type { AdminFacts, Expiry } from './admin-facts.ts'
import { hostText } from './connection-lines.ts'

/**
 * The four letter word dump: sessions, the ephemeral znodes of each, and this server's connections. A leader or
 * standalone server knows when sessions expire. Other servers list their local sessions first, then the global ones
 * with their timeouts.
 */
export function sessionDump(facts: AdminFacts): string {
  return (
    `SessionTracker dump:\n${sessions(facts)}ephemeral nodes dump:\n${ephemerals(facts)}` +
    `Connections dump:\n${connections(facts)}`
  )
}

function sessions(facts: AdminFacts): string {
  const { service } = facts.sessions
  const expiries = facts.figures.expiries()
  const own = facts.localExpiries()
  const local = own === null ? '' : `Local ${sessionSets(own)}`
  if (expiries === null) {
    const lines = [...service.tree.sessions].map(({ high, low, timeoutMs }) => {
      return `${sessionText(high, low)}\t${timeoutMs}ms\n`
    })
    return `${local}Global Sessions(${lines.length}):\n${lines.join('')}`
  }
  return local === '' ? sessionSets(expiries) : `${local}Global ${sessionSets(expiries)}`
}

function sessionSets(expiries: readonly Expiry[]): string {
  const count = expiries.reduce((sum, expiry) => sum + expiry.sessions.length, 0)
  const buckets = expiries.map(({ atMs, sessions: expiring }) => {
    const ids = expiring.map(({ high, low }) => `\t${sessionText(high, low)}\n`).join('')
    return `${expiring.length} expire at ${javaDate(atMs)}:\n${ids}`
  })
  return `Session Sets (${expiries.length})/(${count}):\n${buckets.join('')}`
}

function ephemerals({ sessions: { service } }: AdminFacts): string {
  const owners = [...service.tree.sessions].filter((session) => session.ephemerals.size > 0)
  const texts = owners.map(({ high, low, ephemerals: paths }) => {
    return `${sessionText(high, low)}:\n${[...paths].map((path) => `\t${path}\n`).join('')}`
  })
  return `Sessions with Ephemerals (${owners.length}):\n${texts.join('')}`
}

/**
 * Connections by the time at which they count as idle, soonest first. As in Apache (NIOServerCnxnFactory, ExpiryQueue),
 * the times are rounded up to a multiple of the timeout of a connection without a session.
 */
function connections(facts: AdminFacts): string {
  const { sessionlessTimeoutMs } = facts.settings.limits
  const toWallMs = facts.clock.wallMs() - facts.clock.nowMs()
  const sets = new Map<number, ClientConnection[]>()
  const all = facts.connections()
  for (const connection of all) {
    const activeMs = Math.max(connection.openedMs, connection.figures.lastResponseMs)
    const idleMs = activeMs + toWallMs + (connection.hasSession ? connection.timeoutMs : sessionlessTimeoutMs)
    const atMs = (Math.floor(idleMs / sessionlessTimeoutMs) + 1) * sessionlessTimeoutMs
    sets.set(atMs, [...(sets.get(atMs) ?? []), connection])
  }
  const texts = [...sets]
    .sort(([one], [other]) => one - other)
    .map(([atMs, idle]) => `${idle.length} expire at ${javaDate(atMs)}:\n${idle.map(connectionLine).join('')}`)
  return `Connections Sets (${sets.size})/(${all.length}):\n${texts.join('')}`
}

function connectionLine({ address, remotePort, hasSession, sessionHigh, sessionLow }: ClientConnection): string {
  const session = hasSession ? sessionText(sessionHigh, sessionLow) : '0x0'
  return `\tip: /${hostText(address)}:${remotePort} sessionId: ${session}\n`
}

/** Formats a time like Java's Date, in UTC: `Sun Nov 22 09:59:12 UTC 2026`. */
function javaDate(wallMs: number): string {
  const [weekday, day, month, year, time] = new Date(wallMs).toUTCString().split(/,? /)
  return `${weekday} ${month} ${day} ${time} UTC ${year}`
}
