/** Measures two designs in the paired trials of `compare`, with its warm-up and its rule for the rate. */
import { assert } from '../../../base/kernel/assert.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { SPIKE_RATE } from '../../../harness/measure/costs/cost-metrics.ts'
import { cycleMeasurementMs } from '../../../harness/measure/costs/snapshot-cycle.ts'
import type { BenchProgress } from '../../../harness/measure/result/bench-progress.ts'
import { usualMark, type Figure } from '../../../harness/measure/result/figure.ts'
import { serversKeyOf } from '../../../harness/trial/kept-ensembles.ts'
import { TRIAL_OVERHEAD_MS, type TrialServers } from '../../../harness/trial/trial-servers.ts'
import { originOf } from '../../../plan/model/origin.ts'
import type { LoadLevel, PlannedLoad, RunPlan } from '../../../plan/model/plan.ts'
import { stateStartMs } from '../../../plan/model/state-time.ts'
import { CAPACITY_PERCENTS } from '../../../plan/profiles/plan-flags.ts'
import { mediansMs } from '../../experiment/common-rate.ts'
import { atLevel, needsCalibration, withCommonCalibration } from '../../../plan/workload/full-load.ts'
import { loadingMs } from '../../../plan/workload/loaded-values.ts'
import { expectedWarmupMs } from '../../../plan/workload/steady-warmup.ts'
import { calculatedChange } from '../../compare/calculated-change.ts'
import type { CompareLength } from '../../compare/compare-length.ts'
import type { CompareResult, TrialRecord } from '../../compare/compare-result.ts'
import { comparedMetric, usualMetrics, withCycle } from '../../compare/compared-metric.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { comparePrices, type PricingContext } from '../race/pairs/price-comparison.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { geometricMean, median } from 'simple-statistics'
import { metricPairs } from '../../compare/compare-judge.ts'
import type { Pair } from '../../experiment/paired-change.ts'
import type { BeforeAfter, ComparedSoFar, MeasuredDesign, PlannedDesign } from './design.ts'

type Progress = Pick<BenchProgress, 'phase' | 'totalMs' | 'opsPerSecond'>

export type DesignStep =
  | { readonly kind: 'start'; readonly names: readonly string[] }
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'pair'; readonly pairs: number }
  /** A comparison has ended, perhaps by an interruption. */
  | { readonly kind: 'compared'; readonly compared: ComparedSoFar }
  | { readonly kind: 'gain'; readonly table: BeforeAfter }

export interface DesignContext extends Pick<PricingContext, 'options' | 'compare'> {
  readonly servers: TrialServers
  /** The full loads that earlier comparisons have calibrated, by the key of the servers. Absent: each calibrates its own. */
  readonly levels?: Map<string, LoadLevel>
  readonly onStep?: ((step: DesignStep) => void) | undefined
}

interface PairRequest {
  /** The baseline first. */
  readonly sides: readonly NamedDesign[]
  /** False: only the latency at `ratePerSecond`. */
  readonly hasPeak: boolean
  readonly hasCycle: boolean
  /** Null: a light load. */
  readonly ratePerSecond: number | null
  readonly length: CompareLength
  readonly limitMs: number
  /** The servers of the recommended side keep running for the next comparison. */
  readonly keepsRecommended: boolean
  /** See `CompareRequest`. */
  readonly staysOnFirstServers: boolean
}

interface NamedDesign extends PlannedDesign {
  /** For the progress. */
  readonly name: string
}

export interface PairedDesigns {
  /** In the order of the sides. */
  readonly designs: readonly MeasuredDesign[]
  readonly ratePerSecond: number | null
  /** The CPU time of the last side's commit thread for each request; null: unknown. */
  readonly commitUs: number | null
  /** Those of the last side. */
  readonly trials: readonly TrialRecord[]
  readonly pairs: number
  /** A side missed the rate in most of its trials. */
  readonly hasFallenBehind: boolean
}

/** Sides warm up at the same time, and one loads the cores while the other compiles. */
const WARMUP_SHARE = 0.75
/** The full load and the common rate of one trial. */
const PAIR_LOAD_MS = 4_000

/** Another number of servers needs only a light load, and finds most of its JVMs warm. */
const ALTERNATIVES = {
  atRate: { warmupShare: 0.35, pairMs: 4_500 },
  withPeak: { warmupShare: WARMUP_SHARE, pairMs: 6_500 },
}

