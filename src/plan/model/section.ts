import { gather, type Problem } from '../../base/kernel/problems.ts'
import type { Setting } from '../../config/zoocfg/findings.ts'

/** The lines of one section of a profile, by key. */
export type Section = ReadonlyMap<string, Setting>

/** @throws ZktuneError BadConfigValue */
export type Parse<Value> = (setting: Setting) => Value

/** The reader returns null if the key is not set or has an invalid value; the latter is a problem. */
export function sectionReader(section: Section, problems: Problem[]) {
  return <Value>(key: string, parse: Parse<Value>): Value | null => {
    const setting = section.get(key)
    return setting === undefined ? null : gather(problems, () => parse(setting))
  }
}
