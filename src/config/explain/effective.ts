/** The effective value of each setting in Apache ZooKeeper, and where it comes from. */
import { shownValue } from '../zoocfg/secrets.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { allKnobs, findKnob } from '../catalogue/catalogue.ts'
import { javaDecodedInt, javaInt, javaLong } from '../zoocfg/java-number.ts'
import type { Knob } from '../catalogue/knob.ts'
import { outstandingLimitPerServer } from '../zoocfg/settings/limit-settings.ts'
import type { ServerView } from '../deployment/server-view.ts'

export type ValueOrigin =
  | {
      readonly kind: 'file'
      readonly file: string
      readonly line: number
      /** For a generated file: the variable that sets the value; null for a default of the program that writes the file. */
      readonly variable?: string | null
      /** That program, unless it is the container image. */
      readonly writer?: string
    }
  /** A JVM property. */
  | { readonly kind: 'jvm'; readonly file: string; readonly line: number; readonly property: string }
  | { readonly kind: 'default' }
  /** Derived from other settings by `rule`, such as `2 ticks`. */
  | { readonly kind: 'derived'; readonly rule: string }
  /** Apache does not use the value in the file (`written`); `because` follows the word "but". */
  | {
      readonly kind: 'replaced'
      readonly file: string
      readonly line: number
      readonly written: string
      readonly because: string
    }

export interface EffectiveValue {
  readonly key: string
  readonly knob: Knob
  /** As in zoo.cfg, in the unit of the knob; null if there is none. */
  readonly value: string | null
  readonly origin: ValueOrigin
}

/** A property of the server or ensemble that follows from several settings. */
export interface Consequence {
  readonly name: string
  readonly value: string
  /** How the value is calculated. */
  readonly from: string
}

const MINIMUMS: ReadonlyMap<string, number> = new Map([
  ['snapCount', 2],
  ['autopurge.snapRetainCount', 3],
  ['commitLogCount', 500],
  ['quorum.cnxn.threads.size', 20],
])

const NUMBERS: readonly Knob['type'][] = ['int', 'duration-ms', 'bytes']

/** All server settings in the order of the catalogue, then numbered keys such as `server.1` in the order of the file. */
export function effectiveValues(server: ServerView): readonly EffectiveValue[] {
  const values: EffectiveValue[] = []
  for (const knob of allKnobs()) {
    const isOnlyJvmProperty = knob.inZooCfg === false && server.jvmSetting(knob.key) === null
    if (isOnlyJvmProperty || knob.group === 'client-side' || isNumbered(knob.key)) continue
    values.push(effectiveValue(knob, server))
  }
  const members = server.memberLines.filter(({ key }) => {
    const knob = findKnob(key)
    return knob !== null && isNumbered(knob.key)
  })
  const lastByKey = new Map(members.map((line) => [line.key, line]))
  for (const [key, { value, entry, variable }] of lastByKey) {
    const knob = findKnob(key)
    const file = server.memberFile ?? server.files.file
    const place = { file, line: entry.line, ...madeBy(server, variable) }
    if (knob !== null) values.push({ key, knob, value, origin: { kind: 'file', ...place } })
  }
  return values
}

/** Session timeouts, failure detection and limits that follow from the effective values. */
export function consequencesOf(server: ServerView): readonly Consequence[] {
  const tick = server.tickTimeMs
  const consequences: Consequence[] = []
  const min = boundMs(server, 'minSessionTimeout', 2)
  const max = boundMs(server, 'maxSessionTimeout', 20)
  consequences.push(
    {
      name: 'session timeout',
      value: `${durationText(min.ms)} to ${durationText(max.ms)}`,
      from: `${min.from}, ${max.from}`,
    },
    {
      name: 'delay of session expiry',
      value: `up to ${durationText(tick)}`,
      from: 'sessions expire at multiples of tickTime',
    },
  )
  if (!server.isDistributed) return consequences
  const sync = javaInt(server.written('syncLimit') ?? '')
  const init = javaInt(server.written('initLimit') ?? '')
  if (sync !== null) {
    consequences.push({
      name: 'detection of a failed leader',
      value: `after ${durationText(sync * tick)}`,
      from: `syncLimit ${sync} x tickTime ${durationText(tick)}`,
    })
  }
  if (init !== null) {
    consequences.push({
      name: 'time to synchronize with a new leader',
      value: `up to ${durationText(init * tick)}`,
      from: `initLimit ${init} x tickTime ${durationText(tick)}`,
    })
  }
  const voters = server.voters.length
  const limit = Math.max(0, server.number('globalOutstandingLimit') ?? 0)
  consequences.push({
    name: 'requests in progress per voter',
    value: String(outstandingLimitPerServer(limit, voters, false)),
    from: voters > 2 ? `globalOutstandingLimit ${limit} / (${voters} voters - 1)` : `globalOutstandingLimit ${limit}`,
  })
  if (server.members.groups.size === 0) {
    const quorum = Math.floor(voters / 2) + 1
    consequences.push({
      name: 'failed voters that the ensemble survives',
      value: String(voters - quorum),
      from: `${quorum} of ${voters} voters are a quorum`,
    })
  }
  return consequences
}

