/** The plan of a change and its rollback, with test servers in place of the user's. */
import { Secret } from '../../../base/kernel/secret.ts'
import { exactRelease, type Release } from '../../../config/catalogue/release.ts'
import type { Deployment } from '../../../config/deployment/deployment.ts'
import { RELEASE_DEFAULT } from '../../../advice/lint/lint.ts'
import type { Action, Clients, Stage, StagedPlan, StageServer, Rollback } from '../../../advice/rollout/change-plan.ts'
import { idsOf, serversText } from '../../../advice/rollout/ensemble.ts'
import type { planChange } from '../../../advice/rollout/plan-change.ts'
import { isMemberKey } from '../../../config/zoocfg/members.ts'
import { configText } from '../../../harness/ensemble/server-config.ts'
import type { NotRehearsed } from './rehearsal.ts'
import { DATA_LOSS, ROLLBACK, SAFE_ORDER } from './request-names.ts'
import { cannotRehearse, viewOn, type DeployedSide, type SideName, type Sides } from './sides.ts'
import type { TestServer, TestServers } from './test-servers.ts'

export type Planner = typeof planChange

export interface Script {
  /** The servers before the first stage, voters first. */
  readonly first: readonly TestServer[]
  readonly clients: Clients
  /** At least one stage. */
  readonly change: readonly TestStage[]
  /** Empty: no rollback is known. */
  readonly rollback: readonly TestStage[]
  readonly decompress: Rollback['decompress']
  readonly gaps: readonly NotRehearsed[]
}

export interface TestStage extends Pick<Stage, 'title' | 'actions'> {
  /** The servers that run at its end. */
  readonly servers: readonly TestServer[]
  readonly check: Stage['check']
  readonly statesOutage: boolean
  readonly statesExpiry: boolean
}

const OTHER_SIDE = { before: 'after', after: 'before' } as const

/** @throws ZktuneError NotSupported for a change of the members that has no plan, or that the engine cannot make */
export function scriptOf(sides: Sides, mapping: TestServers, planner: Planner): Script {
  const planFrom = (from: SideName): ReturnType<Planner> => {
    const to = OTHER_SIDE[from]
    return planner(sized(sides[from]), sized(sides[to]), { releases: [releaseOf(sides[from]), releaseOf(sides[to])] })
  }
  const plain = plainScript(sides, mapping)
  const keepsMembers = membersText(plain.first) === membersText(lastServers(plain))
  if (!keepsMembers && sides.before.plan.apache === null)
    throw cannotRehearse('the members change, and the built-in engine has fixed members', 'Use --engine apache.')
  const plan = planFrom('before')
  if (plan.kind === 'no-safe-order') {
    if (!keepsMembers) throw cannotRehearse(`zktune knows no safe order. ${plan.why.replace(/\.$/, '')}`, plan.mend)
    const reason = 'zktune knows no safe order for this change, so it tried a plain rolling restart'
    return { ...plain, gaps: [{ name: SAFE_ORDER, reason, risk: `${plan.why} ${plan.mend}` }] }
  }
  const actions = plan.stages.flatMap((stage) => stage.actions)
  if (actions.every(({ kind }) => kind === 'manual' || kind === 'back-up')) return plain
  if (sides.before.plan.links.length > 0 && actions.some(({ kind }) => kind === 'reconfig' || kind === 'trust-both'))
    throw cannotRehearse('a simulated network cannot follow reconfig or a new CA', 'Rehearse without the --link flags.')
  const forward = ({ side, id, source, files }: StageServer): TestServer => mapping.inStage(side, id, source, files)
  const backward = (server: StageServer): TestServer => forward({ ...server, side: OTHER_SIDE[server.side] })
  const first = votersFirst([...plan.servers, ...plan.down].map(forward))
  const change = plan.stages.map((stage) => testStage(stage, forward))
  const losses = plan.stages.flatMap(({ hazards }) => hazards).filter(({ kind }) => kind === 'data-loss')
  const script = {
    first,
    clients: plan.clients,
    change,
    decompress: plan.stages.map(({ wayBack }) => wayBack.decompress).findLast((each) => each !== null) ?? null,
    gaps: losses.map(({ text }) => ({ name: DATA_LOSS, reason: 'the test servers keep their folders', risk: text })),
  }
  // Nobody goes back to a dead server.
  if (plan.down.length > 0) return { ...script, change: [lossOf(idsOf(plan.down), first), ...change], rollback: [] }
  if (isOwnRollback(plan)) return { ...script, rollback: mirrored(first, change) }
  const back = planFrom('after')
  if (back.kind === 'stages') return { ...script, rollback: back.stages.map((stage) => testStage(stage, backward)) }
  const gap = { name: ROLLBACK, reason: 'zktune knows no safe rollback', risk: back.why }
  return { ...script, rollback: [], gaps: [...script.gaps, gap] }
}

export function lastServers({ change }: Script): readonly TestServer[] {
  return change.at(-1)?.servers ?? []
}

/** The server with this id before the change, or else the first one. */
export function oldServer({ first }: Script, id: number): TestServer {
  const server = first.find((each) => each.id === id) ?? first[0]
  if (server === undefined) throw new RangeError('an ensemble has at least one server')
  return server
}

