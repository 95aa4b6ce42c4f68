/** The trials of a recommendation: today's figures, and then the race. */
import { withTimeLimit } from '../../../harness/trial/time-limit.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { metricName } from '../../../harness/measure/result/metric.ts'
import { settingsOfAll, type Candidate } from '../candidates/candidate.ts'
import type { TrialResults } from '../decision/evidence.ts'
import { lessTime, type Budget } from '../facts/budget.ts'
import type { RecommendingHost } from '../facts/host.ts'
import { parseObjective, trialLoad, type Objective } from '../facts/objective.ts'
import { ownValueOf } from '../facts/settings.ts'
import { calibrate, type CalibratedLoad } from '../race/pairs/calibrated-load.ts'
import { costTest } from '../race/race-tests.ts'
import type { Race } from '../race/race.ts'
import { changedKeys, ConfigurationSpace, type Configuration } from '../space/configuration-space.ts'
import { fasterLog } from '../space/disk-bounds.ts'
import { withSettings, type StartingPlan } from '../trials/configured-plan.ts'
import { ensembleTrials } from '../trials/ensemble-trials.ts'
import type { SavedMeasurements } from '../trials/saved-measurements.ts'
import { SavedRounds, trialsIn } from '../trials/saved-rounds.ts'
import { isBusy, todaysFigures, todaysTrials } from '../trials/survey.ts'
import type { CostTest } from '../trials/tests.ts'
import { CLOSING_MS } from '../trials/trial-budget.ts'
import { isCutByBudget, type LoggedTrial, type TrialRequest } from '../trials/logged-trial.ts'
import { TrialLog, type RunTrial } from '../trials/trial-log.ts'
import { capacityChangeMs, expectedTrialMs, newServersTrialMs, shownCosts, surveyMsOf } from './expected-duration.ts'
import { candidatesForProduction, isOnlySlow, raceRemedies, surveyLoads, type Surveyor } from './for-production.ts'
import type { RecommendOptions, RecommendTask } from './recommend-task.ts'
import { runRace } from './run-race.ts'
import { BESIDE_TRIALS_MS, scopeOf } from './time-plan.ts'
import type { TrialServers } from '../../../harness/trial/trial-servers.ts'

export interface StageContext {
  readonly task: RecommendTask
  readonly options: RecommendOptions
  readonly saved: SavedMeasurements
  /** The entries of the journal when it was opened. */
  readonly entries: readonly unknown[]
  readonly servers: TrialServers
}

export interface TrialFindings extends Pick<TrialResults, 'objective' | 'today' | 'race'> {
  /** With the load of the objective. */
  readonly starting: StartingPlan
  /** The rest of a time budget, in milliseconds; Infinity without a limit. */
  readonly leftMs: number
}

/** Share of a default trial that does not depend on its length; measured for startup, connecting and warm-up. */
const FIXED_COST = 0.3
/** The same with Apache servers. Their trials vary too much to be short. */
const FIXED_COST_APACHE = 0.85
/** With fewer trials, a search cannot even compare two configurations. */
const SEARCH_TRIALS_LEAST = 3

/** The findings of a run that has tried no single setting. */
export function beforeTrials(task: RecommendTask): TrialFindings {
  const { plan, objective, constraints } = task
  const { start } = new ConfigurationSpace(task.space, task.promising)
  const counts = { trials: [], trialCount: 0, spentTrials: 0 }
  return {
    starting: { plan: { ...plan, load: trialLoad(plan, objective, constraints) }, start, choices: task.space.choices },
    objective,
    race: {
      rows: [],
      ratePerSecond: null,
      start,
      startFigures: {},
      startFailure: null,
      hasWideSearch: false,
      ...counts,
    },
    leftMs: Infinity,
  }
}

/**
 * @param start the plan of the starting configuration
 * @param laterMs the time that the later stages reserve, if today's trial with failures takes so long
 */
