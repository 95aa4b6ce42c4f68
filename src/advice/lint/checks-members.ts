/** Rules about the server list: `server.N`, `group.N`, `weight.N`, the dynamic file and myid. */
import { partKey, wordsKey } from '../../config/deployment/change-keys.ts'
import { areOtherAddresses, boundAddress, isWildcard, isLoopback } from '../../config/zoocfg/host-name.ts'
import { deleted, say, setting } from '../../config/catalogue/instruction.ts'
import { javaTrim } from '../../config/zoocfg/properties.ts'
import { setsPort } from './listeners.ts'
import { hintOf } from '../../config/zoocfg/hint.ts'
import { javaLong } from '../../config/zoocfg/java-number.ts'
import { isMemberKey, voterCount } from '../../config/zoocfg/members.ts'
import { isBefore, lacksFix, type Release } from '../../config/catalogue/release.ts'
import { fixedReleasesOf } from '../releases/known-bugs.ts'
import { withoutComment } from '../../config/zoocfg/secrets.ts'
import { readServerLine, type LineProblem, type ServerLine } from '../../config/zoocfg/server-line.ts'
import { onKey, onSwitchWithout, onWord, type Check, type Checks } from './check.ts'
import type { RuleId } from './rule-texts.ts'
import { FIRST_TO_TRIM_ROLES, usedServerLine, type Line, type ServerView } from '../../config/deployment/server-view.ts'
import type { Site } from '../../config/deployment/site.ts'

const VOTERS_MANY = 7
const OBSERVERS_MANY = 10
const SERVER_ID_MAX_WITH_TYPES = 254
/** The second client part is the TLS port. */
const TWO_CLIENT_PARTS: Release = { major: 3, minor: 10 }
const WILDCARD_FIXES = fixedReleasesOf('ZOOKEEPER-2164')
const COMMENT_IN_HOST =
  'Apache reads the comment as a part of the host name, so the other servers cannot reach this one.'
const PROBLEM_RULES: Readonly<Record<LineProblem['problem'], RuleId>> = {
  format: 'server-line-format',
  port: 'server-line-port-not-a-number',
  'equal-ports': 'server-line-equal-ports',
  role: 'server-line-role-unknown',
}

