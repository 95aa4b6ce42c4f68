/** The client addresses of the servers, for the commands of a checklist. */
import { shellWord } from '../../../base/text/command-line.ts'
import { RELEASE_ASSUMED } from '../../../config/catalogue/release.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import { clusterAddressText } from '../../../config/formats/cluster-address.ts'
import type { StagedPlan, StageServer } from '../../../advice/rollout/change-plan.ts'
import { withId } from '../../../advice/rollout/ensemble.ts'
import { allServers } from '../../../advice/rollout/stateful-set.ts'
import { isLoopback, isWildcard } from '../../../config/zoocfg/host-name.ts'
import { hostPortText } from '../../../config/zoocfg/server-line.ts'
import { code, words } from '../../document/text.ts'
import type { Step } from './step.ts'

export const CLIENT_PORT = 2181

/** @returns null unless the files give each server an address of its own */
export function connectString(servers: readonly StageServer[], plan: StagedPlan, usesTls: boolean): string | null {
  const addresses = servers.map((server) => addressOf(server, plan, usesTls))
  const isKnown = plan.hasKnownList && !addresses.includes(null) && new Set(addresses).size === servers.length
  return isKnown ? addresses.join(',') : null
}

/** The same servers, with each set of files that they can have during a check. */
export type States = readonly (readonly StageServer[])[]

/** The flags that reach the servers in all of these states. @param prefersTls if they have both ports */
export function fromFlags(states: States, plan: StagedPlan, prefersTls = false): string {
  const isTls = needsTls(states.flat(), prefersTls)
  const pods = podsAddress(states.flat(), plan, isTls)
  if (pods !== null) return `--from ${pods}${isTls ? ' --tls --no-tls-verify-host $TLS_FLAGS' : ''}`
  const connect = commonAddresses(states, plan, isTls)
  const name = addressVariable(isTls)
  const variables = plan.hasKnownList ? states[0]?.map(({ id }) => `${name}_${id}`).join() : `${name}S`
  return `--from ${connect === null ? `"${variables}"` : shellWord(connect)}${isTls ? ' --tls $TLS_FLAGS' : ''}`
}

/**
 * Keeps a variable of `fromFlags` right after a server has got another client port.
 *
 * @param label of the server whose turn it is
 * @param earlier the servers whose turn it is, before their start
 * @param states of the next check
 */
export function addressUpdate(
  label: string,
  earlier: readonly StageServer[],
  states: States,
  plan: StagedPlan,
): readonly Step[] {
  const all = states.flat()
  const isTls = needsTls(all, false)
  const moves = earlier.some((old) =>
    all.some((next) => next.id === old.id && movesPort(portOf(old, isTls), portOf(next, isTls))),
  )
  if (!moves || (podsAddress(all, plan, isTls) ?? commonAddresses(states, plan, isTls)) !== null) return []
  const variable = `${addressVariable(isTls)}${plan.hasKnownList ? `_${label}` : 'S'}`
  return [{ text: words`Put the new client address of server ${label} into ${code(variable)}.` }]
}

function commonAddresses(states: States, plan: StagedPlan, usesTls: boolean): string | null {
  // The names of containers resolve only in their own network.
  if (states[0]?.[0]?.source.container !== undefined) return null
  const [first = null, ...others] = states.map((servers) => connectString(servers, plan, usesTls))
  return others.every((other) => other === first) ? first : null
}

/** A port that begins or ends to listen on all addresses stays within reach. */
function movesPort(old: ReturnType<typeof portOf>, next: ReturnType<typeof portOf>): boolean {
  if (old === null || next === null) return false
  return !Object.is(old.port, next.port) || (old.host !== next.host && !isWildcard(old.host) && !isWildcard(next.host))
}

/** The plain ports and the TLS ports have separate variables, because one stage can need both. */
function addressVariable(isTls: boolean): string {
  return isTls ? '$TLS_SERVER' : '$SERVER'
}

/** A port that zktune does not see, as in a dynamic file that it lacks, counts as a plain one. */
function needsTls(servers: readonly StageServer[], prefersTls: boolean): boolean {
  const hasTls = (server: StageServer): boolean => portOf(server, true) !== null
  if (servers.some((server) => hasTls(server) && portOf(server, false) === null)) return true
  return servers.every(hasTls) && (prefersTls || servers.some(hasOnlyLocalPlainPort))
}

export function hasOnlyLocalPlainPort(server: StageServer): boolean {
  return isLoopback(portOf(server, false)?.host ?? '') && !isLoopback(portOf(server, true)?.host ?? '')
}

/** As a word of the shell. @returns null if no single address reaches these servers */
function podsAddress(servers: readonly StageServer[], plan: StagedPlan, usesTls: boolean): string | null {
  const sets = allServers(plan).map(({ source }) => source.container?.statefulSet)
  const [set] = sets
  const [port = CLIENT_PORT, ...others] = new Set(servers.map((server) => portOf(server, usesTls)?.port))
  if (set === undefined || others.length > 0 || !Number.isInteger(port)) return null
  // With a dead member among the pods, --can-stop would never say yes.
  if (plan.down.length > 0 || (set.source === undefined && sets.some((each) => each?.name !== set.name))) return null
  const address = set.source ?? { namespace: set.namespace ?? '$NAMESPACE', name: set.name, context: null }
  const text = clusterAddressText(port === CLIENT_PORT ? address : { ...address, port })
  return set.namespace === null ? `"${text}"` : shellWord(text)
}

export function portOf(
  { id, files, members }: StageServer,
  usesTls: boolean,
): { readonly host: string | null; readonly port: number } | null {
  const view = new ServerView(files, RELEASE_ASSUMED)
  const isSecure = usesTls && !(view.isTrue('client.portUnification') && view.written('secureClientPort') === null)
  const key = isSecure ? 'secureClientPort' : 'clientPort'
  const listed = withId(members.servers, id)?.[isSecure ? 'secureClient' : 'client'] ?? null
  const port = view.written(key)
  return listed ?? (port === null ? null : { host: view.written(`${key}Address`), port: Number(port) })
}

function addressOf(server: StageServer, plan: StagedPlan, usesTls: boolean): string | null {
  const own = portOf(server, usesTls)
  const key = usesTls && portOf(server, false)?.port !== own?.port ? 'secureClientPort' : 'clientPort'
  if (server.unknownPlaces.has(key) || server.unknownPlaces.has(`${key}Address`)) return null
  const listed = [server, ...allServers(plan)].map(
    ({ members }) => withId(members.servers, server.id)?.endpoints[0].host ?? null,
  )
  const host = [own?.host ?? null, ...listed].find((each) => !isWildcard(each))
  return own === null || host === undefined || !Number.isInteger(own.port)
    ? null
    : hostPortText({ host, port: own.port })
}
