import { shownValue } from '../zoocfg/secrets.ts'
import type { Plan } from './plan.ts'

/** A copy of the plan without secrets, for output and saved runs. */
export function shownPlan(plan: Plan): Plan {
  const settings = plan.settings.map((setting) => ({ ...setting, value: shownValue(setting.key, setting.value) }))
  return { ...plan, settings }
}
