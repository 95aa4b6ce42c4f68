/** Measures the recommended servers at the user's rate, for the answer whether they are enough. */
import { samplesNeeded } from '../../../base/stats/latency-histogram.ts'
import { usualMark } from '../../../harness/measure/result/figure.ts'
import { isLatency, metricName } from '../../../harness/measure/result/metric.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import { byFlag, withOrigins } from '../../../plan/model/origin.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'
import { servingServers } from '../../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { writeShareOf } from '../../../plan/model/read-or-write.ts'
import type { TrialRecord } from '../../compare/compare-result.ts'
import { comparedMetric } from '../../compare/compared-metric.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { plannedDesign, type BeforeAfter } from './design.ts'
import { loadAnswer, TRIED_SHARE_MAX, type LoadAnswer, type LoadFigure, type RateTrials } from './load-answer.ts'
import { pairedDesigns, singleDesignMs, type DesignContext, type PairedDesigns } from './paired-designs.ts'
import { peakFactsOf, usualCost } from './peak-facts.ts'

interface LoadTask {
  /** With the recommended settings. */
  readonly plan: RunPlan
  readonly ratePerSecond: number
  /** `--slo` */
  readonly constraints: readonly Threshold[]
  /** The comparison that has measured their peak; undefined: there is none. */
  readonly gain: BeforeAfter | undefined
  readonly userCores: number | null
  readonly isLikeProduction: boolean
  readonly keepsRecommended: boolean
}

const TRIALS = 2
/** Each trial has twice the samples of its rarest percentile, within these times. */
const TRIAL = { leastMs: 5_000, mostMs: 20_000, samples: 2 }
/** The share of the peak for the CPU time of a request, if the user's rate is out of reach. */
const LOWER_SHARE = 0.6
export const EXPECTED_LOAD_MS = (1 + TRIALS) * (TRIAL.leastMs + 1_000)

/** Only Apache's CPU time says something about the user's servers, and a recording or a gateway keeps its own load. */
export function canAnswerLoad({ engine, load, workload }: RunPlan): boolean {
  return engine === 'apache' && load.kind !== 'replay' && workload.shape.via === 'sessions'
}

/** About how long `measureLoad` takes without a comparison that has measured the peak. */
export function loadWithPeakMs(plan: RunPlan): number {
  return singleDesignMs(plan, TRIALS) + EXPECTED_LOAD_MS
}

/** @returns null without a peak @throws ZktuneError Interrupted */
export async function measureLoad(task: LoadTask, limitMs: number, context: DesignContext): Promise<LoadAnswer | null> {
  const { plan, gain, userCores, isLikeProduction, keepsRecommended } = task
  const ratePerSecond = Math.max(1, Math.round(task.ratePerSecond))
  const endMs = performance.now() + limitMs
  const measure = (own: RunPlan, rate: number | null): Promise<PairedDesigns> =>
    pairedDesigns(
      {
        sides: [{ ...plannedDesign(own, 'nothing'), name: rate === null ? 'peak' : 'your load' }],
        hasPeak: rate === null,
        hasCycle: false,
        ratePerSecond: rate,
        length: { kind: 'pairs', pairs: TRIALS },
        limitMs: endMs - performance.now(),
        keepsRecommended: keepsRecommended || rate === null,
        staysOnFirstServers: true,
      },
      context,
    )
  const full = gain?.atPeak === undefined ? await measure(plan, null) : null
  const peakPerSecond = (full?.designs[0] ?? gain?.recommended)?.figures[CAPACITY]?.value
  if (peakPerSecond === undefined) return null

  const goals = task.constraints.filter(isLatency)
  const tried = ratePerSecond > TRIED_SHARE_MAX * peakPerSecond ? Math.ceil(LOWER_SHARE * peakPerSecond) : ratePerSecond
  const durationMs = trialMs(plan, goals, tried)
  const { trials } = await measure(withOrigins({ ...plan, durationMs }, { durationMs: byFlag('--rate') }), tried)
  const batch = settingsOf(plan).number('maxBatchSize') ?? 0
  return loadAnswer({
    ratePerSecond,
    peakPerSecond,
    atPeak: gain?.atPeak ?? peakFactsOf(full?.trials ?? []),
    trials: trials.length === 0 ? null : rateTrials(trials, tried, goals),
    servers: servingServers(plan),
    requestsPerSync: (batch > 0 ? batch : Infinity) / writeShareOf(plan.workload.mix),
    userCores,
    isLikeProduction,
  })
}

function trialMs({ workload }: RunPlan, goals: readonly Threshold[], ratePerSecond: number): number {
  const writes = writeShareOf(workload.mix)
  const rarest = Math.min(...[writes, 1 - writes].filter((share) => share > 0))
  const requests = Math.max(
    samplesNeeded({ figure: 'p99' }),
    ...goals.map((goal) => samplesNeeded(goal) / (goal.subject === 'all' ? 1 : rarest)),
  )
  return Math.round(Math.min(TRIAL.mostMs, Math.max(TRIAL.leastMs, (1_000 * TRIAL.samples * requests) / ratePerSecond)))
}

/** Each latency is that of the worst trial. */
function rateTrials(trials: readonly TrialRecord[], ratePerSecond: number, goals: readonly Threshold[]): RateTrials {
  const figureOf = (name: string): LoadFigure => {
    const [worst] = trials.toSorted((one, other) => (other.metrics[name] ?? 0) - (one.metrics[name] ?? 0))
    return { value: worst?.metrics[name] ?? null, mark: usualMark(comparedMetric(name, name), worst ? [worst] : []) }
  }
  return {
    ratePerSecond,
    isHeld: trials.every(
      ({ kind, errors, missedRate }) => kind === 'measured' && errors === undefined && missedRate === undefined,
    ),
    p99: figureOf('all.p99'),
    goals: goals.map((threshold) => ({ threshold, ...figureOf(metricName(threshold)) })),
    cost: usualCost(trials),
  }
}
