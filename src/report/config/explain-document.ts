/** Settings for people: one setting, a file, or the differences between two files. */
import { commandLine } from '../../base/text/command-line.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import type { Consequence, EffectiveValue, ValueOrigin } from '../../config/explain/effective.ts'
import type { KnobExplanation } from '../../config/explain/explain.ts'
import type { ValueDifference } from '../../config/explain/value-diff.ts'
import { counted } from '../../base/text/numbers.ts'
import {
  commandAfter,
  facts,
  group,
  indented,
  line,
  paragraph,
  table,
  titled,
  type Document,
  type Fact,
  type Table,
} from '../document/document.ts'
import { numbered, rolloutDocument } from './rollout-document.ts'
import { strong } from '../document/text.ts'

const LABEL_WIDTH = 9
/** Labels for people; those of `--plain` stay as they are, because programs read them. */
const SHOWN_LABELS: Readonly<Record<string, string>> = {
  What: 'Purpose',
  Words: 'Values',
  Trade: 'Effect',
  Instead: 'Use',
  'Bad text': 'Invalid',
  zktune: 'Engine',
}

export function knobDocument(explanation: KnobExplanation): Document {
  const { key, knob, text } = explanation
  const kinds = [
    knob.group,
    knob.type,
    ...(knob.unit === undefined ? [] : [`in ${knob.unit}`]),
    ...(text === null ? [] : [`since ${text.since}`]),
  ]
  const rows = knobRecords(explanation).map(([label, content]): Fact => [SHOWN_LABELS[label] ?? label, content])
  const { rollouts = [] } = explanation
  const change: Fact = ['Change', rollouts.length === 0 ? 'Safe in a rolling restart.' : 'Can need steps, see below.']
  return [
    titled([strong(key), `  (${kinds.join(', ')})`], indented(2, facts([...rows, change], LABEL_WIDTH))),
    rollouts.map(({ change: lead, why, steps }) => indented(2, paragraph(`${lead}: ${why}`), numbered(steps))),
  ]
}

/** The facts about a setting with their labels, without unknown ones. */
export function knobRecords({
  knob,
  text,
  onInvalid,
  defaultValue,
  where,
  engine,
}: KnobExplanation): readonly (readonly [string, string])[] {
  const rows: (readonly [label: string, text: string | null | undefined])[] = [
    ['What', text?.summary],
    ['Default', defaultValue],
    ['Words', knob.words?.map((word) => word || '(empty)').join(', ')],
    ['Range', rangeText(knob.min, knob.max)],
    ['Trade', text?.trade],
    ['Risk', text?.risk],
    ['Note', text?.note],
    ['Instead', text?.deprecatedBy],
    ['Set in', where],
    ['Bad text', onInvalid],
    ['zktune', engine],
    ['Source', text?.source],
  ]
  return rows.flatMap(([label, content]) =>
    content === null || content === undefined ? [] : [[label, content] as const],
  )
}

/** The settings of a file, derived settings, and their consequences. */
export function effectiveDocument(
  file: string,
  values: readonly EffectiveValue[],
  consequences: readonly Consequence[],
): Document {
  const shown = values.filter(({ origin }) => origin.kind !== 'default')
  const part = (title: string, rows: Table['rows']): Document =>
    group(line(strong(title)), indented(2, table(['setting', 'value', 'source'], rows, 'bare')))
  return [
    part(
      file,
      shown.map(({ key, value, knob, origin }) => [key, shownValue(value, knob.unit), originText(origin)]),
    ),
    part(
      'Consequences',
      consequences.map(({ name, value, from }) => [name, value, from]),
    ),
    paragraph(
      `${values.length - shown.length} other settings have their defaults; --all shows them. zktune explain KEY describes a setting.`,
    ),
  ]
}

export function diffDocument(names: readonly [string, string], differences: readonly ValueDifference[]): Document {
  const rowOf = ({ key, unit, values, effect }: ValueDifference): readonly string[] => [
    key,
    ...values.map(({ value, origin }) => `${shownValue(value, unit)}  (${originText(origin)})`),
    effect ?? '',
  ]
  const parts = [...new Set(differences.map((each) => each.group))].map((name) => {
    const rows = differences.filter((each) => each.group === name).map(rowOf)
    return titled(strong(name), indented(2, table(['setting', ...names, 'meaning'], rows, 'records')))
  })
  // compare needs two files: stdin has been read.
  const canCompare = differences.length > 0 && !names.includes('-')
  const next = canCompare ? commandAfter('Next:', commandLine('zktune compare', names)) : null
  const steps = differences.map(({ key, rollout }) => group(rolloutDocument(rollout, `${key} needs steps`)))
  return [parts, steps, group(line(differenceCountText(differences.length)), next)]
}

export function differenceCountText(count: number): string {
  if (count === 0) return 'No effective setting differs.'
  return `${counted(count, 'difference')}.`
}

export function originText(origin: ValueOrigin): string {
  switch (origin.kind) {
    case 'file':
      if (origin.variable === undefined) return `line ${origin.line}`
      return origin.variable === null
        ? (origin.writer ?? 'container image')
        : `${origin.variable} in line ${origin.line}`
    case 'jvm':
      return `-D${origin.property} in ${origin.file}:${origin.line}`
    case 'option':
      return `${origin.option} from ${origin.variable === null ? '' : `${origin.variable} in `}${origin.file}:${origin.line}`
    case 'unknown':
      return origin.why
    case 'default':
      return 'default'
    case 'derived':
      return origin.rule
    case 'replaced':
      return `line ${origin.line} has "${origin.written}", but ${origin.because}`
  }
}

const MINUTE_MS = 60_000

function shownValue(value: string | null, unit: string | null | undefined): string {
  if (value === null) return 'none'
  if (value === '') return '(empty)'
  const isPlain =
    unit === null ||
    unit === undefined ||
    ['port', 'java-class', 'csv', 'host', 'server-ids', 'user:base64'].includes(unit)
  if (isPlain) return value
  if (unit === 'ms' && Number(value) >= MINUTE_MS) return `${value} ms (${durationText(Number(value))})`
  return `${value} ${value === '1' ? unit.replace(/(?<=\w{3})s$/, '') : unit}`
}

function rangeText(min: number | undefined, max: number | undefined): string | null {
  if (min === undefined && max === undefined) return null
  if (max === undefined) return `${min} or more`
  return min === undefined ? `up to ${max}` : `${min} to ${max}`
}