export const MEMBER_CHECKS: Checks = {
  'server-line-format': function* (server) {
    for (const site of badServerLine('server-line-format')(server))
      yield isCompletedByComment(server, site.key) ? { ...site, effect: COMMENT_IN_HOST } : site
    for (const { key, value } of server.effectiveListLines) {
      if (usedServerLine(value, server.release) === value) continue
      yield server.atMember(key, `${key} has more than two client parts`, {
        severity: 'warning',
        effect: 'Apache uses only the first client part, and opens no TLS port for the second.',
        mend: 'Write at most two client parts: host:2888:3888;2181;2281.',
      })
    }
  },
  'server-line-trailing-blank': function* (server) {
    for (const { key, value } of server.effectiveListLines) {
      const trimmed = javaTrim(value)
      if (trimmed !== value)
        yield server.atMember(key, `${key} ends with a blank`, { fix: { kind: 'set', value: trimmed } })
    }
  },
  'server-line-port-not-a-number': badServerLine('server-line-port-not-a-number'),
  'server-line-equal-ports': badServerLine('server-line-equal-ports'),
  'server-line-role-unknown': badServerLine('server-line-role-unknown'),
  'server-id-not-a-number': eachMemberLine((line) =>
    line.key.startsWith('server.') && numberOf(line.key) === null ? `${line.key} has no number after the dot` : null,
  ),
  'group-key-malformed': eachMemberLine(({ key, value }) => {
    if (!/^(group|weight)/.test(key)) return null
    if (numberOf(key) === null) return `${key} has no number after a dot`
    // Another rule reports a blank at the end, and Java drops empty parts there.
    const isWeight = key.startsWith('weight')
    const numbers = isWeight ? [javaTrim(value)] : javaTrim(value).replace(/:+$/, '').split(':')
    if (numbers.every((number) => javaLong(number) !== null)) return null
    return `${key} must be ${isWeight ? 'a whole number' : 'server ids with colons between them'}, got "${value}"`
  }),
  'group-missing-voter': function* (server) {
    if (!server.listLines.some(({ key }) => key.startsWith('group'))) return
    const grouped = new Set([...server.members.groups.values()].flat())
    for (const { id } of server.voters) {
      if (!grouped.has(id)) yield server.atMember(`server.${id}`, `server ${id} is not in a group`)
    }
  },
  'weight-without-group': function* (server) {
    const weight = server.listLines.find(({ key }) => key.startsWith('weight'))
    const hasGroup = server.listLines.some(({ key }) => key.startsWith('group'))
    if (weight !== undefined && !hasGroup && server.voters.length > 0)
      yield server.atMember(weight.key, `${weight.key} is set, but there are no groups`)
  },
  'group-duplicate-server': function* (server) {
    const groupOf = new Map<number, number>()
    for (const [group, ids] of server.members.groups) {
      for (const id of ids) {
        const earlier = groupOf.get(id)
        if (earlier !== undefined) {
          yield server.atMember(`group.${group}`, `server ${id} is in two groups: ${earlier} and ${group}`)
        }
        groupOf.set(id, group)
      }
    }
  },
  'observer-in-group': function* (server) {
    const { groups, weights, servers } = server.members
    const unweighted = new Set(
      servers.filter(({ id, role }) => role === 'observer' && !weights.has(id)).map(({ id }) => id),
    )
    for (const [group, ids] of groups) {
      for (const id of ids.filter((each) => unweighted.has(each)))
        yield server.atMember(`group.${group}`, `group.${group} contains server ${id}, which is an observer`, {
          edits: { [`group.${group}`]: ids.filter((each) => !unweighted.has(each)).join(':') },
        })
    }
  },
  'all-weights-zero': function* (server) {
    const { groups, weights } = server.members
    const ids = [...groups.values()].flat()
    if (ids.length > 0 && ids.every((id) => weights.get(id) === 0))
      yield atFirstOf(server, 'weight', 'all weights are 0')
  },
  'groups-without-weights': function* (server) {
    if (server.members.groups.size > 0 && server.members.weights.size === 0)
      yield atFirstOf(server, 'group', 'there are groups, but no weights')
  },
  'two-groups-only': function* (server) {
    const { groups, weights } = server.members
    const counted = [...groups.values()].filter((ids) => ids.some((id) => (weights.get(id) ?? 1) > 0))
    if (counted.length === 2) yield atFirstOf(server, 'group', 'there are only two groups')
  },
  'multiaddress-disabled': function* (server) {
    if (server.isTrue('multiAddress.enabled') || server.property('zookeeper.multiAddress.enabled') === 'true') return
    yield* severalAddresses(server)
  },
  'multiaddress-only-in-zoocfg': function* (server) {
    if (!server.isTrue('multiAddress.enabled')) return
    const property = 'zookeeper.multiAddress.enabled'
    if (server.property(property) === 'true') return
    for (const site of severalAddresses(server)) yield { ...site, edits: { [partKey('option', property)]: 'true' } }
  },
  'no-participants': wholeList((server) =>
    server.voters.length === 0 && server.observers.length > 0 ? 'there are observers, but no participants' : null,
  ),
  'one-voter-with-observers': wholeList((server) =>
    server.voters.length === 1 && server.observers.length > 0 && server.isTrue('standaloneEnabled')
      ? 'there are observers, but only one participant, and standaloneEnabled is true'
      : null,
  ),
  'standalone-disabled-no-servers': onKey('standaloneEnabled', (server) =>
    !server.isTrue('standaloneEnabled') && !server.listLines.some(({ key }) => key.startsWith('server.'))
      ? 'standaloneEnabled is false, but there is no server line'
      : null,
  ),
  'single-server-line': function* (server) {
    const [voter] = server.voters
    if (server.voters.length !== 1 || server.observers.length > 0 || !server.isTrue('standaloneEnabled')) return
    // The container image writes this line if no variable sets the servers.
    if (server.listLines[0]?.variable === null) return
    // HBase makes the line from hbase.zookeeper.quorum, through which all its processes find ZooKeeper.
    if (server.files.made?.writer === 'HBase') return
    const what = 'there is only one server line, which Apache ignores'
    const port = server.line('clientPort') === null ? (voter?.client?.port ?? null) : null
    const edits = { [`server.${voter?.id}`]: null, ...(port !== null && { clientPort: String(port) }) }
    const site = { ...atFirstOf(server, 'server.', port === null ? what : `${what} except for its client port`), edits }
    yield port === null ? site : { ...site, mend: say`Replace the line with ${setting('clientPort', port)}.` }
  },
  'two-voters': wholeList((server) =>
    server.isDistributed && voterCount(server.members) <= 2
      ? `there ${server.voters.length === 1 ? 'is only one voter' : 'are only two voters'}`
      : null,
  ),
  'even-number-of-voters': wholeList((server) => {
    const count = voterCount(server.members)
    const failures = count / 2 - 1
    return count > 2 && count % 2 === 0 && server.members.groups.size === 0
      ? `${count} voters survive ${failures === 1 ? '1 failure' : `${failures} failures`}, the same as ${count - 1} voters`
      : null
  }),
  'too-many-voters': wholeList((server) =>
    voterCount(server.members) > VOTERS_MANY ? `there are ${voterCount(server.members)} voters` : null,
  ),
  'leader-serves-large-ensemble': wholeList((server) =>
    voterCount(server.members) > 3 && server.written('leaderServes') !== 'no'
      ? `the leader of ${voterCount(server.members)} voters also serves clients`
      : null,
  ),
  'peertype-disagrees': onKey('peerType', (server) => {
    const type = server.written('peerType')?.toLowerCase()
    const lines = server.possibleLines
    const [line] = lines
    return type !== undefined && line !== undefined && lines.every(({ role }) => role !== type)
      ? `peerType is ${type}, but the role is ${line.role} in ${nameOf(lines)}`
      : null
  }),
  'duplicate-server-address': function* (server) {
    const taken = new Map<string, number>()
    for (const { id, endpoints, client, secureClient } of server.members.servers) {
      const ports = endpoints.flatMap(({ host, quorumPort, electionPort }) =>
        [quorumPort, electionPort, client?.port, secureClient?.port]
          .filter((port) => port !== undefined && port > 0)
          .map((port) => `${host.toLowerCase()}:${port}`),
      )
      for (const address of new Set(ports)) {
        const other = taken.get(address)
        if (other !== undefined) yield server.atMember(`server.${id}`, `server ${other} already uses ${address}`)
        else taken.set(address, id)
      }
    }
  },
  'loopback-in-multi-host-ensemble': function* (server) {
    const hosts = server.members.servers.flatMap(({ id, endpoints }) => endpoints.map(({ host }) => ({ id, host })))
    if (hosts.every(({ host }) => isLoopback(host))) return
    for (const { id, host } of hosts) {
      if (isLoopback(host))
        yield server.atMember(
          `server.${id}`,
          `server ${id} has the address ${host}, but other servers are on other machines`,
        )
    }
  },
  'wildcard-server-address': function* (server) {
    const { servers } = server.members
    const isWild = ({ endpoints }: ServerLine): boolean => endpoints.some(({ host }) => isWildcard(host))
    const isLocal = (line: ServerLine): boolean => isWild(line) || isLoopback(line.endpoints[0].host)
    // Release 3.4 does not send the address.
    if (servers.every(isLocal) || isBefore(server.files.release ?? server.release, { major: 3, minor: 5 })) return
    for (const { id, endpoints } of servers.filter(isWild)) {
      const what = `server ${id} has the address ${endpoints[0].host}`
      if (server.ownLine === null || server.id === id) {
        const isAffected = lacksFix(server.release, WILDCARD_FIXES) === true
        yield server.atMember(`server.${id}`, what, isAffected ? { severity: 'warning' } : {})
      } else {
        yield server.atMember(`server.${id}`, `${what}, but this is server ${server.id}`, {
          severity: 'warning',
          effect: `This server connects to itself instead of server ${id}, so it cannot follow that server.`,
          mend: `Write the host name of server ${id}.`,
        })
      }
    }
  },
  'dynamic-and-static-members': function* (server) {
    if (server.line('dynamicConfigFile') === null) return
    for (const { key, entry } of server.lines) {
      if (isMemberKey(key)) yield { entry, key, what: `${key} is in the static file, but dynamicConfigFile is set` }
    }
  },
  // Without the data folder, this is another machine.
  'dynamic-file-missing': onKey('dynamicConfigFile', (server) =>
    server.files.dynamic === null && server.dataDir !== null
      ? `dynamicConfigFile (${server.written('dynamicConfigFile')}) cannot be read`
      : null,
  ),
  'dynamic-file-foreign-key': function* (server) {
    const file = server.dynamic?.file
    for (const { key, entry } of server.dynamicLines) {
      if (file !== undefined && key !== 'version' && !isMemberKey(key)) {
        yield { entry, key, what: `${key} is in the dynamic file`, file }
      }
    }
  },
  'dynamic-file-version-inside': function* (server) {
    const line = server.dynamicLines.find(({ key }) => key === 'version')
    const file = server.dynamic?.file
    if (line !== undefined && file !== undefined) {
      yield {
        entry: line.entry,
        key: 'version',
        what: 'the dynamic file has a version line',
        file,
        edits: { [wordsKey(file, `version=${line.value}`)]: null },
      }
    }
  },
  'client-port-conflict-static-dynamic': onKey('clientPort', (server) => {
    const written = javaLong(server.written('clientPort') ?? '')
    const lines = server.id !== null && server.ownLine === null ? [] : server.possibleLines
    const [port] = lines.map(({ client }) => client?.port)
    if (written === null || !setsPort(server, 'clientPort') || port === undefined) return null
    if (lines.every(({ client }) => client !== null && client.port !== written))
      return `clientPort is ${written}, but the client port is ${port} in ${nameOf(lines)}`
    const given = server.written('clientPortAddress')
    const address = boundAddress(given)
    const shown = given === '' ? `empty, which means ${address}` : address
    if (lines.every(({ client }) => client !== null && areOtherAddresses(address, client.host)))
      return `clientPortAddress is ${shown}, but the client port is on ${lines[0]?.client?.host} in ${nameOf(lines)}`
    // Two names can have one address, but none of them is the wildcard.
    if (isWildcard(address) || !lines.every(({ client }) => client !== null && isWildcard(client.host))) return null
    return {
      what: `clientPortAddress is ${shown}, but the client port is on every address in ${nameOf(lines)}`,
      mend: say`Delete ${deleted('clientPortAddress')}. To bind the port, write the address in the server line: ;ADDRESS:PORT.`,
    }
  }),
  'myid-missing': function* (server) {
    if (!server.isDistributed || server.files.myid !== null) return
    const file = `${server.written('dataDir') ?? '<dataDir>'}/myid`
    const known = server.members.servers.map(({ id }) => id).join(', ')
    yield {
      entry: null,
      key: null,
      file,
      what: 'the file does not exist',
      mend: `Create it. Write only the id of this server into it (${known}).`,
    }
  },
  'myid-not-a-number': function* (server) {
    const { myid } = server
    if (myid === null || server.id !== null) return
    const [first = ''] = myid.text.reveal().split(/\r\n|\n|\r/)
    yield {
      entry: null,
      key: null,
      file: myid.file,
      what: `the first line must be a number, got "${withoutComment('myid', first)}"`,
    }
  },
  'myid-not-in-server-list': function* (server) {
    const { myid } = server
    if (myid === null || server.id === null || !server.isDistributed || server.ownLine !== null) return
    const known = server.members.servers.map(({ id }) => id).join(', ')
    yield { entry: null, key: null, file: myid.file, what: `there is no server.${server.id} line, only ${known}` }
  },
  'extended-types-large-id': onKey('extendedTypesEnabled', (server) => {
    const large = server.members.servers.find(({ id }) => id > SERVER_ID_MAX_WITH_TYPES)
    return server.isTrue('extendedTypesEnabled') && large !== undefined
      ? `extendedTypesEnabled is true, but there is a server with id ${large.id}`
      : null
  }),
  'many-observers-on-leader': wholeList((server) =>
    server.observers.length > OBSERVERS_MANY && (server.number('observerMasterPort') ?? 0) <= 0
      ? `all ${server.observers.length} observers connect to the leader`
      : null,
  ),
  'observer-reconnect-storm': wholeList((server) =>
    server.observers.length > OBSERVERS_MANY && server.number('observer.reconnectDelayMs') === 0
      ? `${server.observers.length} observers reconnect without delay (observer.reconnectDelayMs is 0)`
      : null,
  ),
  'observer-sync-off': onKey('syncEnabled', (server) => {
    const isObserver = server.ownLine?.role === 'observer' || server.written('peerType')?.toLowerCase() === 'observer'
    return isObserver && !server.isTrue('syncEnabled') ? 'syncEnabled is false on an observer' : null
  }),
  'oracle-with-groups': onKey('oraclePath', (server) =>
    server.line('oraclePath') !== null && server.members.groups.size > 0
      ? 'oraclePath is set, but there are groups'
      : null,
  ),
  'oracle-with-more-than-two': onKey('oraclePath', (server) =>
    server.line('oraclePath') !== null && server.voters.length !== 2
      ? `oraclePath is set, but the number of voters is ${server.voters.length}`
      : null,
  ),
  'reconfig-with-groups': onKey('reconfigEnabled', (server) =>
    server.isTrue('reconfigEnabled') && server.members.groups.size > 0
      ? 'reconfigEnabled is true, and there are groups'
      : null,
  ),
  'reconfig-static-clientport': onKey('clientPort', (server) => {
    if (!server.isTrue('reconfigEnabled') || !setsPort(server, 'clientPort')) return null
    const { servers } = server.members
    if (servers.length > 0 && servers.every(({ client }) => client !== null)) return null
    return {
      what: 'reconfigEnabled is true, but clientPort is in the static file',
      mend: say`Delete ${deleted('clientPort')}, and add the client port to the end of each server line, such as ;${server.number('clientPort') ?? ''} for this server.`,
    }
  }),
  'reconfig-without-acl': onKey('skipACL', (server) =>
    server.isTrue('reconfigEnabled') && server.written('skipACL') === 'yes'
      ? 'reconfigEnabled is true and skipACL is yes'
      : null,
  ),
  'local-upgrade-without-local': onSwitchWithout('localSessionsUpgradingEnabled', 'localSessionsEnabled'),
  'read-only-mode': onWord('readonlymode.enabled', ['true']),
}

