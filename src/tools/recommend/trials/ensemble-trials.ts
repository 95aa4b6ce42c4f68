/** Runs the trials of a tuning on real ensembles. */
import { withTimeLimit } from '../../../harness/trial/time-limit.ts'
import type { DiskModel } from '../../../base/kernel/disk-model.ts'
import { gather, InvalidInput } from '../../../base/kernel/problems.ts'
import { movedLayout, type LayoutMove } from '../../../config/production/latency/layout-move.ts'
import { CAPACITY, phaseWords } from '../../../plan/model/phase-name.ts'
import { layoutIn, withLayout } from '../../../plan/model/plan-layout.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { hasLargeSnapshots } from '../../../plan/model/planned-cycle.ts'
import type { BenchProgress } from '../../../harness/measure/result/bench-progress.ts'
import type { BenchResult } from '../../../harness/measure/result/bench-result.ts'
import type { DisturbanceLog } from '../../../harness/measure/machine/disturbance-log.ts'
import { allMetrics, costsAmong, metricName, type CostName } from '../../../harness/measure/result/metric.ts'
import type { RunHosts } from '../../../harness/measure/run/run-hosts.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import { serversKeyOf, sparesServers } from '../../../harness/trial/kept-ensembles.ts'
import { runTrial, type Trial, type TrialOptions, type TrialProgress } from '../../../harness/trial/trial.ts'
import { signsOf } from '../../experiment/trial-signs.ts'
import { trialSummary } from '../../experiment/trial-summary.ts'
import { copyFacts } from '../../production/copy-facts.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { planAtLoad } from '../facts/checked-load.ts'
import type { Objective } from '../facts/objective.ts'
import { configuredPlan, withSettings, type StartingPlan } from './configured-plan.ts'
import { latencyMetrics } from './latency-metrics.ts'
import { withShortLists } from './short-lists.ts'
import type { TrialCheck, TrialOutcome, TrialRequest } from './logged-trial.ts'
import type { RunTrial } from './trial-log.ts'
import type { TrialServers } from '../../../harness/trial/trial-servers.ts'
import { rangeMetrics } from './range-metrics.ts'

/** The load of the starting plan measures the objective. */
interface EnsembleTrialOptions extends StartingPlan {
  readonly objective: Objective
  readonly constraints: readonly Threshold[]
  readonly signal: AbortSignal
  readonly disturbances?: DisturbanceLog | undefined
  readonly keep: boolean
  readonly onProgress: (request: TrialRequest & { readonly number: number }, progress: BenchProgress) => void
  readonly onLeftBehind: (error: Error) => void
  /** The best value of the objective so far; null without one. */
  readonly best: () => number | null
  /** A trial that takes longer is stopped; Infinity: no limit. */
  readonly leftMs: () => number
  readonly servers: TrialServers
  /** The disk of the alternative `faster-disk`. */
  readonly fasterDisk: DiskModel | null
  /** The machines of a plan with hosts; null: this one. */
  readonly hosts: RunHosts | null
}

interface TrialSetup {
  readonly plan: RunPlan
  readonly failover: boolean
  readonly costs: readonly CostName[]
}

/** A trial is stopped when its throughput is below this share of the best, after this share of the phase. */
const HOPELESS_SHARE = 0.4
const HOPELESS_AFTER = 0.35
/** Servers and clients are slow directly after the start. */
const HOPELESS_AFTER_MS = 1_000
/** Smaller ensembles have no quorum after the loss of the leader. */
export const FAILOVER_VOTERS_MIN = 3

