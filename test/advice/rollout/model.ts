/**
 * A model of Apache's elections that runs a plan with every possible leader. It reads only the actions and the text of each zoo.cfg.
 * A server counts a majority of its own list, and ignores a leader outside of it.
 */
import type {
  Action,
  Clients,
  FileMove,
  Stage,
  StagedPlan,
  StageServer,
} from '../../../src/advice/rollout/change-plan.ts'

type Settings = Readonly<Record<string, string | undefined>>

interface Peer {
  readonly id: number
  readonly settings: Settings
  readonly voters: readonly number[]
}

interface World {
  readonly running: readonly Peer[]
  /** The folders that have the tree, as `ID logs PATH` and `ID snapshots PATH`. */
  readonly data: readonly string[]
  readonly leader: number | null
  readonly clients: Clients
}

export function settingsIn(text: string): Settings {
  return Object.fromEntries([...text.matchAll(/^(.+?)=(.*)$/gm)].map(([, key = '', value]) => [key, value]))
}

/** @throws Error with the promise that the plan breaks */
export function checkPlan({ servers, stages, clients }: StagedPlan): void {
  const running = servers.map(peerOf)
  let worlds = settled({ running, data: running.flatMap(foldersOf), leader: null, clients }, false)
  for (const stage of stages) {
    for (const action of stage.actions) worlds = distinct(worlds.flatMap((world) => after(action, world, stage)))
    for (const world of worlds) {
      must(
        world.running.map(({ id }) => id).join() === stage.servers.map(({ id }) => id).join(),
        'other servers run than stated',
      )
      for (const peer of world.running) must(serves(peer, world), `server ${peer.id} does not serve`)
      for (const peer of stage.servers.map(peerOf))
        must(essence(peer) === essence(find(world, peer.id)), 'a server lacks its files')
    }
    // Any server can become the leader between two stages.
    worlds = distinct(worlds.flatMap((world) => settled({ ...world, leader: null }, false)))
  }
}

function essence({ settings, voters }: Peer): string {
  return JSON.stringify([
    voters,
    Object.entries(settings)
      .filter(([key, value]) => !key.startsWith('server.') && value !== 'false')
      .sort(),
  ])
}

function after(action: Action, world: World, stage: Stage): readonly World[] {
  const mayPause = stage.hazards.some(({ kind }) => kind === 'outage')
  const files = (ids: readonly number[]): readonly Peer[] =>
    stage.servers.filter(({ id }) => ids.includes(id)).map(peerOf)
  switch (action.kind) {
    case 'start':
      return started(world, files(action.ids), action.emptyIds)
    case 'stop':
      return stopped(world, action.ids, mayPause && !action.isGuarded)
    case 'restart': {
      const followers = action.ids.filter((id) => id !== world.leader)
      const leader = action.ids.filter((id) => id === world.leader)
      const restart = (worlds: readonly World[], id: number): readonly World[] =>
        distinct(
          worlds
            .flatMap((each) => stopped(each, [id], mayPause && !action.isGuarded))
            .flatMap((each) =>
              started(
                moved(
                  each,
                  action.moves.filter((move) => move.id === id),
                ),
                files([id]),
                [],
              ),
            ),
        )
      return [followers, followers.toReversed()].flatMap((order) => [...order, ...leader].reduce(restart, [world]))
    }
    case 'hand-over':
      if (world.leader !== action.id) return [world]
      return stopped(world, [action.id], false).flatMap((each) => started(each, [find(world, action.id)], []))
    case 'move-files':
      return [moved(world, action.moves)]
    case 'copy-data':
      must(
        world.data.some((folder) => folder.startsWith(`${action.fromId} `)),
        'the copy is empty',
      )
      return [{ ...world, data: [...world.data, ...files(action.toIds).flatMap(foldersOf)] }]
    case 'move-clients':
      return settled({ ...world, clients: action.clients }, mayPause)
    case 'reconfig': {
      const leader = find(world, world.leader)
      must(
        world.running.every(({ settings }) => settings['reconfigEnabled'] === 'true'),
        'reconfig is off',
      )
      const others = leader.voters.filter((id) => id !== action.id)
      const voters = action.line === null || action.line.includes('observer') ? others : [...others, action.id].sort()
      return settled({ ...world, running: world.running.map((peer) => ({ ...peer, voters })), leader: null }, false)
    }
    default:
      return [world]
  }
}

function stopped(world: World, ids: readonly number[], mayPause: boolean): readonly World[] {
  return settled({ ...world, running: world.running.filter(({ id }) => !ids.includes(id)) }, mayPause)
}

function started(world: World, peers: readonly Peer[], emptyIds: readonly number[]): readonly World[] {
  for (const peer of peers) {
    must(emptyIds.includes(peer.id) || hasData(peer, world), `server ${peer.id} does not find its files`)
    // To join a leader, a server needs answers from a majority of its list, and does not count itself.
    const answers = world.running.filter((other) => peer.voters.includes(other.id) && serves(other, world))
    const canJoin =
      world.leader === null || peer.settings['reconfigEnabled'] === 'true' || 2 * answers.length > peer.voters.length
    must(canJoin, `server ${peer.id} cannot join`)
  }
  const running = [...world.running, ...peers].sort((one, other) => one.id - other.id)
  return settled({ ...world, running }, false).map((next) => {
    for (const peer of peers) must(serves(peer, next), `server ${peer.id} does not serve`)
    return { ...next, data: [...new Set([...next.data, ...peers.flatMap(foldersOf)])].sort() }
  })
}

