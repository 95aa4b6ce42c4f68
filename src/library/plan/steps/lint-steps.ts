/** The steps that add findings of lint to a plan. `recommend` and `verify` report such findings themselves. */
import { certainFindings, certainErrors } from '../../../advice/lint/added-findings.ts'
import { harmsUnderLoad } from '../../../advice/lint/harm.ts'
import { settingOrigin } from '../../../plan/model/origin.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { lintedSideOf, isStream } from '../linted-side.ts'
import { readDeployment } from '../../../files/server-files.ts'
import { exactRelease } from '../../../config/catalogue/release.ts'
import { withGaps } from '../../../plan/gaps/plan-gaps.ts'
import { hiddenErrorGaps } from '../../../plan/gaps/server-gaps.ts'
import type { StepInputs } from './step.ts'

export function reportHiddenErrors(plan: RunPlan, { linted }: StepInputs): RunPlan {
  const file = plan.named?.config ?? null
  if (file === null || isStream(file)) return plan
  const version = plan.apache?.version ?? null
  const key = `${file}@${version}`
  const errors = linted?.get(key) ?? certainErrors({ deployment: readDeployment(file), release: exactRelease(version) })
  linted?.set(key, errors)
  return withGaps(plan, hiddenErrorGaps(plan, file, errors))
}

/** Adds a remark for each value of the user's file that does harm under load, because a single run has nothing to compare it with. */
export function reportHarmfulValues(plan: RunPlan): RunPlan {
  const side = lintedSideOf(plan)
  if (side === null) return plan
  const isReplaced = (key: string | null): boolean =>
    plan.settings.some((setting) => setting.key === key && settingOrigin(setting).kind !== 'line')
  const remarks = certainFindings(side)
    .filter((finding) => harmsUnderLoad(finding) && !isReplaced(finding.key))
    .filter((finding, _, all) => finding === all.find(({ rule }) => rule === finding.rule))
    .map(({ file, line, message, mend }) => ({
      where: `${file}:${line}`,
      what: message,
      mend,
      isHarmful: true as const,
    }))
  return { ...plan, remarks: [...plan.remarks, ...remarks] }
}
