/** Runs the trials of a recommendation, or takes them from its journal. */
import type { Disturbance } from '../../../base/kernel/disturbance.ts'
import { atLevel } from '../../../plan/workload/full-load.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { findingFields, usualShare } from '../../../harness/measure/machine/machine-finding.ts'
import { FAILOVER_METRIC } from '../../../harness/measure/result/metric.ts'
import { sessionsOfOneServer } from '../../../harness/measure/generators/session-room.ts'
import { KeptEnsembles } from '../../../harness/trial/kept-ensembles.ts'
import { WarmJvms } from '../../../harness/trial/warm-jvms.ts'
import { advised, type DecisionInputs } from '../decision/conclusion.ts'
import type { TrialEvidence, TrialResults } from '../decision/evidence.ts'
import { slowValueProposals } from '../decision/lint/slow-values.ts'
import {
  connectionLimit,
  limitParts,
  measuredTimeouts,
  type MeasuredTimes,
  type RaisedLimit,
} from '../decision/measured-limits.ts'
import { listedChanges, proposalOf, type Proposal } from '../decision/proposal.ts'
import { withRows } from '../decision/row-proposals.ts'
import { budgetText, largerBudget, lessTime } from '../facts/budget.ts'
import { REHEARSAL_OVERRUN, rehearsalMsOf } from './rehearsal-time.ts'
import { treeOf } from '../facts/tree-size.ts'
import { headroomOf, isGeneratorFull } from '../race/headroom.ts'
import { hasWorked, madeSettings, searchTrialsOf, trialsWith } from '../race/race-result.ts'
import { changedPlan } from '../trials/configured-plan.ts'
import {
  MEASUREMENTS,
  runFinalMeasurements,
  SavedMeasurements,
  type FinalMeasurements,
  type FinalMeasurementsOptions,
} from '../trials/final-measurements.ts'
import { Journal } from '../trials/journal.ts'
import { crowdingOf, valuesOf, type LoggedTrial } from '../trials/trial-log.ts'
import { priceChoices } from './choice-prices.ts'
import { ADVICE_SURVEYS, expectedTrialMs } from './expected-duration.ts'
import { raceAdvice } from './race-advice.ts'
import type { RecommendOptions, RecommendTask } from './recommend-task.ts'
import { priceTargets } from './target-price.ts'
import { reservedForRehearsalMs, scopeOf, wholeBudgetMs, planWithinBudget } from './time-plan.ts'
import {
  calibratedLoad,
  checkTrials,
  deadlineOf,
  runTrialStages,
  withRepairs,
  type StageContext,
  type TrialFindings,
} from './trial-stages.ts'

/** Adds the proposals that only trials give. @throws ZktuneError Interrupted; the trials in the journal are kept */
export async function runTrials(
  task: RecommendTask,
  options: RecommendOptions,
): Promise<DecisionInputs<TrialEvidence>> {
  const { disk, folder, session, hosts, onUnsaved } = options
  const { journal, entries } = Journal.open(disk, folder)
  await using jvms = task.keepsJvms !== true ? null : new WarmJvms(hosts, options.onNewJvms)
  await using kept = task.keepsEnsembles === true ? new KeptEnsembles() : null
  const repeated = (): readonly Disturbance[] =>
    options.disturbances?.fields().disturbances?.filter(({ effect }) => effect === 'repeated') ?? []
  try {
    if (entries.length === 0) journal.append({ kind: 'session', ...session })
    if (onUnsaved !== undefined) journal.onFailure(onUnsaved)
    const { evidence, ...inputs } = await runStages({ task, options, journal, entries, jvms, kept })
    const disturbances = [
      ...entries.flatMap((entry) => (entry as { disturbance?: Disturbance }).disturbance ?? []),
      ...repeated(),
    ]
    return {
      ...inputs,
      evidence: { ...evidence, results: { ...evidence.results, ...(disturbances.length > 0 && { disturbances }) } },
    }
  } finally {
    for (const disturbance of repeated()) journal.append({ kind: 'disturbance', disturbance })
    journal.close()
  }
}

