/**
 * Where a running Apache server has the value of a setting that can differ between two servers in one JVM. Source: the classes that the
 * paths name, in releases 3.5 to 3.10. `harness/ensemble/apache/java/ServerHost.java` follows the paths.
 */

/** @returns the value in the server for the text of a setting; null for a text that Apache would correct or read in another way */
type ValueOfText = (text: string) => string | null

export interface WarmJvmValue {
  /** Null: the host itself hands the value to each server. */
  readonly path: string | null
  readonly valueOf: ValueOfText
  /** Apache fills this static field only once, so the host sets it. */
  readonly isStatic?: true
}

const INT_MAX = 2 ** 31 - 1
export const DATABASE = 'server/getZKDatabase()'
export const COMMIT_PROCESSOR = 'peer/getActiveServer()/commitProcessor'

export function readAtStart(path: string, valueOf: ValueOfText): WarmJvmValue {
  return { path, valueOf }
}

export function inStaticField(path: string, valueOf: ValueOfText): WarmJvmValue {
  return { path, valueOf, isStatic: true }
}

export function passedByHost(valueOf: ValueOfText): WarmJvmValue {
  return { path: null, valueOf }
}

/** @param factor from the unit of the setting to that of the field */
export function wholeFrom(min: number, factor = 1): ValueOfText {
  return (text) => {
    const isInRange = /^(0|-?[1-9]\d*)$/.test(text) && Number(text) >= min && Number(text) <= INT_MAX
    return isInRange ? String(Number(text) * factor) : null
  }
}

export function translated(values: Readonly<Record<string, string>>): ValueOfText {
  return (text) => (Object.hasOwn(values, text) ? (values[text] ?? null) : null)
}

export function oneOf(...texts: readonly string[]): ValueOfText {
  return (text) => (texts.includes(text) ? text : null)
}

export const trueOrFalse = oneOf('true', 'false')
