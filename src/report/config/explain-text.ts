/** Settings for people: one setting, a file, or the differences between two files. */
import { commandLine } from '../../base/text/command-line.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import type { Consequence, EffectiveValue, ValueOrigin } from '../../config/explain/effective.ts'
import type { KnobExplanation } from '../../config/explain/explain.ts'
import type { ValueDifference } from '../../config/explain/value-diff.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'
import { wrapped } from '../../base/text/wrap.ts'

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
/** Maximum width of a column; longer cells push the rest of the line to the right. */
const WIDEST = 44

export function knobText(explanation: KnobExplanation, style: Style): string {
  const { key, knob, text } = explanation
  const facts: string[] = [knob.group, knob.type]
  if (knob.unit !== undefined) facts.push(`in ${knob.unit}`)
  if (text !== null) facts.push(`since ${text.since}`)
  const lines = [`${strong(key, style)}  (${facts.join(', ')})`]
  for (const [label, content] of knobRecords(explanation)) {
    const [first = '', ...rest] = wrapped(content, Math.min(style.columns, 100) - LABEL_WIDTH - 2)
    lines.push(
      `  ${(SHOWN_LABELS[label] ?? label).padEnd(LABEL_WIDTH)}${first}`,
      ...rest.map((line) => ' '.repeat(LABEL_WIDTH + 2) + line),
    )
  }
  return `${lines.join('\n')}\n`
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
export function effectiveText(
  file: string,
  values: readonly EffectiveValue[],
  consequences: readonly Consequence[],
  style: Style,
): string {
  const shown = values.filter(({ origin }) => origin.kind !== 'default')
  const lines = [strong(file, style)]
  lines.push(
    ...columns(
      shown.map(({ key, value, knob, origin }) => [key, shownValue(value, knob.unit), originText(origin)]),
      style,
    ),
  )
  lines.push('', strong('Consequences', style))
  lines.push(
    ...columns(
      consequences.map(({ name, value, from }) => [name, value, from]),
      style,
    ),
  )
  const left = values.length - shown.length
  const more = `${left} other settings have their defaults; --all shows them. zktune explain KEY describes a setting.`
  lines.push('', ...wrapped(more, Math.min(style.columns, 100)))
  return `${lines.join('\n')}\n`
}

export function valueDiffText(
  names: readonly [string, string],
  differences: readonly ValueDifference[],
  style: Style,
): string {
  if (differences.length === 0) return `${differenceCountText(0)}\n`
  const lines: string[] = []
  const columns = Math.min(style.columns, 100)
  let group: string | null = null
  for (const { key, group: own, unit, values, effect } of differences) {
    if (own !== group) {
      if (group !== null) lines.push('')
      lines.push(strong(own, style))
      group = own
    }
    lines.push(`  ${key}`)
    values.forEach(({ value, origin }, index) => {
      const line = `${names[index] ?? ''}: ${shownValue(value, unit)}  (${originText(origin)})`
      lines.push(...wrapped(line, style.columns - 6).map((part, at) => `${at === 0 ? '    ' : '      '}${part.trim()}`))
    })
    if (effect !== null) lines.push(...wrapped(effect, columns - 4).map((line) => `    ${line}`))
  }
  lines.push('', differenceCountText(differences.length), ...nextLines(names))
  return `${lines.join('\n')}\n`
}

/** compare needs two files: stdin has been read. */
function nextLines(names: readonly [string, string]): string[] {
  return names.includes('-') ? [] : [`Next: ${commandLine('zktune compare', names)}`]
}

export function differenceCountText(count: number): string {
  if (count === 0) return 'No effective setting differs.'
  return `${count} ${count === 1 ? 'difference' : 'differences'}.`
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

/** Three columns; the last one moves below the others when it does not fit. */
function columns(rows: readonly (readonly [string, string, string])[], style: Style): readonly string[] {
  const widths = [0, 1].map((column) => Math.max(0, ...rows.map((row) => Math.min(WIDEST, (row[column] ?? '').length))))
  const [first = 0, second = 0] = widths
  return rows.flatMap(([key, value, from]) => {
    const line = `  ${key.padEnd(first)}  ${value.padEnd(second)}`
    if (line.length + 2 + from.length <= style.columns) return [`${line}  ${from}`.trimEnd()]
    return [line.trimEnd(), ...wrapped(from, style.columns - 6).map((more) => `      ${more}`)]
  })
}
