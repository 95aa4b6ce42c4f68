/** A plan for the pods of one StatefulSet, which has one manifest for all, and adds or removes only its last pods. */
import { volumeOf } from '../../config/deployment/volumes.ts'
import type { ContainerFacts } from '../../config/formats/described-container.ts'
import { knowsCommands } from '../../config/catalogue/knowledge.ts'
import type { ChangePlan, FileMove, Hazard, Stage, StagedPlan, StageServer } from './change-plan.ts'
import { idsOf, noPlan, withId } from './ensemble.ts'
import { moveCommand, movesIn } from './move-command.ts'

export type StatefulSet = NonNullable<ContainerFacts['statefulSet']>

const NEW_ADDRESS =
  'A new pod has a new IP address. A client that still tries the old one can wait for its whole session timeout, and lose its session.'
const ORDERED_PODS =
  'With podManagementPolicy OrderedReady and a probe that needs a quorum, the first pod waits for the second, which never starts. The checklist sets Parallel first. Set it in your manifest too, or a later stop of all pods never ends.'

export function allServers({ servers, down, stages }: StagedPlan): readonly StageServer[] {
  return [...servers, ...down, ...stages.flatMap((stage) => stage.servers)]
}

/** The position of an id is the ordinal of its pod. */
export function allIds(plan: StagedPlan): readonly number[] {
  return [...new Set(idsOf(allServers(plan)))]
}

/** @returns null unless all servers are its pods, and its number of replicas can make each start and stop */
export function statefulSetOf(plan: StagedPlan): StatefulSet | null {
  const containers = allServers(plan).map(({ source }) => source.container)
  const set = containers[0]?.statefulSet
  if (set === undefined || containers.some((each) => each?.statefulSet?.name !== set.name)) return null
  if (set.hasOperator || plan.down.length > 0 || !plan.servers.every(({ source }) => knowsCommands(source.knowledge)))
    return null
  // The manifest of a stage has the replicas of the stage before it.
  const lines = plan.servers[0]?.members.servers ?? []
  const listsPods =
    lines.length > 0 && lines.every(({ endpoints }, index) => endpoints[0].host.startsWith(`${set.name}-${index}.`))
  if (plan.hasKnownList && containers[0]?.replicaCount !== plan.servers.length && !listsPods) return null
  const ordinals = allIds(plan)
  let running = idsOf(plan.servers)
  for (const action of plan.stages.flatMap(({ actions }) => actions)) {
    if (action.kind === 'reconfig' || action.kind === 'copy-data') return null
    if (action.kind === 'start') running = [...running, ...action.ids]
    if (action.kind === 'stop') running = running.filter((id) => !action.ids.includes(id))
    if (!running.every((id, index) => id === ordinals[index])) return null
  }
  return set
}

/** Whether the pods could wait for each other without end while they have no quorum. */
export function needsParallelPods(plan: StagedPlan): boolean {
  return setsInOutages(plan).some(({ isOrdered, readinessNeedsQuorum }) => isOrdered && readinessNeedsQuorum !== false)
}

/** One pod cannot stay stopped, so an init container moves its files. A folder without a volume has ended with the old pod. */
export function podMoves(
  stage: Stage,
  [old]: readonly StageServer[],
): { readonly moves: readonly FileMove[]; readonly command: string | null } {
  const next = old && withId(stage.servers, old.id)
  const container = old?.source.container
  if (old === undefined || next === undefined || container === undefined) return { moves: [], command: null }
  const moves = movesIn(stage, old.id).filter(
    ({ from }) => !from.startsWith('/') || volumeOf(container, from)?.isPersistent === true,
  )
  return { moves, command: moves.length === 0 ? null : moveCommand(moves, old, next) }
}

/** Adds the hazards and the stage that only pods need. */
export function withPodRules(plan: StagedPlan): ChangePlan {
  const [was, is] = [plan.servers, plan.stages.at(-1)?.servers].map((servers) => servers?.[0]?.source.container)
  if (was?.platform !== 'kubernetes' || is === undefined) return plan
  if (setsInOutages(plan).some((set) => set.readinessNeedsQuorum === true && set.hidesUnreadyPods()))
    return noPlan(
      'The pods become ready only with a quorum, and their Service names only ready pods. So they cannot find each other after the outage.',
      'Set publishNotReadyAddresses: true in the headless Service.',
    )
  const cautions = [...(needsParallelPods(plan) ? [ORDERED_PODS] : []), ...(hasNewAddresses(plan) ? [NEW_ADDRESS] : [])]
  const hazards = cautions.map((text): Hazard => ({ kind: 'caution', key: null, text }))
  const stages = plan.stages.map((stage, index) =>
    index === 0 ? { ...stage, hazards: [...stage.hazards, ...hazards] } : stage,
  )
  return { ...plan, stages: [...stages, ...withoutInitContainer(plan)] }
}

export function hasNewAddresses({ servers: [first] }: StagedPlan): boolean {
  const container = first?.source.container
  return container?.platform === 'kubernetes' && !container.hasHostNetwork
}

/** Otherwise the user's own manifest would restart the pods once more, in the order of Kubernetes. */
function withoutInitContainer(plan: StagedPlan): readonly Stage[] {
  const last = plan.stages.at(-1)
  const earlier = plan.stages.at(-2)?.servers ?? plan.servers
  if (last === undefined || statefulSetOf(plan) === null || podMoves(last, earlier).moves.length === 0) return []
  const hazards = last.hazards.filter(
    ({ kind }) => kind === 'expiry' || (kind === 'outage' && last.check.voters.length < 3),
  )
  const isGuarded = !hazards.some(({ kind }) => kind === 'outage')
  return [
    {
      ...last,
      title: 'Remove the init container that has moved the files',
      keys: [],
      edits: [],
      actions: [{ kind: 'restart', ids: idsOf(last.servers), isGuarded, moves: [] }],
      hazards,
      wayBack: { kind: 'same-actions', limits: [], decompress: null },
    },
  ]
}

function setsInOutages(plan: StagedPlan): readonly StatefulSet[] {
  if (statefulSetOf(plan) === null) return []
  return plan.stages
    .filter(({ hazards }) => allIds(plan).length > 1 && hazards.some(({ kind }) => kind === 'outage'))
    .flatMap(({ servers }) => servers[0]?.source.container?.statefulSet ?? [])
}
