/**
 * Comparisons with recorded noise. Each file in noise/ has the trials of equal configurations, in the order in which they ran. A simulated
 * comparison starts at any trial and deals the following ones to its configurations, so outliers and drift stay as they were.
 */
import { readdirSync, readFileSync } from 'node:fs'

import { Prng } from '../../src/base/kernel/prng.ts'
import { judgePairs, type LogPair, type PairedFigure } from '../../src/base/stats/paired-verdict.ts'
import type { PairedJudgement, PairedVerdict } from '../../src/base/stats/paired-verdict.ts'
import { metricKind } from '../../src/harness/measure/result/metric.ts'
import { endsEarly, pairsLimit, type CompareLength } from '../../src/tools/compare/compare-length.ts'

type Noise = Readonly<Record<string, readonly number[]>>
export type Rule = (figures: readonly PairedFigure[]) => readonly PairedJudgement[]

export interface Scenario {
  readonly noise: Noise
  /** Default 2. */
  readonly arms?: number
  /** Default: that of `compare`. */
  readonly length?: CompareLength
  /** The true ratios of the second configuration. Default 1. */
  readonly effects?: Readonly<Record<string, number>>
  /** Scales the logarithms of the noise, for a quieter or a busier machine. Default 1. */
  readonly loudness?: number
}

interface Tally {
  /** The share of comparisons with a difference in a metric that has none. */
  readonly wrong: number
  /** The share that found a difference in the first metric. */
  readonly found: number
  readonly meanPairs: number
}

const FOLDER = new URL('noise/', import.meta.url)

export const RECORDINGS: ReadonlyMap<string, Noise> = new Map(
  readdirSync(FOLDER).map((file) => {
    const { metrics } = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')) as { readonly metrics: Noise }
    return [file.replace('.json', ''), metrics]
  }),
)

/** Only the two trials of a recorded pair have shared their slices, so a replay of these series starts at a pair. */
const SLICED = new Set(
  [...RECORDINGS].flatMap(([name, noise]) => (name.endsWith('-slices') ? Object.values(noise) : [])),
)

export function simulate(scenario: Scenario, runs: number, rule: Rule = judgePairs): Tally {
  const names = Object.keys(scenario.noise)
  const prng = new Prng(1)
  const all = Array.from({ length: runs }, () => compared(scenario, rule, prng))
  const differs = (verdict?: PairedVerdict): boolean => verdict === 'better' || verdict === 'worse'
  const isWrong = ({ verdict }: PairedJudgement, at: number): boolean =>
    differs(verdict) && scenario.effects?.[names[at] ?? ''] === undefined
  return {
    wrong: all.filter((judged) => judged.some(isWrong)).length / runs,
    found: all.filter(([first]) => differs(first?.verdict)).length / runs,
    meanPairs: all.reduce((sum, [first]) => sum + (first?.pairs ?? 0), 0) / runs,
  }
}

function compared(scenario: Scenario, rule: Rule, prng: Prng): readonly PairedJudgement[] {
  const { noise, arms = 2, length = { kind: 'decided', pairs: 10 }, effects = {}, loudness = 1 } = scenario
  const others = Array.from({ length: arms - 1 }, (_, index) => index + 1)
  const figures = others.flatMap((arm) =>
    Object.entries(noise).map(([name, values]) => {
      const kind = metricKind(name)
      const shift = arm === 1 ? Math.log(effects[name] ?? 1) : 0
      return { arm, values, shift, kind, isHigherBetter: kind === 'throughput', pairs: [] as LogPair[] }
    }),
  )
  const start = prng.uint32() * (figures.some(({ values }) => SLICED.has(values)) ? 2 : 1)
  for (let block = 1; ; block++) {
    const order = prng.shuffle([0, ...others])
    for (const { arm, values, shift, pairs } of figures) {
      const logOf = (side: number): number =>
        loudness * Math.log(values[(start + block * arms + order.indexOf(side)) % values.length] ?? NaN)
      pairs.push([logOf(0), logOf(arm) + shift])
    }
    const judged = rule(figures).map((each, at) => ({ ...each, isHigherBetter: figures[at]?.isHigherBetter === true }))
    const ofArms = others.map((arm) => judged.filter((_, at) => figures[at]?.arm === arm))
    if (block >= pairsLimit(length) || endsEarly(length, block, ofArms)) return judged
  }
}
