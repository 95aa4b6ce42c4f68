/** The rows of a race, with the trials behind them. */
import type { Metrics } from '../../../harness/trial/trial.ts'
import { settingsOfAll } from '../candidates/candidate.ts'
import { settingsText, type SettingValues } from '../facts/settings.ts'
import type { Configuration } from '../space/configuration-space.ts'
import { changedIn, type Cause, type LoggedTrial, type TrialCheck } from '../trials/logged-trial.ts'
import { isMade } from './cost-rule.ts'
import { gainOf, isConfirmedGain, largestFirst } from './gain-rule.ts'
import type { TestedChange, RaceRow } from './row.ts'

export interface RaceResult {
  /** In the order of their pairs. */
  readonly rows: readonly RaceRow[]
  /** The rate of the light load; null: the workload has no rate. */
  readonly ratePerSecond: number | null
  /** The values of the searched knobs in the user's files. */
  readonly start: Configuration
  /** The medians of the repaired file: the throughput at full load, and the latencies at light load. */
  readonly startFigures: Metrics
  /** Why the trial of that file has failed; null: it has not. */
  readonly startFailure: string | null
  /** The limit of the throughput in that trial. Absent without one. */
  readonly bottleneck?: Cause
  /** The share of that trial in which collections stopped a server. Absent without JVMs. */
  readonly gcShare?: number
  /** A statistical model has varied many settings together. */
  readonly hasWideSearch: boolean
  /** The trials that give figures. Empty for a saved result without its journal. */
  readonly trials: readonly LoggedTrial[]
  /** All trials, as the progress has counted them. */
  readonly trialCount: number
  /** The same in trials of full length, as the budget counts them. */
  readonly spentTrials: number
}

export function madeSettings({ rows }: Pick<RaceResult, 'rows'>): SettingValues {
  return settingsOfAll(rows.filter(isMade).map(({ candidate }) => candidate))
}

/** False if no configuration has worked. */
export function hasWorked({ startFailure, rows }: RaceResult): boolean {
  return startFailure === null || rows.some(({ outcome }) => outcome === 'gain')
}

/** The trials of speed with exactly these changes. */
export function trialsWith(
  values: SettingValues,
  load: TrialCheck['load'],
  { trials, start }: Pick<RaceResult, 'trials' | 'start'>,
): readonly LoggedTrial[] {
  const wanted = settingsText(
    Object.fromEntries(Object.entries(values).filter(([key, value]) => start.get(key) !== value)),
  )
  return trials.filter((trial) => {
    const { load: own = 'objective', known, alternative } = trial.check ?? {}
    return (
      own === load &&
      known === undefined &&
      alternative?.kind !== 'faster-disk' &&
      settingsText(changedIn(trial, start)) === wanted
    )
  })
}

/** The trials under the conditions of the search. */
export function searchTrialsOf({ trials }: Pick<RaceResult, 'trials'>): readonly LoggedTrial[] {
  return trials.filter(({ check }) => check === undefined)
}

/** Each row was measured on top of those before it, so their factors multiply, and their errors add in squares. The largest gain first. */
export function chainedEffects(rows: readonly RaceRow[]): readonly TestedChange[] {
  if (rows.some(({ unknownGain }) => unknownGain !== undefined)) return []
  const [first, ...later] = rows
  if (first === undefined || later.length === 0) return first?.effects ?? []
  const chained = first.effects.flatMap((start): TestedChange | [] => {
    const own = rows.flatMap(
      ({ effects }) => effects.find(({ metric, test }) => metric === start.metric && test === start.test) ?? [],
    )
    if (own.length < rows.length) return []
    const ratio = own.reduce((product, { before, after }) => (product * after) / before, 1)
    const margin = Math.exp(Math.hypot(...own.map(({ low, high }) => Math.log(high / low) / 2)))
    const whole = {
      ...start,
      after: start.before * ratio,
      ratio,
      low: ratio / margin,
      high: ratio * margin,
      pairs: Math.min(...own.map(({ pairs }) => pairs)),
    }
    const direction = gainOf(whole) > 1 ? 'better' : 'worse'
    const isShown = own.some(({ verdict }) => verdict === direction) && (whole.low > 1 || whole.high < 1)
    return { ...whole, verdict: isShown ? direction : 'inconclusive' }
  })
  return [...new Set([...largestFirst(chained.filter(isConfirmedGain)), ...chained])]
}
