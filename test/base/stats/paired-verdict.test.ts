import { describe, expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { planInterimAnalyses, type InterimAnalyses } from '../../../src/base/stats/interim-analyses.ts'
import { judgePairs, minPairs, type PairedFigure } from '../../../src/base/stats/paired-verdict.ts'
import { studentPoint } from '../../../src/base/stats/student.ts'
import { simulatedPairs, type BootNoise } from './simulated-boots.ts'

/** The rules of `zktune compare`, with fewer resamples for speed. */
const RULES = { minEffect: 0.05, alpha: 0.02, alphaShown: 0.05, resamples: 100 }
const EXPERIMENTS = 100

function figure(ratios: readonly number[], isHigherBetter = true): PairedFigure {
  return { logRatios: ratios.map((ratio) => Math.log(ratio)), isHigherBetter }
}

function verdictOf(ratios: readonly number[], isHigherBetter = true): string | undefined {
  return judgePairs([figure(ratios, isHigherBetter)], RULES, new Prng(1))[0]?.verdict
}

describe('judgePairs', () => {
  test('judges better and worse by the direction of the metric', () => {
    const ratios = [1.2, 1.18, 1.22, 1.21, 1.19, 1.2, 1.23, 1.17]
    expect(verdictOf(ratios)).toBe('better')
    expect(verdictOf(ratios, false)).toBe('worse')
  })

  test('finds no difference when it is significant but smaller than the minimum effect', () => {
    expect(verdictOf([1.02, 1.021, 1.019, 1.02, 1.022, 1.018, 1.02, 1.021])).toBe('no-difference')
  })

  test('is inconclusive when pairs disagree or are too few, and estimates how many more are needed', () => {
    const [spread] = judgePairs([figure([1.3, 0.8, 1.1, 0.9, 1.2, 0.85, 1.05, 0.95])], RULES, new Prng(1))
    expect(spread?.verdict).toBe('inconclusive')
    expect(spread?.morePairs).toBeGreaterThan(10)
    const [few] = judgePairs([figure([1.5, 1.49, 1.51, 1.5])], RULES, new Prng(1))
    expect(few).toMatchObject({ verdict: 'inconclusive', morePairs: 3 })
    expect(judgePairs([figure([])], RULES, new Prng(1))).toMatchObject([{ pairs: 0, ratio: null, interval: null }])
  })

  test('needs stronger evidence when more metrics are judged together', () => {
    const ratios = [1.2, 1.18, 1.22, 1.21, 1.19, 1.2, 1.23, 1.17]
    const same = figure([1, 1.2, 0.85, 1.1, 0.95, 1.02, 0.9, 1.15])
    expect(verdictOf(ratios)).toBe('better')
    const [among] = judgePairs([figure(ratios), same, same], RULES, new Prng(1))
    expect(among).toMatchObject({ verdict: 'inconclusive', p: 0.0078125, adjustedP: 0.0234375 })
  })
})

/** Runs vary by 3, 5 or 8 %, 4 % of them are disturbed, and the machine becomes 10 % slower during the experiment. */
const NOISES: readonly BootNoise[] = [0.03, 0.05, 0.08].map((boot) => ({ boot, drift: 0.1, disturbed: 0.04 }))

/** Standard deviation of the log ratio, estimated from many pairs of the same configuration. */
function deviationOf(noise: BootNoise): number {
  const pairs = simulatedPairs(new Prng(99), { pairs: 400, effect: 0, noise })
  return Math.sqrt(pairs.reduce((sum, each) => sum + each ** 2, 0) / pairs.length)
}

function countVerdicts(
  noise: BootNoise,
  { pairs, effect, figures }: { readonly pairs: number; readonly effect: number; readonly figures: number },
): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (let experiment = 1; experiment <= EXPERIMENTS; experiment++) {
    const prng = new Prng(experiment)
    const family = Array.from({ length: figures }, (_, index) => ({
      logRatios: simulatedPairs(prng.fork(`figure ${index}`), { pairs, effect: index === 0 ? effect : 0, noise }),
      isHigherBetter: true,
    }))
    const verdicts = judgePairs(family, RULES, prng).map(({ verdict }) => verdict)
    // Without an effect, a verdict on any metric is a false positive. With one, only the first metric has it.
    const told =
      effect === 0 ? (verdicts.find((each) => each === 'better' || each === 'worse') ?? 'neither') : verdicts[0]
    counts[told ?? ''] = (counts[told ?? ''] ?? 0) + 1
  }
  return counts
}

