/** A plan for the pods of one StatefulSet, which has one manifest for all, and adds or removes only its last pods. */
import type { ContainerFacts } from '../formats/described-container.ts'
import type { StagedPlan, StageServer } from './change-plan.ts'
import { idsOf } from './ensemble.ts'

export function allServers({ servers, stages }: StagedPlan): readonly StageServer[] {
  return [...servers, ...stages.flatMap((stage) => stage.servers)]
}

/** The position of an id is the ordinal of its pod. */
export function allIds(plan: StagedPlan): readonly number[] {
  return [...new Set(idsOf(allServers(plan)))]
}

/** @returns null unless all servers are its pods, and its number of replicas can make each start and stop */
export function statefulSetOf(plan: StagedPlan): NonNullable<ContainerFacts['statefulSet']> | null {
  const containers = allServers(plan).map(({ source }) => source.container)
  const set = containers[0]?.statefulSet
  if (set === undefined || containers.some((each) => each?.statefulSet?.name !== set.name)) return null
  if (plan.hasKnownList && containers[0]?.replicaCount !== plan.servers.length) return null
  const ordinals = allIds(plan)
  let running = idsOf(plan.servers)
  for (const action of plan.stages.flatMap(({ actions }) => actions)) {
    if (action.kind === 'start') running = [...running, ...action.ids]
    if (action.kind === 'stop') running = running.filter((id) => !action.ids.includes(id))
    if (!running.every((id, index) => id === ordinals[index])) return null
  }
  return set
}
