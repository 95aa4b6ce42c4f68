import { certainFindings } from '../../config/lint/added-findings.ts'
import { harmsUnderLoad } from '../../config/lint/harm.ts'
import { settingOrigin } from '../../config/profile/origin.ts'
import type { RunPlan } from '../../config/profile/plan.ts'
import { lintedSideOf } from '../plan/measured-plan.ts'

/** Adds a remark for each value of the user's file that does harm under load, because a single run has nothing to compare it with. */
export function withHarmfulValues(plan: RunPlan): RunPlan {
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
