/** Clients that open a new session for each request. Each session costs the ensemble two writes. */
import { percent, rounded } from '../../base/text/numbers.ts'
import type { Facts } from '../../config/production/production.ts'
import { sessionShareOfWrites } from '../../advice/sizing/demand.ts'

const SHARE_MIN = 0.5
/** Health checks and monitors open fewer sessions, and on an idle ensemble these are all the writes. */
const SESSIONS_PER_SECOND_MIN = 2

export function shortSessionNotes(production: Facts): readonly string[] {
  const perSecond = production.newSessionsPerSecond?.value ?? 0
  const share = sessionShareOfWrites(production)
  if (perSecond < SESSIONS_PER_SECOND_MIN || share < SHARE_MIN) return []
  return [
    `About ${percent(share, 'whole')} of all writes only open or close a session: clients open ${rounded(Math.round(perSecond))} new sessions per second. Find the application that connects for each request, and let it keep one ZooKeeper client open.`,
  ]
}
