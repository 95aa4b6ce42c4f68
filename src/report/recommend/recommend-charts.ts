/** The evidence of a recommendation: the effect of each change, and the search. */
import { changeText, counted, grouped } from '../../base/text/numbers.ts'
import { metricName, metricUnit, metricWords, type MetricUnit } from '../../harness/measure/result/metric.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { madeSettings, searchTrialsOf } from '../../tools/recommend/race/race-result.ts'
import { pairsFor, type TestedChange, type RaceRow } from '../../tools/recommend/race/row.ts'
import { changedKeys } from '../../tools/recommend/space/configuration-space.ts'
import { configurationWith } from '../../tools/recommend/trials/configured-plan.ts'
import { valueText } from '../../tools/recommend/trials/metric-effect.ts'
import type { LoggedTrial } from '../../tools/recommend/trials/logged-trial.ts'
import { linearAxis, logAxis, ratioAxis, tickText } from '../document/axis.ts'
import { plot } from '../document/chart.ts'
import { chart, right, table, type Document } from '../document/document.ts'
import { trialName } from '../../tools/recommend/trials/trial-name.ts'

const SIDES = {
  start: { look: 'baseline', name: 'starting configuration' },
  recommended: { look: 'series-1', name: 'recommended configuration' },
  other: { look: 'series-2', name: 'other candidates' },
} as const

/** A confirmed gain with its interval, and a dot for each pair. @param finding the gain in words */
export function pairsChart({ candidate, pairs }: RaceRow, gain: TestedChange, finding: string): Document {
  const { metric, before, after, low, high } = gain
  const samples = pairsFor(gain, pairs)
    .map(({ without, withChange }) => (withChange[metric] ?? NaN) / (without[metric] ?? NaN))
    .filter((ratio) => ratio > 0 && Number.isFinite(ratio))
    .map((value, index) => ({ value, text: `Pair ${index + 1}: ${changeText(value)}` }))
  const row = {
    name: metricWords(metric),
    result: counted(gain.pairs, 'pair'),
    look: 'pass',
    value: { low, centre: after / before, high },
    samples,
  }
  return chart({
    finding,
    how: 'Each dot is one pair of trials. The bar is the 95 % interval.',
    numbers: null,
    sketch: { kind: 'intervals', minEffect: 0, rows: [row] },
    drawing: {
      kind: 'rows',
      name: `pairs-${candidate.name.replaceAll(/[^a-z\d]+/g, '-')}`,
      axis: ratioAxis([low, high, ...samples.map(({ value }) => value)]),
      axisTitle: 'Change (logarithmic)',
      rows: [row],
      reference: 1,
    },
  })
}

const AXIS_UNITS: Record<MetricUnit, { readonly label: string; readonly divisor: number }> = {
  percent: { label: '%', divisor: 1 },
  us: { label: ' (ms)', divisor: 1_000 },
  ms: { label: ' (ms)', divisor: 1 },
  bytes: { label: ' (MiB)', divisor: 2 ** 20 },
  count: { label: '', divisor: 1 },
  'ops/s': { label: ' (ops/s)', divisor: 1 },
  'znodes/s': { label: ' (znodes/s)', divisor: 1 },
}

/** Only for a wide search. */
export function searchChart({ race, objective }: MeasuredRecommendation): Document {
  if (!race.hasWideSearch) return null
  const records = searchTrialsOf(race)
  const name = metricName(objective.metric)
  const isRate = objective.metric.figure === 'opsPerSecond'
  const trials = records.flatMap((record) => {
    const value = record.outcome.metrics?.[name]
    return value === undefined || value <= 0 || record.outcome.kind === 'failed' ? [] : [{ record, value }]
  })
  if (trials.length < 2) return null
  const values = trials.map(({ value }) => value)
  const x = linearAxis(records.at(-1)?.number ?? 0, grouped)
  const shown = AXIS_UNITS[metricUnit(objective.metric)]
  const y = isRate
    ? linearAxis(Math.max(...values), grouped)
    : logAxis(Math.min(...values), Math.max(...values), (value) => tickText(value / shown.divisor))
  const text = (value: number): string => valueText(name, value)
  const words = metricWords(name)
  const sideOf = ({ configuration }: LoggedTrial): keyof typeof SIDES => {
    if (changedKeys(configuration, race.start).length === 0) return 'start'
    return changedKeys(configuration, configurationWith(race.start, madeSettings(race))).length === 0
      ? 'recommended'
      : 'other'
  }
  const lines = trials.map(({ record, value }) => ({
    ...SIDES[sideOf(record)],
    points: [{ x: record.number, y: value, text: `Trial ${record.number} (${trialName(record)}): ${text(value)}` }],
  }))
  return chart({
    finding: `In single trials, ${words} ranged from ${text(Math.min(...values))} to ${text(Math.max(...values))}`,
    how: `One point for each measured trial, in order; ${isRate ? 'higher' : 'lower'} is better.`,
    note: 'A single trial is noisy, so only paired trials confirm a gain.',
    numbers: table(
      [...right('trial'), 'purpose', ...right(words)],
      trials.map(({ record, value }) => [String(record.number), trialName(record), text(value)]),
    ),
    drawing: plot(
      'search',
      { x: ['Trial', x], y: [isRate ? 'Throughput (ops/s)' : `${words}${shown.label}`, y] },
      lines,
    ),
  })
}
