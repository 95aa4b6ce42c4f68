import { sum } from './numbers.ts'
import type { Server } from './server.ts'
import type { Site } from './site.ts'
import { until, within } from './waiting.ts'

export interface Failure {
  /** Until another server leads. */
  readonly outageMs: number
  /** From the failure until a server answers the session again. An election closes all connections, so no write ends earlier. */
  readonly longestWaitMs: number
  readonly meanWaitMs: number
  readonly sessions: number
  /** Sessions that a server refused, or that did not come back within their timeout. The latter have no wait. */
  readonly expired: number
}

/** Kills or freezes the leader until all clients are back, and then repairs the ensemble. */
export async function failLeader(site: Site, kind: 'crash' | 'hang'): Promise<Failure> {
  const leader = await site.requiredLeader()
  const others = site.running.filter((server) => server !== leader)
  const sessions = [...site.tap.sessions.values()].filter(({ state }) => state === 'connected')
  const startMs = Date.now()
  if (kind === 'hang') leader.signal('SIGSTOP')
  else await leader.stop('SIGKILL')

  await until('another server leads', async () => (await site.leader(others)) !== undefined)
  const outageMs = Date.now() - startMs
  const missing = () => sessions.filter(({ state, answeredAtMs }) => state !== 'closed' && answeredAtMs <= startMs)
  await within(Math.max(...sessions.map(({ timeoutMs }) => timeoutMs)), () => missing().length === 0)
  const waitsMs = sessions.map(({ answeredAtMs }) => answeredAtMs - startMs).filter((ms) => ms > 0)
  const expired = missing().length + sessions.filter(({ state }) => state === 'expired').length

  if (kind === 'hang') leader.signal('SIGCONT')
  else leader.start()
  await until(`server ${leader.id} follows`, async () => (await leader.mode()) === 'follower')
  return {
    outageMs,
    longestWaitMs: Math.max(outageMs, ...waitsMs),
    meanWaitMs: sum(waitsMs) / waitsMs.length,
    sessions: sessions.length,
    expired,
  }
}

/** From the start of a stopped follower until it serves. */
export async function restartMs(follower: Server): Promise<number> {
  await follower.stop('SIGTERM')
  const startMs = Date.now()
  follower.start()
  await until(`server ${follower.id} follows`, async () => (await follower.mode()) === 'follower')
  return Date.now() - startMs
}

/** Lets all clients connect again, so that a server that was down gets its share. */
export async function spreadClients(site: Site): Promise<void> {
  const sessions = [...site.tap.sessions.values()].filter(({ state }) => state === 'connected')
  const startMs = Date.now()
  site.tap.disconnect()
  await within(15_000, () => sessions.every(({ state, answeredAtMs }) => state === 'closed' || answeredAtMs > startMs))
}