async function runStages(context: StageContext): Promise<DecisionInputs<TrialEvidence>> {
  const { task, journal, entries, jvms } = context
  const needed = connectionLimit(task.plan, sessionsOfOneServer(task.plan))
  const saved = new SavedMeasurements(
    journal,
    [...(task.convertedEntries ?? []), ...entries],
    context.options.disturbances,
  )
  const today = task.todayPlan
  const targetPrices = today === undefined ? [] : await priceTargets({ ...task, plan: today }, saved, context.options)
  const pricesMs = targetPrices.reduce((sum, { tookMs }) => sum + tookMs, 0)
  const scope = scopeOf(task)
  const start = planWithinBudget(task)
  const { level, tookMs } = await calibratedLoad(start, saved, context)
  const found = await runTrialStages(atLevel(start, level), startedLater(context, pricesMs + tookMs))
  const endMs = Math.min(performance.now() + found.leftMs, deadlineOf(context))
  const leftMs = (): number => (scope === 'none' ? 0 : endMs - performance.now())
  // The trials have used the budget when the user comes back to accept an offer, or for the rehearsal that a short run has left out.
  const isBack = entries.length > 0 && (task.facts.accepted.length > 0 || scope === 'short')
  const leftForChecksMs = (): number => (isBack ? Infinity : leftMs())
  const leftForRehearsalMs = (): number =>
    scope === 'short' && leftForChecksMs() < rehearsalMsOf(task) ? 0 : leftForChecksMs()
  const isFinished = task.finished !== undefined && task.finished.outlook === undefined
  const inputsWith = (afterwards: FinalMeasurements | null): DecisionInputs<TrialEvidence> => {
    const results = {
      ...resultsOf(task, { ...found, afterwards, jvms }),
      ...findingFields(context.options.machineFindings ?? [], usualShare(found.race.trials.map(crowdingOf))),
      ...(level && { calibrationEnd: level.end }),
      ...(targetPrices.length > 0 && { targetPrices }),
    }
    const proposals = [...measuredProposals(task, results, needed), ...withRows(task.proposals, results, task.facts)]
    return {
      facts: task.facts,
      proposals: [...proposals, ...slowValueProposals(task.facts, proposals, found.race.rows)],
      evidence: {
        kind: 'trials',
        results,
        advices: [],
        starting: found.starting,
        pinnedKeys: task.space.pinned.map(({ key }) => key),
        isFinished,
        leftMs: leftForChecksMs(),
      },
    }
  }
  const hasChanges = listedChanges(advised(inputsWith(null))).length > 0
  const rehearsalMs = hasChanges ? reservedForRehearsalMs(task) : 0
  const reservedMs = rehearsalMs + (hasChanges ? ADVICE_SURVEYS * (found.today?.survey?.tookMs ?? 0) : 0)
  const inputs = inputsWith(await measureFinalConfiguration(found, saved, () => leftMs() - reservedMs, context))
  if (isFinished) return inputs
  const leftForAdviceMs = (): number => leftForChecksMs() - rehearsalMs
  const checked = await raceAdvice(inputs, {
    saved,
    run: checkTrials(found.starting.plan, leftForAdviceMs, context),
    leftMs: leftForAdviceMs,
    hasTimeToSpare: (trials) =>
      leftForAdviceMs() >= trials * expectedTrialMs(found.starting.plan, task) + REHEARSAL_OVERRUN * rehearsalMs,
    onCandidate: (candidate) =>
      context.options.onStage?.({
        kind: 'candidate',
        label: candidate.label,
        trials: 0,
        laterTrials: 0,
        isClosing: true,
      }),
    onMeasured: (row) => context.options.onStage?.({ kind: 'advice-measured', row }),
    onRecord: (record) => context.options.onRecord?.(record, false),
  })
  await context.kept?.keepOnly([])
  const asMeasured = (plan: RunPlan): RunPlan => atLevel(plan, level)
  const results = await withChoices(checked.results, { asMeasured, leftMs, saved }, context)
  await jvms?.renew()
  return { ...inputs, evidence: { ...checked, results, leftMs: leftForRehearsalMs() } }
}

interface ChoiceConditions {
  /** Gives a plan the calibrated load of the trials. */
  readonly asMeasured: (plan: RunPlan) => RunPlan
  readonly leftMs: () => number
  readonly saved: SavedMeasurements
}

/** No file depends on these prices, so they get only the time that is left. */
async function withChoices(
  results: TrialResults,
  { asMeasured, leftMs, saved }: ChoiceConditions,
  context: StageContext,
): Promise<TrialResults> {
  const { plan, race, headroom } = results
  const choices = (context.task.choices ?? []).map((choice) => ({
    ...choice,
    plan: asMeasured(choice.plan),
    ...(choice.builtinBaseline && { builtinBaseline: asMeasured(choice.builtinBaseline) }),
  }))
  if (
    choices.length === 0 ||
    context.task.capacityWithinMs !== undefined ||
    race.importance !== null ||
    searchTrialsOf(race).length === 0 ||
    checkTrials(plan, leftMs, context).servers === undefined
  )
    return results
  const task = { baseline: plan, choices, opsPerSecond: headroom?.opsPerSecond ?? null, leftMs }
  return { ...results, choices: await priceChoices(task, saved, context) }
}

function startedLater({ task, options, ...context }: StageContext, ms: number): StageContext {
  const { startMs = Infinity } = options
  return {
    ...context,
    task: { ...task, budget: lessTime(task.budget, ms) },
    options: { ...options, startMs: startMs + ms },
  }
}

