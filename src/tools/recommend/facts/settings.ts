/** The values of settings and JVM options, in the user's files and in trials. */
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { cpuLimitOf } from '../../../config/deployment/cpu-limit.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import { optionName, type JvmOptions } from '../../../config/deployment/jvm-options.ts'
import { CORES_KEY } from '../../../config/deployment/limit-edits.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import { isJvmKey } from '../../../plan/model/jvm-options.ts'
import type { JvmKey } from '../../../plan/model/planned-jvm.ts'
import { releaseIn, type RecommendFacts } from './recommend-facts.ts'
import { settingsOf, type WrittenSettings } from '../../../plan/model/plan-settings.ts'

/** Values by key. In a trial, an empty text removes a setting. */
export type SettingValues = Readonly<Record<string, string>>

export const GC_THREADS = '-XX:ParallelGCThreads'

export function valuesAfter(changes: readonly Pick<ValueChange, 'key' | 'to'>[]): SettingValues {
  return Object.fromEntries(changes.map(({ key, to }) => [key, to ?? '']))
}

export function settingsText(settings: SettingValues | null): string {
  return Object.entries(settings ?? {})
    .map((entry) => entry.join('='))
    .sort()
    .join(' ')
}

/** @returns the value in the user's files, or in the plan if there are none; null: not set */
export function ownValueOf(
  key: string,
  facts: Pick<RecommendFacts, 'server' | 'zookeeperVersion'>,
  plan: WrittenSettings,
): string | null {
  const { server } = facts
  if (isJvmKey(key)) return jvmValueOf(server?.jvm ?? null, key)
  if (server === null) return settingsOf(plan).written(key)
  if (key === CORES_KEY) return cpuLimitOf(server)?.cores.toString() ?? null
  return findKnob(key) === null ? null : new ServerView(server, releaseIn(facts)).written(key)
}

/** @returns null if the option is not set, or unknown */
export function jvmValueOf(jvm: JvmOptions | null, key: JvmKey): string | null {
  const { heap, collector, options = [] } = jvm ?? {}
  switch (key) {
    case 'jvm.heapMiB':
      return heap?.kind === 'known' ? String(heap.bytes / 2 ** 20) : null
    case 'jvm.collector':
      return collector?.kind === 'known' ? collector.name : null
    case 'jvm.gcThreads':
      return (
        options.findLast(({ shown }) => optionName(shown) === GC_THREADS)?.shown.slice(GC_THREADS.length + 1) ?? null
      )
  }
}
