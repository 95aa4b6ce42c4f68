/** Measures how long a restarted server needs to rejoin, with its data and without. */
import { setTimeout as sleep } from 'node:timers/promises'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { overlaidPlan } from '../../../plan/steps/plan-overlay.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { noFindings } from '../../../config/zoocfg/findings.ts'
import { readMembers } from '../../../config/zoocfg/members.ts'
import { isQuorumOf } from '../../../config/zoocfg/quorum-rule.ts'
import type { Ensemble, ServerControl, ServerReturn } from '../../ensemble/ensemble.ts'
import { openEnsemble } from '../../ensemble/open-ensemble.ts'
import type { BenchProgress } from '../result/bench-progress.ts'
import { watched, type DisturbanceWatch } from '../machine/disturbance-watch.ts'
import { crowdingShare } from '../machine/machine-check.ts'
import type { RunHosts } from './run-hosts.ts'
import { openStandingSessions } from '../generators/standing-sessions.ts'
import { clientOf, SteadyClients } from '../generators/steady-clients.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** The size of the data tree during the restarts. */
export interface TreeSize {
  readonly znodes: number
  /** Size of each value. */
  readonly valueBytes: number
}

export interface RecoveryResult {
  readonly tree: TreeSize
  readonly returns: readonly RecoveredServer[]
  /** The share of the cores that other programs took before or after the restarts. Absent: they left room. */
  readonly otherShare?: number
}

interface RecoveredServer extends ServerReturn {
  readonly server: number
  /** data: its data was deleted, as after the loss of its machine; nothing: it was only stopped. */
  readonly lost: 'nothing' | 'data'
  /** Time between stop and start. */
  readonly awayMs: number
  /** Writes that the other servers acknowledged during that time. */
  readonly missedWrites: number
}

interface RecoveryOptions {
  readonly signal: AbortSignal
  readonly onProgress?: (progress: BenchProgress) => void
  readonly onLeftBehind?: (error: Error) => void
  /** The machines of a plan with hosts. */
  readonly hosts?: RunHosts
}

/** With fewer voters, the rest has no quorum while one is stopped. */
export const RECOVERY_VOTERS_MIN = 3
/** Number of servers to restart; the slowest one counts. The start of a JVM varies more. */
const SERVERS = { builtin: 1, apache: 2 }
/** A JVM that first touches a large heap starts more slowly than this. Only a tree of the user is then worth a second server. */
const SLOW_START_MS = 8_000
/** About as long as a restart by hand or by a process supervisor. */
const AWAY_MS = 2_000
/** New JVMs still compile for a moment after their last request. */
const COMPILING_MS = 500
const GIVE_UP_MS = 600_000
const SETTLED_MS = 60_000
const SETTLED_POLL_MS = 50
const IN_FLIGHT = 128
const FOLDER_SIZE = 1_000
const ROOT = '/zktune-tree'

/**
 * Starts the ensemble of the plan, creates the znodes, and restarts followers under light writes: first with their data, then without.
 * initLimit and syncLimit are raised for this, so that no server gives up before it has synced.
 *
 * @param tree created with requests, unless the servers start with the tree of the plan
 * @throws ZktuneError Interrupted; Timeout, ServerFailed and the like when a server does not come back
 */
export async function measureRecovery(
  plan: RunPlan,
  tree: TreeSize,
  options: RecoveryOptions,
): Promise<RecoveryResult> {
  const others = async (): Promise<number | null> =>
    options.hosts === undefined ? await crowdingShare(plan.voters) : null
  const before = await others()
  const result = await watched(plan, (watch) => restartFollowers(plan, tree, watch, options))
  const otherShare = before ?? (await others())
  return otherShare === null ? result : { ...result, otherShare }
}

async function restartFollowers(
  plan: RunPlan,
  tree: TreeSize,
  watch: DisturbanceWatch,
  options: RecoveryOptions,
): Promise<RecoveryResult> {
  const { onLeftBehind, hosts } = options
  const signal = AbortSignal.any([options.signal, watch.signal])
  const report = (phase: string): void =>
    options.onProgress?.({ phase, totalMs: null, operations: 0, errors: 0, opsPerSecond: null, p99Us: null })
  report('starting servers for the restart test')
  const open = hosts?.open.bind(hosts) ?? openEnsemble
  await using ensemble = await open(patient(plan), {
    signal,
    onServerExit: (id, code, killedBy, hasMemoryKill) =>
      watch.reportIfKilled(id, { code, signal: killedBy, hasMemoryKill }),
    ...(onLeftBehind === undefined ? {} : { onLeftBehind }),
  })
  const { control } = ensemble
  if (control === null) throw new RangeError('remote servers cannot be restarted')
  const loaded = plan.state?.tree ?? null
  if (loaded === null) {
    await growTree(ensemble, tree, signal, (made) => report(`creating znodes: ${made} of ${tree.znodes}`))
  }
  await using _standing = await openStandingSessions(plan, ensemble, { signal, places: hosts, onOpening: report })
  await using writers = await SteadyClients.open(ensemble, signal)
  const followers = (await ensemble.servers())
    .filter(({ id, role }) => role === 'follower' && hasQuorumWithout(plan, id))
    .slice(0, plan.engine === 'builtin' ? SERVERS.builtin : SERVERS.apache)
  if (followers.length === 0)
    throw new ZktuneError('NotSupported', {
      where: 'ensemble',
      what: 'stopping any follower would break the quorum',
      mend: 'Give the servers equal weights.',
    })
  const returns: RecoveredServer[] = []
  // All restarts of one server come before those of the next. Apache servers send their last vote again on a new connection, so a server
  // that restarts in between can adopt an old vote for the first one and later return it. The first one then elects itself, and waits
  // for followers until initLimit.
  for (const { id } of followers) {
    if (loaded === null && returns.some(({ startMs }) => startMs > SLOW_START_MS)) break
    for (const lost of ['nothing', 'data'] as const) {
      report(lost === 'data' ? `restarting server ${id} without its data` : `restarting server ${id}`)
      await settledServers(ensemble, signal, GIVE_UP_MS)
      returns.push(await comeBack({ control, writers, signal, timeoutMs: GIVE_UP_MS }, id, lost))
    }
  }
  return { tree: loaded === null ? tree : { znodes: loaded.znodes, valueBytes: loaded.valueBytes }, returns }
}

