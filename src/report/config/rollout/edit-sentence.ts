import { instructionText } from '../../../config/catalogue/instruction.ts'
import { editOf } from '../../../config/catalogue/rollout.ts'
import { partOf } from '../../../config/deployment/change-keys.ts'
import { changeText } from '../../../tools/sizing/size-text.ts'
import { capitalised } from '../../document/text.ts'

/** One change as an instruction, without a full stop. */
export function editSentence(key: string, to: string | null): string {
  const part = partOf(key)
  if (part === null) return instructionText(editOf(key, to))
  return capitalised(`${part.part === 'volume' ? 'add ' : ''}${changeText({ key, from: null, to })}`)
}
