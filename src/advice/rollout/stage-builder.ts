/** Collects actions into stages. It knows what each server runs with, so edits, moves and outages follow from the actions. */
import { isQuorumOf } from '../../config/zoocfg/quorum-rule.ts'
import type { Action, Clients, Hazard, Stage, StageEdit, Rollback } from './change-plan.ts'
import {
  changedKeys,
  changedLines,
  idsOf,
  isObserver,
  isOn,
  listValues,
  textOf,
  withId,
  type Server,
} from './ensemble.ts'
import { unknownPlaces } from './own-places.ts'
import { needsRestart } from './server-values.ts'
import { stageServer } from './stage-server.ts'
import { movesBetween, volumeHazards } from './storage.ts'

const SESSIONS_END = 'Sessions can end if the outage is longer than their timeout.'

export class StageBuilder {
  readonly stages: Stage[] = []
  readonly #running: Map<number, Server>
  readonly #limits: Rollback['limits']
  #clients: Clients
  /** The servers at the start of the open stage. */
  #earlier: readonly Server[]
  #actions: Action[] = []
  #hazards: Hazard[] = []

  constructor(servers: readonly Server[], clients: Clients, limits: Rollback['limits']) {
    this.#running = new Map(servers.map((server) => [server.id, server]))
    this.#earlier = servers
    this.#clients = clients
    this.#limits = limits
  }

