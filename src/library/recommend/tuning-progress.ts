import { median } from 'simple-statistics'
import { durationText } from '../../base/kernel/duration-text.ts'
import { counted, latencyText, percent, rateText } from '../../base/text/numbers.ts'
import type { BenchProgress } from '../../harness/measure/result/bench-progress.ts'
import { IN_SERVER, metricText, metricUnit, metricWords, parseMetric } from '../../harness/measure/result/metric.ts'
import { needsFailure } from '../../harness/measure/costs/cost-metrics.ts'
import { priceLines, savedPriceNotes } from '../../report/recommend/interim-notes.ts'
import { gainNote } from '../../report/recommend/screen/gain-text.ts'
import type { DesignStep } from '../../tools/recommend/design/paired-designs.ts'
import { isBusy } from '../../tools/recommend/trials/survey.ts'
import { trialName } from '../../tools/recommend/trials/trial-name.ts'
import { minutesArgument, wholeMs, type Budget } from '../../tools/recommend/facts/budget.ts'
import { BESIDE_TRIALS_MS, scopeOf, usefulBudgetMs, wholeBudgetMs } from '../../tools/recommend/run/time-plan.ts'
import type { PricingStep } from '../../tools/recommend/facts/security-target.ts'
import { gainIn, type RaceRow } from '../../tools/recommend/race/row.ts'
import type { RecommendTask, TuningStage } from '../../tools/recommend/run/recommend-task.ts'
import { changedKeys, type Configuration } from '../../tools/recommend/space/configuration-space.ts'
import { valueText } from '../../tools/recommend/trials/metric-effect.ts'
import { MEDIANS, METRICS_OF } from '../../tools/recommend/trials/tests.ts'
import { timeBudgetMs, USEFUL_TRIALS_MIN } from '../../tools/recommend/trials/trial-budget.ts'
import type { LoggedTrial, TrialRequest } from '../../tools/recommend/trials/logged-trial.ts'
import { figuresText } from '../../tools/recommend/trials/worth.ts'
import type { ProgressListener } from '../call/caller.ts'
import { comparesFiles, expectedRunMs, gainMsOf } from '../../tools/recommend/run/stages.ts'
import { conditionOf } from '../../tools/recommend/candidates/candidate.ts'

const SHOWN_FOR = {
  ...METRICS_OF,
  latency: Object.values(IN_SERVER),
  ordinary: [IN_SERVER.write, 'all.p99', 'heap.live', 'snapshot.size', 'disk.writtenPerDay'],
  failures: ['disk.writtenPerDay', 'wait.crash', 'wait.hang', 'restart.withData'],
}

/** The first trials also warm up the JVMs, so only the latest ones predict the time. */
const RECENT_TRIALS = 8
const TRIALS_AT_LEAST = 4

/** The expected time. A time budget that is too short is reported here, before any server starts. */
export function openingNote(task: RecommendTask): string {
  const { design } = task
  if (design?.triesSettings === false)
    return `This takes about ${estimateText(expectedRunMs(task))}. --quick skips the trials.`
  if (design !== undefined && !comparesFiles(task))
    return `This budget is too short for a comparison with Apache's defaults, which needs --budget ${minutesArgument(BESIDE_TRIALS_MS + gainMsOf(task))}.`
  const usefulMs = usefulBudgetMs(task)
  const useful = `Measuring the effect of a change needs at least --budget ${minutesArgument(usefulMs)}.`
  if (scopeOf(task) === 'none') return `No trial fits into this budget, so the advice is only calculated. ${useful}`
  if (wholeMs(task.budget) < usefulMs) return `This budget may only be enough for the baseline. ${useful}`
  if (scopeOf(task) === 'short' && task.plan.engine === 'apache')
    return `With this short budget, zktune measures only the baseline and the most promising changes. For a full warm-up and all checks, use at least --budget ${minutesArgument(wholeBudgetMs(task))}.`
  return `This takes about ${estimateText(expectedRunMs(task))}${task.isRaceOnly === true ? ', or longer to confirm a gain' : ''}. --quick skips the trials.`
}