export function actionsOf({ change, rollback }: Script): readonly Action[] {
  return [...change, ...rollback].flatMap(({ actions }) => actions)
}

export function checkOf(servers: readonly TestServer[]): Stage['check'] {
  return {
    voters: servers.filter((server) => !isObserver(server)).map(({ id }) => id),
    observers: servers.filter(isObserver).map(({ id }) => id),
  }
}

export function takenBack(title: string): string {
  return `Take back "${title}"`
}

function testStage(
  { title, actions, servers, check, hazards }: Stage,
  map: (server: StageServer) => TestServer,
): TestStage {
  const statesOutage = hazards.some(({ kind }) => kind === 'outage')
  // An outage can outlast a session.
  const statesExpiry = statesOutage || hazards.some(({ kind }) => kind === 'expiry')
  return { title, actions, servers: servers.map(map), check, statesOutage, statesExpiry }
}

/** Brings the test servers into the state in which the plan begins. */
function lossOf(ids: readonly number[], first: readonly TestServer[]): TestStage {
  const servers = first.filter(({ id }) => !ids.includes(id))
  const actions = [{ kind: 'stop', ids, isGuarded: false }] as const
  return {
    title: `Lose ${serversText(ids)}`,
    actions,
    servers,
    check: checkOf(servers),
    statesOutage: false,
    statesExpiry: false,
  }
}

function isOwnRollback({ stages }: StagedPlan): boolean {
  const changesClients = ({ kind }: Action): boolean => ['move-clients', 'renew-client-keys'].includes(kind)
  return stages.every(({ wayBack, actions }) => wayBack.kind === 'same-actions' && !actions.some(changesClients))
}

/** The same actions with the earlier files, from the last stage to the first. */
function mirrored(first: readonly TestServer[], change: readonly TestStage[]): readonly TestStage[] {
  const stages = change.map((stage, index) => {
    const servers = change[index - 1]?.servers ?? first
    return { ...stage, title: takenBack(stage.title), servers, check: checkOf(servers) }
  })
  return stages.toReversed()
}

/** One round of restarts, for deployments between which the planner has no stages. */
function plainScript(sides: Sides, mapping: TestServers): Script {
  const [first = [], servers = []] = (['before', 'after'] as const).map((name) => {
    const views = sized(sides[name]).servers.map((server) => viewOn(sides[name], server))
    const ids = views[0]?.isDistributed === true ? views[0].members.servers.map(({ id }) => id) : [1]
    const viewOf = (id: number, index: number) => views.find((view) => view.id === id) ?? views[index] ?? views[0]
    return votersFirst(ids.map((id, index) => mapping.whole(name, id, viewOf(id, index)?.files)))
  })
  const ids = first.map(({ id }) => id)
  const check = checkOf(servers)
  const statesOutage = check.voters.length < 3
  const actions = [{ kind: 'restart', ids, isGuarded: !statesOutage, moves: [] }] as const
  const change = [{ title: 'Restart each server', actions, servers, check, statesOutage, statesExpiry: statesOutage }]
  const { tls, auth } = sides.before.plan.clients
  const clients = { ids, usesTls: tls !== 'none', logsIn: auth !== 'none' }
  return { first, clients, change, rollback: mirrored(first, change), decompress: null, gaps: [] }
}

/** The deployment with the number of servers of its plan, which can come from a flag, a profile or production. */
function sized(side: DeployedSide): Deployment {
  const { plan, deployment } = side
  const view = viewOn(side)
  const isSame = Math.max(1, view.voters.length) === plan.voters && view.observers.length === plan.observers
  if (isSame && view.whyListUnknown === null) return deployment
  const isKept = (key: string): boolean => !isMemberKey(key) && key !== 'dynamicConfigFile'
  const servers = plan.voters + plan.observers
  const members = Array.from({ length: servers === 1 ? 0 : servers }, (_, index) => ({
    key: `server.${index + 1}`,
    value: `server-${index + 1}.invalid:2888:3888${index < plan.voters ? '' : ':observer'}`,
  }))
  const lines = [
    ...plan.settings.filter(({ key }) => isMemberKey(key) || (/^(init|sync)Limit$/.test(key) && !view.line(key))),
    ...view.properties.reveal().entries.filter(({ key }) => isKept(key)),
    ...members,
  ]
  const { file, jvm = null, knowledge } = view.files
  const keys = new Map([...knowledge.keys].filter(([key]) => isKept(key)))
  const server = { file, jvm, text: new Secret(configText(lines)), knowledge: { ...knowledge, keys, others: null } }
  return { ...deployment, servers: [server] }
}

function releaseOf({ plan }: DeployedSide): Release {
  return exactRelease(plan.apache?.version ?? null) ?? RELEASE_DEFAULT
}

function isObserver({ id, members }: TestServer): boolean {
  return members.some((member) => member.id === id && member.role === 'observer')
}

function votersFirst(servers: readonly TestServer[]): readonly TestServer[] {
  return servers.toSorted((one, other) => Number(isObserver(one)) - Number(isObserver(other)) || one.id - other.id)
}

function membersText(servers: readonly TestServer[]): string {
  return JSON.stringify(checkOf(servers))
}
