/** How a changed setting reaches an ensemble that has data and connected clients. */
import { defaultNumber, findKnob } from './catalogue.ts'
import { deleted, instructionText, say, setting, type Instruction } from './instruction.ts'
import { RESOURCES } from './resource-procedures.ts'
import { ROLLING, type UndoLimit } from './rollout-steps.ts'
import type { RolloutPlan, SettingChange } from './rollout-steps.ts'
import type { KnobRecord } from './knob-record.ts'

/** A `RolloutPlan` in words. `rolling`: change the file and restart one server at a time. `steps`: that alone can do harm. */
export type Rollout =
  | {
      readonly kind: 'rolling'
      /** Absent: no limit of the way back is known. */
      readonly undo?: UndoLimit
    }
  | {
      readonly kind: 'steps'
      /** The harm of the change without the steps, in full sentences. */
      readonly why: string
      /** In order, each in full sentences. */
      readonly steps: readonly string[]
      /** Set if the steps stop all servers, in place of a rolling restart. */
      readonly stopsAll?: true
      /** Absent: no limit of the way back is known. */
      readonly undo?: UndoLimit
    }

/**
 * Classes one change. For the way back, swap `from` and `to`.
 *
 * @param key a key of zoo.cfg, or `jvm.heapMiB` and the like
 * @param from null: not set
 * @param other the values of the other settings before the change; null: not set or not known
 * @param edit the words for the change in the steps
 */
export function rolloutPlanOf(
  key: string,
  from: string | null,
  to: string | null,
  other: SettingChange['other'] = () => null,
  edit: Instruction = editOf(key, to),
): RolloutPlan {
  if (from === to) return ROLLING
  const knob = findKnob(key)
  const record: Pick<KnobRecord, 'rollout' | 'undo'> | null = RESOURCES.get(key) ?? knob
  // Apache ignores a key that it does not know.
  if (record === null) return ROLLING
  const fallback = String(knob?.default ?? '')
  const before = from ?? fallback
  const after = to ?? fallback
  // A switch without a line may be on or off, if its default depends on the release.
  const mayDiffer = knob?.type === 'bool' && knob.earlierDefault !== undefined
  if (before === after && !mayDiffer) return ROLLING
  const change = { key, from, to, before, after, edit, other, defaultOf: defaultNumber }
  const undo = record.undo?.(change) ?? null
  return { ...record.rollout(change), ...(undo === null ? {} : { undo }) }
}

/** The same in the words of a zoo.cfg. */
export function rolloutOf(
  key: string,
  from: string | null,
  to: string | null,
  other?: SettingChange['other'],
): Rollout {
  return wordedRollout(rolloutPlanOf(key, from, to, other))
}

export function wordedRollout(plan: RolloutPlan): Rollout {
  return plan.kind === 'rolling' ? plan : { ...plan, steps: plan.steps.map(instructionText) }
}

/** `Set key=value` or `Delete key`, without a secret. */
export function editOf(key: string, to: string | null): Instruction {
  if (to === null) return say`Delete ${deleted(key)}`
  const resource = RESOURCES.get(key)
  if (resource !== undefined) return resource.edit(to)
  if (findKnob(key)?.isSecret === true) return say`Set ${setting(key)} to the new value`
  return say`Set ${setting(key, to.replaceAll('\\', '\\\\'))}`
}
