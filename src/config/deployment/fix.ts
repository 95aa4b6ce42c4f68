/** The advice of `lint`, `doctor` and `recommend`: what to change, and in which steps. */
import { changesIn, setting, type Change, type Instruction } from '../catalogue/instruction.ts'
import type { RolloutPlan } from '../catalogue/rollout-steps.ts'

/** `inUserFormat` finds the place of each setting, and `wordedFix` makes the texts. */
export interface Fix {
  /** The settings that the instruction writes or deletes, those of its alternatives included. */
  readonly changes: readonly Change[]
  /** Full sentences. */
  readonly instruction: Instruction
  /** The setting that is wrong; null: no single one. */
  readonly subject: Change | null
  /** How the change reaches servers that have data and clients. Its `undo` says until when the rollback is open. */
  readonly rollout: RolloutPlan
}

export interface ValueChange {
  /** A key of the catalogue, or `jvm.heapMiB` and the like. */
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  /** Null: the setting is deleted. */
  readonly to: string | null
}

/** @param key the setting that is wrong */
export function fixOf(instruction: Instruction, rollout: RolloutPlan, key: string | null = null): Fix {
  const subject = key === null ? null : setting(key)
  return { changes: changesIn(instruction), instruction, subject, rollout }
}