/** @param needed the limits that the trials needed for their own clients */
function measuredProposals(
  { facts, pinned }: RecommendTask,
  results: TrialResults,
  needed: readonly RaisedLimit[],
): readonly Proposal[] {
  const limits = [...needed, ...measuredTimeouts(results.recommendedPlan, timesOf(results))]
  const pins = {
    source: 'pin',
    changes: pinned,
    gain: 'all trials ran with this value (--pin)',
    isRequired: true,
    basis: 'measured',
  } as const
  return [pins, ...limits.map((limit) => limitParts(limit, facts))].map((parts) => proposalOf(parts, facts.server))
}

/** Null without a search that has found a working configuration. */
async function measureFinalConfiguration(
  { race, starting }: TrialFindings,
  saved: SavedMeasurements,
  leftMs: () => number,
  { task, options, jvms, kept }: StageContext,
): Promise<FinalMeasurements | null> {
  if (task.finished !== undefined) return task.finished.afterwards
  if (searchTrialsOf(race).length === 0 || !hasWorked(race)) return null
  const { signal, hosts } = options
  await kept?.keepOnly([])
  return await runFinalMeasurements(
    {
      plan: withRepairs(changedPlan(starting, madeSettings(race)), task),
      tree: task.statedTree ?? treeOf(task.plan.workload),
      tolerate: task.tolerate,
      constraints: task.constraints,
      cores: task.host.cores,
      isTreeLarge: task.capacityWithinMs !== undefined,
      pricesSecurity: task.facts.startFile !== null && task.todayPlan === undefined,
    },
    saved,
    options.measurements ?? MEASUREMENTS,
    {
      signal,
      ...timeKeeper(leftMs, race.trials),
      onProgress: (progress) => options.onFinalMeasurement?.(progress),
      onLeftBehind: (error) => options.onLeftBehind?.(error),
      ...(hosts === undefined ? {} : { hosts }),
      ...(jvms === null ? {} : { opens: jvms.open }),
    },
  )
}

interface Findings extends TrialFindings, Pick<TrialResults, 'afterwards'> {
  readonly jvms: WarmJvms | null
}

function resultsOf(task: RecommendTask, findings: Findings): TrialResults {
  const { starting, objective, today, race, afterwards, jvms } = findings
  const { plan } = starting
  const { transfer, seed, budget, statedTree, finished } = task
  const headroom = transfer && headroomOf({ plan, race }, objective, task.averageWrites)
  const warmJvms = finished === undefined ? jvms && { problems: [...jvms.problems] } : finished.warmJvms
  return {
    startedAt: race.trials[0]?.startedAt ?? new Date().toISOString(),
    seed,
    plan,
    recommendedPlan: changedPlan(starting, madeSettings(race)),
    objective,
    constraints: task.constraints.map(({ text }) => text),
    budget: budgetText(budget),
    nextBudget: largerBudget(budget, wholeBudgetMs(task)),
    ...(scopeOf(task) === 'short' && { isShortRun: true }),
    ...(today && { today }),
    race,
    tree: statedTree ?? treeOf(task.plan.workload),
    ...(task.averageWrites === null ? {} : { averageWrites: task.averageWrites }),
    ...(task.tolerate === null ? {} : { tolerate: task.tolerate }),
    afterwards,
    ...(isGeneratorFull({ plan, race }) && { isGeneratorFull: true }),
    ...(headroom ? { headroom } : {}),
    ...(finished?.savedFields && { savedFields: finished.savedFields }),
    ...(warmJvms ? { warmJvms } : {}),
    ...(task.heldMembers && { heldMembers: task.heldMembers }),
    host: task.host,
  }
}

/** The limits for the final measurements. Each takes about as long as two trials. */
function timeKeeper(
  leftMs: () => number,
  trials: readonly LoggedTrial[],
): Pick<FinalMeasurementsOptions, 'hasTime' | 'deadline'> {
  if (leftMs() === Infinity) return { hasTime: () => true }
  const neededMs = (2 * trials.reduce((sum, { tookMs }) => sum + tookMs, 0)) / Math.max(1, trials.length)
  return { hasTime: () => neededMs <= leftMs(), deadline: AbortSignal.timeout(Math.max(0, Math.floor(leftMs()))) }
}

/** From the trials of the recommended configuration that no other program has slowed down. */
function timesOf({ race, afterwards }: TrialResults): MeasuredTimes {
  const quiet = { ...race, trials: race.trials.filter((trial) => crowdingOf(trial) === undefined) }
  // The sides of the race pause each other, which is no stall of a server.
  const stalls = valuesOf(
    trialsWith(madeSettings(race), 'objective', quiet).filter(({ purpose }) => purpose !== 'screening'),
    'write.max',
  )
  const gaps = valuesOf(quiet.trials, FAILOVER_METRIC)
  return {
    stallMs: stalls.length === 0 ? null : Math.max(...stalls) / 1_000,
    recovery: afterwards?.recovery.kind === 'measured' ? afterwards.recovery.value : null,
    failoverMs: gaps.length === 0 ? null : Math.max(...gaps),
  }
}