/** With weights, the quorum can depend on one follower, and the loss of its data would stop the ensemble for good. */
export function hasQuorumWithout({ voters, settings }: RunPlan, server: number): boolean {
  const ids = Array.from({ length: voters }, (_, index) => index + 1)
  const lines = [...settings, ...ids.map((id) => ({ key: `server.${id}`, value: `server-${id}:2888:3888` }))]
  const members = readMembers(
    new Map(lines.map(({ key, value }) => [key, { key, value, where: 'plan' }])),
    noFindings(),
  )
  return isQuorumOf(
    members,
    ids.filter((id) => id !== server),
  )
}

interface Restart {
  readonly control: ServerControl
  readonly writers: SteadyClients
  /** Ends the writers before the start. Default false. */
  readonly isQuiet?: boolean
  readonly timeoutMs: number
  readonly signal: AbortSignal
}

/** Stops a server and starts it again. @throws ZktuneError see `ServerControl.start` */
export async function comeBack(
  { control, writers, isQuiet = false, timeoutMs, signal }: Restart,
  server: number,
  lost: RecoveredServer['lost'],
): Promise<RecoveredServer> {
  await control.stop(server)
  const stoppedMs = performance.now()
  const before = writers.acknowledged
  if (lost === 'data') await control.loseData(server)
  await sleep(AWAY_MS)
  if (isQuiet) await writers[Symbol.asyncDispose]().then(() => sleep(COMPILING_MS))
  signal.throwIfAborted()
  const awayMs = performance.now() - stoppedMs
  const missedWrites = writers.acknowledged - before
  const took = await control.start(server, { timeoutMs, signal })
  return { server, lost, awayMs, missedWrites, ...took }
}

/**
 * Waits until all running servers are ready and one leads.
 * @returns their ids; a standalone server is its own leader
 * @throws ZktuneError Timeout, Interrupted
 */
export async function settledServers(
  ensemble: Ensemble,
  signal: AbortSignal,
  timeoutMs = SETTLED_MS + 10 * ensemble.bootMs,
): Promise<{ readonly leader: number; readonly followers: readonly number[] }> {
  const deadlineMs = performance.now() + timeoutMs
  for (;;) {
    const servers = await ensemble.servers()
    const idsOf = (...roles: readonly string[]): number[] =>
      servers.filter(({ role }) => roles.includes(role)).map(({ id }) => id)
    const [leader, rival] = idsOf('leader', 'standalone')
    const joining = await Promise.all(idsOf('down').map(async (id) => await ensemble.control?.isRunning(id)))
    if (leader !== undefined && rival === undefined && !joining.includes(true)) {
      return { leader, followers: idsOf('follower') }
    }
    signal.throwIfAborted()
    if (performance.now() > deadlineMs) {
      const waited = durationText(Math.round(timeoutMs / 1_000) * 1_000)
      throw new ZktuneError('Timeout', {
        where: 'ensemble',
        what: `no stable leader after ${waited}; server roles: ${servers.map(({ role }) => role).join(', ')}`,
        mend: 'Read the server logs; --keep keeps them.',
      })
    }
    await sleep(SETTLED_POLL_MS)
  }
}

export function tickTimeMs(plan: RunPlan): number {
  return settingsOf(plan).number('tickTime') ?? defaultNumber('tickTime')
}

export function ticksOf(plan: RunPlan, key: 'initLimit' | 'syncLimit'): number {
  return settingsOf(plan).number(key) ?? 0
}

function patient(plan: RunPlan): RunPlan {
  const ticks = Math.ceil(GIVE_UP_MS / tickTimeMs(plan))
  const limit = (key: 'initLimit' | 'syncLimit'): string => String(Math.max(ticks, ticksOf(plan, key)))
  return overlaidPlan(plan, { initLimit: limit('initLimit'), syncLimit: limit('syncLimit') }, 'recovery')
}

async function growTree(
  ensemble: Ensemble,
  { znodes, valueBytes }: TreeSize,
  signal: AbortSignal,
  onMade: (count: number) => void,
): Promise<void> {
  const client = clientOf(ensemble)
  try {
    await client.connected({ signal, timeoutMs: GIVE_UP_MS })
    await client.create(ROOT)
    const value = Buffer.alloc(valueBytes, 'zktune times a sync ')
    let next = 0
    const grow = async (): Promise<void> => {
      for (let index = next++; index < znodes; index = next++) {
        signal.throwIfAborted()
        if (index % FOLDER_SIZE === 0) onMade(index)
        await client.create(`${ROOT}/${Math.floor(index / FOLDER_SIZE)}/${index}`, value)
      }
    }
    for (let folder = 0; folder * FOLDER_SIZE < znodes; folder++) await client.create(`${ROOT}/${folder}`)
    await Promise.all(Array.from({ length: IN_FLIGHT }, grow))
  } finally {
    await client.close({ deadlineMs: 1_000 })
  }
}