describe.each(NOISES)('simulated experiments with a run-to-run deviation of $boot', (noise) => {
  test('judgePairs finds no difference between identical configurations in at least 95 of 100, for one metric and for three', () => {
    for (const [pairs, figures] of [
      [10, 1],
      [10, 3],
    ] as const) {
      expect(countVerdicts(noise, { pairs, effect: 0, figures })['neither']).toBeGreaterThanOrEqual(95)
    }
  })

  test('judgePairs finds a difference of 10 % in at least 90 of 100, with the number of pairs from pairsFor', () => {
    const pairs = pairsFor({ deviation: deviationOf(noise), effect: 0.1, alpha: 0.02, power: 0.95 })
    expect(countVerdicts(noise, { pairs, effect: 0.1, figures: 1 })['better']).toBeGreaterThanOrEqual(90)
    expect(countVerdicts(noise, { pairs, effect: 1 / 1.1 - 1, figures: 1 })['worse']).toBeGreaterThanOrEqual(90)
  })
})

describe('interim analyses', () => {
  const noise: BootNoise = { boot: 0.05, drift: 0.1, disturbed: 0.04 }

  /** The verdict of the first conclusive analysis. */
  function firstVerdict(seed: number, effect: number, looks: InterimAnalyses, minEffect = 0.05): string {
    const logRatios = simulatedPairs(new Prng(seed), { pairs: looks.at.at(-1) ?? 0, effect, noise })
    for (const pairs of looks.at) {
      const figures = [{ logRatios: logRatios.slice(0, pairs), isHigherBetter: true }]
      const rules = { ...RULES, minEffect, alpha: looks.alphaEach }
      const [judged] = judgePairs(figures, rules, new Prng(seed))
      if (judged !== undefined && judged.verdict !== 'inconclusive') return judged.verdict
    }
    return 'inconclusive'
  }

  /** False positives in 100 experiments, with a minimum effect close to 0. */
  function falseAlarms(looks: InterimAnalyses): number {
    const verdicts = Array.from({ length: EXPERIMENTS }, (_, seed) => firstVerdict(seed + 1, 0, looks, 0.001))
    return verdicts.filter((each) => each === 'better' || each === 'worse').length
  }

  test('several interim analyses cause no more false positives than a single analysis', () => {
    expect(falseAlarms(planInterimAnalyses(40, 0.02, 1))).toBeLessThanOrEqual(5)
  })

  test('interim analyses at a significance level of 5 % each would cause many false positives', () => {
    const at = Array.from({ length: 12 }, (_, index) => 3 * index + 7)
    expect(falseAlarms({ at, alphaEach: 0.05 })).toBeGreaterThan(10)
  })

  test('interim analyses detect a real difference', () => {
    const looks = planInterimAnalyses(60, 0.02, 1)
    const found = Array.from({ length: 50 }, (_, seed) => firstVerdict(seed + 1, 0.15, looks))
    expect(found.filter((each) => each === 'better').length).toBeGreaterThanOrEqual(45)
  })

  test('interim analyses start when there are enough pairs, and split the probability of a wrong verdict', () => {
    const looks = planInterimAnalyses(60, 0.05, 3)
    expect(looks.at[0]).toBeGreaterThanOrEqual(minPairs(looks.alphaEach / 3))
    expect(looks.at.at(-1)).toBe(60)
    expect(looks.alphaEach * looks.at.length).toBeCloseTo(0.05, 10)
    expect(planInterimAnalyses(4, 0.05, 3)).toEqual({ at: [4], alphaEach: 0.05 })
  })
})

/**
 * The number of pairs that detects a difference with the given power.
 *
 * @param deviation standard deviation of a pair's log ratio; √2 times that of a single run
 * @param effect the difference to detect, as a share
 * @param alpha probability of a false positive, already corrected for other metrics
 * @param power probability of detecting the difference
 */
function pairsFor({
  deviation,
  effect,
  alpha,
  power,
}: {
  readonly deviation: number
  readonly effect: number
  readonly alpha: number
  readonly power: number
}): number {
  const logEffect = Math.log(1 + effect)
  // Relative sample size of rank statistics compared with the mean, for normal noise.
  const rankCost = Math.PI / 3
  for (let pairs = Math.max(3, minPairs(alpha)); ; pairs++) {
    const reach = studentPoint(alpha / 2, pairs - 1) + studentPoint(1 - power, pairs - 1)
    if (reach * Math.sqrt(rankCost / pairs) * deviation <= logEffect) return pairs
  }
}
