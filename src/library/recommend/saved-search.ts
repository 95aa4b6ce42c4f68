/**
 * Reads the journal of a search to resume. Only this file knows the versions of the journal: where a journal does not record a decision,
 * it supplies the decision of the release that wrote it.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { RealDisk } from '../../base/io/real-disk.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { deployedSettings, type DeployedSettings, type StartingServer } from '../../plan/steps/deployed-settings.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { adviceOfJoint } from '../../report/recommend/published/released-rows.ts'
import type { JointTrials } from '../../report/recommend/published/released-shapes.ts'
import { restoredTrials } from '../../report/recommend/published/restore.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { budgetText, parseBudget } from '../../tools/recommend/facts/budget.ts'
import type { FixedStart } from '../../tools/recommend/facts/fixed-start.ts'
import type { SpaceOptions } from '../../tools/recommend/space/search-space.ts'
import type { Measured } from '../../tools/recommend/trials/final-measurements.ts'
import { Journal, JOURNAL_FILE } from '../../tools/recommend/trials/journal.ts'
import {
  isCutByBudget,
  readRecord,
  recordJson,
  recordsIn,
  type LoggedTrial,
} from '../../tools/recommend/trials/trial-log.ts'
import { byTodaysRules } from './earlier-rows.ts'
import { checkEntries } from './journal-shapes.ts'
import { JOURNAL_VERSION, type SearchDecisions, type Session } from './recommend-session.ts'
import { readRecommendation } from './saved-recommendation.ts'
import { withoutTimeLimits, type TrialMethod } from '../../harness/trial/trial-method.ts'

/** Version 1 has no `began`, and the first journals of version 2 have no `keepsBudget`. */
interface StoredSession extends Omit<Session, 'schemaVersion' | 'began'> {
  readonly schemaVersion: number
  /** The version with which the search began, if that was an earlier one. */
  readonly firstVersion?: number
  readonly began?: Partial<SearchDecisions> & {
    /** The starting file with the automatic fixes, in the first journals of version 2. */
    readonly startText?: string | null
    /** Before version 13, these stand for the method. `keepsServers` is `keepsJvms` in version 2. */
    readonly keepsServers?: true
    readonly keepsJvms?: true
    readonly keepsEnsembles?: true
  }
}

export interface SavedSearch extends Pick<
  Session,
  'seed' | 'flags' | 'configHash' | 'optionsHash' | 'production' | 'trouble' | 'host'
> {
  readonly traceHash: string | null
  /** Null: the starting file must be fixed again, with `fixedRules`. */
  readonly fixedStart: FixedStart | null
  /** The fixes that this must give; null: unknown. */
  readonly fixes: FixedStart['fixes'] | null
  readonly fixedRules: ReadonlySet<string>
  /** Reads the user's server as the release did that began the search. */
  readonly settingsOf: (server: StartingServer) => DeployedSettings
  /** The knobs and starting values that the search began with. */
  readonly spaceOptions: (plan: RunPlan) => Pick<SpaceOptions, 'searchedKeys' | 'startSettings'>
  readonly warmup: Pick<RunPlan, 'warmupMs' | 'warmupLimitMs'>
  readonly cachedRelease: SearchDecisions['cachedRelease']
  readonly jvm: SearchDecisions['jvm']
  readonly heapBytes: SearchDecisions['heapBytes']
  /** The method that the search began with. @param todays that of a new search, for the parts that a journal lacks */
  readonly methodOf: (todays: TrialMethod) => TrialMethod
  readonly hasStatedLoad: boolean
  readonly onSharedCores: SearchDecisions['onSharedCores']
  readonly isRaceOnly: boolean
  readonly pricesTargets: boolean
  readonly calibrates: boolean
  readonly hasCpuLimit: boolean
  readonly seesServerCores: boolean
  readonly promising: NonNullable<SearchDecisions['promising']>
  readonly repairs: NonNullable<SearchDecisions['repairs']>
  /** See `RecommendTask`. */
  readonly convertedEntries: readonly object[]
  /** The result of a search that an earlier release has finished; null: today's method decides. */
  readonly finished: MeasuredRecommendation | null
  /** Null: the same as for a new search. */
  readonly defaultBudget: string | null
}

