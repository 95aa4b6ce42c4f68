/** Rules about ensembles that cannot elect a leader, or that depend on one server. */
import { canBeHost } from '../../config/zoocfg/host-name.ts'
import { isMemberKey } from '../../config/zoocfg/members.ts'
import { isQuorumOf } from '../../config/zoocfg/quorum-rule.ts'
import { readServerLine } from '../../config/zoocfg/server-line.ts'
import type { Checks } from './check.ts'
import { hintOf } from '../../config/zoocfg/hint.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'

/** A server line inside a comment, with the indent of the comment and the text before the line. */
const IN_COMMENT = /server\.(?<=^([ \t\f]*)[#!](.*)server\.)(\d+)[ \t]*=[ \t]*(?=([^\s,]+))/gm

export const QUORUM_CHECKS: Checks = {
  'group-of-absent-server': function* (server) {
    for (const [group, ids] of server.members.groups) {
      const absent = ids.filter((id) => !hasLine(server, id))
      if (absent.length === 0) continue
      const who = absent.length === 1 ? `server ${absent[0]}` : `servers ${absent.join(', ')}`
      const outcome = isQuorumOf(server.members, idsOf(server)) ? '' : ', and the other servers do not form a quorum'
      yield server.atMember(`group.${group}`, `group.${group} contains ${who}, but there is no server line${outcome}`)
    }
  },
  'one-server-is-quorum': function* (server) {
    if (server.voters.length < 2 || server.members.groups.size === 0) return
    const alone = server.voters.find(({ id }) => isQuorumOf(server.members, [id]))
    if (alone === undefined) return
    const weight = server.memberLines.find(({ key }) => key.startsWith('weight'))?.key ?? `server.${alone.id}`
    yield server.atMember(weight, `server ${alone.id} alone is a quorum`)
  },
  'voters-are-no-quorum': function* (server) {
    const { groups, weights, servers } = server.members
    if (isQuorumOf(server.members, idsOf(server))) return
    const grouped = new Set([...groups.values()].flat())
    const weighted = servers.find(
      ({ id, role }) => role === 'observer' && grouped.has(id) && (weights.get(id) ?? 0) > 0,
    )
    if (weighted === undefined) return
    yield server.atMember(
      `weight.${weighted.id}`,
      'observers have so much weight that all voters together do not form a quorum',
    )
  },
  'impossible-host-name': function* (server) {
    for (const { id, endpoints, client, secureClient } of server.members.servers) {
      const hosts = [...endpoints.map(({ host }) => host), client?.host ?? '', secureClient?.host ?? '']
      const wrong = hosts.find((host) => !canBeHost(host))
      if (wrong === undefined) continue
      yield server.atMember(`server.${id}`, `"${wrong}" in server.${id} cannot be a host name${hintOf(wrong)}`)
    }
  },
  'server-line-in-comment': function* (server) {
    const text = server.memberFile === null ? server.files.text.reveal() : (server.dynamic?.text.reveal() ?? '')
    const ids = idsOf(server)
    for (const { index, 1: indent = '', 2: before = '', 3: number = '', 4: value = '' } of text.matchAll(IN_COMMENT)) {
      const id = Number(number)
      // A line that is only commented out was probably removed on purpose. After the last id, it is probably an example.
      // Without a space before it, a program has joined two lines.
      const isBetween = ids.some((other) => other > id || (other === id - 1 && /\w$/.test(before)))
      const isLost = /[^\s#!]/.test(before) && !hasLine(server, id) && isBetween
      if (!isLost || 'what' in readServerLine(id, value)) continue
      yield {
        entry: null,
        key: `server.${id}`,
        edits: { [`server.${id}`]: value },
        at: {
          line: text.slice(0, index).split(/\r\n|\n|\r/).length,
          column: indent.length + 1,
        },
        what: `server.${id} is inside a comment`,
        ...(server.memberFile === null ? {} : { file: server.memberFile }),
      }
    }
  },
  'server-id-gap': function* (server) {
    const ids = idsOf(server)
    const [first = 0] = ids
    const last = ids.at(-1) ?? 0
    // Two ranges of ids, such as 1 to 3 for voters and 101 to 103 for observers, are a plan.
    if (ids.length < 2 || last - first !== ids.length) return
    const missing = ids.map((id) => id + 1).find((id) => !ids.includes(id))
    if (missing === undefined || hasLine(server, missing)) return
    yield server.atMember(
      `server.${missing + 1}`,
      `there is a server.${missing - 1} and a server.${missing + 1}, but no server.${missing}`,
    )
  },
}

function idsOf({ members }: ServerView): readonly number[] {
  return members.servers.map(({ id }) => id)
}

/** Also true for a line that Apache cannot read; another rule reports it. */
function hasLine(server: ServerView, id: number): boolean {
  return server.memberLines.some(({ key }) => isMemberKey(key) && key === `server.${id}`)
}