export async function runTrialStages(
  start: RunPlan,
  context: StageContext,
  laterMs: (surveyMs: number) => number,
): Promise<TrialFindings> {
  const { task, options } = context
  const { isForProduction = false, candidates = [], facts, method } = task
  const space = new ConfigurationSpace(task.space, task.promising)
  const startingFor = (objective: Objective): StartingPlan => ({
    plan: { ...start, load: trialLoad(start, objective, task.constraints) },
    start: space.start,
    choices: task.space.choices,
  })
  const keptMs = keptFromTrialsMs(task, laterMs(0))
  const logs: TrialLog[] = []
  const rest = (): Budget =>
    restOf(
      task.budget,
      logs.flatMap(({ all }) => all),
    )
  const leftForTodayMs = (): number =>
    Math.min(timeLeftIn(lessTime(rest(), keptMs)), deadlineOf(context) - laterMs(0) - performance.now())
  const onToday = checkTrials(start, leftForTodayMs, context)
  const surveyLog = openLog(onToday, context)
  logs.push(surveyLog)
  const surveyor = surveyorOf(start, logs, task, keptMs)
  const loads = isForProduction ? await surveyLoads(surveyor) : null
  const objective = loads !== null && isBusy(loads) ? parseObjective('throughput') : task.objective
  const starting = startingFor(objective)
  // The race plans its own time, so this only ends a trial that is much slower than planned.
  const leftMs = (): number => deadlineOf(context) + CLOSING_MS / 2 - performance.now()
  const repaired = trialsOf(
    { ...starting, plan: withRepairs(starting.plan, task) },
    objective,
    { best: () => bestFigure(log.records, objective), leftMs },
    context,
  )
  const log: TrialLog = surveyLog.continued(eitherOf(onToday, repaired))
  const budget = rest()
  logs.push(log)
  const hasSlo = task.constraints.some(({ figure }) => figure !== 'errors')
  const isShort = scopeOf(task) === 'short'
  const hasSurveys = isForProduction && !isOnlySlow(task) && !isShort
  const reservedMs = keptFromTrialsMs(task, laterMs(hasSurveys ? surveyMsOf(start) : 0))
  const firstTrialMs = start.fullLoad?.kind === 'calibrated' ? expectedTrialMs(start, task) : newServersTrialMs(start)
  const leastMs = surveyLog.all.length === 0 ? firstTrialMs : SEARCH_TRIALS_LEAST * expectedTrialMs(start, task)
  const hasTime = timeLeftIn(budget) >= leastMs + reservedMs && !surveyLog.all.some(isCutByBudget)
  // The trial of the start also reports why it fails, and the wide search may repair that.
  const needsStart =
    loads === null || isBusy(loads) || task.hasAskedKnobs === true || hasSlo || Object.keys(loads.metrics).length === 0
  const atFull = todaysTrials(surveyLog.valid, 'full').at(-1)?.outcome
  const addedMs = loads !== null && isBusy(loads) ? capacityChangeMs(start, task) : 0
  options.onStage?.({
    kind: 'objective',
    metric: metricName(objective.metric),
    addedMs,
    usedShare: loads?.usedShare ?? null,
  })
  const race = await runRace({
    space,
    objective,
    budget,
    log,
    hasSlo,
    isShort,
    calculate: options.calculate,
    seed: task.seed,
    plan: task.transfer === undefined && !isForProduction ? null : starting.plan,
    costs: shownCosts(start, method),
    isRaceOnly: task.isRaceOnly === true,
    capacityWithinMs: method.capacityWithinMs === null ? undefined : method.capacityWithinMs - surveyLog.tookMs,
    proposals: proposalsOf(space, task.host),
    candidates: loads === null ? candidates : candidatesForProduction(candidates, loads, start),
    ownValue: (key) => (facts.server === null || findKnob(key) === null ? undefined : ownValueOf(key, facts, start)),
    ...(!(needsStart && hasTime) && { known: { first: atFull?.kind === 'measured' ? atFull : null } }),
    ...(isForProduction && {
      before: (own: Race, entrants: readonly Candidate[]) => raceRemedies(own, entrants, surveyor, task),
    }),
    fixedCost: start.engine === 'apache' ? FIXED_COST_APACHE : FIXED_COST,
    laterTrialMs: method.servers !== 'new' || isForProduction ? expectedTrialMs(start, task) : undefined,
    rehearsalMs: hasTime || isForProduction ? reservedMs : Infinity,
    onStage: options.onStage,
    onRows: options.onRows,
  })
  return {
    starting,
    objective,
    ...(isForProduction && { today: todaysFigures(surveyor.trials(), start) }),
    race: { ...race, trials: surveyor.trials(), spentTrials: race.spentTrials + surveyLog.count },
    leftMs: timeLeftIn(rest()),
  }
}

function openLog(run: RunTrial, { options, saved, entries }: StageContext): TrialLog {
  let isResuming = trialsIn(entries).length > 0
  return new TrialLog({
    rounds: new SavedRounds(saved),
    run,
    onNewTrial: () => {
      if (isResuming) options.disturbances?.add({ kind: 'resume' }, 'repeated')
      isResuming = false
    },
    ...(options.onRecord && { onRecord: options.onRecord }),
  })
}

/** @param logs of all stages so far. A trial goes into the last one */
function surveyorOf(plan: RunPlan, logs: readonly TrialLog[], task: RecommendTask, keptMs: number): Surveyor {
  const measure = async (test: CostTest): Promise<void> => {
    const done = logs.flatMap(({ all }) => all)
    const request = costTest(test, { plan, costs: shownCosts(plan, task.method) }).requestOf([], 'check')
    const rest = lessTime(restOf(task.budget, done), keptMs)
    const usualMs = done.length === 0 ? newServersTrialMs(plan) : expectedTrialMs(plan, task)
    const fits = rest.kind === 'trials' ? rest.count > 0 : rest.ms >= (test === 'failures' ? surveyMsOf(plan) : usualMs)
    const isEmpty = ['ordinary', 'cycle', 'failures'].includes(test) && request.check?.known?.costs.length === 0
    if (fits && !isEmpty && !done.some(isCutByBudget)) await logs.at(-1)?.trial(request)
  }
  return { plan, measure, trials: () => logs.flatMap(({ valid }) => valid) }
}

