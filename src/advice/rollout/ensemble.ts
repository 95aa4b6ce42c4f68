/** A deployment as the planner sees it: one record for each member. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { isTrue } from '../../config/catalogue/procedures.ts'
import type { Release } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import type { Members } from '../../config/zoocfg/members.ts'
import { serverLineText, type ServerLine } from '../../config/zoocfg/server-line.ts'
import type { NoPlan } from './change-plan.ts'

export interface Value {
  /** With its secrets. It must not leave the planner outside of a `Secret`. */
  readonly whole: string
  /** Null: there is no short text for it. */
  readonly shown: string | null
}

export interface Server {
  readonly id: number
  readonly side: 'before' | 'after'
  readonly source: DeployedServer
  /** The values and the list of `source`. */
  readonly written: Pick<Server, 'values' | 'members'>
  /** Without the server list, and with `jvm.heapMiB`, `release` and the like. */
  readonly values: ReadonlyMap<string, Value>
  /** As this server spells them: its own line can have 0.0.0.0. */
  readonly members: Members
  /** True if `source` can be the files of another server. */
  readonly isStandIn?: boolean
  /** Such a `source` with the volumes of this server, if the other side shows them. */
  readonly mounts?: DeployedServer
}

export interface ConfiguredEnsemble {
  /** By id. */
  readonly servers: readonly [Server, ...Server[]]
  /** Each line as the other servers have it. */
  readonly members: Members
  /** Null: unknown. */
  readonly release: Release | null
}

export interface Sides {
  readonly before: ConfiguredEnsemble
  readonly after: ConfiguredEnsemble
  /** The members of `before` that do not run. Absent: none. */
  readonly downIds?: readonly number[]
}

export function noPlan(why: string, mend: string): NoPlan {
  return { kind: 'no-safe-order', why, mend }
}

export function plainValue(value: string | number | boolean): Value {
  return { whole: String(value), shown: String(value) }
}

export function textOf({ values }: Server, key: string): string | null {
  return values.get(key)?.shown ?? null
}

export function isOn(server: Server, key: string): boolean {
  return isTrue(textOf(server, key) ?? String(findKnob(key)?.default))
}

export function withId<Item extends { readonly id: number }>(items: readonly Item[], id: number): Item | undefined {
  return items.find((each) => each.id === id)
}

export function idsOf(items: readonly { readonly id: number }[]): readonly number[] {
  return items.map(({ id }) => id).sort((one, other) => one - other)
}

export function isObserver({ id, members }: Pick<Server, 'id' | 'members'>): boolean {
  return withId(members.servers, id)?.role === 'observer'
}

export function clientPortOf(server: Server, key: 'clientPort' | 'secureClientPort'): string | null {
  return textOf(server, key) ?? listedPort(server, key)?.port.toString() ?? null
}

/** The port in the server's own line. */
export function listedPort({ id, members }: Server, key: 'clientPort' | 'secureClientPort'): ServerLine['client'] {
  return withId(members.servers, id)?.[key === 'clientPort' ? 'client' : 'secureClient'] ?? null
}

/** A written default is no change, unless the default depends on the release. */
export function changedKeys(old: Server, next: Server): readonly string[] {
  if (old.values === next.values) return []
  return [...next.values.keys(), ...[...old.values.keys()].filter((key) => !next.values.has(key))].filter((key) => {
    const was = old.values.get(key)?.whole
    const is = next.values.get(key)?.whole
    if (was === is) return false
    const knob = findKnob(key)
    const fallback = knob?.earlierDefault === undefined ? knob?.default?.toString() : undefined
    return (was ?? fallback) !== (is ?? fallback)
  })
}

/** The lines of a list, by key. */
export function listValues({ servers, groups, weights }: Members): ReadonlyMap<string, string> {
  return new Map<string, string>([
    ...servers.map((line) => [`server.${line.id}`, serverLineText(line)] as const),
    ...[...groups].map(([group, ids]) => [`group.${group}`, ids.join(':')] as const),
    ...[...weights].map(([id, weight]) => [`weight.${id}`, String(weight)] as const),
  ])
}

export function changedLines(old: Members, next: Members): readonly string[] {
  if (old === next) return []
  const was = listValues(old)
  const is = listValues(next)
  return [...new Set([...is.keys(), ...was.keys()])].filter((key) => was.get(key) !== is.get(key))
}

export function listOf(servers: readonly ServerLine[]): Members {
  return { servers: servers.toSorted((one, other) => one.id - other.id), groups: new Map(), weights: new Map() }
}

/** Voters that stand for a list that zktune does not know. */
export function standInList(voterCount: number, observerCount = 0): Members {
  return listOf(
    Array.from({ length: voterCount + observerCount }, (_, index) => ({
      id: index + 1,
      endpoints: [{ host: `server-${index + 1}`, quorumPort: 2888, electionPort: 3888 }],
      role: index < voterCount ? 'participant' : 'observer',
      client: null,
      secureClient: null,
    })),
  )
}

/** `server 1` or `servers 1, 2, 3` */
export function serversText(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'server' : 'servers'} ${ids.join(', ')}`
}