  get running(): readonly Server[] {
    return [...this.#running.values()].sort((one, other) => one.id - other.id)
  }

  add(...actions: readonly Action[]): void {
    // Several settings can ask for the same check.
    const identity = (action: Action): string => JSON.stringify(action.kind === 'manual' ? action.text : action)
    for (const action of actions)
      if (!this.#actions.some((each) => identity(each) === identity(action))) this.#actions.push(action)
  }

  warn(...hazards: readonly Hazard[]): void {
    this.#hazards.push(...hazards)
  }

  moveClients(change: Partial<Clients>): void {
    const clients = { ...this.#clients, ...change }
    if (JSON.stringify(clients) === JSON.stringify(this.#clients)) return
    this.#clients = clients
    this.#actions.push({ kind: 'move-clients', clients })
  }

  /** Restarts those that differ. */
  restart(servers: readonly Server[]): void {
    const pairs = this.#pairs(servers, this.running).filter(
      ([old, next]) => changedKeys(old, next).some(needsRestart) || changedLines(old.members, next.members).length > 0,
    )
    const isGuarded = pairs.every(([old]) => isDispensable(old, idsOf(this.running)))
    if (!isGuarded) {
      const text =
        this.running.length === 1
          ? 'Clients cannot work while the only server restarts.'
          : 'Clients cannot work while a voter restarts, because the others do not form a quorum.'
      this.warn({ kind: 'outage', key: null, text: `${text} ${SESSIONS_END}` })
    }
    const moves = pairs.flatMap(([old, next]) => movesBetween(old, next))
    if (pairs.length > 0)
      this.#actions.push({ kind: 'restart', ids: idsOf(pairs.map(([old]) => old)), isGuarded, moves })
    this.assume(servers)
  }

  /** The servers have these settings without a restart. */
  assume(servers: readonly Server[]): void {
    for (const server of servers) this.#running.set(server.id, server)
  }

  stop(ids: readonly number[], isGuarded = false): void {
    if (ids.length > 0) this.#actions.push({ kind: 'stop', ids, isGuarded })
    for (const id of ids) this.#running.delete(id)
  }

  /** @param why full sentences */
  stopAll(why: string, key: string | null = null): void {
    const fact = this.running.length === 1 ? 'The server stops' : 'All servers stop together'
    this.warn({ kind: 'outage', key, text: `${fact}, and clients cannot work meanwhile. ${why} ${SESSIONS_END}` })
    this.stop(idsOf(this.running))
  }

  /** @param copiedIds new servers that have got a copy of the data */
  start(servers: readonly Server[], copiedIds: readonly number[] = []): void {
    if (servers.length === 0) return
    const moves = this.#pairs(servers, this.#earlier).flatMap(([old, next]) => movesBetween(old, next))
    if (moves.length > 0) this.#actions.push({ kind: 'move-files', moves })
    const empty = servers.filter(({ id }) => withId(this.#earlier, id) === undefined && !copiedIds.includes(id))
    // Without db.autocreate, an empty server votes only with this file, and the first quorum needs its vote.
    const initialized = this.#running.size === 0 ? empty.filter((server) => !isOn(server, 'db.autocreate')) : []
    this.#actions.push({
      kind: 'start',
      ids: idsOf(servers),
      emptyIds: idsOf(empty),
      initializedIds: idsOf(initialized),
    })
    this.assume(servers)
  }

  /** Ends the open stage. Without a change, its actions and hazards pass to the next one. */
  finish(title: string, isReversible = false): void {
    const { running } = this
    const edits = editsOf(this.#earlier, running)
    if (edits.length === 0 && this.#actions.every(({ kind }) => kind === 'manual' || kind === 'back-up')) return
    const keys = [...new Set(edits.map(({ key }) => key))]
    const method = edits.find(({ key }) => key === 'snapshot.compression.method')?.value?.toLowerCase()
    this.stages.push({
      title,
      keys,
      edits,
      servers: running.map(stageServer),
      actions: this.#actions,
      check: {
        voters: idsOf(running.filter((each) => !isObserver(each))),
        observers: idsOf(running.filter(isObserver)),
      },
      hazards: [...this.#restartHazards(), ...this.#hazards],
      wayBack: {
        kind: isReversible ? 'same-actions' : 'opposite-plan',
        limits: this.#limits.filter(({ key }) => keys.includes(key)),
        decompress: method === 'gz' || method === 'snappy' ? method : null,
      },
    })
    this.#earlier = running
    this.#actions = []
    this.#hazards = []
  }

  /** Adds to the last finished stage. */
  append(actions: readonly Action[]): void {
    const last = this.stages.pop()
    if (last !== undefined) this.stages.push({ ...last, actions: [...last.actions, ...actions] })
  }

  #restartHazards(): readonly Hazard[] {
    const stopped = this.#actions.flatMap((action) =>
      action.kind === 'restart' || action.kind === 'stop' ? action.ids : [],
    )
    const restarted = this.#earlier.filter(({ id }) => stopped.includes(id) && this.#running.has(id))
    const hasLocalSessions =
      this.#earlier.length > 1 && this.#earlier.some((each) => isOn(each, 'localSessionsEnabled'))
    const text = 'With local sessions, each restart and each election expires clients without an ephemeral znode.'
    return [
      ...volumeHazards(restarted, this.running, !this.#hazards.some(({ kind }) => kind === 'outage')),
      ...(hasLocalSessions && stopped.length > 0 ? [{ kind: 'expiry', key: null, text } as const] : []),
    ]
  }

  #pairs(servers: readonly Server[], earlier: readonly Server[]): readonly (readonly [old: Server, next: Server])[] {
    return servers.flatMap((next) => earlier.filter(({ id }) => id === next.id).map((old) => [old, next] as const))
  }
}

/** Whether the other running servers are a quorum of its list. */
export function isDispensable(server: Server, runningIds: readonly number[]): boolean {
  if (isObserver(server)) return true
  const others = runningIds.filter((id) => id !== server.id)
  const rule = textOf(server, 'zktune.quorum') ?? 'majority'
  if (rule === 'majority') return isQuorumOf(server.members, others)
  const voters = server.members.servers.filter(({ id, role }) => role === 'participant' && others.includes(id))
  return rule.split(':').every((size) => Number(size) <= voters.length)
}

function editsOf(earlier: readonly Server[], running: readonly Server[]): readonly StageEdit[] {
  const edits = new Map<string, StageEdit>()
  const keepsNone = running.every(({ id }) => withId(earlier, id) === undefined)
  for (const next of running) {
    const old = keepsNone ? earlier[0] : withId(earlier, next.id)
    if (old === undefined) continue
    const lines = listValues(next.members)
    const places = unknownPlaces(next)
    const changed = [...changedKeys(old, next), ...changedLines(old.members, next.members)]
    // A line with its default value needs no restart, but the files of the stage have it, and servers report it.
    const respelled = [...next.values.keys(), ...old.values.keys()].filter(
      (key) => old.values.has(key) !== next.values.has(key),
    )
    for (const key of new Set(changed.length === 0 ? [] : [...changed, ...respelled])) {
      const kind = lines.has(key) || next.values.has(key) ? 'set' : 'delete'
      const value = lines.get(key) ?? textOf(next, key)
      const own = kind === 'set' ? places.get(key) : undefined
      const takenFrom = own && [...unknownPlaces(old).keys()].find((other) => textOf(old, other) === value)
      const identity = `${kind} ${key}=${value} ${own}`
      const ids = [...(edits.get(identity)?.ids ?? []), next.id]
      edits.set(identity, { kind, key, value, ids, ...(own && { own }), ...(takenFrom && { takenFrom }) })
    }
  }
  const count = keepsNone ? running.length : running.filter(({ id }) => withId(earlier, id) !== undefined).length
  return [...edits.values()].map((edit) => (edit.ids?.length === count ? { ...edit, ids: null } : edit))
}