/** Prints a line per completed trial and, on a terminal, a progress line. */
export class TuningProgress {
  readonly #progress: ProgressListener
  #metric: string
  #stage = 'baseline'
  /** Null before the race. */
  #stepNote: string | null = null
  #recentMs: readonly number[] = []
  /** Without the single trials of today's servers, which take many times as long as those of a pair. */
  #recentPairedMs: readonly number[] = []
  /** See `TuningStage`. */
  #addedMs = 0
  /** The number of the trial with which this stage should end. */
  #expected: number | null = null
  /** The trials of the later stages. */
  #laterTrials = 0
  readonly #closingMs: () => number
  /** 0 after that trial. */
  #surveyMs: number | undefined
  /** The time of all trials before the closing steps; null until these begin. */
  #closingFromMs: number | null = null
  readonly #limitMs: number
  readonly #startMs = performance.now()
  /** The number of trials in the budget; null for a budget of time. */
  #limit: number | null = null
  #hasAnnouncedFailures = false
  #tookMs = 0
  #laterTrialMs: number | undefined
  #best: number | null = null
  /** Completed trials, including those of an earlier process. */
  trials = 0
  #replayed = 0
  /** The trials of today's servers before that of the start. */
  #beforeSearch = 0
  /** The configuration of the first trial of the search. */
  #start: Configuration | null = null

  /**
   * @param metric of the objective
   * @param closingMs the expected time of the steps after the race
   * @param surveyMs the expected time of today's trial with failures. With it, the time left is known before the first candidate
   */
  constructor(
    progress: ProgressListener,
    metric: string,
    budget: Budget,
    closingMs = (): number => 0,
    surveyMs?: number,
  ) {
    this.#closingMs = closingMs
    this.#surveyMs = surveyMs
    this.#limitMs = budget.kind === 'time' ? budget.ms : Infinity
    this.#progress = progress
    this.#limit = budget.kind === 'trials' ? budget.count : null
    this.#metric = metric
  }

  onStage(stage: TuningStage): void {
    switch (stage.kind) {
      case 'objective':
        this.#metric = stage.metric
        this.#addedMs = stage.addedMs
        if (typeof stage.usedShare === 'number' && !isBusy({ usedShare: stage.usedShare }))
          this.#progress.note(
            `Your load uses ${percent(stage.usedShare, 2)} of the peak, so no change for more throughput is needed.`,
          )
        return
      case 'advice-measured': {
        const { candidate, intervalGain } = stage.row
        if (intervalGain?.isConfirmed === true) this.#noteGain(conditionOf(candidate), intervalGain)
        return
      }
      case 'candidate':
        this.#stepNote = `Trying: ${stage.label}.`
        this.#progress.note(this.#stepNote)
        this.#stage = stage.label
        this.#expected = this.trials + stage.trials
        this.#laterTrials = stage.laterTrials
        if (stage.isClosing === true) this.#closingFromMs ??= this.#tookMs
        return
      case 'search':
        this.#stage = 'search'
        this.#stepNote = null
        this.#laterTrials = stage.reserved
        this.#laterTrialMs = stage.laterTrialMs
        this.#expected = this.#beforeSearch + Math.max(stage.trials - stage.reserved, 1)
        this.#progress.note(
          `The budget allows ${this.#limit === null ? 'about' : 'at most'} ${stage.trials} ${this.#beforeSearch === 0 ? '' : 'more '}trials` +
            `${this.trials === 0 ? '' : `, about ${estimateText(this.#timeOf(this.#beforeSearch + stage.trials))} ${this.#beforeSearch === 0 ? 'including warm-up' : 'in all'}`}: ` +
            `${stage.trials - stage.reserved} to search, ${stage.reserved} to confirm the result.`,
        )
        if (stage.trials < USEFUL_TRIALS_MIN && this.trials > 0 && this.#beforeSearch === 0)
          this.#progress.note(this.#shortBudgetText())
    }
  }

  /** Reports each confirmed gain as soon as its pairs have ended. */
  onRows(rows: readonly RaceRow[]): void {
    const last = rows.at(-1)
    const gain = last?.outcome === 'gain' ? gainIn(last) : null
    if (last && gain && this.#replayed === 0) this.#noteGain(conditionOf(last.candidate), gain)
  }

  #noteGain(condition: string, gain: Parameters<typeof figuresText>[0]): void {
    this.#progress.note(`Confirmed: ${condition}, ${figuresText(gain)}.`)
  }

  /** The time of so many trials, those so far included, in milliseconds. */
  #timeOf(trials: number): number {
    return this.#tookMs + (trials - this.trials) * (this.#laterTrialMs ?? this.#tookMs / this.trials)
  }