function effectiveValue(knob: Knob, server: ServerView): EffectiveValue {
  const { key } = knob
  const line = server.line(key)
  const given = server.jvmSetting(key)
  if (given !== null) {
    const { file, line: number, property, value } = given
    return { key, knob, value, origin: { kind: 'jvm', file, line: number, property } }
  }
  if (line === null) return { key, knob, ...unwritten(knob, server) }
  const { variable } = line
  const place = { file: server.files.file, line: line.entry.line, ...madeBy(server, variable) }
  const replaced = (value: string | null, because: string): EffectiveValue => {
    return { key, knob, value, origin: { kind: 'replaced', ...place, written: shownValue(key, line.value), because } }
  }
  if (NUMBERS.includes(knob.type)) {
    const number = javaDecodedInt(line.value) ?? javaLong(line.value)
    if (number === null && knob.onInvalid === 'refuse') return replaced(null, 'Apache refuses to start with it')
    if (number === null) return replaced(defaultText(knob, server), 'it is not a whole number')
    const minimum = MINIMUMS.get(key)
    if (minimum !== undefined && number < minimum) return replaced(String(minimum), `the minimum is ${minimum}`)
    if (number === -1 && /^m(in|ax)SessionTimeout$/.test(key)) return { key, knob, ...unwritten(knob, server) }
    return { key, knob, value: String(number), origin: { kind: 'file', ...place } }
  }
  if (knob.type === 'bool') {
    const word = line.value.toLowerCase()
    if (word !== 'true' && word !== 'false' && knob.onInvalid === 'refuse')
      return replaced(null, 'Apache refuses to start with it')
    return word === 'true' || word === 'false'
      ? { key, knob, value: word, origin: { kind: 'file', ...place } }
      : replaced('false', 'every value except true means false')
  }
  if (knob.type === 'enum' && knob.words !== undefined && !knob.words.includes(line.value)) {
    const folded = line.value.toLowerCase()
    if (knob.onInvalid === 'refuse' && knob.words.includes(folded))
      return { key, knob, value: folded, origin: { kind: 'file', ...place } }
    return replaced(
      defaultText(knob, server),
      `the valid values are ${knob.words.map((word) => `"${word}"`).join(', ')}`,
    )
  }
  return { key, knob, value: line.value, origin: { kind: 'file', ...place } }
}

function madeBy(
  { files }: ServerView,
  variable: string | null | undefined,
): { variable?: string | null; writer?: string } {
  const writer = files.made?.writer ?? null
  if (variable === undefined) return {}
  return writer === null || writer === 'container image' ? { variable } : { variable, writer }
}

function unwritten(knob: Knob, server: ServerView): Pick<EffectiveValue, 'value' | 'origin'> {
  const derived = derivedDefault(knob.key, server)
  return derived === null
    ? { value: defaultText(knob, server), origin: { kind: 'default' } }
    : { value: derived.value, origin: { kind: 'derived', rule: derived.rule } }
}

function derivedDefault(key: string, server: ServerView): { readonly value: string; readonly rule: string } | null {
  switch (key) {
    case 'minSessionTimeout':
      return { value: String(2 * server.tickTimeMs), rule: '2 ticks' }
    case 'maxSessionTimeout':
      return { value: String(20 * server.tickTimeMs), rule: '20 ticks' }
    case 'dataLogDir':
      return { value: server.written('dataDir') ?? '', rule: 'same as dataDir' }
    case 'maxWriteQueuePollTime':
      return { value: String(Math.floor((server.number('flushDelay') ?? 0) / 3)), rule: 'flushDelay / 3' }
    default:
      return null
  }
}

function defaultText(knob: Knob, server: ServerView): string | null {
  const fallback = server.defaultOf(knob.key)
  return fallback === undefined ? null : String(fallback)
}

function boundMs(server: ServerView, key: string, ticks: number): { readonly ms: number; readonly from: string } {
  const written = javaInt(server.written(key) ?? '')
  if (written !== null && written !== -1) return { ms: written, from: `${key} ${durationText(written)}` }
  return { ms: ticks * server.tickTimeMs, from: `${ticks} x tickTime` }
}

function isNumbered(key: string): boolean {
  return key.endsWith('.N')
}
