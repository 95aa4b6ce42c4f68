/** The prices of the open choices: one comparison for the ensembles of equal size and engine, and one for another size, which needs shares of CPU. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import type { PlannedLoad, RunPlan } from '../../../plan/model/plan.ts'
import type { CompareResult } from '../../compare/compare-result.ts'
import { comparedMetric } from '../../compare/compared-metric.ts'
import type { OpenChoice, PlannedChoice, PricedChoice } from '../candidates/open-choice.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { comparePrices, type PriceRequest, type PricingContext } from '../race/pairs/price-comparison.ts'
import { ordinaryRate } from '../race/race-tests.ts'
import { activitiesOf } from '../space/workload-activities.ts'
import type { SavedMeasurements } from '../trials/saved-measurements.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'

interface PricingTask {
  /** All plans have their final load, so the comparisons calibrate none. */
  readonly baseline: RunPlan
  readonly choices: readonly PlannedChoice[]
  /** The throughput of the baseline; null: unknown. */
  readonly opsPerSecond: number | null
  readonly leftMs: () => number
}

const TRIAL_MS = { builtin: 2_000, apache: 4_000 }

const WRITE_LATENCY = 'write.p50'

/** The journal keeps each comparison. @throws ZktuneError Interrupted */
export async function priceChoices(
  task: PricingTask,
  saved: SavedMeasurements,
  context: PricingContext,
): Promise<readonly PricedChoice[]> {
  const priced: PricedChoice[] = []
  for (const group of new Set(task.choices.map(groupOf))) {
    const choices = task.choices.filter((choice) => groupOf(choice) === group)
    const standIn = choices[0]?.builtinBaseline
    const name = `choices ${choices.map(({ profile }) => profile).join(',')}`
    const outcome = await saved.once(name, context.options.signal, () =>
      standIn === undefined
        ? compareChoices({ ...task, choices }, group === 'size' ? null : lightRateOf(task), context)
        : compareChoices({ ...task, choices, baseline: standIn }, null, { ...context, servers: null }),
    )
    priced.push(...(outcome.kind === 'measured' ? outcome.value : choices.map((each) => unpriced(each, outcome.why))))
  }
  return priced
}

function groupOf({ concern, plan }: PlannedChoice): 'size' | RunPlan['engine'] {
  return concern === 'cluster' ? 'size' : plan.engine
}

/** Another size gets a rough estimate, which a third pair would not confirm either. */
function pairsOf({ choices }: Pick<PricingTask, 'choices'>): number {
  return THRESHOLDS.pairs[choices.some(({ concern }) => concern === 'cluster') ? 'interval' : 'verdict']
}

function lightRateOf({ baseline: { workload }, opsPerSecond }: PricingTask): number | null {
  if (opsPerSecond === null || workload.shape.via !== 'sessions' || !activitiesOf(workload).has('writes')) return null
  return ordinaryRate(opsPerSecond)
}

async function compareChoices(
  task: PricingTask,
  ratePerSecond: number | null,
  context: PricingContext,
): Promise<readonly PricedChoice[]> {
  const { choices } = task
  const { signal, onPricing } = context.options
  const limitMs = task.leftMs()
  if (limitMs <= 0) return choices.map((choice) => unpriced(choice, TIME_OVER))

  const onBlock = (pairs: number): void => {
    if (pairs < pairsOf(task))
      onPricing?.({
        kind: 'choices',
        profiles: choices.map(({ profile }) => profile),
        pair: pairs + 1,
        pairsMax: pairsOf(task),
      })
  }
  onBlock(0)
  const result = await comparePrices(requestOf(task, ratePerSecond), limitMs, context, onBlock)
  signal.throwIfAborted()
  return choices.map((choice) =>
    result === null ? unpriced(choice, TIME_OVER) : priceIn(result, choice, ratePerSecond),
  )
}

function requestOf({ baseline, choices }: PricingTask, ratePerSecond: number | null): PriceRequest {
  const load: PlannedLoad =
    ratePerSecond === null ? { kind: 'closed' } : { kind: 'capacity-and-rate', ratePerSecond, arrivals: 'constant' }
  const durationMs = Math.min(baseline.durationMs, baseline.engine === 'builtin' ? TRIAL_MS.builtin : TRIAL_MS.apache)
  const arms = [{ profile: 'baseline', plan: baseline }, ...choices].map(({ profile, plan }) => ({
    label: profile,
    name: profile,
    plan: { ...plan, load, durationMs },
  }))
  return {
    arms,
    metrics: [CAPACITY, ...(ratePerSecond === null ? [] : [WRITE_LATENCY])].map((name) => comparedMetric(name, name)),
    length: { kind: 'pairs', pairs: pairsOf({ choices }) },
    skipsConnections: true,
  }
}

function priceIn(
  { comparisons, trials, partial }: CompareResult,
  choice: PlannedChoice,
  ratePerSecond: number | null,
): PricedChoice {
  const { concern, profile, gives } = choice
  const { figures = [], because = 'no pair of trials was completed' } =
    comparisons.find(({ arm }) => arm === profile) ?? {}
  const [throughput = null, writeLatency = null] = [CAPACITY, WRITE_LATENCY].map((name) =>
    figures.find(({ metric, pairs }) => metric === name && pairs >= THRESHOLDS.pairs.interval),
  )
  if (throughput === null) return unpriced(choice, partial ? TIME_OVER : because)
  if (trials.some(({ arm, errors }) => arm === profile && errors !== undefined))
    return unpriced(choice, 'requests failed')
  if (throughput.basis?.kind === 'shared-cores' || throughput.basis?.kind === 'missed-shares')
    return unpriced(choice, 'zktune could not give each server an equal CPU share')
  return {
    concern,
    profile,
    gives,
    throughput,
    writeLatency,
    ratePerSecond,
    problem: null,
    ...(choice.builtinBaseline && { isOfBuiltin: true }),
  }
}

function unpriced({ concern, profile, gives }: OpenChoice, problem: string): PricedChoice {
  return { concern, profile, gives, throughput: null, writeLatency: null, ratePerSecond: null, problem }
}
