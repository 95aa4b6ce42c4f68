import type { Production } from '../../config/production/production.ts'
import type { PlannedJvm } from '../../plan/model/planned-jvm.ts'
import type { Trouble } from '../../tools/doctor/trouble.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import type { RecommendFlags } from '../call/options.ts'

/** Raise it when a search asks for other trials than before, or runs them differently. `upgrade-journal` then sets the saved ones aside. */
export const JOURNAL_VERSION = 17

/** The first record of the journal: everything that is needed to resume the search. */
export interface Session {
  readonly schemaVersion: typeof JOURNAL_VERSION
  readonly zktune: string
  readonly seed: number
  /** With absolute paths, and without secrets. */
  readonly flags: RecommendFlags
  /** SHA-256 of the starting file; null without --config. */
  readonly configHash: string | null
  /** The same of the settings in `-D` options. */
  readonly optionsHash: string
  /** The same of the first line of the trace; absent without --replay. */
  readonly traceHash?: string
  /** The figures of `--from` and of the flags that state values; absent without them. */
  readonly production?: Production
  /** From the same inputs. */
  readonly trouble?: readonly Trouble[]
  /** The machine when the search began: the search space depends on it. */
  readonly host: RecommendTask['host']
  readonly began: SearchDecisions
}

/** The decisions that follow from the installed releases and the user's JVM options, which can change before `--resume`. */
export interface SearchDecisions {
  /** The release that zktune has selected for the trials. Absent: the user has named a folder, or hosts have their own. */
  readonly cachedRelease?: string
  /** JVM options of the starting configuration. */
  readonly jvm?: PlannedJvm
  /** The heap of the trials. Null: the user's servers have set no heap. */
  readonly heapBytes?: number | null
}