function nameOf(lines: readonly ServerLine[]): string {
  const [first] = lines
  return lines.length === 1 ? `server.${first?.id}` : 'all server lines'
}

function eachMemberLine(look: (line: Line, server: ServerView) => string | null): Check {
  return function* (server) {
    for (const line of server.effectiveListLines) {
      const what = look(line, server)
      if (what !== null) yield server.atMember(line.key, what)
    }
  }
}

function badServerLine(rule: RuleId): Check {
  return eachMemberLine((line, { release }) => {
    const id = line.key.startsWith('server.') ? numberOf(line.key) : null
    const read = id === null ? null : readServerLine(id, usedServerLine(javaTrim(line.value), release))
    if (rule === 'server-line-format' && read !== null && 'secureClient' in read && read.secureClient !== null) {
      return isBefore(release, TWO_CLIENT_PARTS)
        ? `${line.key} has two client parts, which requires release 3.10`
        : null
    }
    const hasBlankRole = /:(\s+(participant|observer)|(participant|observer)\s+[;|])/i.test(line.value)
    if (rule === 'server-line-role-unknown' && hasBlankRole && isBefore(release, FIRST_TO_TRIM_ROLES))
      return `${line.key} has a blank beside its role, which requires release 3.6`
    if (read === null || !('what' in read)) return null
    // A colon in a comment decides which error Apache reports.
    const whole = readServerLine(0, usedServerLine(javaTrim(line.whole.reveal()), release))
    if (PROBLEM_RULES['what' in whole ? whole.problem : read.problem] !== rule) return null
    return `${line.key}: ${read.what}${hintOf(line.value)}`
  })
}

