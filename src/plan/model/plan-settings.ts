/** The one reader of the settings of a plan. It interprets values as a server does. */
import { findKnob, type SettingKey } from '../../config/catalogue/catalogue.ts'
import { javaDecodedInt, javaLong, javaSwitch, strictNumber } from '../../config/zoocfg/java-number.ts'

interface Line {
  readonly key: string
  readonly value: string
}

/** A plan, or any other list of settings. */
export interface WrittenSettings<Setting extends Line = Line> {
  readonly settings: readonly Setting[]
}

/** A literal key must be in the catalogue. A key that is known only at run time can be any string. */
type Checked<Key extends string> = Key & (string extends Key ? unknown : SettingKey)

interface SettingsReader<Setting extends Line> {
  /** The setting with its origin; undefined if it is not set. */
  readonly entry: <Key extends string>(key: Checked<Key>) => Setting | undefined
  /** Null if it is not set. */
  readonly written: <Key extends string>(key: Checked<Key>) => string | null
  /** The default replaces a missing or malformed number. Null if that default is not a fixed number. */
  readonly number: <Key extends string>(key: Checked<Key>) => number | null
  /** The default applies if it is not set. Any word other than `true` is false. */
  readonly isTrue: <Key extends string>(key: Checked<Key>) => boolean
}

export function settingsOf<Setting extends Line>({ settings }: WrittenSettings<Setting>): SettingsReader<Setting> {
  const entry = (key: string): Setting | undefined => settings.findLast((setting) => setting.key === key)
  const written = (key: string): string | null => entry(key)?.value.trim() ?? null
  return {
    entry,
    written,
    number: (key) => numberOf(key, written(key) ?? ''),
    isTrue: (key) => {
      const text = written(key)
      return (text === null ? findKnob(key)?.default : javaSwitch(text)) === true
    },
  }
}

function numberOf(key: string, text: string): number | null {
  const knob = findKnob(key)
  const number = knob?.onInvalid === 'refuse' ? strictNumber(key, text) : (javaDecodedInt(text) ?? javaLong(text))
  return number ?? (typeof knob?.default === 'number' ? knob.default : null)
}