export function ensembleTrials(options: EnsembleTrialOptions): RunTrial {
  const { objective, constraints, signal, keep, onProgress, onLeftBehind, best, servers: reused, hosts } = options
  const setupOf = (request: TrialRequest, step: string): TrialSetup => {
    const { configuration, check } = request
    const configured = configuredPlan(options, configuration, step)
    const plan = check === undefined ? configured : checkedPlan(configured, check, options.fasterDisk)
    const failover = check?.hasFailover === true && plan.voters >= FAILOVER_VOTERS_MIN
    const costs = isAtObjective(request) ? costsAmong([objective.metric]) : (check?.known?.costs ?? [])
    return { plan, failover, costs: failover && !costs.includes('wait.crash') ? [...costs, 'wait.crash'] : costs }
  }
  const run: RunTrial = async (request, place) => {
    const { fraction, number, purpose } = request
    const startedAt = new Date().toISOString()
    let share = 0
    const giveUp = (soFar: TrialProgress): string | null => {
      share = soFar.plannedMs === null ? 0 : soFar.phaseMs / soFar.plannedMs
      // Trials for comparisons, and the given configurations, always run to the end.
      return purpose === 'search' ? hopeless(objective, soFar, share, best()) : null
    }
    const leftMs = options.leftMs()
    const limited = withTimeLimit(signal, leftMs)
    try {
      const { plan: configured, failover, costs } = setupOf(request, `trial ${number}`)
      const paired = place?.trialOf(configured)
      const plan = paired?.plan ?? configured
      const own: TrialOptions = {
        signal: limited,
        keep,
        // Limits for latency and throughput belong to the load of the search.
        constraints: isAtObjective(request) ? constraints : constraints.filter(({ figure }) => figure === 'errors'),
        costs,
        // A single crash or restart varies too much.
        effort: request.check?.known?.test === 'failures' ? 'run' : 'trial',
        giveUp,
        readFacts: copyFacts,
        lengthShare: fraction,
        pacing: paired?.options.pacing,
        // The disks are measured once, before the first trial.
        probesDisks: false,
        ...(hosts === null ? {} : { hosts }),
        failover,
        onProgress: (progress) => onProgress(request, progress),
        onLeftBehind,
      }
      const measure = (): Promise<Trial> =>
        reused.kind !== 'kept'
          ? reused.run({ name: serversKeyOf(configured), ...place?.jvms }, plan, own)
          : runBesideKept(reused, { plan: configured, failover, costs }, plan, own, {
              isPaired: place !== undefined,
              hasFailures: request.check?.known?.test === 'failures',
            })
      // The experiment repeats the whole round of a paired trial.
      const trial = await (place === undefined && options.disturbances
        ? options.disturbances.undisturbed(measure)
        : measure())
      return {
        outcome: outcomeOf(trial, share),
        startedAt: trial.startedAt,
        tookMs: trial.tookMs / (place?.running ?? 1),
        ...(trial.lostHosts && { lostHosts: trial.lostHosts }),
        ...(place && { signs: signsOf(trial) }),
      }
    } catch (error) {
      if (limited.aborted && !signal.aborted) {
        const outcome = { kind: 'stopped', what: TIME_OVER, metrics: {}, share: 0 } as const
        return { outcome, startedAt, tookMs: Date.now() - Date.parse(startedAt) }
      }
      if (!(error instanceof InvalidInput)) throw error
      // The value would have been rejected at the start of a server.
      const outcome = { kind: 'failed', why: 'refused', what: error.what, metrics: null } as const
      return { outcome, startedAt, tookMs: 0 }
    }
  }
  const servers: RunTrial['servers'] = {
    disturbances: options.disturbances,
    kind: reused.kind,
    renew: () => reused.renew(),
    keepOnly: (plans) => reused.keepOnly(plans.map(serversKeyOf)),
    setupOf: (request) => {
      const setup = gather([], () => setupOf(request, 'trial'))
      return setup && { plan: setup.plan, costs: [...setup.costs, ...costsAmong(constraints)] }
    },
  }
  return Object.assign(run, { servers })
}

/**
 * The machine has room for two ensembles. A pair has made room for its own two, and any other trial shares the machine with the oldest
 * ensemble, which is usually the baseline. A trial with failures takes the warm ensemble of its configuration, and is its last one.
 */
async function runBesideKept(
  kept: TrialServers,
  setup: TrialSetup,
  plan: RunPlan,
  options: TrialOptions,
  { isPaired, hasFailures }: { readonly isPaired: boolean; readonly hasFailures: boolean },
): Promise<Trial> {
  const name = serversKeyOf(setup.plan)
  const mayKeep = !setup.failover && sparesServers([...setup.costs, ...costsAmong(options.constraints ?? [])])
  const usesKept = mayKeep || hasFailures
  if (!mayKeep || !isPaired) await kept.keepOnly([...kept.running().slice(0, 1), ...(usesKept ? [name] : [])])
  if (!usesKept) return await runTrial(plan, options)
  const trial = await kept.run({ name }, plan, options)
  if (!mayKeep) await kept.keepOnly(kept.running().filter((each) => each !== name))
  return trial
}

