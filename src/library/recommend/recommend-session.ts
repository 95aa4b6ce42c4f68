import type { Production } from '../../config/production/production.ts'
import type { PlannedJvm } from '../../plan/model/planned-jvm.ts'
import type { AppliedFix } from '../../tools/recommend/facts/fixed-start.ts'
import type { Trouble } from '../../tools/recommend/facts/recommend-facts.ts'
import type { SettingValues } from '../../tools/recommend/facts/settings.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import type { RecommendFlags } from '../call/options.ts'
import type { TrialMethod } from '../../harness/trial/trial-method.ts'

/** Raise it when a search asks for other trials than before. */
export const JOURNAL_VERSION = 13

/** The first record of the journal: everything that is needed to resume the search. */
export interface Session {
  readonly schemaVersion: typeof JOURNAL_VERSION
  readonly zktune: string
  readonly seed: number
  /** With absolute paths, and without secrets. */
  readonly flags: RecommendFlags
  /** SHA-256 of the starting file; null without --config. */
  readonly configHash: string | null
  /** The same of the settings in `-D` options; absent in searches that do not apply them. */
  readonly optionsHash?: string
  /** The same of the first line of the trace; absent without --replay. */
  readonly traceHash?: string
  /** The figures of `--from` and of the flags that state values; absent without them. */
  readonly production?: Production
  /** From the same inputs; absent before version 5. */
  readonly trouble?: readonly Trouble[]
  /** The machine when the search began: the search space depends on it. */
  readonly host: RecommendTask['host']
  readonly began: SearchDecisions
}

/** Decisions of the release that began the search. A later release could decide differently, and earlier trials would not fit. */
export interface SearchDecisions {
  /** The automatic fixes of the starting file. The journal has no copy of that file, which can hold secrets. */
  readonly fixes: readonly AppliedFix[]
  readonly searchedKeys: readonly string[]
  readonly warmupMs: number
  /** Absent: the warm-up has a fixed duration. */
  readonly warmupLimitMs?: number
  /** The release that zktune has selected for the trials. Absent: the user has named a folder, or it is that of the system. */
  readonly cachedRelease?: string
  /** JVM options of the starting configuration; absent: the JVM chose them. */
  readonly jvm?: PlannedJvm
  /** Present if the trials start from the heap and the collector of the user's servers. Null: they have set no heap. */
  readonly heapBytes?: number | null
  /** The JVMs and the search ranges use the cores of the user's servers. Absent: they use those of the test machine. */
  readonly seesServerCores?: true
  readonly method: TrialMethod
  /** The trials send the writes of `--average-writes`. */
  readonly hasStatedLoad?: true
  /** Absent: the wide search. */
  readonly isGuided?: true
  /** See `TransferOptions`. */
  readonly onSharedCores: readonly SettingValues[]
  /** See `RecommendTask`. */
  readonly promising?: readonly SettingValues[]
  /** The repairs that all pairs have. */
  readonly repairs?: readonly { readonly name: string }[]
  /** Absent: the clients of its trials use any plain port of the file, also one on a loopback address. */
  readonly hasDemandedTls?: true
  /** The security targets get their price before the first trial. */
  readonly pricesTargets?: true
  /** Absent: the trials have the open requests of the workload. */
  readonly calibrates?: true
  /** The budget is an upper limit. */
  readonly keepsBudget: true
}
