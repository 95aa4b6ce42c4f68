/** The effect and the costs of one change of a setting, for its own two values. Null stands for the default. */
import { findKnob } from './catalogue.ts'
import { limitOf, type ChangeCost, type ValueMove, type CostRule } from './change-rule.ts'
import type { KnobRecord } from './knob-record.ts'
import type { FailureName } from './failures.ts'

const SWITCHES: ReadonlyMap<string, number> = new Map([
  ['true', 1],
  ['yes', 1],
  ['false', 0],
  ['no', 0],
])

/** Empty if no cost besides speed is known, and for a key that is no setting of ZooKeeper. */
export function costsOfChange(key: string, from: string | null, to: string | null): readonly ChangeCost[] {
  return costRulesOf(key, from, to).map(({ kind, text }) => ({ kind, text }))
}

/** @returns the sentence of the cost that this failure shows; null: the change has none */
export function costInFailure(
  failure: FailureName,
  key: string,
  from: string | null,
  to: string | null,
): string | null {
  return costRulesOf(key, from, to).find(({ appearsIn }) => appearsIn?.includes(failure))?.text ?? null
}

function costRulesOf(key: string, from: string | null, to: string | null): readonly CostRule[] {
  const knob = findKnob(key)
  if (knob?.costs === undefined) return []
  const move = moveOf(knob, from, to)
  return move.before === move.after ? [] : knob.costs.filter(({ when }) => when(move))
}

/** @returns a clause; null if the record has none, or the values have no order */
export function effectOfChange(key: string, from: string | null, to: string | null): string | null {
  const knob = findKnob(key)
  if (knob?.directions === undefined) return null
  const { higher, lower, isLimit, on } = knob.directions
  const amountOf = (text: string): number =>
    SWITCHES.get(String(on?.test(text) ?? text).toLowerCase()) ?? (isLimit ? limitOf(text) : Number(text))
  const { before, after } = moveOf(knob, from, to)
  // A computed default has no number here, but 0 is below it.
  if (knob.computedDefault !== undefined && before !== after && [before, after].includes('0'))
    return after === '0' ? lower : higher
  if (amountOf(after) > amountOf(before)) return higher
  return amountOf(after) < amountOf(before) ? lower : null
}

function moveOf(knob: KnobRecord, from: string | null, to: string | null): ValueMove {
  const byDefault = String(knob.default ?? '')
  // Apache uses the default in place of a malformed number, or does not start.
  const isMalformed = (text: string): boolean =>
    typeof knob.default === 'number' && (text === '' || Number.isNaN(Number(text)))
  const valueOf = (text: string | null): string => (text === null || isMalformed(text.trim()) ? byDefault : text.trim())
  return { before: valueOf(from), after: valueOf(to), byDefault }
}
