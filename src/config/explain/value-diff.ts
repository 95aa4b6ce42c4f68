import { consequencesOf, effectiveValues } from './effective.ts'
import type { EffectiveValue, ValueOrigin } from './effective.ts'
import { KNOB_TEXTS } from '../catalogue/knob-texts.ts'
import type { ServerView } from '../deployment/server-view.ts'
import { shownValue } from '../zoocfg/secrets.ts'

export interface DifferingValue {
  readonly value: string | null
  readonly origin: ValueOrigin
}

/** A setting with different effective values, or a consequence that differs. */
export interface ValueDifference {
  readonly key: string
  /** The knob's group, or `consequence`. */
  readonly group: string
  readonly unit: string | null
  readonly values: readonly [DifferingValue, DifferingValue]
  /** The effect of the setting; null if there is no text. */
  readonly effect: string | null
}

/** Compares effective values, so formatting, order, comments and explicit defaults make no difference. Secrets are hidden. */
export function valueDifferences(one: ServerView, other: ServerView): readonly ValueDifference[] {
  const differences: ValueDifference[] = []
  const theirs = new Map(effectiveValues(other).map((value) => [value.key, value]))
  const own = effectiveValues(one)
  for (const value of own) {
    const counterpart = theirs.get(value.key) ?? null
    theirs.delete(value.key)
    if ((counterpart?.value ?? null) !== value.value) differences.push(differenceOf(value, value, counterpart))
  }
  // Numbered keys that only the other configuration has
  for (const value of theirs.values()) differences.push(differenceOf(value, null, value))
  const consequences = new Map(consequencesOf(other).map((each) => [each.name, each]))
  for (const { name, value, from } of consequencesOf(one)) {
    const counterpart = consequences.get(name)
    if (counterpart === undefined || counterpart.value === value) continue
    differences.push({
      key: name,
      group: 'consequence',
      unit: null,
      values: [
        { value, origin: { kind: 'derived', rule: from } },
        { value: counterpart.value, origin: { kind: 'derived', rule: counterpart.from } },
      ],
      effect: null,
    })
  }
  return inGroups(differences)
}

function differenceOf(
  { key, knob }: EffectiveValue,
  one: EffectiveValue | null,
  other: EffectiveValue | null,
): ValueDifference {
  const absent: DifferingValue = { value: null, origin: { kind: 'default' } }
  return {
    key,
    group: knob.group,
    unit: knob.unit ?? null,
    values: [one ?? absent, other ?? absent].map(({ value, origin }) => ({
      value: value === null ? null : shownValue(key, value),
      origin,
    })) as [DifferingValue, DifferingValue],
    effect: KNOB_TEXTS[knob.key]?.trade ?? KNOB_TEXTS[knob.key]?.summary ?? null,
  }
}

/** Sorted by group, in the order in which the groups first occur. */
function inGroups(differences: readonly ValueDifference[]): readonly ValueDifference[] {
  const groups = [...new Set(differences.map(({ group }) => group))]
  return groups.flatMap((group) => differences.filter((each) => each.group === group))
}
