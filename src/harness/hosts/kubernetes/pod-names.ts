import type { PodPlan } from './pod-plan.ts'

export interface PodName {
  /** In the hosts file and in results; also the host name of the pod. */
  readonly host: string
  readonly pod: string
  readonly role: 'server' | 'load'
}

/** Servers first. */
export function podNames({ name, serverCount, loadCount }: PodPlan): readonly PodName[] {
  const named = (count: number, role: PodName['role'], prefix: string): readonly PodName[] =>
    Array.from({ length: count }, (_, index) => {
      const host = `${prefix}${index + 1}`
      return { host, pod: `${name}-${host}`, role }
    })
  return [...named(serverCount, 'server', 'zk'), ...named(loadCount, 'load', 'load')]
}
