import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { HIDDEN } from '../../base/kernel/secret.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { Shell } from '../shell/shell.ts'
import { readPlan } from '../../library/plan/planner.ts'

/**
 * @param command starts the same run from its files
 * @throws InvalidInput with all reasons why the saved plans cannot be repeated
 */
export function refuseUnrepeatable(path: string, plans: readonly RunPlan[], isPartial: boolean, command: string): void {
  // Later versions add parts to a plan. Defaults for missing parts could change the results; `named` only serves printed commands.
  const required = Object.keys(readPlan({})).filter((key) => key !== 'named')
  const secrets = plans.flatMap(({ settings }) => settings.filter(({ value }) => value.endsWith(HIDDEN)))
  const missing = required.filter((key) => plans.some((plan) => !(key in plan)))
  const reasons = new Set([
    ...(isPartial ? ['the run was interrupted, so its results are incomplete'] : []),
    ...secrets.map(({ key }) => `the value of ${key} is a secret and was not saved`),
    ...missing.map((key) => `the saved plan has no "${key}", which this version of zktune requires`),
  ])
  const mend = missing.length > 0 ? 'Measure it again with this version.' : `Run: ${command}`
  throwProblems([...reasons].map((what): Problem => ({ code: 'NotSupported', where: path, what, mend })))
}

/** @param given by flag; undefined: not set. Defaults from zktune.ini and the environment are meant for other runs. */
export function refuseFlags(kind: string, given: Readonly<Record<string, unknown>>, { settings }: Shell): void {
  const flags = Object.keys(given).filter(
    (flag) => given[flag] !== undefined && !settings.some((each) => each.flag === flag),
  )
  const what = `this flag has no effect on a ${kind}`
  throwProblems(flags.map((where): Problem => ({ code: 'UsageConflict', where, what, mend: 'Remove it.' })))
}