/** The rules of lint that zktune 0.1.0 fixed automatically. */
const FIXED_BY_0_1_0: ReadonlySet<string> = new Set([
  'backslash-vanishes',
  'boolean-key-invalid',
  'comment-in-value',
  'commit-log-count-below-500',
  'duplicate-key',
  'integer-key-not-a-number',
  'passthrough-boolean-not-true',
  'snap-retain-below-three',
  'snapsize-zero-crash',
  'yes-no-switch-wrong-word',
])

/** Versions of the journal. */
const FIRST_WITH_RACE = 9
const FIRST_WITH_CPU_LIMIT = 11
const FIRST_WITH_TIME_LIMITS = 12
/** The default of zktune 0.1.0. */
const WARMUP_0_1_0_MS = 2_000
/** The default of zktune 0.1.0, which counted short trials in part. */
const BUDGET_0_1_0 = '60 trials'

/**
 * @param budget replaces that of the search
 * @throws ZktuneError BadConfigValue when the folder has no journal to resume
 */
export function readSavedSearch(folder: string, budget?: string): SavedSearch {
  const refuse = (what: string, mend: string): never => {
    throw new ZktuneError('BadConfigValue', { where: `--resume ${folder}`, what, mend })
  }
  if (!existsSync(resolve(folder, JOURNAL_FILE))) {
    refuse('there is no saved search in this folder', 'Specify the --output folder of an earlier search.')
  }
  const { journal, entries } = Journal.open(new RealDisk(), resolve(folder))
  journal.close()
  const first = entries[0] as (StoredSession & { readonly kind?: unknown }) | null | undefined
  if (first?.kind === 'session') {
    checkEntries(entries, resolve(folder, JOURNAL_FILE))
    return { ...migrated(first, entries), finished: finishedIn(folder, first, entries, budget) }
  }
  return refuse(
    'this folder has no journal from zktune recommend',
    'Use the folder given to --output, or start again without --resume.',
  )
}

/** The folder can also have the result of a smaller budget, while the search with a larger one was interrupted. */
function finishedIn(
  folder: string,
  { schemaVersion, flags }: StoredSession,
  entries: readonly unknown[],
  budget = flags.budget,
): MeasuredRecommendation | null {
  if (schemaVersion === JOURNAL_VERSION || budget !== flags.budget) return null
  const saved = readRecommendation(folder)
  if (saved === null || !('verdict' in saved.result)) return null
  const { result } = saved
  const trials = recordsIn(entries)
  // The result does not count the trials of void pairs.
  const isCurrent =
    result.trials <= trials.length && (budget === undefined || result.budget === budgetText(parseBudget(budget, true)))
  if (!isCurrent) return null
  const finished = restoredTrials(result, trials)
  const rows = finished.race.rows.flatMap((row) => byTodaysRules(row, schemaVersion < FIRST_WITH_RACE))
  return { ...finished, race: { ...finished.race, rows } }
}

/** Releases before 0.9.0 saved the pairs of all changes together in another form. */
function convertedJoint(entry: unknown): object | null {
  const { kind, name = '', outcome } = entry as { kind: string; name?: string; outcome: Measured<JointTrials> }
  return kind === 'measurement' && name.startsWith('joint ')
    ? { kind, name: name.replace('joint', 'advice'), outcome: adviceOfJoint(outcome) }
    : null
}

/**
 * Prepares a journal for another budget, or for today's method. The requests for trials depend on both, so the search begins again, and
 * its trials become spare ones. @throws ZktuneError DiskFailed
 */
export function renewJournal(folder: string, budget: string | undefined): void {
  const { journal, entries } = Journal.open(new RealDisk(), folder)
  journal.close()
  const [session, ...later] = entries as readonly [
    StoredSession,
    ...{ readonly kind: string; readonly name?: string }[],
  ]
  const { schemaVersion, firstVersion = schemaVersion, flags } = session
  if (flags.budget === budget && schemaVersion === JOURNAL_VERSION) return
  const used = recordsIn(later)
  const unused = later
    .flatMap((entry) => readRecord(entry, 'spare-trial') ?? [])
    .filter(({ startedAt }) => !used.some((trial) => trial.startedAt === startedAt))
  const spare = withSuperseded([...used, ...unused], session)
    .filter((trial) => !isCutByBudget(trial))
    .map((trial) => ({ ...recordJson(trial), kind: 'spare-trial' }))
  const first = { ...session, schemaVersion: JOURNAL_VERSION, firstVersion, flags: { ...flags, budget } }
  // The spare trials have run with this load.
  const load = later.filter(({ kind, name }) => kind === 'measurement' && name === 'calibration')
  const lines = [first, ...load, ...spare].map((entry) => JSON.stringify(entry))
  writeOutputFile(resolve(folder, JOURNAL_FILE), `${lines.join('\n')}\n`)
}

