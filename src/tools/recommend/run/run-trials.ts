/** Runs the trials of a recommendation, or takes them from its journal. */
import type { Disturbance } from '../../../base/kernel/disturbance.ts'
import type { LoadLevel } from '../../../plan/model/plan.ts'
import { atLevel } from '../../../plan/workload/full-load.ts'
import { findingFields, usualShare } from '../../../harness/measure/machine/machine-finding.ts'
import { FAILOVER_METRIC } from '../../../harness/measure/result/metric.ts'
import { sessionsOfOneServer } from '../../../harness/measure/generators/session-room.ts'
import { advised, concluded, type DecisionInputs } from '../decision/conclusion.ts'
import type { TrialEvidence, TrialResults } from '../decision/evidence.ts'
import { withComparisons } from '../decision/expected-changes.ts'
import { slowValueProposals } from '../decision/lint/slow-values.ts'
import {
  connectionLimit,
  limitProposal,
  measuredTimeouts,
  type MeasuredTimes,
  type RaisedLimit,
} from '../decision/measured-limits.ts'
import { listedChanges } from '../decision/proposal.ts'
import { appliedRows, hasConfiguration, isMeasured, type MeasuredRecommendation } from '../decision/recommendation.ts'
import { withRows } from '../decision/row-proposals.ts'
import { comparedSettings, currentGain, testedSettings } from '../decision/whole-advice.ts'
import type { LoadAnswer } from '../design/load-answer.ts'
import { askedRateOf } from './asked-rate.ts'
import { loadWithPeakMs, measureLoad } from '../design/measure-load.ts'
import { measureGain } from '../design/measure-gain.ts'
import type { DesignContext } from '../design/paired-designs.ts'
import { budgetText, largerBudget, lessTime } from '../facts/budget.ts'
import { settingsText } from '../facts/settings.ts'
import { REHEARSAL_OVERRUN, rehearsalMsOf } from './rehearsal-time.ts'
import { treeOf } from '../facts/tree-size.ts'
import { headroomOf, isGeneratorFull } from '../race/headroom.ts'
import { madeSettings, trialsWith } from '../race/race-result.ts'
import { changedPlan, withSettings } from '../trials/configured-plan.ts'
import { SavedMeasurements } from '../trials/saved-measurements.ts'
import { Journal } from '../trials/journal.ts'
import { crowdingOf, valuesOf } from '../trials/logged-trial.ts'
import { earlierTrialsIn } from '../trials/saved-rounds.ts'
import type { BeforeAfter, DesignTable } from '../design/design.ts'
import { measureDesigns } from '../design/measure-designs.ts'
import { choicesIn } from '../trials/earlier-choices.ts'
import { expectedTrialMs, shownCosts } from './expected-duration.ts'
import { raceAdvice } from './race-advice.ts'
import type { RecommendOptions, RecommendTask } from './recommend-task.ts'
import { priceTargets } from './target-price.ts'
import { scopeOf, wholeBudgetMs, planWithinBudget } from './time-plan.ts'
import {
  beforeTrials,
  calibratedLoad,
  checkTrials,
  deadlineOf,
  runTrialStages,
  STATED,
  type StageContext,
  type TrialFindings,
} from './trial-stages.ts'
import { openTrialServers, type TrialServers } from '../../../harness/trial/trial-servers.ts'
import { gainMsOf, reservedAfterMs, STAGES, type Findings, type StageName } from './stages.ts'
import { sumOf } from '../../../base/kernel/amounts.ts'
import { assert } from '../../../base/kernel/assert.ts'
import type { TargetPrice } from '../facts/security-target.ts'
import { listedTrials } from '../trials/listed-trials.ts'
import { isMeasuredTable, failureOf } from '../design/design.ts'
import { proposalOf, type Proposal } from '../../../advice/judgement/proposal.ts'