function moved(world: World, moves: readonly FileMove[]): World {
  const placeOf = (folder: string): string => {
    const move = moves.find(({ id, files, from }) => folder === `${id} ${files} ${from}`)
    return move === undefined ? folder : `${move.id} ${move.files} ${move.to}`
  }
  return { ...world, data: world.data.map(placeOf) }
}

/** Checks one state. @returns one world for each server that can lead it */
function settled(world: World, mayPause: boolean): readonly World[] {
  const camps = world.running
    .map((leader) => ({
      leader,
      size: Math.floor(leader.voters.length / 2) + 1,
      votes: world.running.filter(
        (peer) => leader.voters.includes(peer.id) && peer.voters.includes(peer.id) && canFollow(peer, leader),
      ),
    }))
    .filter(({ leader, size, votes }) => votes.includes(leader) && votes.length >= size)
  for (const one of camps) {
    must(
      hasData(one.leader, world) || one.votes.filter((peer) => !hasData(peer, world)).length < one.size,
      'a quorum lacks the data',
    )
    for (const other of camps)
      must(new Set([...one.votes, ...other.votes]).size < one.size + other.size, 'two quorums can form')
  }
  const leaders = camps.map(({ leader }) => leader.id)
  if (leaders.length === 0) {
    must(mayPause, 'no quorum runs')
    return [{ ...world, leader: null }]
  }
  const worlds = (leaders.some((id) => id === world.leader) ? [world.leader] : leaders).map((leader) => ({
    ...world,
    leader,
  }))
  for (const each of worlds) checkClients(each)
  return worlds
}

function checkClients(world: World): void {
  const { ids, usesTls, logsIn } = world.clients
  const leader = find(world, world.leader)
  for (const { id, settings } of world.running.filter((peer) => ids.includes(peer.id))) {
    must(
      settings[usesTls ? 'secureClientPort' : 'clientPort'] !== undefined,
      `server ${id} lacks the port of the clients`,
    )
    must(
      logsIn ? 'authProvider.1' in settings : settings['sessionRequireClientSASLAuth'] !== 'true',
      `server ${id} refuses the clients`,
    )
    must(
      settings['localSessionsEnabled'] !== 'true' ||
        leader.settings['localSessionsEnabled'] === 'true' ||
        leader.voters.length < 3,
      'local sessions cannot write',
    )
  }
}

function serves(peer: Peer, world: World): boolean {
  return world.leader !== null && canFollow(peer, find(world, world.leader))
}

function canFollow(peer: Peer, leader: Peer): boolean {
  return (
    peer.voters.includes(leader.id) &&
    admits(leader, peer) &&
    canDial(peer.settings, leader.settings) &&
    canDial(leader.settings, peer.settings)
  )
}

/** With Kerberos, a server admits only the hosts of its list. */
function admits({ settings }: Peer, other: Peer): boolean {
  const host = other.settings[`server.${other.id}`]?.split(':')[0]
  if (!('quorum.auth.kerberos.servicePrincipal' in settings) || host === undefined) return true
  return Object.values(settings).some((line) => line?.startsWith(`${host}:`))
}

/** A key store `/a.key` is of the CA in the trust store `/a.ca`. */
function canDial(from: Settings, to: Settings): boolean {
  const on = (settings: Settings, key: string): boolean => settings[key] === 'true'
  const trusts = (one: Settings, other: Settings): boolean => {
    const key = other['ssl.quorum.keyStore.location']
    const store = one['ssl.quorum.trustStore.location'] ?? ''
    return key !== undefined && (store.includes('both') || store === key.replace('key', 'ca'))
  }
  if (on(from, 'sslQuorum') !== on(to, 'sslQuorum') && !on(to, 'portUnification')) return false
  if (on(from, 'sslQuorum') && !(trusts(from, to) && trusts(to, from))) return false
  if (Number(to['tickTime']) > 3 * Number(from['tickTime'])) return false
  return on(from, 'quorum.auth.learnerRequireSasl')
    ? on(to, 'quorum.auth.enableSasl')
    : !on(to, 'quorum.auth.serverRequireSasl')
}

function peerOf({ id, files }: StageServer): Peer {
  const settings = settingsIn(files.text.reveal())
  const voters = Object.entries(settings).flatMap(([key, line = '']) =>
    key.startsWith('server.') && !line.includes('observer') ? Number(key.slice('server.'.length)) : [],
  )
  return { id, settings, voters: voters.length === 0 ? [id] : voters.sort() }
}

function foldersOf({ id, settings: { dataDir, dataLogDir = dataDir } }: Peer): readonly string[] {
  return [`${id} logs ${dataLogDir}`, `${id} snapshots ${dataDir}`]
}

function hasData(peer: Peer, { data }: World): boolean {
  return foldersOf(peer).every((folder) => data.includes(folder))
}

function find({ running }: World, id: number | null): Peer {
  const peer = running.find((each) => each.id === id)
  if (peer === undefined) throw new Error(`server ${id} does not run`)
  return peer
}

/** After the same actions, worlds differ only in their leader. */
function distinct(worlds: readonly World[]): readonly World[] {
  return [...new Map(worlds.map((world) => [world.leader, world])).values()]
}

function must(holds: boolean, otherwise: string): void {
  if (!holds) throw new Error(otherwise)
}