const SHOWN_METRICS = [
  CAPACITY,
  ...['write', 'read'].flatMap((kind) => ['p50', 'p90', 'p99'].map((each) => `${kind}.${each}`)),
  'all.p99',
  SPIKE_RATE,
].map((name) => comparedMetric(name, name))

/** @throws ZktuneError Interrupted */
export async function pairedDesigns(request: PairRequest, context: DesignContext): Promise<PairedDesigns> {
  const { sides, hasCycle, ratePerSecond, length, limitMs, keepsRecommended, staysOnFirstServers } = request
  const { options, servers, levels, onStep } = context
  const uncalibrated = withCommonCalibration(
    sides.map(({ name, plan }) => ({ label: serversKeyOf(plan), name, plan: loadedPlan(plan, request) })),
  )
  const recommended = uncalibrated[sides.findIndex(({ differsIn }) => differsIn === 'nothing')]?.label ?? ''
  // A gain needs the load that is enough for both of its sides.
  const level = staysOnFirstServers ? levels?.get(recommended) : undefined
  const arms = uncalibrated.map((arm) =>
    level && needsCalibration(arm.plan) ? { ...arm, plan: atLevel(arm.plan, level) } : arm,
  )
  const [first, second] = arms
  assert(first !== undefined, 'a comparison has a baseline')
  const usual = usualMetrics(first.plan.load, first.plan.workload.mix)
  const asked = {
    arms,
    metrics: hasCycle ? withCycle(usual) : usual,
    ...(second && { calculated: [calculatedChange(first, second, null)] }),
    askedRatePerSecond: ratePerSecond ?? undefined,
    servers: servers.kind,
    length,
    staysOnFirstServers,
    connectionTests: 'opening' as const,
  }
  onStep?.({ kind: 'start', names: sides.map(({ name }) => name) })
  const onProgress = (progress: Progress): void => onStep?.({ kind: 'progress', progress })
  const result =
    limitMs > 0
      ? await comparePrices(
          asked,
          limitMs,
          { ...context, onProgress, keepsRunning: keepsRecommended ? [recommended] : [] },
          (pairs) => onStep?.({ kind: 'pair', pairs }),
        )
      : null
  const { fullLoad } = result?.arms.find(({ label }) => label === recommended)?.plan ?? {}
  if (fullLoad?.kind === 'calibrated') levels?.set(recommended, fullLoad)

  const trialsOf = (label: string): readonly TrialRecord[] =>
    result?.trials.filter(({ arm, block, kind }) => arm === label && (block > 0 || kind === 'failed')) ?? []
  const last = trialsOf(arms.at(-1)?.label ?? '')
  const commitTimes = last.flatMap(({ commitUs }) => commitUs ?? [])
  const paired = {
    designs: sides.map((side, index) => {
      const label = arms[index]?.label ?? ''
      return measuredDesign(side, label, trialsOf(label), result)
    }),
    ratePerSecond: result?.design.ratePerSecond ?? null,
    commitUs: commitTimes.length === 0 ? null : median(commitTimes),
    trials: last,
    pairs: last.length,
    hasFallenBehind: arms.some(({ label }) => isBehind(trialsOf(label))),
  }
  if (result !== null && paired.designs.every(({ problem }) => problem === null)) {
    const named = sides.map(({ name }, index) => ({ name, figures: paired.designs[index]?.figures ?? {} }))
    const compared = {
      startedAt: result.startedAt,
      sides: named,
      ratePerSecond: paired.ratePerSecond,
      pairs: paired.pairs,
    }
    onStep?.({ kind: 'compared', compared })
  }
  options.signal.throwIfAborted()
  return paired
}

/** A fixed rate alone lasts as long as the rate after a full load. */
function loadedPlan(plan: RunPlan, request: PairRequest): RunPlan {
  const load = loadOf(plan, request)
  const isShorter = load.kind === 'open' && load !== plan.load && originOf(plan, 'durationMs').kind === 'default'
  return { ...plan, load, ...(isShorter && { durationMs: mediansMs(load.ratePerSecond) }) }
}

/** A recording and a gateway keep their own load. */
function loadOf({ load, workload }: RunPlan, { hasPeak, ratePerSecond }: PairRequest): PlannedLoad {
  if (load.kind === 'replay' || workload.shape.via !== 'sessions') return load
  return hasPeak || ratePerSecond === null
    ? { kind: 'capacity', percents: CAPACITY_PERCENTS, arrivals: 'poisson' }
    : { kind: 'open', ratePerSecond, arrivals: 'poisson' }
}

