/** The time without writes after the leader crashed or hung. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Ensemble, ServerControl } from '../../ensemble/ensemble.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { hostPortText } from '../../../config/zoocfg/server-line.ts'
import { settledServers, tickTimeMs, ticksOf } from './server-return.ts'
import { SteadyClients } from '../generators/steady-clients.ts'
import type { FailoverResult } from '../result/bench-result.ts'

const STEADY_MS = 500
/** The failover is over when writes have succeeded for this long since the longest gap. */
const FLOWING_MS = 1_000
export const FAILOVER_PATIENCE_MS = 30_000
const POLL_MS = 50

/** @throws ZktuneError UsageConflict when the remaining servers have no quorum */
export function checkCanFailOver({ voters, origins }: Pick<RunPlan, 'voters' | 'origins'>): void {
  if (voters >= 3) return
  throw new ZktuneError('UsageConflict', {
    where: '--failover',
    what: `it needs at least 3 voters, and the ensemble has ${voters} (${origins.voters})`,
    mend: 'Remove --failover, or use at least 3 voters (--servers 3).',
  })
}

/**
 * Kills the leader with SIGKILL under light writes from several sessions, and waits until writes succeed again.
 *
 * @param options `onKill` is called with the server id before the kill
 * @throws ZktuneError ServerFailed without a local leader, CannotConnect and others from the clients, Interrupted
 */
export async function measureFailover(
  ensemble: Ensemble,
  { signal, onKill }: { readonly signal: AbortSignal | null; readonly onKill: (server: number) => void },
): Promise<FailoverResult> {
  return await outageAfter(ensemble, { signal, patienceMs: FAILOVER_PATIENCE_MS }, (control, leader) => {
    onKill(leader)
    return control.kill(leader)
  })
}

interface HangOptions {
  readonly patienceMs: number
  readonly signal: AbortSignal
  /** Called at the end of the outage. Afterwards the old leader continues, and joins the others. */
  readonly whileFrozen: (outage: FailoverResult) => Promise<void>
}

/** As `measureFailover`, but the leader is frozen with SIGSTOP, so its connections stay open. */
export async function measureHang(ensemble: Ensemble, options: HangOptions): Promise<FailoverResult> {
  let resume = (): Promise<void> => Promise.resolve()
  let outage: FailoverResult
  try {
    outage = await outageAfter(ensemble, options, (control, leader) => {
      resume = () => control.resume(leader)
      return control.pause(leader)
    })
    await options.whileFrozen(outage)
  } finally {
    await resume()
  }
  await settledServers(ensemble, options.signal)
  return outage
}

/** Followers give a leader up after syncLimit. If their next election still names it, they wait for initLimit too. */
export function hangPatienceMs(plan: RunPlan): number {
  return FAILOVER_PATIENCE_MS + tickTimeMs(plan) * (ticksOf(plan, 'syncLimit') + ticksOf(plan, 'initLimit'))
}

async function outageAfter(
  ensemble: Ensemble,
  { signal, patienceMs }: { readonly signal: AbortSignal | null; readonly patienceMs: number },
  fault: (control: ServerControl, leader: number) => Promise<void>,
): Promise<FailoverResult> {
  const servers = await ensemble.servers()
  const leader = servers.find(({ role }) => role === 'leader')
  const { control } = ensemble
  if (leader === undefined || control === null) {
    throw new ZktuneError('ServerFailed', {
      where: 'failover',
      what: 'the ensemble has no leader that this run can stop',
      mend: 'Read the server logs; --keep keeps them.',
    })
  }
  // A client that tries a frozen server waits for its own timeout, which says nothing about the ensemble.
  const others = servers.filter((server) => server !== leader)
  const hosts = others.map(({ host, clientPort }) => hostPortText({ host, port: clientPort })).join(',')
  await using writers = await SteadyClients.open(ensemble, signal, { hosts })
  await sleep(STEADY_MS)
  signal?.throwIfAborted()
  const begun = fault(control, leader.id)
  const gap = writers.watchGap()
  await begun
  while (performance.now() - gap.sinceMs < patienceMs) {
    await sleep(POLL_MS)
    signal?.throwIfAborted()
    if (gap.lastMs > gap.sinceMs && gap.lastMs - gap.longestEndMs > FLOWING_MS) {
      return { leader: leader.id, withoutWritesMs: gap.longestMs }
    }
  }
  return { leader: leader.id, withoutWritesMs: null }
}
