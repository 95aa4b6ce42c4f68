/** The timeouts that a load must not reach. */
import type { RunPlan } from '../../../plan/model/plan.ts'
import { tickTimeMs, ticksOf } from './server-return.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** Long enough for an election, short enough to notice a lost server during a run. */
export const SESSION_TIMEOUT_MS = 10_000
/** The default of `maxSessionTimeout`. */
const SESSION_TICKS_MAX = 20

export function shortestTimeoutMs(plan: RunPlan): number {
  const tickMs = tickTimeMs(plan)
  const statedMs = settingsOf(plan).number('maxSessionTimeout') ?? 0
  const silenceMs = plan.voters + plan.observers === 1 ? Infinity : tickMs * ticksOf(plan, 'syncLimit')
  return Math.min(SESSION_TIMEOUT_MS, statedMs > 0 ? statedMs : SESSION_TICKS_MAX * tickMs, silenceMs)
}
