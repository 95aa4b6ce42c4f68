/** The steps of the changes that one setting can have, without the values of a file. */
import type { Knob } from '../../config/catalogue/knob.ts'
import type { UndoLimit } from '../../config/catalogue/rollout-steps.ts'
import { rolloutOf } from '../rollout/setting-rollout.ts'

export interface TypicalRollout {
  /** `To true`, `To a lower value` */
  readonly change: string
  readonly why: string
  readonly steps: readonly string[]
  /** Absent: the old value undoes the change at any time. */
  readonly undo?: UndoLimit
}

type Change = readonly [change: string, from: string | null, to: string | null]

/** Two numbers that no text contains, less than a factor of 2 apart. */
const LOW = '70001'
const HIGH = '90001'

/** @returns empty if every change is safe in a rolling restart */
export function typicalRollouts(knob: Knob): readonly TypicalRollout[] {
  const named = (text: string): string => text.replaceAll(LOW, 'N').replaceAll(HIGH, 'N')
  const found = changesOf(knob).flatMap(([change, from, to]) => {
    const rollout = rolloutOf(knob.key, from, to)
    if (rollout.kind === 'rolling') return []
    const { why, steps, undo } = rollout
    return [{ change, why: named(why), steps: steps.map(named), ...(undo === undefined ? {} : { undo }) }]
  })
  const procedureOf = ({ why, steps, undo }: TypicalRollout): string => JSON.stringify([why, steps, undo])
  const distinct = found.filter(
    (each, index) => found.findIndex((other) => procedureOf(other) === procedureOf(each)) === index,
  )
  const [only] = distinct
  return only !== undefined && distinct.length === 1 && found.length > 1
    ? [{ ...only, change: 'To another value' }]
    : distinct
}

function changesOf({ key, type, words, unit, default: fallback }: Knob): readonly Change[] {
  const values = words ?? (type === 'bool' ? ['true', 'false'] : null)
  if (values !== null)
    return values.map((to) => [`To ${to || '(empty)'}`, values.find((other) => other !== to) ?? null, to])
  if (['int', 'bytes', 'duration-ms'].includes(type) && unit !== 'port') {
    const fromOff: readonly Change[] =
      typeof fallback === 'number' && fallback <= 0 ? [[`From ${fallback}`, null, HIGH]] : []
    return [['To a lower value', HIGH, LOW], ['To a higher value', LOW, HIGH], ...fromOff]
  }
  const change: Change = ['To another value', 'OLD', 'NEW']
  return key === 'dataDir' || fallback !== undefined ? [change] : [change, ['If it was not set', null, 'NEW']]
}
