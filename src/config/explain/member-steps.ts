/** The steps from one server list to another. All lines share one procedure, because their order decides whether the data survives. */
import { allOf, deleted, say, setting, type Change, type Instruction } from '../catalogue/instruction.ts'
import {
  BACK_UP,
  growFromOne,
  inSteps,
  MEMBERS_HARM,
  ROLLING,
  shrinkToOne,
  STOP_ALL,
  WITH_RECONFIG,
  type RolloutPlan,
  withOutage,
} from '../catalogue/rollout-steps.ts'
import type { ServerView } from '../deployment/server-view.ts'
import { isWildcard } from '../zoocfg/host-name.ts'
import { voterCount, type Members } from '../zoocfg/members.ts'
import { serverLineText, type ServerLine } from '../zoocfg/server-line.ts'

const RESTART_OTHERS = 'Restart the other servers one at a time, the leader last.'
const UPDATE_CLIENTS = 'Update the connection strings of the clients to the final list.'

/** `members` lacks a line that is unknown, or that Apache refuses. */
export function hasWholeList({ whyListUnknown, effectiveListLines, members }: ServerView): boolean {
  const lines = effectiveListLines.filter(({ key }) => key.startsWith('server.'))
  return whyListUnknown === null && lines.length === members.servers.length
}

export function memberSteps(before: Members, after: Members): RolloutPlan {
  const removed = before.servers.filter(({ id }) => lineIn(after, id) === undefined)
  const written = after.servers.filter((line) => {
    const old = lineIn(before, line.id)
    return old === undefined || serverLineText(old) !== serverLineText(line)
  })
  const allEdits = editsOf(written, removed)
  if (written.length + removed.length === 0) return ROLLING
  if (voterCount(after) <= 1) return shrinkToOne(allEdits)
  if (voterCount(before) <= 1) return growFromOne(allEdits, voterCount(after))
  if (before.groups.size + after.groups.size > 0 || written.some((line) => hasAddressOfOther(line, before)))
    return allAtOnce(allEdits)
  const added = written.filter(({ id }) => lineIn(before, id) === undefined)
  const demoted = written.filter(({ id, role }) => role === 'observer' && lineIn(before, id)?.role === 'participant')
  const changed = written.filter((line) => !added.includes(line) && !demoted.includes(line))
  const hasOutage = Math.min(voterCount(before), voterCount(after)) < 3
  return inSteps(
    `${MEMBERS_HARM}${hasOutage ? ' With two voters, clients cannot work while one restarts.' : ''}`,
    say`${BACK_UP} Make only the edit of each step, in the files of all servers. After each start, wait until srvr shows the Node count of the leader. ${WITH_RECONFIG}`,
    ...added.map(addStep),
    ...(changed.length === 0 ? [] : ['Give every client a connection string with the old and the new addresses.']),
    ...changed.map(changeStep),
    ...demoted.map(
      (line) => say`${leaveStep(line.id, editsOf([line], []))} ${copyStep(line.id)} Start server ${line.id}.`,
    ),
    UPDATE_CLIENTS,
    ...removed.map((line) => leaveStep(line.id, editsOf([], [line]))),
  )
}

function addStep(line: ServerLine): Instruction {
  return say`Set ${settingOf(line)}. Start the new server ${line.id} with this list, its myid and an empty data folder. ${RESTART_OTHERS}`
}

function changeStep(line: ServerLine): Instruction {
  return say`Stop server ${line.id}. ${copyStep(line.id)} Set ${settingOf(line)}. Start server ${line.id}. ${RESTART_OTHERS}`
}

function copyStep(id: number): string {
  return `If server ${id} moves to another machine, copy its dataDir and dataLogDir there.`
}

/** The leader counts votes by its old list until it restarts, so it needs the leaving server until then. */
function leaveStep(id: number, edit: Instruction): Instruction {
  return say`If server ${id} leads, stop it until another server leads, and start it again. ${edit}. Leave server ${id} running, and restart the other followers one at a time. Stop server ${id}. Restart the leader.`
}

function allAtOnce(edit: Instruction): RolloutPlan {
  return withOutage(
    `${MEMBERS_HARM} With groups, or with another id for the same address, the list changes on all servers together.`,
    `Plan an outage, and stop the clients that write. ${STOP_ALL} ${BACK_UP}`,
    'Copy the version-2 folders of the last leader to each new machine. Keep those of the other machines.',
    say`${edit}. Give all servers the new file, and the myid of their new line.`,
    `Start the servers of the new list. ${UPDATE_CLIENTS}`,
  )
}

function hasAddressOfOther({ id, endpoints: [own] }: ServerLine, { servers }: Members): boolean {
  const others = servers.flatMap((line) => (line.id === id ? [] : line.endpoints))
  return (
    !isWildcard(own.host) && others.some(({ host, quorumPort }) => host === own.host && quorumPort === own.quorumPort)
  )
}

function editsOf(written: readonly ServerLine[], removed: readonly ServerLine[]): Instruction {
  const set = say`Set ${allOf(written.map(settingOf))}`
  const remove = say`Delete ${allOf(removed.map(({ id }) => deleted(`server.${id}`)))}`
  if (removed.length === 0) return set
  return written.length === 0 ? remove : say`${set}. ${remove}`
}

function settingOf(line: ServerLine): Change {
  return setting(`server.${line.id}`, serverLineText(line))
}

function lineIn({ servers }: Members, id: number): ServerLine | undefined {
  return servers.find((line) => line.id === id)
}
