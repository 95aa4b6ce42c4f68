import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { durationArgument } from '../../base/kernel/quantity.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'

const TICK_TIME_MS = defaultNumber('tickTime')
const SYNC_LIMIT_TICKS = 5
const START_MS = 3_000
/** Time to elect a leader, and for the servers to return. */
const RECOVERY_MS = 8_000
/** For each server of a rolling restart. */
const ROLLING_MS = 2_000

/**
 * The schedule without `--fault`: leaders are paused until another one takes over, all servers are killed at once, and so
 * on, one fault after the other.
 *
 * @returns faults in the syntax of `--fault`; a run of 5 s has two
 */
export function defaultFaults(plan: Pick<RunPlan, 'voters' | 'settings' | 'durationMs'>): readonly string[] {
  const { voters, durationMs } = plan
  const pauseMs = leaderTimeoutMs(plan) + 2_000
  const hasFollower = voters > 1
  const cycle = [
    { name: 'pause-leader', ms: pauseMs },
    { name: 'kill-all', ms: 1_000 },
    // Clients still reach the old leader, which must not answer with old data.
    ...(hasFollower ? [{ name: 'partition-leader', ms: pauseMs }] : []),
    { name: 'kill-leader', ms: 2_000 },
    ...(hasFollower ? [{ name: 'kill-follower', ms: 3_000 }] : []),
    { name: 'restart-rolling', ms: 0, ownMs: ROLLING_MS * voters },
    { name: 'pause-all', ms: 2_000 },
    ...(hasFollower ? [{ name: 'pause-follower', ms: pauseMs }] : []),
  ]
  const found: string[] = []
  let atMs = START_MS
  for (let next = 0; ; next++) {
    const { name, ms, ownMs = 0 } = cycle[next % cycle.length] ?? { name: 'kill-leader', ms: 0 }
    const lastsMs = ms + ownMs + RECOVERY_MS
    if (atMs + lastsMs > durationMs) break
    found.push(`${name}=${durationArgument(ms)}@${durationArgument(atMs)}`)
    atMs += lastsMs
  }
  if (found.length >= 2) return found
  const part = (share: number): string => `${Math.round((share * durationMs) / 100) / 10}s`
  return [`pause-leader=${part(0.2)}@${part(0.15)}`, `kill-all=${part(0.05)}@${part(0.6)}`]
}

/** How long followers wait for a silent leader. */
function leaderTimeoutMs({ settings }: Pick<RunPlan, 'settings'>): number {
  const { number } = settingsOf({ settings })
  return (number('tickTime') ?? TICK_TIME_MS) * (number('syncLimit') ?? SYNC_LIMIT_TICKS)
}
