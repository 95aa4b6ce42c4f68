import type { RunPlan } from '../../src/plan/model/plan.ts'

/** The plan as release 0.1.0 saved it. */
export function withTextsOnly(plan: RunPlan): RunPlan {
  const text = JSON.stringify(plan, (key, value: unknown) => (key.startsWith('typedOrigin') ? undefined : value))
  return JSON.parse(text) as RunPlan
}
