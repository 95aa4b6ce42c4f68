import type { Rollout } from '../../config/catalogue/rollout.ts'
import { undoText } from '../../config/catalogue/undo.ts'
import { group, indented, paragraph, steps, type Document } from '../document/document.ts'
import type { UndoLimit } from '../../config/catalogue/rollout-steps.ts'

/**
 * The reason, the numbered steps and the limit of the way back; nothing for a change that is safe in a rolling restart.
 *
 * @param lead the words before the reason
 */
export function rolloutDocument(rollout: Rollout | undefined, lead = 'Needs steps'): Document {
  if (rollout === undefined || (rollout.kind === 'rolling' && rollout.undo === undefined)) return null
  return [
    rollout.kind === 'steps' ? [paragraph(`${lead}: ${rollout.why}`), numbered(rollout.steps)] : null,
    rollout.undo === undefined ? null : paragraph(wayBackText(rollout.undo)),
  ]
}

/** Settings with the same steps, such as the lines of a server list, get them once. */
export function rolloutsDocument(changes: readonly { readonly key: string; readonly rollout?: Rollout }[]): Document {
  const texts = changes.map(({ rollout }) => JSON.stringify(rollout ?? null))
  return changes.map(({ rollout }, index) => {
    if (texts.indexOf(texts[index] ?? '') < index) return null
    const keys = changes.filter((_, other) => texts[other] === texts[index]).map(({ key }) => key)
    return group(rolloutDocument(rollout, `${keys.join(', ')} ${keys.length === 1 ? 'needs' : 'need'} steps`))
  })
}

function wayBackText(undo: UndoLimit): string {
  return `Way back: ${undoText(undo)}`
}

export function numbered(texts: readonly string[]): Document {
  return indented(2, steps(texts))
}

/** The fix with its steps as one paragraph. */
export function fixParagraph(mend: string, rollout: Rollout | undefined): string {
  const wayBack = rollout?.undo === undefined ? [] : [wayBackText(rollout.undo)]
  if (rollout?.kind !== 'steps') return [mend, ...wayBack].join(' ')
  const numberedSteps = rollout.steps.map((step, index) => `(${index + 1}) ${step}`)
  return [mend, `Needs steps: ${rollout.why}`, ...numberedSteps, ...wayBack].join(' ')
}
