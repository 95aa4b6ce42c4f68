/**
 * A complete tuning, from the starting configuration to a validated recommendation:
 *
 * 1. Trials of the starting configuration, of rule-based proposals and of promising changes.
 * 2. Search.
 * 3. Reduction: changes without a predicted benefit are reverted.
 * 4. Ablation: the winner is compared with itself without each change, in blocks.
 * 5. Other loads: the same at ordinary load and at full load. A change that harms ordinary load is reverted.
 * 6. Validation: the recommended configuration is compared with the start, in pairs.
 * 7. Alternatives: the result on a faster disk, and with other threads.
 *
 * The result depends only on the trials: see TrialLog.
 */
import { changesFor } from './space/bottleneck-changes.ts'
import type { PromisingChange } from './space/promising-changes.ts'
import { Prng } from '../../base/kernel/prng.ts'
import { blockEffects } from '../../base/stats/block-design.ts'
import { median } from '../../base/stats/quantile.ts'
import type { Observation } from './search/bayesian-search.ts'
import { BayesianSearch } from './search/bayesian-search.ts'
import { gapBetween } from './search/kernel.ts'
import { changedKeys, withKeysOf } from './space/configuration-space.ts'
import type { Configuration, ConfigurationSpace } from './space/configuration-space.ts'
import { ablate, GAIN_MIN_LOG } from './ablation.ts'
import type { RatioInterval } from './ablation.ts'
import { objectiveValue } from './objective.ts'
import type { Objective } from './objective.ts'
import { isHarm, TransferChecks } from './transfer-checks.ts'
import type { LoadEffects, MeasuredAlternative, TransferTask } from './transfer-checks.ts'
import { blockSteps } from './trial-block.ts'
import type { CanShare } from './trial-block.ts'
import type { TrialLog, TrialPurpose, LoggedTrial } from './trial-log.ts'

/** In full-length trials, or in milliseconds. */
export type Budget =
  { readonly kind: 'trials'; readonly count: number } | { readonly kind: 'time'; readonly ms: number }

interface TuningTask {
  readonly space: ConfigurationSpace
  readonly objective: Objective
  readonly budget: Budget
  /** True for a search that an earlier release began: its trials are repeated as they were planned. */
  readonly mayExceedBudget?: boolean
  readonly seed: number
  /** Rule-based proposals besides the start, most promising first. */
  readonly proposals: readonly Configuration[]
  /** Share of a full-length trial's cost that does not depend on its length. */
  readonly fixedCost: number
  readonly log: TrialLog
  readonly canShare?: CanShare | undefined
  /** Absent: steps 5 and 7 are left out. */
  readonly transfer?: TransferTask | undefined
  /** Expected duration of a trial, if only the first one has a long warm-up. Absent: all take about the same time. */
  readonly laterTrialMs?: number | undefined
  readonly onStage?: (stage: TuningStage) => void
}

export type TuningStage =
  /** About how many trials the budget allows, and how many of them are kept to confirm the result. */
  | {
      readonly kind: 'search'
      readonly trials: number
      readonly reserved: number
      readonly laterTrialMs?: number | undefined
    }
  | { readonly kind: 'ablation'; readonly keys: readonly string[]; readonly trials: number }
  | { readonly kind: 'validation'; readonly pairs: number }
  | { readonly kind: 'other-loads' | 'alternatives' }

/** The result for one change of the search's winner. */
export type ChangeVerdict =
  | {
      readonly kind: 'kept'
      readonly key: string
      readonly from: string
      readonly to: string
      /** The recommended configuration divided by itself without this change; null when it fails without the change. */
      readonly effect: RatioInterval | null
      /** Keys that changed with this one; the effect is that of all together. Absent: none. */
      readonly together?: readonly string[]
      /** The same ratio at the loads that the search did not have. */
      readonly atLoads?: LoadEffects
    }
  | {
      readonly kind: 'put-back'
      readonly key: string
      readonly from: string
      readonly to: string
      /** Null when no trial was run. */
      readonly effect: RatioInterval | null
      /** The model predicted a benefit, but other changes promised more and took the remaining trials. */
      readonly isUntested?: true
      readonly atLoads?: LoadEffects
      readonly together?: readonly string[]
    }

