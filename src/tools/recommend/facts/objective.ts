/** The objective of a tuning: `throughput`, `p99 at 5000/s`, `set.p99`, `write.p99 at 2k/s`. */
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { parseRate } from '../../../base/kernel/quantity.ts'
import { isByFlag, originOf } from '../../../plan/model/origin.ts'
import { isHigherBetter, metricName, metricUnit, parseMetric } from '../../../harness/measure/result/metric.ts'
import type { Metric } from '../../../harness/measure/result/metric.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import type { RunPlan, PlannedLoad } from '../../../plan/model/plan.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'

export interface Objective {
  /** As given on the command line. */
  readonly text: string
  readonly metric: Metric
  readonly direction: 'raise' | 'lower'
  /** Request rate for the measurement, per second; null for the capacity of the ensemble. */
  readonly ratePerSecond: number | null
}

const TAIL_REQUESTS = 2_000
const RATE_MAX = 10_000_000
/** Load for latency objectives without a rate, as a percentage of the capacity. */
const BUSY_PERCENT = 70

/** @throws ZktuneError UnknownName for an unknown metric, BadConfigValue for one that cannot be an objective */
export function parseObjective(text: string): Objective {
  const where = `--objective '${text}'`
  const [, name = '', rate] = /^(.*?)(?:(?: at | ?@)(.+))?$/i.exec(text.trim().replaceAll(/\s+/g, ' ')) ?? []
  if (name === '') {
    const mend = "Use throughput, write.p99, or 'p99 at 5000/s'."
    throw new ZktuneError('BadConfigValue', { where, what: 'this is not an objective', mend })
  }
  const metric = parseMetric(name, where)
  if (metric.figure === 'errors') {
    const mend = "Use errors as a constraint: --slo 'errors==0', which is always active."
    throw new ZktuneError('BadConfigValue', { where, what: 'errors cannot be an objective', mend })
  }
  if (metric.subject === 'expired') {
    const mend = `Use them as a constraint: --slo 'expired.${metric.figure}==0'.`
    throw new ZktuneError('BadConfigValue', { where, what: 'expired sessions cannot be an objective', mend })
  }
  const ratePerSecond = rate === undefined ? null : parseRate(rate, { where, min: 1, max: RATE_MAX })
  if (isHigherBetter(metric) && ratePerSecond !== null) {
    const mend = 'Remove the rate.'
    throw new ZktuneError('BadConfigValue', { where, what: 'throughput cannot be optimised at a fixed rate', mend })
  }
  return { text: text.trim(), metric, direction: isHigherBetter(metric) ? 'raise' : 'lower', ratePerSecond }
}

/** The latency at the load of production. Its tail needs many requests in a trial. */
export function productionObjective(plan: Pick<RunPlan, 'load' | 'workload' | 'durationMs'>): Objective {
  const rate = plan.load.kind === 'open' ? plan.load.ratePerSecond : null
  if (rate === null) return parseObjective('p99')
  const figure = (rate * plan.durationMs) / 1_000 >= TAIL_REQUESTS ? 'p99' : 'mean'
  return parseObjective(`${figure} at ${Math.max(1, Math.round(rate))}/s`)
}

/** @returns a logarithm, higher is better; null when it was not measured */
export function objectiveValue({ metric, direction }: Objective, metrics: Metrics): number | null {
  const value = metrics[metricName(metric)]
  if (value === undefined || value <= 0) return null
  return direction === 'raise' ? Math.log(value) : -Math.log(value)
}

/** The load of a trial. A recorded load is used as it is. */
export function trialLoad(
  plan: Pick<RunPlan, 'load' | 'origins' | 'typedOrigins'>,
  objective: Objective,
  constraints: readonly Threshold[],
): PlannedLoad {
  return isRecorded(plan) ? plan.load : loadFor(objective, constraints)
}

/** @throws ZktuneError UsageConflict for an objective that a recorded load cannot have */
export function checkObjective(objective: Objective, plan: Pick<RunPlan, 'load' | 'origins' | 'typedOrigins'>): void {
  if (!isRecorded(plan) || (objective.direction === 'lower' && objective.ratePerSecond === null)) return
  const what =
    'the recording determines the request rate, so only a latency or a cost without a rate can be the objective'
  const mend = 'Use --objective p99 or write.p99.'
  throw new ZktuneError('UsageConflict', { where: `--objective '${objective.text}'`, what, mend })
}

function isRecorded(plan: Pick<RunPlan, 'load' | 'origins' | 'typedOrigins'>): boolean {
  return plan.load.kind === 'replay' || isByFlag(originOf(plan, 'load'), '--speed')
}

/** The smallest load that measures the objective and all constraints, to keep trials short. */
function loadFor(objective: Objective, constraints: readonly Threshold[]): PlannedLoad {
  const arrivals = 'poisson'
  if (objective.ratePerSecond !== null) return { kind: 'open', ratePerSecond: objective.ratePerSecond, arrivals }
  const hasLatency = [objective.metric, ...constraints].some((metric) => metricUnit(metric) === 'us')
  return hasLatency ? { kind: 'capacity', percents: [BUSY_PERCENT], arrivals } : { kind: 'closed' }
}
