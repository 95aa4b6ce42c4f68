import type { PodPlan } from './pod-plan.ts'

interface Metadata {
  readonly name: string
  readonly namespace?: string
  readonly labels: Readonly<Record<string, string>>
}

/** Every object has the label `app`, to find and delete it. */
export function metadata({ name: app, namespace }: Pick<PodPlan, 'name' | 'namespace'>, name: string): Metadata {
  return { name, ...(namespace === null ? {} : { namespace }), labels: { app } }
}
