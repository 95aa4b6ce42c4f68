/** Splits the settings of a server into those that can differ between two servers in one JVM, and those that need another JVM. */
import { allKnobs, defaultText } from '../../../config/catalogue/catalogue.ts'
import { isKnownTo } from '../../../config/catalogue/known-since.ts'
import type { Release } from '../../../config/catalogue/release.ts'
import type { WarmJvmValue } from '../../../config/catalogue/warm-jvm.ts'
import type { ConfigLine } from '../server-config.ts'

interface ServerValue {
  readonly key: string
  readonly path: string
  readonly value: string
  readonly isStatic: boolean
}

export const RESTART_SETTINGS: ReadonlyMap<string, WarmJvmValue> = new Map(
  allKnobs().flatMap(({ key, warmJvm }) => (warmJvm === undefined ? [] : [[key, warmJvm] as const])),
)

export interface SplitSettings {
  /** The settings of the JVM, for all its servers. */
  readonly fixed: readonly ConfigLine[]
  /** The values that this server must have. */
  readonly values: readonly ServerValue[]
  /** Property and field, in turn, of the static settings that are not fixed. */
  readonly statics: readonly string[]
}

/** @param release of the server; null: unknown */
export function splitSettings(settings: readonly ConfigLine[], release: Release | null): SplitSettings {
  const texts = new Map(settings.map(({ key, value }) => [key, value.trim()]))
  // Apache derives the default of one from the other.
  const delayMs = RESTART_SETTINGS.get('flushDelay')?.valueOf(texts.get('flushDelay') ?? '') ?? null
  if (delayMs !== null && !texts.has('maxWriteQueuePollTime')) {
    texts.set('maxWriteQueuePollTime', defaultText('maxWriteQueuePollTime', 1, () => delayMs) ?? '')
  }
  const fixed: ConfigLine[] = []
  const values: ServerValue[] = []
  for (const [key, text] of texts) {
    const setting = RESTART_SETTINGS.get(key)
    const value = setting?.valueOf(text) ?? null
    if (setting === undefined || value === null) fixed.push({ key, value: text })
    else if (setting.path !== null && (release === null || isKnownTo(key, release))) {
      values.push({ key, path: setting.path, value, isStatic: setting.isStatic === true })
    }
  }
  const statics = [...RESTART_SETTINGS]
    .filter(([key, { isStatic }]) => isStatic === true && !fixed.some((each) => each.key === key))
    .flatMap(([key, { path }]) => (path === null ? [] : [`zookeeper.${key}`, path]))
  return { fixed: fixed.toSorted((one, other) => one.key.localeCompare(other.key)), values, statics }
}
