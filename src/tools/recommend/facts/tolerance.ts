import { ZktuneError } from '../../../base/kernel/errors.ts'
import { hasServerLines } from '../../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/**
 * Checks that the ensemble keeps its quorum when `tolerate` voters fail. The size is a requirement of the user, not a knob.
 *
 * @throws ZktuneError UsageConflict when it does not
 */
export function checkTolerance(plan: RunPlan, tolerate: number): void {
  const { voters, settings, origins } = plan
  const quorum = settingsOf({ settings }).written('zktune.quorum') ?? 'majority'
  let needed = voters
  if (quorum === 'majority') needed = Math.floor(voters / 2) + 1
  else if (quorum !== 'unanimous') needed = largestOf(quorum)
  if (voters - needed >= tolerate) return
  const least = 2 * tolerate + 1
  throw new ZktuneError('UsageConflict', {
    where: `--tolerate ${tolerate}`,
    what: `${voters} ${voters === 1 ? 'voter' : 'voters'} (${origins.voters}) can lose at most ${Math.max(0, voters - needed)}`,
    mend:
      quorum === 'majority'
        ? `Use at least ${least} voters: ${hasServerLines(plan) ? 'more server lines in the file' : `--servers ${least}`}.`
        : `Use a smaller number, or a majority instead of zktune.quorum=${quorum}.`,
  })
}

/** The larger quorum of `p1:p2`, because both are needed: one for elections and one for writes. */
function largestOf(quorum: string): number {
  return Math.max(...quorum.split(':').map(Number).filter(Number.isFinite), 1)
}