function measuredDesign(
  { differsIn, voters, hasTls, survivedFailures, plan }: PlannedDesign,
  label: string,
  trials: readonly TrialRecord[],
  result: CompareResult | null,
): MeasuredDesign {
  const design = { differsIn, voters, hasTls, survivedFailures }
  if (trials.length === 0) return { ...design, figures: {}, changes: [], problem: TIME_OVER, lackedTime: true }
  const problem = problemIn(trials)
  if (problem !== null) return { ...design, figures: {}, changes: [], problem }
  const [comparison] = result?.comparisons ?? []
  const isBaseline = comparison?.arm !== label
  // At a fixed rate, the throughput is that rate.
  const hasPeak = result?.arms[0]?.plan.load.kind !== 'open' && plan.load.kind !== 'replay'
  const figures = SHOWN_METRICS.flatMap((metric): readonly [string, Figure][] => {
    const values = trials.flatMap(({ metrics }) => metrics[metric.name] ?? [])
    const change = comparison?.figures.find((each) => each.metric === metric.name)
    const judged = change?.[isBaseline ? 'baseline' : 'value']
    // Short trials have a p99 only together.
    if ((values.length === 0 && !judged) || (metric.name === CAPACITY && !hasPeak)) return []
    const ofPairs = metric.name === CAPACITY && result !== null ? meanPeaks(result)?.[Number(!isBaseline)] : undefined
    const value = ofPairs ?? judged ?? median(values)
    return [
      [
        metric.name,
        {
          value,
          unit: metric.unit,
          interval: null,
          mark: usualMark(metric, trials) ?? (change?.isPooled && change.mark) ?? null,
        },
      ],
    ]
  })
  const changes = isBaseline
    ? []
    : comparison.figures.filter(
        ({ pairs, sharedSnapshots }) => pairs >= THRESHOLDS.pairs.interval || sharedSnapshots !== undefined,
      )
  const opensPerSecond = result?.securityCosts?.find(({ arm }) => arm === label)?.opensPerSecond ?? null
  return {
    ...design,
    figures: Object.fromEntries(figures),
    changes,
    ...(opensPerSecond !== null && { opensPerSecond }),
    problem,
  }
}

/** The ratio of these two is the change in the table, which that of two medians is not. Null without a pair. */
function meanPeaks({ arms, trials }: CompareResult): Pair | null {
  const [first, second] = arms
  const pairs = first && second ? metricPairs(trials, first, second, comparedMetric(CAPACITY, CAPACITY)) : []
  const meanOf = (side: 0 | 1): number => geometricMean(pairs.map((pair) => pair[side]))
  return pairs.length === 0 ? null : [meanOf(0), meanOf(1)]
}

function problemIn(trials: readonly TrialRecord[]): string | null {
  const failed = trials.find(({ kind }) => kind === 'failed')
  if (failed !== undefined) return failed.what?.split('\n')[0] ?? 'its trial failed'
  if (trials.some(({ errors }) => errors !== undefined)) return 'requests failed'
  return isBehind(trials) ? 'its servers fell behind the rate' : null
}

function isBehind(trials: readonly TrialRecord[]): boolean {
  return 2 * trials.filter(({ missedRate }) => missedRate !== undefined).length > trials.length
}

/** About how long so many pairs take, if both sides must warm up. */
export function pairedDesignsMs(plan: RunPlan, pairs: number, hasCycle: boolean): number {
  const trialMs = TRIAL_OVERHEAD_MS + PAIR_LOAD_MS + (hasCycle ? cycleMeasurementMs(plan, false) : 0)
  return WARMUP_SHARE * 2 * startMs(plan) + 2 * (1 + pairs) * trialMs
}

/** The same for the peak of one design. */
export function singleDesignMs(plan: RunPlan, trials: number): number {
  return startMs(plan) + (1 + trials) * (TRIAL_OVERHEAD_MS + PAIR_LOAD_MS)
}

/** The same for an alternative beside the running servers of the recommended design. */
export function alternativeMs({ plan, differsIn }: PlannedDesign, pairs: number): number {
  const { warmupShare, pairMs } = ALTERNATIVES[differsIn === 'servers' ? 'atRate' : 'withPeak']
  return warmupShare * startMs(plan) + (1 + pairs) * pairMs
}

function startMs(plan: RunPlan): number {
  return expectedWarmupMs(plan) + stateStartMs(plan) + loadingMs(plan)
}
