import { unreachable } from '../../base/kernel/assert.ts'
import { defaultNumber, defaultSwitch, findKnob } from '../catalogue/catalogue.ts'
import type { Findings, Setting } from './findings.ts'
import { javaInt, javaLong, javaSwitch, javaDouble } from './java-number.ts'
import type { Knob } from '../catalogue/knob.ts'
import { hintOf, numberMeant } from './hint.ts'

/** QuorumPeerConfig treats this value as "not set". */
export const UNSET = -1

interface NumberRule {
  /** Only if the catalogue has no fixed default, or if the reader must tell an absent line from the default. */
  readonly fallback?: number
  readonly min?: number
  readonly max?: number
}

/**
 * Reads typed values from a set of settings. As in Apache, an invalid value is an error for some keys (`refused…`), and the
 * default is used for others (`lenient…`). Unlike Apache, both add a finding.
 */
export class SettingReader {
  readonly #settings: ReadonlyMap<string, Setting>
  readonly #findings: Findings

  constructor(settings: ReadonlyMap<string, Setting>, findings: Findings) {
    this.#settings = settings
    this.#findings = findings
  }

  get(key: string): Setting | null {
    return this.#settings.get(key) ?? null
  }

  /** All settings whose key starts with `prefix`, such as `authProvider.1` and `authProvider.sasl`. */
  family(prefix: string): readonly Setting[] {
    return [...this.#settings.values()].filter(({ key }) => key.startsWith(prefix))
  }

  where(key: string): string | null {
    return this.get(key)?.where ?? null
  }

  /** A 32-bit integer; an invalid value is a problem. */
  refusedInt(key: string, rule: NumberRule, unit: string): number {
    const fallback = rule.fallback ?? engineDefault(key)
    const setting = this.get(key)
    if (setting === null) return fallback
    const value = javaInt(setting.value)
    if (value === null) {
      this.#refuse(setting, `must be a whole number${unitText(unit)}`, { fallback })
      return fallback
    }
    if (value < (rule.min ?? value) || value > (rule.max ?? value)) {
      this.#refuse(setting, `must be ${rangeText(rule)}`, { fallback })
      return fallback
    }
    return value
  }

  refusedSwitch(key: string, fallback = defaultSwitch(key)): boolean {
    const setting = this.get(key)
    if (setting === null) return fallback
    const value = javaSwitch(setting.value)
    if (value === null) this.#refuse(setting, 'must be true or false', { fallback: String(fallback) })
    return value ?? fallback
  }

  /** `Boolean.parseBoolean`: "true" in any case is true, every other word is false. */
  lenientSwitch(key: string, fallback = defaultSwitch(key)): boolean {
    const setting = this.get(key)
    if (setting === null) return fallback
    const value = javaSwitch(setting.value)
    if (value === null)
      this.invalid(
        setting,
        `must be true or false, got "${setting.value}"; false is used`,
        `Write ${key}=true or ${key}=false.`,
      )
    return value ?? false
  }

  /** A decimal number in a range; an invalid value is a problem. */
  refusedDecimal(key: string, rule: NumberRule): number {
    const fallback = rule.fallback ?? engineDefault(key)
    const setting = this.get(key)
    if (setting === null) return fallback
    const value = javaDouble(setting.value) ?? Number.NaN
    if (value >= (rule.min ?? value) && value <= (rule.max ?? value)) return value
    this.#refuse(setting, `must be a decimal number ${rangeText(rule)}`, { fallback })
    return fallback
  }

  /** Uses `fallback` if `parse` returns null, and `min` if the number is lower. */
  lenientNumber(key: string, rule: NumberRule, parse: (text: string) => number | null): number {
    const fallback = rule.fallback ?? engineDefault(key)
    const setting = this.get(key)
    if (setting === null) return fallback
    const value = parse(setting.value)
    if (value === null) {
      const what = `must be a whole number, got "${setting.value}"${hintOf(setting.value)}; the default of ${fallback} is used`
      this.invalid(setting, what, lineMeant(setting) ?? 'Write only the number, or delete the line.')
      return fallback
    }
    if (value < (rule.min ?? value)) {
      this.clamped(setting, `${rule.min}`)
      return rule.min ?? value
    }
    return value
  }

  /** An invalid value that does not stop the server. @param what follows the key */
  invalid({ key, where }: Setting, what: string, mend: string): void {
    this.#findings.remarks.push({ kind: 'bad-value', key, where, what: `${key} ${what}`, mend })
  }

  /** The built-in engine treats the setting differently from Apache. */
  differs(setting: Setting, what: string, mend: string): void {
    this.#findings.remarks.push({ kind: 'differs-from-apache', key: setting.key, where: setting.where, what, mend })
  }

  clamped(setting: Setting, minimum: string): void {
    this.#findings.remarks.push({
      kind: 'clamped',
      key: setting.key,
      where: setting.where,
      what: `${setting.key} is ${setting.value}, below the minimum; ${minimum} is used`,
      mend: `Write ${setting.key}=${minimum} or more.`,
    })
  }

  /** Only the exact word `off` has an effect; every other word means the default, `on`. */
  exactWord(key: string, words: { readonly off: string; readonly on: string }): boolean {
    const setting = this.get(key)
    if (setting === null || setting.value === words.on) return true
    if (setting.value === words.off) return false
    const what = `must be ${words.on} or ${words.off}, got "${setting.value}"; ${words.on} is used`
    this.invalid(setting, what, `Write ${key}=${words.on} or ${key}=${words.off}.`)
    return true
  }

  /** For a setting that the engine does not support: rejects the values that Apache rejects. */
  checkOnly(setting: Setting, knob: Knob): void {
    if (knob.onInvalid !== 'refuse') return
    const { value } = setting
    switch (knob.type) {
      case 'int':
      case 'duration-ms':
      case 'bytes': {
        const number = javaLong(value)
        const isPort = knob.unit === 'port'
        // Negative values disable this port.
        const min = knob.key === 'observerMasterPort' ? -Infinity : 0
        if (number === null || (isPort && (number < min || number > 65_535))) {
          this.#refuse(setting, isPort ? 'must be a port from 0 to 65535' : 'must be a whole number', {})
        }
        break
      }
      case 'float':
        if (value === '' || !Number.isFinite(Number(value))) this.#refuse(setting, 'must be a decimal number', {})
        break
      case 'bool':
        if (javaSwitch(value) === null) this.#refuse(setting, 'must be true or false', {})
        break
      case 'enum': {
        const words = knob.words ?? []
        if (!words.includes(value.toLowerCase())) this.#refuse(setting, `must be ${words.join(' or ')}`, {})
        break
      }
      case 'string':
      case 'path':
      case 'host-list':
      case 'server-line':
        break
      default:
        unreachable(knob.type, 'checkOnly')
    }
  }

  problem(setting: Setting, what: string, mend: string): void {
    this.#findings.problems.push({ code: 'BadConfigValue', where: setting.where, what, mend })
  }

  #refuse(setting: Setting, must: string, rule: { readonly fallback?: number | string }): void {
    const what = `${setting.key} ${must}, got "${setting.value}"${hintOf(setting.value)}`
    this.problem(setting, what, lineMeant(setting) ?? correction(setting, rule.fallback))
  }
}

export function engineDefault(key: string): number {
  const own = findKnob(key)?.engineDefault
  return typeof own === 'number' ? own : defaultNumber(key)
}

/** Usual values of settings that have no default. */
const REQUIRED: ReadonlyMap<string, string> = new Map([
  ['initLimit', '10'],
  ['syncLimit', '5'],
  ['clientPort', '2181'],
])

function correction({ key }: Setting, fallback: number | string | undefined): string {
  const usual = REQUIRED.get(key)
  if (usual !== undefined) return `Write ${key}=${usual}, or another whole number.`
  return fallback === undefined || fallback === UNSET
    ? 'Correct the value, or delete the line.'
    : `Correct the value, or delete the line to use the default (${fallback}).`
}

/** The corrected line, if the value is a number with a unit. */
function lineMeant({ key, value }: Setting): string | null {
  const number = numberMeant(value, findKnob(key)?.unit)
  return number === null ? null : `Write ${key}=${number}.`
}

function unitText(unit: string): string {
  return unit === '' ? '' : ` of ${unit}`
}

function rangeText({ min, max }: NumberRule): string {
  if (min === undefined) return `at most ${max}`
  return max === undefined ? `at least ${min}` : `between ${min} and ${max}`
}
