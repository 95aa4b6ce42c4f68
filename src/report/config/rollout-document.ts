import type { Rollout } from '../../config/catalogue/rollout.ts'
import { indented, paragraph, steps, type Document } from '../document/document.ts'

/** The reason and the numbered steps; nothing for a change that is safe in a rolling restart. */
export function rolloutDocument(rollout: Rollout | undefined, lead = 'Needs steps'): Document {
  return rollout?.kind === 'steps' ? [paragraph(`${lead}: ${rollout.why}`), numbered(rollout.steps)] : null
}

export function numbered(texts: readonly string[]): Document {
  return indented(2, steps(texts))
}

/** The fix with its steps as one paragraph. */
export function fixParagraph(mend: string, rollout: Rollout | undefined): string {
  if (rollout?.kind !== 'steps') return mend
  return `${mend} Needs steps: ${rollout.why} ${rollout.steps.map((step, index) => `(${index + 1}) ${step}`).join(' ')}`
}