/** Apache's parser accepts `zk1 # was zk0:2888:3888`. */
function isCompletedByComment({ effectiveListLines, release }: ServerView, key: string | null): boolean {
  const whole = effectiveListLines.find((line) => line.key === key)?.whole.reveal() ?? ''
  const read = readServerLine(0, usedServerLine(javaTrim(whole), release))
  return 'endpoints' in read && read.endpoints.some(({ host }) => host.includes('#'))
}

function numberOf(key: string): number | null {
  return javaLong(key.slice(key.indexOf('.') + 1))
}

/** A condition on the whole list, reported at its first line. */
function wholeList(what: (server: ServerView) => string | null): Check {
  return function* (server) {
    const text = what(server)
    if (text !== null) yield atFirstOf(server, 'server.', text)
  }
}

function atFirstOf(server: ServerView, prefix: string, what: string): Site {
  const first = server.listLines.find(({ key }) => key.startsWith(prefix))
  return first === undefined ? { entry: null, key: null, what } : server.atMember(first.key, what)
}

function* severalAddresses(server: ServerView): Iterable<Site> {
  for (const { id, endpoints } of server.members.servers) {
    if (endpoints.length > 1) yield server.atMember(`server.${id}`, `server ${id} has ${endpoints.length} addresses`)
  }
}

export function hasTlsInServerLines({ release }: ServerView): boolean {
  return !isBefore(release, TWO_CLIENT_PARTS)
}
