/** Runs a tuning with its journal: a new one, or one resumed from the journal. */
import type { Disk } from '../../base/kernel/ports.ts'
import { writesOf } from '../../harness/measure/disk-probe.ts'
import { FAILOVER_METRIC, metricName } from '../../harness/measure/metric.ts'
import type { TreeSize } from '../../harness/measure/recovery.ts'
import type { BenchProgress } from '../../harness/measure/run-bench.ts'
import type { RunHosts } from '../../harness/measure/run-hosts.ts'
import type { Threshold } from '../../harness/measure/threshold.ts'
import { isLive, WarmEnsemble } from '../../harness/trial/warm-ensemble.ts'
import { overlaidPlan } from '../../config/profile/plan-overlay.ts'
import type { Plan } from '../../config/profile/plan.ts'
import type { Recommendation } from './recommendation.ts'
import { ConfigurationSpace, changedKeys } from './space/configuration-space.ts'
import type { Configuration } from './space/configuration-space.ts'
import { fasterLog } from './space/disk-bounds.ts'
import type { PromisingChange } from './space/promising-changes.ts'
import type { SearchSpace } from './space/search-space.ts'
import { budgetText } from './budget.ts'
import { SavedMeasurements, runFinalMeasurements, MEASUREMENTS } from './final-measurements.ts'
import type { FinalMeasurements, FinalMeasurementsOptions, Measurements } from './final-measurements.ts'
import { configuredPlan } from './configured-plan.ts'
import { connectionLimit, derivedSettings } from './derived-settings.ts'
import type { DerivedFacts } from './derived-settings.ts'
import { ensembleTrials } from './ensemble-trials.ts'
import { Journal } from './journal.ts'
import { trialLoad } from './objective.ts'
import type { Objective } from './objective.ts'
import { TrialLog, readRecord, recordJson } from './trial-log.ts'
import type { RunTrial, LoggedTrial, TrialRequest } from './trial-log.ts'
import { runTuning } from './tuning.ts'
import type { Budget, TuningResult, TuningStage } from './tuning.ts'

export interface RecommendTask {
  readonly plan: Plan
  readonly space: SearchSpace
  readonly objective: Objective
  readonly constraints: readonly Threshold[]
  readonly budget: Budget
  readonly mayExceedBudget: boolean
  /** Measures configurations on the same servers if these can change all settings that differ. Only for Apache ZooKeeper. */
  readonly keepsServers?: boolean
  /** Tried before the search, each on top of the best configuration so far. Absent: none. */
  readonly promising?: readonly PromisingChange[]
  readonly seed: number
  readonly line: string
  readonly zookeeperVersion: string
  readonly mends: Recommendation['mends']
  readonly startFile: string | null
  readonly host: Recommendation['host']
  readonly tree: TreeSize
  /** `--tolerate`; null when it was not given. */
  readonly tolerate: number | null
  /** `--average-writes`, per second; null when it was not given. */
  readonly averageWrites: number | null
}

interface RecommendOptions {
  readonly disk: Disk
  /** Folder of the journal. */
  readonly folder: string
  /** The first entry of the journal, with everything needed to rebuild the task. */
  readonly session: object
  readonly signal: AbortSignal
  /** Keeps the folders of the trials. */
  readonly keep: boolean
  readonly onStage?: (stage: TuningStage) => void
  readonly onRecord?: (record: LoggedTrial, isReplayed: boolean) => void
  readonly onProgress?: (request: TrialRequest & { readonly number: number }, progress: BenchProgress) => void
  /** Progress of the measurements after the search. */
  readonly onFinalMeasurement?: (progress: BenchProgress) => void
  readonly onLeftBehind?: (error: Error) => void
  /** The machines of a plan with hosts. */
  readonly hosts?: RunHosts
  /** Tests pass fakes. */
  readonly run?: RunTrial
  readonly measurements?: Measurements
}

/** Share of a default trial that does not depend on its length; measured for startup, connecting and warm-up. */
const FIXED_COST = 0.3
/** The same with Apache servers, which need a long warm-up. */
const FIXED_COST_WARM = 0.85

