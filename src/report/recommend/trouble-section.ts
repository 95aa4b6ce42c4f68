/** The trouble that `doctor` finds in the inputs of a recommendation. */
import { counted } from '../../base/text/numbers.ts'
import { isDanger } from '../../advice/lint/harm.ts'
import { loadSourceText } from '../../config/production/client-load.ts'
import { HARD_LIMITS, precautionOf, riskText } from '../../advice/sizing/hard-limits.ts'
import { isAcute, type Trouble } from '../../tools/recommend/facts/recommend-facts.ts'
import type { Recommendation } from '../../tools/recommend/decision/recommendation.ts'
import { incidentBlocks } from '../doctor/incident-blocks.ts'
import { section, warnings, type Document } from '../document/document.ts'

/** Stands before the answer; empty without acute trouble. */
export function troubleHeadline({ trouble }: Pick<Recommendation, 'trouble'>): string {
  const acute = trouble.filter(isAcute)
  const worst = acute[0]?.title.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase())
  if (worst === undefined) return ''
  return `Fix ${counted(acute.length, 'problem')} in your ensemble first${acute.length === 1 ? ':' : ', starting with this one:'} ${worst}`
}

export function troubleText({ title, isOver, damage, risk, source }: Trouble): string {
  return [
    `${title}${isOver ? ' (over)' : ''}.`,
    damage && `${damage} Do not stop a server until zktune fsck finds its data intact.`,
    risk && `${riskText(risk)} ${precautionOf(risk) ?? HARD_LIMITS[risk.kind].trigger}`,
    source && loadSourceText(source),
  ]
    .filter((sentences) => sentences !== undefined)
    .join(' ')
}

export function troubleSection({ trouble, running }: Recommendation): Document {
  const title = 'Problems to fix first'
  if (running !== null) return section(title, incidentBlocks(running.incidents ?? []))
  if (trouble.length === 0) return null
  return section(title, warnings(trouble.map(troubleText)))
}

/** The first step of a rollout; null: nothing known makes a restart dangerous. */
export function beforeRestart({ trouble, lint = [] }: Pick<Recommendation, 'trouble' | 'lint'>): string | null {
  const titles = trouble.filter(isAcute).map(troubleText)
  const errors = lint.filter((each) => isDanger(each) && each.state !== 'fixed').map(({ message }) => message)
  const sentences = [
    ...(titles.length === 0 ? [] : ['Solve this before you restart a server, or the restart can cause an outage.']),
    ...titles,
    ...(errors.length === 0 ? [] : [`Before a restart, read what zktune lint says about: ${errors.join('; ')}.`]),
  ]
  return sentences.length === 0 ? null : sentences.join(' ')
}