/** Adds the proposals that only trials give. @throws ZktuneError Interrupted; the trials in the journal are kept */
export async function runTrials(
  task: RecommendTask,
  options: RecommendOptions,
): Promise<DecisionInputs<TrialEvidence>> {
  const { disk, folder, session, hosts, onUnsaved } = options
  const { journal, entries } = Journal.open(disk, folder)
  await using servers = openTrialServers(task.method.servers, hosts, options.onNewJvms)
  const repeated = (): readonly Disturbance[] =>
    options.disturbances?.fields().disturbances?.filter(({ effect }) => effect === 'repeated') ?? []
  try {
    if (entries.length === 0) journal.append({ kind: 'session', ...session })
    if (onUnsaved !== undefined) journal.onFailure(onUnsaved)
    const saved = new SavedMeasurements(journal, entries, options.disturbances)
    const { evidence, ...inputs } = await new RecommendationRun({ task, options, saved, entries, servers }).run()
    const disturbances = [
      ...entries.flatMap((entry) => (entry as { disturbance?: Disturbance }).disturbance ?? []),
      ...repeated(),
    ]
    const earlierTrials = listedTrials(earlierTrialsIn(entries))
    const results = {
      ...evidence.results,
      ...(disturbances.length > 0 && { disturbances }),
      ...(earlierTrials.length > 0 && { earlierTrials }),
    }
    return { ...inputs, evidence: { ...evidence, results } }
  } finally {
    for (const disturbance of repeated()) journal.append({ kind: 'disturbance', disturbance })
    journal.close()
  }
}

/** @param leftMs the time that this stage may still use */
type StageWork = (leftMs: () => number) => Promise<void>

/** Does the work of each stage in `STAGES`, and collects the results. */
class RecommendationRun implements Record<StageName, StageWork> {
  readonly #context: StageContext
  readonly #task: RecommendTask
  readonly #saved: SavedMeasurements
  /** Until the trials have ended, any change is possible. */
  #findings: Findings
  /** In the order of their measurement. */
  readonly #gains: BeforeAfter[] = []
  readonly #levels = new Map<string, LoadLevel>()
  #designTable: DesignTable | undefined
  #loadAnswer: LoadAnswer | null = null
  #targetPrices: readonly TargetPrice[] = []
  #load = STATED
  #trials: TrialFindings
  /** The end of the budget, by `performance.now()`. The trials count their own time, so that a resumed run repeats their requests. */
  #endMs: number
  /** The parts of the evidence that the stages after the trials add. */
  #advice: Pick<TrialEvidence, 'advices'> & Pick<TrialResults, 'wholeAdvice'> = { advices: [] }
  #rehearsalMs: number | null = null

  constructor(context: StageContext) {
    const { task, saved } = context
    this.#context = context
    this.#task = task
    this.#saved = saved
    this.#findings = { hasChanges: true, hasOnlyDesigns: task.design?.triesSettings === false, surveyMs: 0 }
    this.#trials = beforeTrials(task)
    this.#endMs = deadlineOf(context)
  }

