/** The candidates for the rule of the judge. The others replace only its test of a difference. */
import { blockEffect, freedomOf } from '../../src/base/stats/block-design.ts'
import { judgePairs, type PairedFigure } from '../../src/base/stats/paired-verdict.ts'
import { studentBelow } from '../../src/base/stats/student.ts'
import { THRESHOLDS } from '../../src/base/stats/thresholds.ts'
import { signedRankP } from '../signed-rank.ts'
import type { Rule } from './simulation.ts'

const { alpha, pairs: PAIRS } = THRESHOLDS
const EVEN = alpha.whole / (PAIRS.usual - PAIRS.verdict + 1)

export const RULES = {
  chosen: judgePairs,
  'without the worst noise': ruleOf(studentP, alpha.look, alpha.verdict),
  'Student, 2 % split evenly': ruleOf(studentP, EVEN, EVEN),
  'Student, 2 % at each look': ruleOf(studentP, alpha.whole, alpha.whole),
  'signed ranks, one look': ruleOf(
    ({ pairs }) => signedRankP(pairs.map(([one, other]) => other - one)),
    -1,
    alpha.whole,
  ),
} satisfies Record<string, Rule>

function ruleOf(pOf: (figure: PairedFigure) => number, atLook: number, atLimit: number): Rule {
  return (figures) => {
    const ps = figures.map((figure) => figures.length * pOf(figure))
    return judgePairs(figures).map((judged, at) => {
      const p = ps[at] ?? 1
      if (judged.leaning === 'no-difference') return judged
      return { ...judged, verdict: p <= atLimit ? judged.leaning : 'inconclusive', isSettled: p <= atLook }
    })
  }
}

function studentP({ pairs }: PairedFigure): number {
  if (pairs.length < PAIRS.interval) return 1
  const effect = blockEffect(pairs)
  return (
    2 * studentBelow((-Math.abs(effect.difference) * Math.sqrt(effect.blocks)) / effect.deviation, freedomOf(effect))
  )
}
