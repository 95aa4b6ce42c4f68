import type { RunPlan } from '../../../plan/model/plan.ts'
import { plannedSetting } from '../../../plan/model/planned-setting.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

const KEY = '4lw.commands.whitelist'

/** The plan for the servers of a run: they answer `mntr`, which ZooKeeper does not allow by default. It has the times of the syncs. */
export function withCounters(plan: RunPlan): RunPlan {
  const allowed = settingsOf(plan).written(KEY) ?? ''
  if (plan.remote !== null || allowed.split(',').some((word) => ['*', 'mntr'].includes(word.trim()))) return plan
  const setting = plannedSetting(KEY, allowed === '' ? 'mntr' : `${allowed},mntr`, { kind: 'step', name: 'the run' })
  return { ...plan, settings: [...plan.settings.filter(({ key }) => key !== KEY), setting] }
}