  async run(): Promise<DecisionInputs<TrialEvidence>> {
    const task = this.#task
    for (const { name, applies, outlastsBudget = false } of STAGES)
      if (applies(task, this.#findings))
        await this[name](() => this.#leftMs(outlastsBudget) - reservedAfterMs(name, task, this.#findings))
    return this.#inputs()
  }

  /** The first answer: does the whole recommended file beat its starting point? */
  async gain(): Promise<void> {
    // No comparison has judged the expected changes yet, so the file has all of them.
    await this.#measureGain(this.#advised(this.#task.proposals), deadlineOf(this.#context) - performance.now())
    const failed = this.#gains.some(({ start }) => failureOf(start) !== null)
    // The race reports why the start fails, and may repair it.
    if (failed) this.#findings = { ...this.#findings, hasOnlyDesigns: false }
  }

  async finalGain(leftMs: () => number): Promise<void> {
    // The pairs of a single confirmed change are this comparison already.
    const advice = this.#advised()
    const rows = appliedRows(advice).filter(({ outcome }) => outcome === 'gain')
    const isRaced =
      rows.length === 1 &&
      settingsText(rows[0]?.candidate.settings ?? null) === settingsText(comparedSettings(advice).forSpeed)
    if (!isRaced && leftMs() >= gainMsOf(this.#task)) await this.#measureGain(advice, leftMs())
  }

  async #measureGain(advice: MeasuredRecommendation, limitMs: number): Promise<void> {
    const { task, options } = this.#context
    const { forSpeed: settings, neutral } = comparedSettings(advice)
    const name = `gain ${settingsText(settings)}`
    const isKnown = this.#gains.some((each) => settingsText(each.settings) === settingsText(settings))
    if (settingsText(settings) === '' || isKnown || !hasConfiguration(advice)) return
    const gain = {
      plan: withSettings(task.plan, neutral),
      settings,
      startName: task.facts.newPlan === undefined ? 'today' : 'defaults',
      askedRatePerSecond: askedRateOf(task),
      hasCycle: task.method.measuresCycle,
      keepsRecommended: this.#findings.hasOnlyDesigns,
    }
    const outcome = await this.#saved.once(name, options.signal, () => measureGain(gain, limitMs, this.#designContext))
    if (outcome.kind !== 'measured') return
    this.#gains.push(outcome.value)
    options.onDesign?.({ kind: 'gain', table: outcome.value })
  }

  async enough(leftMs: () => number): Promise<void> {
    const { task, options } = this.#context
    const advice = concluded(this.#inputs())
    const ratePerSecond = askedRateOf(task)
    if (!isMeasured(advice) || !hasConfiguration(advice) || ratePerSecond === null) return
    const { forSpeed, neutral } = comparedSettings(advice)
    const gain = this.#gains.findLast(
      (each) => isMeasuredTable(each) && settingsText(each.settings) === settingsText(forSpeed),
    )
    const load = {
      plan: withSettings(withSettings(task.plan, neutral), forSpeed),
      ratePerSecond,
      constraints: task.constraints,
      gain,
      isLikeProduction: advice.today?.copy?.verdict !== 'differs' && task.plan.state?.scale === undefined,
      userCores: task.facts.cores ?? null,
      keepsRecommended: this.#findings.hasOnlyDesigns,
    }
    const name = `enough ${settingsText(forSpeed)}`
    // Half of this measurement gives no answer, and a rehearsal that lacks its time can cost the user a change.
    const lacksTime = gain?.atPeak === undefined && leftMs() < loadWithPeakMs(load.plan) + this.#marginAfterMs('enough')
    if (lacksTime && this.#saved.find(name) === null) return
    const measure = (): Promise<LoadAnswer | null> => measureLoad(load, leftMs(), this.#designContext)
    const outcome = await this.#saved.once(name, options.signal, measure)
    this.#loadAnswer = outcome.kind === 'measured' ? outcome.value : null
  }

  /** Last, so that each design has the decided files. */
  async designs(leftMs: () => number): Promise<void> {
    const { task, options } = this.#context
    const { design } = task
    const advice = concluded(this.#inputs())
    assert(design !== undefined && isMeasured(advice), 'only new servers have designs')
    if (!hasConfiguration(advice)) return
    const settings = testedSettings(advice) ?? {}
    const conditions = { settings, askedRatePerSecond: askedRateOf(task), gain: currentGain(advice) }
    const measure = (): Promise<DesignTable> => measureDesigns(design, conditions, leftMs(), this.#designContext)
    const outcome = await this.#saved.once(`designs ${settingsText(settings)}`, options.signal, measure)
    this.#designTable = outcome.kind === 'measured' ? outcome.value : undefined
    const hasFailed =
      outcome.kind === 'measured' ? failureOf(outcome.value.recommended) !== null : outcome.lackedTime !== true
    if (!hasFailed || !this.#findings.hasOnlyDesigns) return
    // The race reports why these servers fail, and may repair them.
    this.#findings = { ...this.#findings, hasOnlyDesigns: false }
    await this.trials()
  }

  get #designContext(): DesignContext {
    const { options, servers } = this.#context
    return { options, servers, levels: this.#levels, onStep: options.onDesign }
  }

  #advised(ofFacts?: readonly Proposal[]): MeasuredRecommendation {
    const advice = advised(this.#inputs(ofFacts))
    assert(isMeasured(advice), 'the evidence has trials')
    return advice
  }

  async prices(): Promise<void> {
    const plan = this.#task.todayPlan
    if (plan === undefined) return
    const budget = lessTime(
      this.#task.budget,
      sumOf(this.#gains, ({ tookMs }) => tookMs),
    )
    this.#targetPrices = await priceTargets({ ...this.#task, plan, budget }, this.#saved, this.#context.options)
  }

  async calibration(): Promise<void> {
    this.#load = await calibratedLoad(planWithinBudget(this.#task), this.#context)
  }

  async trials(): Promise<void> {
    const task = this.#task
    const later = startedLater(this.#context, this.#spentBeforeTrialsMs())
    const found = await runTrialStages(atLevel(planWithinBudget(task), this.#load.level), later, (surveyMs) =>
      reservedAfterMs('trials', later.task, { ...this.#findings, surveyMs }),
    )
    this.#trials = found
    this.#endMs =
      scopeOf(task) === 'none' ? -Infinity : Math.min(performance.now() + found.leftMs, deadlineOf(this.#context))
    this.#findings = {
      hasChanges: listedChanges(advised(this.#inputs())).length > 0,
      hasOnlyDesigns: false,
      surveyMs: found.today?.survey?.tookMs ?? 0,
    }
  }

  /** `--accept` can add a comparison to a resumed run. Its trials keep their first budget, so that they repeat their requests. */
  #spentBeforeTrialsMs(): number {
    const name = 'time before the trials'
    const known = this.#saved.find<number>(name)
    if (known?.kind === 'measured') return known.value
    const value = sumOf([...this.#gains, ...this.#targetPrices, this.#load], ({ tookMs }) => tookMs)
    this.#saved.save(name, { kind: 'measured', value })
    return value
  }

  async advice(leftMs: () => number): Promise<void> {
    const { task, options, servers } = this.#context
    const { plan } = this.#trials.starting
    const marginMs = this.#marginAfterMs('advice')
    const { advices, results } = await raceAdvice(this.#inputs(), {
      saved: this.#saved,
      run: checkTrials(plan, leftMs, this.#context),
      costs: shownCosts(plan, task.method),
      leftMs,
      hasTimeToSpare: (trials) => leftMs() >= trials * expectedTrialMs(plan, task) + marginMs,
      onCandidate: ({ label }) =>
        options.onStage?.({ kind: 'candidate', label, trials: 0, laterTrials: 0, isClosing: true }),
      onMeasured: (row) => options.onStage?.({ kind: 'advice-measured', row }),
      onRecord: (record) => options.onRecord?.(record, false),
    })
    this.#advice = { advices, ...(results.wholeAdvice && { wholeAdvice: results.wholeAdvice }) }
    await servers.keepOnly([])
  }

  /** The caller rehearses, because that needs the written files. This frees the machine, and gives it its time. */
  async rehearsal(leftMs: () => number): Promise<void> {
    await this.#context.servers.renew()
    const isLeftOut = scopeOf(this.#task) === 'short' && leftMs() < rehearsalMsOf(this.#task)
    this.#rehearsalMs = isLeftOut ? 0 : leftMs()
  }

  /** The time that optional trials leave to the later stages, beyond their reserve. */
  #marginAfterMs(name: StageName): number {
    return REHEARSAL_OVERRUN * reservedAfterMs(name, this.#task, this.#findings)
  }

  /** The trials have used the budget when the user comes back to accept an offer, or for the rehearsal that a short run has left out. */
  #leftMs(outlastsBudget: boolean): number {
    const { task, entries } = this.#context
    const isBack = entries.length > 0 && (task.facts.accepted.length > 0 || scopeOf(task) === 'short')
    if (outlastsBudget && isBack) return Infinity
    return this.#endMs === -Infinity ? 0 : this.#endMs - performance.now()
  }

  /** @param ofFacts default: the proposals of the task, as the comparisons have judged them */
  #inputs(
    ofFacts: readonly Proposal[] = this.#task.proposals.map((each) =>
      withComparisons(each, this.#gains, this.#task.facts.newPlan !== undefined),
    ),
  ): DecisionInputs<TrialEvidence> {
    const { task, options, servers } = this.#context
    const found = this.#trials
    const { level } = this.#load
    const choices = choicesIn(this.#context.entries)
    const { advices, ...ofAdvice } = this.#advice
    const beforeAfter = this.#gains.at(-1)
    const results = {
      ...ofAdvice,
      ...(beforeAfter && { beforeAfter }),
      ...resultsOf(task, found, servers),
      ...findingFields(options.machineFindings ?? [], usualShare(found.race.trials.map(crowdingOf))),
      ...(this.#designTable && { designTable: this.#designTable }),
      ...(this.#loadAnswer && { loadAnswer: this.#loadAnswer }),
      ...(this.#findings.hasOnlyDesigns && { hasOnlyDesigns: true as const }),
      ...(choices.length > 0 && { choices }),
      ...(level && { calibrationEnd: level.end }),
      ...(this.#targetPrices.length > 0 && { targetPrices: this.#targetPrices }),
    }
    const needed = connectionLimit(task.plan, sessionsOfOneServer(task.plan))
    const proposals = [...measuredProposals(task, results, needed), ...withRows(ofFacts, results, task.facts)]
    return {
      facts: task.facts,
      proposals: [...proposals, ...slowValueProposals(task.facts, proposals, found.race.rows)],
      evidence: {
        kind: 'trials',
        results,
        advices,
        starting: found.starting,
        pinnedKeys: task.space.pinned.map(({ key }) => key),
        leftMs: this.#rehearsalMs ?? this.#leftMs(true),
      },
    }
  }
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
    reason: { kind: 'pin' },
    isRequired: true,
    basis: 'measured',
  } as const
  return [proposalOf(pins), ...limits.map((limit) => limitProposal(limit, facts))]
}

function resultsOf(task: RecommendTask, found: TrialFindings, servers: TrialServers): TrialResults {
  const { starting, objective, today, race } = found
  const { plan } = starting
  const { transfer, seed, budget, statedTree } = task
  const headroom = transfer && headroomOf({ plan, race }, objective, task.averageWrites)
  const warmJvms = servers.kind === 'warm-jvms' ? { problems: [...servers.problems] } : null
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
    ...(isGeneratorFull({ plan, race }) && { isGeneratorFull: true }),
    ...(headroom ? { headroom } : {}),
    ...(warmJvms ? { warmJvms } : {}),
    ...(task.heldMembers && { heldMembers: task.heldMembers }),
    host: task.host,
  }
}

/** From the trials of the recommended configuration that no other program has slowed down. */
function timesOf({ race }: TrialResults): MeasuredTimes {
  const quiet = { ...race, trials: race.trials.filter((trial) => crowdingOf(trial) === undefined) }
  // The sides of the race pause each other, which is no stall of a server.
  const stalls = valuesOf(
    trialsWith(madeSettings(race), 'objective', quiet).filter(({ purpose }) => purpose !== 'screening'),
    'write.max',
  )
  const gaps = valuesOf(quiet.trials, FAILOVER_METRIC)
  return {
    stallMs: stalls.length === 0 ? null : Math.max(...stalls) / 1_000,
    failoverMs: gaps.length === 0 ? null : Math.max(...gaps),
  }
}
