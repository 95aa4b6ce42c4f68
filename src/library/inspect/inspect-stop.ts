import { untilAborted } from '../../base/io/until-aborted.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { parseCount } from '../../base/kernel/quantity.ts'
import { readAccessFlags } from '../../config/profile/remote-flags.ts'
import { canStopAt } from '../../harness/ensemble/can-stop/can-stop-at.ts'
import type { StopVerdict } from '../../harness/ensemble/can-stop/stop-verdict.ts'
import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import { withoutDefaults, type Caller } from '../call/caller.ts'
import type { InspectFlags } from '../call/options.ts'
import { withNamedServers } from '../plan/named-servers.ts'

/** `inspect --can-stop`: asks running servers whether one of them can stop without an outage. */
export async function inspectStop(id: string, given: InspectFlags, caller: Caller): Promise<StopVerdict> {
  const flags = withNamedServers(given, caller)
  const { connect = '' } = flags
  const problems = usageProblems(connect, withoutDefaults(flags, caller.settings))
  const access = readAccessFlags(flags, problems)
  const server = gather(problems, () => parseCount(id, { where: '--can-stop', min: 0, max: Number.MAX_SAFE_INTEGER }))
  throwProblems(problems)
  if (server === null) throw new TypeError('an invalid id is a problem')
  const verdict = await untilAborted(canStopAt(server, connect, readAccess(access)), caller.signal)
  if (verdict === null) throw caller.signal.reason
  return verdict
}

function usageProblems(connect: string, typed: Partial<InspectFlags>): Problem[] {
  const unused = {
    '--save': typed.save,
    '--save-workload': typed.saveWorkload,
    '--save-hardware': typed.saveHardware,
    '--duration': typed.duration,
    '--admin-port': typed.adminPort,
    '--metrics-port': typed.metricsPort,
  }
  const problems = Object.entries(unused)
    .filter(([, value]) => value !== undefined)
    .map(([where]): Problem => ({
      code: 'UsageConflict',
      where,
      what: 'this flag has no effect with --can-stop',
      mend: 'Remove it.',
    }))
  if (connect !== '' && (typed.from ?? []).length === 0) return problems
  const what = 'it needs the addresses of the running servers, and no other input'
  return [
    ...problems,
    { code: 'UsageConflict', where: '--can-stop', what, mend: 'Use --from host:port,host:port,host:port.' },
  ]
}
