import { ZktuneError } from '../../base/kernel/errors.ts'
import {
  FAILOVER_METRIC,
  findCost,
  isHigherBetter,
  metricName,
  metricUnit,
  parseMetric,
} from '../../harness/measure/metric.ts'
import { usualMetricNames } from '../../config/profile/comparison-defaults.ts'
import type { PlannedLoad } from '../../config/profile/plan.ts'
import type { FigureUnit } from './compare-result.ts'

/** A metric that configurations are compared by. */
export interface ComparedMetric {
  readonly name: string
  readonly unit: FigureUnit
  readonly isHigherBetter: boolean
}

/**
 * @param name as in thresholds
 * @throws ZktuneError UnknownName; UsageConflict for errors and expired sessions, which are often 0 and have no ratio
 */
export function comparedMetric(name: string, where: string): ComparedMetric {
  const metric = parseMetric(name, where)
  if (metric.figure === 'errors') {
    throw new ZktuneError('UsageConflict', {
      where,
      what: 'errors cannot be compared as a ratio',
      mend: 'Remove it. Failed requests are always reported.',
    })
  }
  if (metric.subject === 'expired') {
    throw new ZktuneError('UsageConflict', {
      where,
      what: `${metricName(metric)} is often 0, so it cannot be compared as a ratio`,
      mend: 'Use --costs, which shows the expired sessions of each configuration.',
    })
  }
  return { name: metricName(metric), unit: metricUnit(metric), isHigherBetter: isHigherBetter(metric) }
}

export function isSize({ name }: Pick<ComparedMetric, 'name'>): boolean {
  return findCost(name)?.isSize === true
}

/** The default metrics for a load. */
export function usualMetrics(load: PlannedLoad): readonly ComparedMetric[] {
  return usualMetricNames(load).map((name) => comparedMetric(name, 'zktune compare'))
}

export const FAILOVER: ComparedMetric = { name: FAILOVER_METRIC, unit: 'ms', isHigherBetter: false }