/** @throws ZktuneError Interrupted; the trials in the journal are kept */
export async function runRecommendation(task: RecommendTask, options: RecommendOptions): Promise<Recommendation> {
  const { disk, folder, session, signal, onProgress, onLeftBehind } = options
  const opened = Journal.open(disk, folder)
  const { hosts } = options
  await using servers = task.keepsServers === true ? new WarmEnsemble(hosts?.open.bind(hosts)) : null
  try {
    if (opened.entries.length === 0) opened.journal.append({ kind: 'session', ...session })
    const needed = connectionLimit(task.plan, task.plan.workload.sessions)
    const overlay = Object.fromEntries(needed.map(({ key, to }) => [key, to]))
    const plan = {
      ...overlaidPlan(task.plan, overlay, 'recommend'),
      load: trialLoad(task.plan, task.objective, task.constraints),
      repeats: 1,
    }
    const space = new ConfigurationSpace(task.space, task.promising)
    const starting = { plan, start: space.start, choices: task.space.choices }
    const log: TrialLog = new TrialLog({
      known: opened.entries.flatMap((entry) => readRecord(entry) ?? []),
      keep: (record) => opened.journal.append(recordJson(record)),
      ...(options.onRecord === undefined ? {} : { onRecord: options.onRecord }),
      run:
        options.run ??
        ensembleTrials({
          ...starting,
          objective: task.objective,
          constraints: task.constraints,
          signal,
          keep: options.keep,
          onProgress: (request, progress) => onProgress?.(request, progress),
          onLeftBehind: (error) => onLeftBehind?.(error),
          best: () => bestFigure(log.records, task.objective),
          servers,
          hosts: hosts ?? null,
        }),
    })
    const { objective, budget, seed, mayExceedBudget } = task
    const tuning = await runTuning({
      space,
      objective,
      budget,
      mayExceedBudget,
      seed,
      proposals: proposalsOf(space, task.host),
      fixedCost: task.keepsServers === true ? FIXED_COST_WARM : FIXED_COST,
      log,
      canShare: task.keepsServers === true ? canShareServers : undefined,
      ...(options.onStage === undefined ? {} : { onStage: options.onStage }),
    })
    // The next measurements need the CPU cores.
    await servers?.[Symbol.asyncDispose]()
    const recommendedPlan = configuredPlan(starting, tuning.recommended, 'recommended')
    const afterwards: FinalMeasurements | null =
      tuning.verdict.kind === 'nothing-works'
        ? null
        : await runFinalMeasurements(
            {
              plan: recommendedPlan,
              tree: task.tree,
              tolerate: task.tolerate,
              constraints: task.constraints,
              cores: task.host.cores,
              pricesSecurity: task.startFile !== null,
            },
            new SavedMeasurements(opened.journal, opened.entries),
            options.measurements ?? MEASUREMENTS,
            {
              signal,
              ...timeKeeper(budget, log, mayExceedBudget),
              onProgress: (progress) => options.onFinalMeasurement?.(progress),
              onLeftBehind: (error) => onLeftBehind?.(error),
              ...(hosts === undefined ? {} : { hosts }),
            },
          )
    return {
      schemaVersion: 1,
      command: 'recommend',
      startedAt: tuning.records[0]?.startedAt ?? new Date().toISOString(),
      seed,
      line: task.line,
      plan,
      recommendedPlan,
      objective,
      constraints: task.constraints.map(({ text }) => text),
      budget: budgetText(budget),
      tuning,
      derived: [...needed, ...derivedSettings(plan, factsOf(tuning, task, afterwards))],
      tree: task.tree,
      ...(task.averageWrites === null ? {} : { averageWrites: task.averageWrites }),
      afterwards,
      mends: task.mends,
      startFile: task.startFile,
      zookeeperVersion: task.zookeeperVersion,
      host: task.host,
    }
  } finally {
    opened.journal.close()
  }
}

function canShareServers(one: Configuration, other: Configuration): boolean {
  return changedKeys(one, other).every(isLive)
}

/** The limits that a time budget sets for the final measurements. Each takes about as long as two trials. */
function timeKeeper(
  budget: Budget,
  { tookMs, records }: TrialLog,
  mayExceedBudget: boolean,
): Pick<FinalMeasurementsOptions, 'hasTime' | 'deadline'> {
  if (budget.kind === 'trials' || mayExceedBudget) return { hasTime: () => true }
  const startedMs = performance.now()
  const neededMs = (2 * tookMs) / Math.max(1, records.length)
  return {
    hasTime: () => tookMs + performance.now() - startedMs + neededMs <= budget.ms,
    deadline: AbortSignal.timeout(Math.max(0, Math.floor(budget.ms - tookMs))),
  }
}

/** Rule-based proposals: the log on the fastest disk, and all searched knobs at their defaults, which often repairs a bad file. */
function proposalsOf(
  { fallbacks, start }: ConfigurationSpace,
  { disks }: Recommendation['host'],
): readonly Configuration[] {
  const faster = fasterLog(start, disks)
  return [...(faster === null ? [] : [faster]), ...(changedKeys(start, fallbacks).length === 0 ? [] : [fallbacks])]
}

function bestFigure(records: readonly LoggedTrial[], { metric }: Objective): number | null {
  const figures = records.flatMap(({ outcome }) => {
    return outcome.kind === 'measured' ? (outcome.metrics[metricName(metric)] ?? []) : []
  })
  return figures.length === 0 ? null : Math.max(...figures)
}

/** Facts from the trials of the recommended configuration, and from the flags. */
function factsOf(
  { records, recommended }: TuningResult,
  { plan: { workload }, host: { roomBytes }, averageWrites }: RecommendTask,
  afterwards: FinalMeasurements | null,
): DerivedFacts {
  const own = records.flatMap(({ outcome, configuration }) => {
    return outcome.kind === 'measured' && changedKeys(configuration, recommended).length === 0 ? [outcome.metrics] : []
  })
  const stalls = own.flatMap((metrics) => metrics['write.max'] ?? [])
  const gaps = own.flatMap((metrics) => metrics[FAILOVER_METRIC] ?? [])
  return {
    // A load test runs at full speed, production does not.
    writesPerSecond: averageWrites,
    writesFrom: 'stated',
    bytesPerWrite: writesOf(workload).bytes,
    roomBytes,
    stallMs: stalls.length === 0 ? null : Math.max(...stalls) / 1_000,
    recovery: afterwards?.recovery.kind === 'measured' ? afterwards.recovery.value : null,
    failoverMs: gaps.length === 0 ? null : Math.max(...gaps),
  }
}
