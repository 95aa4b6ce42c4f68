/** The failures of a server. Each function causes one, and returns when the server is back. */
import { pause } from '../../../../base/io/until-aborted.ts'
import { MIB } from '../../../../base/kernel/units.ts'
import type { FailingEnsemble } from './failing-ensemble.ts'

/** More than a leader keeps in memory by default, so it reads its log. */
const SHORT_ABSENCE_WRITES = 1_000
/** More writes than `globalOutstandingLimit` admits, unless they are very large. */
const BURST = { writes: 6_000, bytes: 256 * MIB, sessions: 6 }
const SLOW_FOLLOWER_MS = 2_000

export async function longAbsence(ensemble: FailingEnsemble): Promise<void> {
  const { leader, follower } = await ensemble.roles()
  await ensemble.servers.stop([follower])
  await ensemble.fillLog(leader, ensemble.longestLogOf(leader).sent)
  await ensemble.observe()
  await ensemble.restart(follower)
}

export async function shortAbsence(ensemble: FailingEnsemble): Promise<void> {
  const { leader, follower } = await ensemble.roles()
  const { whole } = ensemble.longestLogOf(leader)
  await ensemble.fillLog(leader, whole)
  await ensemble.recovered()
  await ensemble.servers.stop([follower])
  await ensemble.fillLog(leader, ensemble.loggedWrites + Math.min(SHORT_ABSENCE_WRITES, whole / 4))
  await ensemble.observe()
  await ensemble.restart(follower)
}

export async function leaderCrash(ensemble: FailingEnsemble): Promise<void> {
  const { leader } = await ensemble.roles()
  await ensemble.fillLog(leader, ensemble.longestLogOf(leader).whole)
  await ensemble.recovered()
  await ensemble.observe(leader)
  await ensemble.servers.crash([leader])
  await ensemble.restart(leader)
}

export async function leaderHang(ensemble: FailingEnsemble): Promise<void> {
  const { leader } = await ensemble.roles()
  await ensemble.observe(leader)
  await ensemble.whileFrozen(leader, () => ensemble.served())
}

export async function emptyServer(ensemble: FailingEnsemble): Promise<void> {
  const { follower } = await ensemble.roles()
  await ensemble.servers.stop([follower])
  ensemble.servers.files.erase(ensemble.setupOf(follower))
  await ensemble.observe()
  await ensemble.restart(follower)
}

/** The leader keeps the writes for the slow follower in its heap. Without a follower to spare, no server is slow. */
export async function writeBurst(ensemble: FailingEnsemble, hasFollower: boolean): Promise<void> {
  const { leader, follower } = await ensemble.roles()
  const { largestWriteBytes } = ensemble.load
  const ids = ensemble.servers.ids.filter((id) => !hasFollower || id !== follower)
  const clients = Array.from({ length: BURST.sessions }, (_, index) =>
    ensemble.clientOf(ids[index % ids.length] ?? leader),
  )
  await Promise.all(clients.map((client) => client.connected()))
  await ensemble.observe(hasFollower ? follower : null)
  const count = Math.ceil(Math.min(BURST.writes, BURST.bytes / (largestWriteBytes + 1)) / BURST.sessions)
  await Promise.all([
    hasFollower ? ensemble.whileFrozen(follower, () => pause(SLOW_FOLLOWER_MS, ensemble.patience.signal)) : null,
    ...clients.map((client) => ensemble.write(client, count, largestWriteBytes, count)),
  ])
}