  #shortBudgetText(): string {
    const leastMs = timeBudgetMs(USEFUL_TRIALS_MIN, this.#timeOf(USEFUL_TRIALS_MIN) / USEFUL_TRIALS_MIN)
    return `With so few trials, only a very large gain can be confirmed. Fix: --budget ${minutesArgument(leastMs)} or more.`
  }

  onRecord(record: LoggedTrial, isReplayed: boolean): void {
    // The trials of a repeated round have the numbers of those that they replace.
    this.trials = record.number
    if (record.check?.known !== undefined && this.#start === null) this.#beforeSearch++
    if (record.check?.known?.test === 'failures') this.#surveyMs &&= 0
    this.#tookMs += record.tookMs
    this.#recentMs = [...this.#recentMs, record.tookMs].slice(-RECENT_TRIALS)
    if (record.check?.known?.name !== null)
      this.#recentPairedMs = [...this.#recentPairedMs, record.tookMs].slice(-RECENT_TRIALS)
    if (record.check === undefined) this.#start ??= record.configuration
    const { outcome } = record
    const value =
      outcome.kind === 'measured' && record.check === undefined ? (outcome.metrics[this.#metric] ?? null) : null
    const isLatency = !this.#metric.endsWith('opsPerSecond')
    if (value !== null && (this.#best === null || (isLatency ? value < this.#best : value > this.#best)))
      this.#best = value
    if (isReplayed) {
      this.#replayed++
      return
    }
    if (this.#replayed > 0) this.#progress.note(`${counted(this.#replayed, 'trial')} loaded from the journal.`)
    this.#replayed = 0
    this.#progress.note(
      `trial ${this.#counter(record.number)} (${trialName(record, this.#beforeSearch + 1)}${this.#triedText(record)}): ${this.#outcomeText(record)}${this.#progress.isInteractive ? '' : this.#leftText()}`,
    )
  }

  onProgress(request: TrialRequest & { readonly number: number }, step: BenchProgress): void {
    const hasFailures = request.check?.hasFailover === true || request.check?.known?.costs.some(needsFailure) === true
    if (hasFailures && !this.#hasAnnouncedFailures)
      this.#progress.note(
        'Some trials make a test server fail, to measure how long clients wait and how long a restart takes.',
      )
    this.#hasAnnouncedFailures ||= hasFailures
    const best = this.#best === null || this.#stepNote !== null ? '' : `, best ${this.#figure(this.#best)}`
    const phase = `trial ${request.number}${this.#leftText()}${best}, ${this.#stage}: ${step.phase}`
    // In a log file one line per trial is enough.
    this.#progress.show({ phase, totalMs: step.totalMs, opsPerSecond: step.opsPerSecond, isMinor: true })
  }

  #leftText(): string {
    if (this.#recentMs.length < TRIALS_AT_LEAST) return ''
    // The calibration and the warm-up use the budget too, although they are no trials.
    const spentMs = Math.max(this.#tookMs, performance.now() - this.#startMs)
    if (this.#expected === null) {
      if (this.#surveyMs === undefined) return ''
      const plannedMs = this.#surveyMs + this.#addedMs + this.#closingMs()
      return `, about ${estimateText(Math.min(plannedMs, Math.max(0, this.#limitMs - spentMs)))} left`
    }
    // A candidate that is beyond its usual trials needs a few more pairs.
    const trials = Math.min(
      Math.max(TRIALS_AT_LEAST, this.#expected - this.trials) + this.#laterTrials,
      Math.max(0, (this.#limit ?? Infinity) - this.trials),
    )
    const timesMs = this.#recentPairedMs.length > 0 ? this.#recentPairedMs : this.#recentMs
    // At first the shortest, because a trial with a warm-up takes ten times as long.
    const trialMs = timesMs.length < RECENT_TRIALS ? Math.min(...timesMs) : median([...timesMs])
    // The time of the closing steps includes their trials.
    const expectedMs =
      this.#closingFromMs === null
        ? trials * trialMs + this.#closingMs()
        : Math.max(trials * trialMs, this.#closingMs() - (this.#tookMs - this.#closingFromMs))
    const leftMs = Math.min(expectedMs, Math.max(trialMs, this.#limitMs - spentMs))
    return `, about ${estimateText(leftMs)} left`
  }

  /** For measurements that are not trials. */
  onPricing(step: PricingStep): void {
    for (const note of pricingNotes(step)) this.#progress.note(note)
  }

  onDesign(step: DesignStep): void {
    if (step.kind === 'progress') this.#progress.show({ ...step.progress, isMinor: true })
    else if (step.kind !== 'compared') this.#progress.note(designNote(step))
  }

  onCalibration(step: BenchProgress): void {
    this.#progress.show({ ...step, phase: `calibration: ${step.phase}`, isMinor: true })
  }

  /** The settings that differ from the start. A known change and an alternative have names of their own. */
  #triedText({ configuration, number, check }: TrialRequest & { readonly number: number }): string {
    const start = this.#start
    if (start === null || number === this.#beforeSearch + 1 || check?.known !== undefined) return ''
    const lines = changedKeys(start, configuration).map((key) => `${key}=${configuration.get(key)}`)
    if (lines.length > 0) return `, ${lines.join(' ')}`
    return check?.alternative === undefined ? ', no change' : ''
  }

  #counter(number: number): string {
    // A race usually ends far below its budget.
    return this.#limit === null || number > this.#limit || this.#expected === null || this.#stepNote !== null
      ? String(number)
      : `${number} of at most ${this.#limit}`
  }

  #outcomeText({ outcome, check }: LoggedTrial): string {
    switch (outcome.kind) {
      case 'measured': {
        const ofRace = check?.ratePerSecond === undefined ? [] : MEDIANS
        const shown = check?.known === undefined ? ofRace : SHOWN_FOR[check.known.test]
        const figures = shown.flatMap((name) => {
          const value = outcome.metrics[name]
          return value === undefined ? [] : [`${metricWords(name)} ${valueText(name, value)}`]
        })
        if (figures.length > 0) return figures.join(', ')
        const { 'all.opsPerSecond': rate, 'all.p50': us } = outcome.metrics
        if (check !== undefined && rate !== undefined)
          return `${rateText(rate)}${us === undefined ? '' : `, p50 ${latencyText(us)}`}`
        const value = outcome.metrics[this.#metric]
        return `${value === undefined ? 'too few samples' : this.#figure(value)}${outcome.steady || this.#stepNote !== null ? '' : ' (throughput not steady)'}`
      }
      case 'failed':
        return `failed (${outcome.why}): ${outcome.what}`
      case 'stopped':
        return `stopped early: ${outcome.what}`
    }
  }

  #figure(value: number): string {
    return metricText(value, metricUnit(parseMetric(this.#metric, '--objective')))
  }
}

function designNote(step: Exclude<DesignStep, { kind: 'progress' | 'compared' }>): string {
  switch (step.kind) {
    case 'start':
      return `Measuring ${step.names.toReversed().join(' against ')}.`
    case 'pair':
      return `Pair ${step.pairs} is measured.`
    case 'gain':
      return gainNote(step.table)
  }
}

function pricingNotes(step: PricingStep): readonly string[] {
  switch (step.kind) {
    case 'start':
      return [`Measuring the cost of ${step.name}, in trials paired with your current configuration.`]
    case 'pair': {
      const left = step.leftMs === 0 ? '' : `, at most ${estimateText(step.leftMs)} left`
      return [`Pair ${step.pairs} of ${step.pairsMax} is measured${left}.`]
    }
    case 'saved':
      return savedPriceNotes(step.price, step.pairs)
    case 'lost':
      return step.pairs === 0
        ? []
        : [
            `The cost of ${step.name} has only ${counted(step.pairs, 'pair')}, which is too few to save. --resume measures it again.`,
            ...priceLines(step.figures),
          ]
  }
}

function estimateText(ms: number): string {
  const stepMs = ms < 60_000 ? 1_000 : 60_000
  return durationText(Math.ceil(ms / stepMs) * stepMs)
}