export function isAtObjective({ check }: TrialRequest): boolean {
  return check === undefined || check.load === 'objective'
}

function checkedPlan(
  plan: RunPlan,
  { load, ratePerSecond, alternative, known }: TrialCheck,
  disk: DiskModel | null,
): RunPlan {
  const { warmupLimitMs, ...cold } = plan
  // Sizes and timeouts need no compiled code. But new JVMs that have just loaded a large tree can fail under its ordinary load.
  const staysCold = known?.test === 'failures' && warmupLimitMs !== undefined && !hasLargeSnapshots(plan)
  const loaded = load === 'objective' ? plan : planAtLoad(staysCold ? cold : plan, load, ratePerSecond)
  if (known?.test === 'short-lists') return withShortLists(loaded)
  const layout = layoutIn(loaded)
  const moved = (moves: readonly LayoutMove[]): RunPlan =>
    layout === null || moves.length === 0 ? loaded : withLayout(loaded, moves.reduce(movedLayout, layout))
  if (alternative?.kind !== 'faster-disk')
    return withSettings(moved(known?.moves ?? []), known?.settings ?? alternative?.settings ?? {})
  const faster = moved([{ kind: 'faster-disk', syncMs: disk?.syncMs ?? 0 }])
  return withSettings(
    plan.hardware === undefined ? loaded : { ...faster, hardware: { ...plan.hardware, disk } },
    alternative.settings ?? {},
  )
}

function hopeless(objective: Objective, soFar: TrialProgress, share: number, best: number | null): string | null {
  if (metricName(objective.metric) !== 'all.opsPerSecond' || best === null) return null
  if (soFar.phase !== phaseWords(CAPACITY) || soFar.opsPerSecond === null) return null
  if (share < HOPELESS_AFTER || soFar.phaseMs < HOPELESS_AFTER_MS) return null
  if (soFar.opsPerSecond >= HOPELESS_SHARE * best) return null
  return `only ${Math.round(soFar.opsPerSecond)} operations/s; the best trial reached ${Math.round(best)}`
}

/** @param share how much of its length a stopped trial had completed */
function outcomeOf(trial: Trial, share: number): TrialOutcome {
  switch (trial.kind) {
    case 'measured': {
      const { cause = 'unclear', setting = null, reachedLimits } = trial.result.bottleneck ?? {}
      const { costs, otherShare, latencyMarks } = trialSummary(trial)
      const gcShare = gcShareOf(trial.result)
      const { breakdown, plan } = trial.result
      return {
        kind: 'measured',
        metrics: {
          ...trial.metrics,
          ...rangeMetrics(costs),
          ...(plan.production && breakdown && latencyMetrics(breakdown)),
        },
        steady: trial.health.steady,
        bottleneck: { cause, setting, ...(reachedLimits && { reachedLimits }) },
        ...(gcShare !== undefined && { gcShare }),
        ...(otherShare !== null && { otherShare }),
        ...(latencyMarks && { latencyMarks }),
        ...(trial.result.copy && { copy: trial.result.copy }),
        ...(costs.length === 0 ? {} : { costs }),
      }
    }
    case 'stopped':
      return { kind: 'stopped', what: trial.what, metrics: trial.metrics, share: Math.min(1, share) }
    case 'failed': {
      const metrics = trial.result === null || trial.why !== 'broke-constraint' ? null : allMetrics(trial.result)
      return { kind: 'failed', why: trial.why, what: trial.what, metrics }
    }
  }
}

/** The share of the first phase in which collections stopped the worst server; undefined without JVMs. */
function gcShareOf({ boots: [boot] }: BenchResult): number | undefined {
  const phase = boot?.phases[0]
  if (boot?.gc === undefined || phase === undefined) return undefined
  const spanMs = 1_000 * (phase.cutSeconds + phase.seconds)
  const stoppedMs = new Map<number, number>()
  for (const { kind, atMs, server, durationMs } of boot.events)
    if (kind === 'gc-pause' && atMs >= phase.startMs && atMs <= phase.startMs + spanMs)
      stoppedMs.set(server, (stoppedMs.get(server) ?? 0) + (durationMs ?? 0))
  return Math.max(0, ...stoppedMs.values()) / spanMs
}
