/** A plan in short: its price first, then the steps of each stage. */
import { hiddenInMessage } from '../../../base/kernel/secret.ts'
import { instructionText, type Instruction } from '../../../config/catalogue/instruction.ts'
import { undoText } from '../../../config/catalogue/undo.ts'
import { inUserWords } from '../../../config/deployment/user-format.ts'
import type { ChangePlan, Hazard, Stage } from '../../../advice/rollout/change-plan.ts'
import { HAZARD_LABELS, hazardsOf, planSummary } from '../../../advice/rollout/plan-summary.ts'
import { shortSteps, stagesIn } from '../../../advice/rollout/short-steps.ts'
import { asWritten } from '../../../config/zoocfg/as-written.ts'
import { group, indented, paragraph, titled, type Document } from '../../document/document.ts'
import { strong } from '../../document/text.ts'
import { numbered } from '../rollout-document.ts'
import { ownView } from '../../../config/deployment/server-view.ts'

/** @param hasOwnOrder false: another program restarts the servers, so the steps do not hold */
export function stagesDocument(
  plan: ChangePlan,
  line: string | null = planSummary(plan),
  hasOwnOrder = true,
): Document {
  const summary = line === null ? null : paragraph(strong('Plan.'), ` ${line}`)
  if (plan.kind === 'no-safe-order') return group(summary, paragraph(`Fix: ${plan.mend}`))
  const hazard = ({ kind, text }: Hazard): Document => paragraph(`${HAZARD_LABELS[kind]}: ${text}`)
  return [
    group(summary, indented(2, group(hazardsOf(plan.stages).map(hazard)))),
    (hasOwnOrder ? stagesIn(plan) : []).map((each) =>
      titled(
        strong(`Stage ${each.number}: ${each.stage.title}`),
        numbered(shortSteps(each).map((step) => stageText(step, each.stage))),
        indented(2, group(limitTexts(each.stage).map((text) => paragraph(`Rollback for ${text}`)))),
      ),
    ),
  ]
}

/** With the variables and options that the user's files have for the settings. */
export function stageText(instruction: Instruction, { servers }: Stage): string {
  const source = (servers.find(({ side }) => side === 'after') ?? servers[0])?.source
  const view = source && ownView(source)
  return asWritten(hiddenInMessage(instructionText(view === undefined ? instruction : inUserWords(instruction, view))))
}

export function limitTexts({ wayBack }: Stage): readonly string[] {
  return wayBack.limits.map((limit) => `${limit.key}: ${undoText(limit)}`)
}
