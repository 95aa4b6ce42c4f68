import type { Rollout } from '../../config/catalogue/rollout.ts'
import { undoText } from '../../config/catalogue/undo.ts'
import { group, indented, paragraph, steps, type Document } from '../document/document.ts'
import type { UndoLimit } from '../../config/catalogue/rollout-steps.ts'

/**
 * The reason, the numbered steps and the limit of the rollback; nothing for a change that is safe in a rolling restart.
 *
 * @param lead the words before the reason
 */
export function rolloutDocument(rollout: Rollout | undefined, lead = 'Caution'): Document {
  if (rollout === undefined || (rollout.kind === 'rolling' && rollout.undo === undefined)) return null
  return [
    rollout.kind === 'steps' ? [paragraph(`${lead}: ${rollout.why}`), numbered(rollout.steps)] : null,
    rollout.undo === undefined ? null : paragraph(rollbackText(rollout.undo)),
  ]
}

/** The settings of one plan have the same steps, so these appear once, after all reasons. */
export function rolloutsDocument(changes: readonly { readonly key: string; readonly rollout?: Rollout }[]): Document {
  const stepped = changes.flatMap(({ key, rollout }) => (rollout?.kind === 'steps' ? { key, ...rollout } : []))
  const lead = `${stepped.map(({ key }) => key).join(', ')} ${stepped.length === 1 ? 'needs' : 'need'} steps`
  const why = [...new Set(stepped.map((each) => each.why))].join(' ')
  return group(
    stepped[0] === undefined ? null : rolloutDocument({ kind: 'steps', why, steps: stepped[0].steps }, lead),
    changes.map(({ key, rollout }) =>
      rollout?.undo === undefined ? null : paragraph(`Rollback for ${key}: ${undoText(rollout.undo)}`),
    ),
  )
}

function rollbackText(undo: UndoLimit): string {
  return `Rollback: ${undoText(undo)}`
}

export function numbered(texts: readonly string[]): Document {
  return indented(2, steps(texts))
}

/** The fix with its steps as one paragraph. */
export function fixParagraph(mend: string, rollout: Rollout | undefined): string {
  const rollback = rollout?.undo === undefined ? [] : [rollbackText(rollout.undo)]
  if (rollout?.kind !== 'steps') return [mend, ...rollback].join(' ')
  const numberedSteps = rollout.steps.map((step, index) => `(${index + 1}) ${step}`)
  return [mend, `Caution: ${rollout.why}`, ...numberedSteps, ...rollback].join(' ')
}
