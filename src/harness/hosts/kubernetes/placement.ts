import type { PodName } from './pod-names.ts'
import type { PodPlan } from './pod-plan.ts'

/** Fields of a pod that decide on which nodes it may run. Absent ones leave the choice to the cluster. */
export function placement(plan: PodPlan, role: PodName['role']): object {
  const { nodeLabels, tolerations } = plan
  const podAntiAffinity = antiAffinity(plan, role)
  return {
    ...(podAntiAffinity === null ? {} : { affinity: { podAntiAffinity } }),
    ...(nodeLabels.length === 0
      ? {}
      : { nodeSelector: Object.fromEntries(nodeLabels.map(({ key, value }) => [key, value])) }),
    tolerations,
  }
}

function antiAffinity({ name: app, spread }: PodPlan, role: PodName['role']): object | null {
  const apartFrom = (matchLabels: Readonly<Record<string, string>>): object => {
    return { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' }
  }
  switch (spread) {
    case 'none':
      return null
    case 'pods':
      return { requiredDuringSchedulingIgnoredDuringExecution: [apartFrom({ app })] }
    case 'servers':
      return role === 'server'
        ? { requiredDuringSchedulingIgnoredDuringExecution: [apartFrom({ app, role })] }
        : // It shares a node only if there are too few.
          { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: apartFrom({ app }) }] }
  }
}