/** A test of costs starts from today's servers, and a test of speed from the repaired file. */
function eitherOf(onToday: RunTrial, repaired: RunTrial): RunTrial {
  const runnerFor = ({ check }: TrialRequest): RunTrial => (check?.known === undefined ? repaired : onToday)
  const run: RunTrial = (request, place) => runnerFor(request)(request, place)
  const setupOf = (request: TrialRequest) => runnerFor(request).servers?.setupOf(request) ?? null
  return Object.assign(run, repaired.servers && { servers: { ...repaired.servers, setupOf } })
}

function timeLeftIn(budget: Budget): number {
  return budget.kind === 'trials' ? Infinity : budget.ms
}

/** The end of a budget of time, by `performance.now()`. */
export function deadlineOf({ task: { budget }, options: { startMs = Infinity } }: StageContext): number {
  return budget.kind === 'trials' ? Infinity : startMs + budget.ms - CLOSING_MS
}

/** The time that no trial may use. @param laterMs that of the later stages */
function keptFromTrialsMs(task: RecommendTask, laterMs: number): number {
  if (scopeOf(task) === 'none') return Infinity
  return laterMs === 0 && task.isForProduction !== true ? 0 : laterMs + BESIDE_TRIALS_MS
}

/** Runs the trials whose check has their settings. */
export function checkTrials(plan: RunPlan, leftMs: () => number, context: StageContext): RunTrial {
  return trialsOf(
    { plan, start: new Map(), choices: [] },
    context.task.objective,
    { best: () => null, leftMs },
    context,
  )
}

function trialsOf(
  starting: StartingPlan,
  objective: Objective,
  limits: { readonly best: () => number | null; readonly leftMs: () => number },
  { task, options, servers }: StageContext,
): RunTrial {
  const { constraints, transfer } = task
  if (options.run !== undefined) return options.run
  return ensembleTrials({
    ...starting,
    objective,
    constraints,
    signal: options.signal,
    disturbances: options.disturbances,
    keep: options.keep,
    onProgress: (request, progress) => options.onProgress?.(request, progress),
    onLeftBehind: (error) => options.onLeftBehind?.(error),
    ...limits,
    servers,
    fasterDisk: transfer?.fasterDisk ?? null,
    hosts: options.hosts ?? null,
  })
}

function restOf(budget: Budget, trials: readonly LoggedTrial[]): Budget {
  return budget.kind === 'trials'
    ? { kind: 'trials', count: budget.count - trials.length }
    : { kind: 'time', ms: trials.reduce((leftMs, { tookMs }) => leftMs - tookMs, budget.ms) }
}

export function withRepairs(plan: RunPlan, { repairs = [] }: RecommendTask): RunPlan {
  return withSettings(plan, settingsOfAll(repairs))
}

/** Rule-based proposals: the log on the fastest disk, and all searched knobs at their defaults, which often repairs a bad file. */
function proposalsOf({ fallbacks, start }: ConfigurationSpace, { disks }: RecommendingHost): readonly Configuration[] {
  const faster = fasterLog(start, disks)
  return [...(faster === null ? [] : [faster]), ...(changedKeys(start, fallbacks).length === 0 ? [] : [fallbacks])]
}

function bestFigure(records: readonly LoggedTrial[], { metric }: Objective): number | null {
  const figures = records.flatMap(({ outcome }) => {
    return outcome.kind === 'measured' ? (outcome.metrics[metricName(metric)] ?? []) : []
  })
  return figures.length === 0 ? null : Math.max(...figures)
}

export const STATED: CalibratedLoad = { level: null, tookMs: 0 }

/** The journal keeps the result, unless the budget has ended before it. */
export async function calibratedLoad(start: RunPlan, context: StageContext): Promise<CalibratedLoad> {
  const { task, options, saved } = context
  const hasServers = checkTrials(start, () => Infinity, context).servers !== undefined
  if (!hasServers) return STATED
  const startMs = performance.now()
  const signal = withTimeLimit(options.signal, deadlineOf(context) - startMs)
  try {
    const limited = { ...context, options: { ...options, signal } }
    const outcome = await saved.once('calibration', signal, () => calibrate(withRepairs(start, task), limited))
    return outcome.kind === 'measured' ? outcome.value : STATED
  } catch (error) {
    if (!signal.aborted || options.signal.aborted) throw error
    return { level: null, tookMs: performance.now() - startMs }
  }
}