/** The race has replaced the guided search, and can use only its trial of the start. */
function withSuperseded(
  trials: readonly LoggedTrial[],
  { schemaVersion, began }: StoredSession,
): readonly LoggedTrial[] {
  const [first, ...later] = trials.filter(({ check }) => check?.known === undefined)
  if (schemaVersion >= FIRST_WITH_RACE || began?.isGuided !== true || first?.outcome.kind !== 'measured') return trials
  return trials.map((trial) => (later.includes(trial) ? { ...trial, isSuperseded: true } : trial))
}

function migrated(session: StoredSession, entries: readonly unknown[]): Omit<SavedSearch, 'finished'> {
  const { schemaVersion, firstVersion = schemaVersion, began: recorded = {}, traceHash = null, ...rest } = session
  const { startText = null, fixes = [], warmupMs = WARMUP_0_1_0_MS, warmupLimitMs, keepsBudget = false } = recorded
  const [trial] = entries.flatMap((entry) => readRecord(entry) ?? readRecord(entry, 'spare-trial') ?? [])
  const searchedKeys = recorded.searchedKeys ?? (trial === undefined ? null : [...trial.configuration.keys()])
  return {
    ...rest,
    traceHash,
    fixedStart: startText === null ? null : { text: startText, fixes },
    fixes: recorded.fixes ?? null,
    fixedRules: firstVersion === 1 ? FIXED_BY_0_1_0 : new Set(fixes.map(({ rule }) => rule)),
    settingsOf: (server) => ({
      ...settingsAsBegun(session, server),
      ...(recorded.hasDemandedTls !== true && { demandsTls: false }),
    }),
    spaceOptions: ({ settings }) => ({
      ...(searchedKeys === null ? {} : { searchedKeys }),
      // Before version 3, a malformed number was a starting value.
      ...(firstVersion < 3 ? { startSettings: settings } : {}),
    }),
    warmup: { warmupMs, ...(warmupLimitMs === undefined ? {} : { warmupLimitMs }) },
    cachedRelease: recorded.cachedRelease,
    jvm: recorded.jvm,
    heapBytes: recorded.heapBytes,
    methodOf: (todays) => recorded.method ?? earlierMethod(session, todays),
    hasStatedLoad: recorded.hasStatedLoad === true,
    onSharedCores: recorded.onSharedCores ?? [],
    isRaceOnly: recorded.isGuided === true,
    hasCpuLimit: firstVersion >= FIRST_WITH_CPU_LIMIT,
    seesServerCores: recorded.seesServerCores === true,
    calibrates: recorded.calibrates === true,
    pricesTargets: recorded.pricesTargets === true,
    promising: recorded.promising ?? [],
    repairs: recorded.repairs ?? [],
    convertedEntries: entries.flatMap((entry) => convertedJoint(entry) ?? []),
    defaultBudget: keepsBudget ? null : BUDGET_0_1_0,
  }
}

function earlierMethod(session: StoredSession, todays: TrialMethod): TrialMethod {
  const {
    schemaVersion,
    firstVersion = schemaVersion,
    began: { keepsServers, keepsJvms, keepsEnsembles } = {},
  } = session
  const ofJvms = (keepsJvms ?? keepsServers) === true ? 'warm-jvms' : 'new'
  const limited = firstVersion < FIRST_WITH_TIME_LIMITS ? withoutTimeLimits(todays) : todays
  return { ...limited, servers: keepsEnsembles === true ? 'kept' : ofJvms }
}

function settingsAsBegun(
  { schemaVersion, firstVersion = schemaVersion, optionsHash }: StoredSession,
  server: StartingServer,
): DeployedSettings {
  if (firstVersion === 1) {
    // That release read only the lines of the zoo.cfg, and drew no conclusions from them.
    return {
      ...deployedSettings({ ...server, jvm: null, dynamic: null }),
      missingMembers: null,
      isSingleByDefault: false,
      logFolder: null,
      requiredLogin: null,
      unworkable: () => [],
    }
  }
  // A journal has the hash of the -D options if they have an effect.
  return deployedSettings(optionsHash === undefined ? { ...server, jvm: null } : server)
}
