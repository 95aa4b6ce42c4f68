/** Conditions for results: `set.p99<20ms`, `errors==0`, `throughput>5000`. */
import { US_PER_UNIT } from '../../base/kernel/quantity.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Threshold, Verdict } from './bench-result.ts'
import { isLatency, parseMetric, readMetric, type MeasuredPhases } from './metric.ts'

const COMPARED = {
  '<': (value: number, limit: number) => value < limit,
  '<=': (value: number, limit: number) => value <= limit,
  '>': (value: number, limit: number) => value > limit,
  '>=': (value: number, limit: number) => value >= limit,
  '==': (value: number, limit: number) => value === limit,
} as const

export type { Threshold, Verdict }

/** @throws ZktuneError UnknownName for an unknown metric, BadConfigValue for invalid syntax */
export function parseThreshold(text: string, flag = '--threshold'): Threshold {
  const match = /^\s*([A-Za-z0-9.]+)\s*(<=|>=|==|<|>)\s*(\d+(?:\.\d+)?)\s*([A-Za-zµ]*)\s*$/.exec(text)
  if (match === null)
    throw bad(flag, text, 'is not a valid threshold', "Examples: 'set.p99<20ms', 'errors==0', 'throughput>5000'.")
  const [, name = '', comparison = '', number = '', unit = ''] = match
  const metric = parseMetric(name, `${flag} ${text}`)
  const isTime = isLatency(metric)
  const factor = isTime ? US_PER_UNIT.get(unit) : unit === '' ? 1 : undefined
  if (factor === undefined) {
    const mend = isTime ? `Add a unit: ${number}ms, ${number}us or ${number}s.` : `Remove the unit: ${number}.`
    throw bad(flag, text, unit === '' ? 'has no unit' : `has an invalid unit: ${unit}`, mend)
  }
  return {
    text: text.trim(),
    ...metric,
    comparison: comparison as keyof typeof COMPARED,
    limit: Number(number) * factor,
    unit: isTime ? 'us' : metric.figure === 'errors' ? 'count' : 'ops/s',
  }
}

/** Compares each threshold with its metric; see `readMetric` for the phase that counts. */
export function judge(thresholds: readonly Threshold[], result: MeasuredPhases): readonly Verdict[] {
  return thresholds.map((threshold) => {
    const { comparison, limit } = threshold
    const { value, phase } = readMetric(threshold, result)
    return { threshold, value, isKept: value !== null && COMPARED[comparison](value, limit), phase }
  })
}

function bad(flag: string, text: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where: flag, what: `"${text}" ${what}`, mend })
}