export type TuningVerdict =
  | { readonly kind: 'better'; readonly gain: RatioInterval }
  /** The search found nothing better, or the interval includes 1. */
  | { readonly kind: 'already-fine'; readonly gain: RatioInterval | null }
  /** The starting configuration fails, so there is no baseline for a gain. */
  | { readonly kind: 'start-fails'; readonly what: string }
  /** No configuration ran and met the constraints. */
  | { readonly kind: 'nothing-works'; readonly what: string }

interface TestedWinner {
  readonly recommended: Configuration
  readonly changes: readonly ChangeVerdict[]
}

export interface TuningResult {
  readonly verdict: TuningVerdict
  readonly start: Configuration
  readonly recommended: Configuration
  readonly changes: readonly ChangeVerdict[]
  /** Share of each knob in the differences explained by the model, largest first; the sum is 1. */
  readonly importance: readonly { readonly key: string; readonly share: number }[]
  readonly records: readonly LoggedTrial[]
  /** The trials under other conditions; absent in a search of an earlier release. */
  readonly checks?: readonly LoggedTrial[]
  readonly alternatives?: readonly MeasuredAlternative[]
  /** As the budget counts them. */
  readonly spentTrials: number
}

/** Share of the budget for the search; the rest is for ablation and validation, */
const SEARCH_SHARE = 0.72
/** which may need this many full-length trials, */
const TRIALS_AFTER_SEARCH = 28
/** but the search gets at least this share, because it finds nothing with less. */
const SEARCH_SHARE_LEAST = 0.5
/** With a higher fixed cost, short trials save little time. */
const SHORT_TRIAL_COST_MAX = 0.6
const RECENT_TRIALS = 7
const ABLATED_MAX = 4
/** Values at most this far apart count as equal; a share of the knob's range. */
const NEAR_START = 0.1
/** How much worse than the chosen value the default may be, as a logarithm, when the model cannot distinguish them. */
const DEFAULT_TOLERANCE_LOG = 0.05
const PAIRS = { min: 4, max: 10 } as const
/** Enough to confirm a gain of about 20 % when trials vary by 10 %. */
const PAIRS_FOR_PROMISING = 6
/** The ablation needs up to this many trials for each change, and for the winner itself. */
const ABLATION_ROUNDS = 4
/** Time for the measurements after the search, as a share of a time budget. */
const FINAL_MEASUREMENTS_SHARE = 0.15
/** The same in warm JVMs, where they need no long warm-up. A budget of ten minutes leaves the rehearsal nearly one. */
const FINAL_MEASUREMENTS_SHARE_WARM = 0.09
/** The same without a change, which needs no rehearsal. */
const FINAL_MEASUREMENTS_SHARE_UNCHANGED = 0.07

/** With fewer trials, there are at most two pairs to confirm the result: only a gain by a factor is confirmed. */
export const USEFUL_TRIALS_MIN = 20

/** @returns the budget of time for so many trials, in milliseconds */
export function timeBudgetMs(trials: number, trialMs: number): number {
  return (trials * trialMs) / (1 - FINAL_MEASUREMENTS_SHARE)
}

/** The part of the budget for the search, in full-length trials. */
function searchBudget(trials: number): number {
  return Math.max(SEARCH_SHARE_LEAST * trials, Math.min(SEARCH_SHARE * trials, trials - TRIALS_AFTER_SEARCH))
}

/** The trials after the first often finish its warm-up. So the expected duration counts until most recent trials differ from it. */
function usualTrialMs({ all }: TrialLog, expectedMs: number): number {
  const expected = Array.from({ length: RECENT_TRIALS }, () => expectedMs)
  return median([...expected, ...all.slice(1).map(({ tookMs }) => tookMs)].slice(-RECENT_TRIALS))
}

