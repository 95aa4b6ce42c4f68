import { findKnob } from '../../../config/catalogue/catalogue.ts'
import type { SearchFacts } from '../../../config/catalogue/search-knob.ts'
import { isJvmKey } from '../../../plan/model/jvm-options.ts'
import type { JvmKey } from '../../../plan/model/planned-jvm.ts'

type Effects = Pick<SearchFacts, 'relieves' | 'unlimited'>

const OF_JVM: Readonly<Record<JvmKey, Effects>> = {
  'jvm.collector': { relieves: ['gc', 'cpu'] },
  'jvm.heapMiB': { relieves: ['gc'] },
  'jvm.gcThreads': { relieves: ['gc', 'cpu'] },
}

/** The effects of a setting or a JVM option; empty for other keys. */
export function searchFactsOf(key: string): Effects {
  return isJvmKey(key) ? OF_JVM[key] : (findKnob(key)?.search ?? {})
}
