/** Learns from running servers which members of a deployment are down, for the plan of a change. */
import { untilAborted } from '../../base/io/until-aborted.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { readAccessFlags } from '../../plan/profiles/remote-flags.ts'
import { idsOf, serversText } from '../../advice/rollout/ensemble.ts'
import { hasSameAddress } from '../../advice/rollout/member-change.ts'
import { hasKnownList, readSides } from '../../advice/rollout/read-sides.ts'
import { areServing } from '../../harness/ensemble/can-stop/can-stop.ts'
import { isServingRole } from '../../harness/ensemble/can-stop/serving-verdict.ts'
import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import type { Caller } from '../call/caller.ts'
import { askMembers } from './cluster-source.ts'

/**
 * A member that `connect` leaves out counts as down only if the new files remove it, or give it another address.
 *
 * @returns the ids, or the reason why the answers do not tell
 */
export async function downServers(
  [before, after]: readonly [Deployment, Deployment],
  connect: string,
  flags: Parameters<typeof readAccessFlags>[0],
  caller: Caller,
): Promise<readonly number[] | ZktuneError> {
  const problems: Problem[] = []
  const access = readAccessFlags(flags, problems)
  throwProblems(problems)
  const sides = readSides(before, after)
  // The planner refuses these files too.
  if ('kind' in sides) return []
  const options = { access: readAccess(access), caller, onGap: 'refuse' } as const
  const verdict = await untilAborted(
    askMembers(connect, options, (servers) => areServing(null, servers)),
    caller.signal,
  )
  if (verdict === null) throw caller.signal.reason
  const doubt = (what: string, mend: string): ZktuneError =>
    new ZktuneError('CannotConnect', { where: '--from', what, mend })
  const listed = idsOf(sides.before.servers)
  const isKnown = hasKnownList(sides.before)
  if (verdict.areServing && (!isKnown || verdict.servers.length === listed.length)) return []
  if (!isKnown)
    return doubt(`not all servers serve, and ${before.name} lacks their list`, 'Specify files with all server lines.')
  const serving = verdict.servers.filter(({ role }) => isServingRole(role))
  if (!serving.some(({ role }) => role === 'leader'))
    return doubt(
      'none of these servers leads',
      'List all servers. If they have no quorum, zktune doctor finds the cause in their logs.',
    )
  const other = serving.find(({ id }) => id === null || !listed.includes(id))
  if (other !== undefined)
    return doubt(
      `${other.name} does not report a server id that is listed in ${before.name}`,
      'Put the current files first. If they are right, add conf to 4lw.commands.whitelist.',
    )
  const down = sides.before.members.servers.filter(({ id }) => !serving.some((server) => server.id === id))
  const staying = down.filter((line) =>
    sides.after.members.servers.some((next) => next.id === line.id && hasSameAddress(line, next)),
  )
  return staying.length > 0 && down.length > verdict.servers.length - serving.length
    ? doubt(
        `no answer comes from ${serversText(idsOf(down))}, and an address is missing`,
        'List every server, even a dead one.',
      )
    : idsOf(down)
}