export async function runTuning(task: TuningTask): Promise<TuningResult> {
  return await new Tuning(task).run()
}

class Tuning {
  readonly #task: TuningTask
  readonly #history: Observation[] = []
  #search: BayesianSearch
  #checks: TransferChecks | null = null
  #finalShareWarm = FINAL_MEASUREMENTS_SHARE_WARM

  constructor(task: TuningTask) {
    this.#task = task
    this.#search = this.#searchOf(task.budget.kind === 'trials' ? task.budget.count : PAIRS.min)
  }

  async run(): Promise<TuningResult> {
    const { space, log, budget, onStage } = this.#task
    const result = await this.#tune()
    if (this.#checks === null || result.verdict.kind === 'nothing-works') return result
    onStage?.({ kind: 'alternatives' })
    const isChanged = changedKeys(space.start, result.recommended).length > 0
    if (!isChanged) this.#finalShareWarm = FINAL_MEASUREMENTS_SHARE_UNCHANGED
    const options = { isChanged, isTimed: budget.kind === 'time' }
    const alternatives = await this.#checks.alternativesTo(result.recommended, () => this.#leftInBudget, options)
    const checks = log.all.filter(({ check }) => check !== undefined)
    return { ...result, checks, alternatives, spentTrials: this.#spent }
  }

  async #tune(): Promise<TuningResult> {
    const { space, log } = this.#task
    const first = await this.#observe('given', space.start, 1)
    await this.#searchOn(first)
    const best = this.#search.recommend(this.#history)
    if (best === null) {
      const failed = log.records.find(({ outcome }) => outcome.kind === 'failed')
      const what = failed?.outcome.kind === 'failed' ? failed.outcome.what : 'no trial was completed'
      return this.#result({ kind: 'nothing-works', what }, space.start, [])
    }
    const winner = this.#configurationOf(best.index)
    const startFailure = first.outcome.kind === 'failed' ? first.outcome.what : null
    const { recommended, changes, isSingle } = await this.#tested(winner, startFailure !== null)
    if (changedKeys(space.start, recommended).length === 0) {
      return this.#result({ kind: 'already-fine', gain: null }, space.start, changes)
    }
    if (startFailure !== null) {
      return this.#result({ kind: 'start-fails', what: startFailure }, recommended, changes)
    }
    const gain = await this.#validate(recommended)
    const isBetter = gain !== null && gain.low > 1
    const shown = changes.map((change) =>
      isSingle && change.kind === 'kept'
        ? { ...change, effect: gain, kind: isBetter ? ('kept' as const) : ('put-back' as const) }
        : change,
    )
    return isBetter
      ? this.#result({ kind: 'better', gain }, recommended, shown)
      : this.#result({ kind: 'already-fine', gain }, space.start, shown)
  }

  /** Steps 3 to 5. `isSingle`: the validation compares with the start, so it also measures the effect of a single change. */
  async #tested(winner: Configuration, doesStartFail: boolean): Promise<TestedWinner & { readonly isSingle: boolean }> {
    const { space } = this.#task
    const { reduced, putBack } = this.#reduced(winner, doesStartFail)
    const isSingle = this.#isStrict && space.dependentGroups(changedKeys(space.start, reduced)).length === 1
    const { recommended, changes } = await this.#atOtherLoads(
      isSingle ? this.#single(reduced) : await this.#ablate(reduced),
    )
    const isHarmOnly = changes.length > 0 && changes.every(({ atLoads }) => isHarm(atLoads?.ordinary))
    if (!isHarmOnly || this.#left < 2 * (this.#checkRounds + PAIRS.min)) {
      return { recommended, changes: [...changes, ...putBack], isSingle }
    }
    // The changes that had to make room for the harmful ones get their turn.
    const rest = await this.#tested(
      withKeysOf(
        winner,
        space.start,
        changes.map(({ key }) => key),
      ),
      doesStartFail,
    )
    return { ...rest, changes: [...rest.changes, ...changes] }
  }

  /** The budget is an upper limit. */
  get #isStrict(): boolean {
    return this.#task.mayExceedBudget !== true
  }

  /** The time for trials; Infinity for a budget of trials. */
  get #limitMs(): number {
    const { budget, laterTrialMs } = this.#task
    if (budget.kind === 'trials') return Infinity
    const share = laterTrialMs === undefined ? FINAL_MEASUREMENTS_SHARE : this.#finalShareWarm
    return this.#isStrict ? (1 - share) * budget.ms : budget.ms
  }

  async #searchOn(first: LoggedTrial): Promise<void> {
    const { budget, proposals, space, log, laterTrialMs, onStage } = this.#task
    const units = this.#unitsAfter(first)
    const forChecks = this.#beginChecks(units)
    const searchPartOf = (all: number): number => this.#searchUnits(all - forChecks)
    const forSearch = searchPartOf(units)
    onStage?.({ kind: 'search', trials: Math.floor(units), reserved: Math.floor(units - forSearch), laterTrialMs })
    // Time that long warm-ups take is lost for all steps, not for the search alone.
    const isWithin = (partOf: (all: number) => number): boolean =>
      laterTrialMs === undefined || budget.kind === 'trials'
        ? log.tookMs < this.#limitMs * (partOf(units) / units)
        : this.#spent < partOf(this.#spent + this.#leftInBudget)
    const tryEach = async (changes: readonly PromisingChange[]): Promise<void> => {
      for (const change of changes) {
        const changed = space.withChange(this.#bestSoFar(), change)
        if (changed !== null && isWithin(searchBudget)) await this.#observe('given', changed, 1)
      }
    }
    const forCause = changesFor(first.outcome.kind === 'measured' ? first.outcome.bottleneck : undefined, space)
    await tryEach(forCause)
    for (const proposal of proposals) await this.#observe('given', proposal, 1)
    await tryEach(space.promising.filter((change) => !forCause.includes(change)))
    // The JVMs have become faster since the first trial, and the model must not take that for an effect of the settings.
    if (laterTrialMs !== undefined && isWithin(searchPartOf)) await this.#observe('given', space.start, 1)
    this.#search = this.#searchOf(forSearch)
    while (isWithin(searchPartOf)) {
      const proposal = this.#search.propose(this.#history)
      if (proposal === null) return
      await this.#observe('search', space.configurationOf(proposal.point), proposal.fraction)
    }
  }

  /** The whole budget, in full-length trials. */
  #unitsAfter(first: LoggedTrial): number {
    const { budget, laterTrialMs } = this.#task
    if (budget.kind === 'trials') return budget.count
    return laterTrialMs === undefined ? this.#limitMs / Math.max(1, first.tookMs) : 1 + Math.max(0, this.#leftInBudget)
  }

  /** @returns the trials that the checks of a single change need */
  #beginChecks(units: number): number {
    const { transfer, log, seed } = this.#task
    if (transfer === undefined) return 0
    this.#checks = new TransferChecks(transfer, log, new Prng(seed).fork('checks'), units)
    return 2 * this.#checks.trialsPerChange + this.#checks.reservedForEnd
  }

  /** With promising changes, a small budget gains more from confirming one of them than from a few more guesses. */
  #searchUnits(units: number): number {
    const { proposals, space } = this.#task
    if (space.promising.length === 0) return searchBudget(units)
    const given = 1 + proposals.length + space.promising.length
    return Math.min(searchBudget(units), Math.max(given, units - 2 * PAIRS_FOR_PROMISING))
  }

  /** The configuration of the best single trial; the start when all have failed. */
  #bestSoFar(): Configuration {
    const values = this.#history.map(({ value, isAllowed }) => (isAllowed && value !== null ? value : -Infinity))
    return this.#configurationOf(values.indexOf(Math.max(...values)))
  }

  /** A search that continues after the trials so far. */
  #searchOf(units: number): BayesianSearch {
    const { space, seed, budget } = this.#task
    // In a budget of trials, a short trial counts like a long one.
    const fixedCost = this.#isStrict && budget.kind === 'trials' ? 1 : this.#task.fixedCost
    const given = this.#history.map(({ point }) => point)
    const isAlwaysLong = this.#task.fixedCost > SHORT_TRIAL_COST_MAX
    return new BayesianSearch(space, {
      seed,
      budget: units,
      fixedCost,
      given,
      ...(isAlwaysLong ? { fraction: 1 } : {}),
    })
  }

  /** Runs a trial and adds it to the data of the model. */
  async #observe(purpose: TrialPurpose, configuration: Configuration, fraction: number): Promise<LoggedTrial> {
    const { space, log } = this.#task
    const record = await log.trial({ purpose, configuration, fraction })
    const value = this.#valueOf(record)
    const { outcome } = record
    const length = outcome.kind === 'stopped' ? Math.max(0.05, outcome.share) * fraction : fraction
    const isAllowed = value !== null && outcome.kind !== 'failed'
    this.#history.push({ point: space.pointOf(configuration), value, isAllowed, fraction: length })
    return record
  }

  /** Null without a value. A trial that broke a constraint has one, and the model may learn from it. */
  #valueOf({ outcome }: LoggedTrial): number | null {
    return outcome.metrics === null ? null : objectiveValue(this.#task.objective, outcome.metrics)
  }

  /** The log starts with the trials of the history, so both have the same index. */
  #configurationOf(index: number): Configuration {
    const record = this.#task.log.records[index]
    return record?.configuration ?? this.#task.space.start
  }

  /**
   * Reverts changes with the smallest predicted benefit, as long as the total predicted loss stays below the minimum gain. Runs no trial.
   */
  #reduced(
    winner: Configuration,
    doesStartFail: boolean,
  ): { readonly reduced: Configuration; readonly putBack: readonly ChangeVerdict[] } {
    const { space } = this.#task
    const { start } = space
    const most = this.#ablatedMax(doesStartFail)
    let reduced = winner
    const putBack: ChangeVerdict[] = []
    const predict = (configuration: Configuration): number => {
      return this.#search.predict(this.#history, space.pointOf(configuration))?.mean ?? -Infinity
    }
    const whole = predict(winner)
    // When the start fails, any change may be the one that fixes it, so each is tested. If there are too many, the ones that cannot be the
    // cause are reverted first: a trial has run with the starting value, or one close to it.
    for (;;) {
      const options = space
        .dependentGroups(changedKeys(start, reduced))
        .map((keys) => {
          const isSuspect = doesStartFail && keys.some((key) => !this.#hasRunNearStart(key))
          return { keys, isSuspect, mean: predict(withKeysOf(reduced, start, keys)) }
        })
        .sort((one, other) => Number(one.isSuspect) - Number(other.isSuspect) || other.mean - one.mean)
      const [least] = options
      const isTooMany = options.length > most
      if (least === undefined || (!isTooMany && (doesStartFail || least.mean < whole - GAIN_MIN_LOG))) break
      const untested = least.mean < predict(reduced) - GAIN_MIN_LOG ? ({ isUntested: true } as const) : {}
      reduced = withKeysOf(reduced, start, least.keys)
      putBack.push(...this.#changes('put-back', least.keys, winner, null).map((change) => ({ ...change, ...untested })))
    }
    return { reduced: this.#preferDefaults(reduced, whole), putBack }
  }

  /** True when a trial ran with the starting value of this knob, or one close to it. */
  #hasRunNearStart(key: string): boolean {
    const { space } = this.#task
    const at = [...space.start.keys()].indexOf(key)
    const start = space.pointOf(space.start)[at] as number
    const dimension = space.dimensions[at]
    return this.#history.some(({ point, isAllowed }) => {
      return dimension !== undefined && isAllowed && gapBetween(dimension, point[at] as number, start) <= NEAR_START
    })
  }

  /** Prefers the default to the chosen value when the model cannot distinguish them, because a default needs no explanation. */
  #preferDefaults(reduced: Configuration, whole: number): Configuration {
    const { space } = this.#task
    const optimistic = (configuration: Configuration): number => {
      const prediction = this.#search.predict(this.#history, space.pointOf(configuration))
      return prediction === null ? -Infinity : prediction.mean + Math.min(prediction.deviation, DEFAULT_TOLERANCE_LOG)
    }
    return changedKeys(space.start, reduced).reduce((plainer, key) => {
      const other = withKeysOf(plainer, space.fallbacks, [key])
      const isPlain = other.get(key) === plainer.get(key) || other.get(key) === space.start.get(key)
      const isWhole = space.isFeasible(space.pointOf(other)) && optimistic(other) >= whole - GAIN_MIN_LOG
      return !isPlain && isWhole ? other : plainer
    }, reduced)
  }

  /** How many changes the rest of the budget can test one by one. */
  #ablatedMax(doesStartFail: boolean): number {
    if (!this.#isStrict) return ABLATED_MAX
    const left = this.#left - (doesStartFail ? 0 : 2 * PAIRS.min)
    return Math.min(ABLATED_MAX, Math.max(1, Math.floor(left / (ABLATION_ROUNDS + this.#checkRounds / 2)) - 1))
  }

  get #checkRounds(): number {
    return this.#checks?.trialsPerChange ?? 0
  }

  /** @returns the winner without the changes that harm ordinary load */
  async #atOtherLoads({ recommended, changes }: TestedWinner): Promise<TestedWinner> {
    const { space, onStage } = this.#task
    const groups = space.dependentGroups(changedKeys(space.start, recommended))
    if (this.#checks === null || this.#checkRounds === 0 || groups.length === 0) return { recommended, changes }
    onStage?.({ kind: 'other-loads' })
    const withouts = groups.map((keys) => withKeysOf(recommended, space.start, keys))
    const effects = await this.#checks.atOtherLoads(recommended, withouts, () => this.#left, 2 * PAIRS_FOR_PROMISING)
    const checked = changes.map((change): ChangeVerdict => {
      const atLoads = effects[groups.findIndex((keys) => keys.includes(change.key))]
      return atLoads === undefined
        ? change
        : { ...change, atLoads, kind: isHarm(atLoads.ordinary) ? 'put-back' : 'kept' }
    })
    const back = checked.filter(({ kind }) => kind === 'put-back').map(({ key }) => key)
    return { recommended: withKeysOf(recommended, space.start, back), changes: checked }
  }

  #single(reduced: Configuration): TestedWinner {
    const keys = changedKeys(this.#task.space.start, reduced)
    return { recommended: reduced, changes: this.#changes('kept', keys, reduced, null) }
  }

  /** @returns the winner without the changes that showed no gain */
  async #ablate(reduced: Configuration): Promise<TestedWinner> {
    const { space, seed, onStage, log } = this.#task
    const units = space.dependentGroups(changedKeys(space.start, reduced))
    const reserved = 2 * PAIRS.min + this.#checkRounds * (units.length + 1)
    const verdicts = await ablate({
      winner: reduced,
      units,
      without: (keys) => withKeysOf(reduced, space.start, keys),
      prng: new Prng(seed).fork('ablation'),
      canShare: this.#task.canShare,
      measure: async (configuration, isFresh) => {
        const record = await log.trial({ purpose: 'ablation', configuration, fraction: 1, isFresh })
        return record.outcome.kind === 'measured' ? this.#valueOf(record) : null
      },
      affordable: (trialsEach, limits) => this.#affordable(trialsEach, reserved, limits),
      onRound: (keys, trials) => onStage?.({ kind: 'ablation', keys, trials }),
    })
    const changes = verdicts.flatMap(({ keys, isConfirmed, effect }) =>
      this.#changes(isConfirmed ? 'kept' : 'put-back', keys, reduced, effect),
    )
    const back = changes.filter(({ kind }) => kind === 'put-back').map(({ key }) => key)
    return { recommended: withKeysOf(reduced, space.start, back), changes }
  }

  /** @param keys changed together */
  #changes(
    kind: ChangeVerdict['kind'],
    keys: readonly string[],
    configuration: Configuration,
    effect: RatioInterval | null,
  ): readonly ChangeVerdict[] {
    return keys.map((key) => {
      const from = this.#task.space.start.get(key) ?? ''
      const together = keys.length === 1 ? {} : { together: keys.filter((other) => other !== key) }
      return { kind, key, from, to: configuration.get(key) ?? '', effect, ...together }
    })
  }

  /**
   * Compares the recommended configuration with the start, in pairs of random order.
   *
   * @returns null when too few trials succeeded
   */
  async #validate(recommended: Configuration): Promise<RatioInterval | null> {
    const { space, seed, onStage } = this.#task
    const pairs = this.#affordable(2, 0, PAIRS)
    onStage?.({ kind: 'validation', pairs })
    const prng = new Prng(seed).fork('validation')
    const blocks: number[][] = []
    for (let pair = 0; pair < pairs; pair++) {
      if (this.#isStrict && this.#left < 2) break
      const values: (number | null)[] = [null, null]
      const configurationOf = (at: number): Configuration => (at === 0 ? space.start : recommended)
      for (const { item: at, isFresh } of blockSteps(prng.shuffle([0, 1]), configurationOf, this.#task.canShare)) {
        const configuration = configurationOf(at)
        const record = await this.#task.log.trial({ purpose: 'validation', configuration, fraction: 1, isFresh })
        values[at] = record.outcome.kind === 'measured' ? this.#valueOf(record) : null
      }
      const [start, other] = values
      if (typeof start === 'number' && typeof other === 'number') blocks.push([start, other])
    }
    const [effect] = blockEffects(blocks)
    if (effect === undefined || effect.freedom === 0) return null
    return { ratio: Math.exp(effect.difference), low: Math.exp(effect.low), high: Math.exp(effect.high) }
  }

  get #spent(): number {
    return this.#task.log.all.reduce((sum, { fraction }) => sum + this.#search.costOf(fraction), 0)
  }

  /**
   * How many rounds of `trialsEach` trials the remaining budget allows, within limits. Only a search of an earlier release exceeds its
   * budget for the minimum.
   *
   * @param reserved trials kept for a later step
   */
  #affordable(
    trialsEach: number,
    reserved: number,
    { min, max }: { readonly min: number; readonly max: number },
  ): number {
    const rounds = Math.floor((this.#left - reserved) / trialsEach)
    return Math.min(max, Math.max(this.#isStrict ? 0 : min, rounds))
  }

  /** The trials for all steps but the last. */
  get #left(): number {
    return this.#leftInBudget - (this.#checks?.reservedForEnd ?? 0)
  }

  /** The rest of the budget, in full-length trials. */
  get #leftInBudget(): number {
    const { budget, log, laterTrialMs } = this.#task
    const spent = this.#spent
    if (budget.kind === 'trials') return budget.count - spent
    const trialMs = laterTrialMs === undefined ? log.tookMs / Math.max(1, spent) : usualTrialMs(log, laterTrialMs)
    return (this.#limitMs - log.tookMs) / trialMs
  }

  #result(verdict: TuningVerdict, recommended: Configuration, changes: readonly ChangeVerdict[]): TuningResult {
    const { space, log } = this.#task
    const keys = [...space.start.keys()]
    const importance = this.#search
      .importance(this.#history)
      .map((share, at) => ({ key: keys[at] ?? '', share }))
      .sort((one, other) => other.share - one.share)
    return {
      verdict,
      start: space.start,
      recommended,
      changes,
      importance,
      records: log.records,
      spentTrials: this.#spent,
    }
  }
}
