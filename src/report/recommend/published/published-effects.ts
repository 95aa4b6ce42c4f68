/** The published form of a change that the race has measured. Programs read its fields and its words for a verdict. */
import { EFFECT_WORDS, type Prediction } from '../../../tools/recommend/decision/outlook/prediction.ts'
import type { TestedChange } from '../../../tools/recommend/race/row.ts'
import type { TestedFigure } from '../../../tools/recommend/trials/tests.ts'

export interface MetricEffect {
  readonly metric: string
  /** Geometric means, in the unit of the metric. */
  readonly before: number
  readonly after: number
  readonly pairs: number
  /** The 95 % interval of `after / before`. */
  readonly low: number
  readonly high: number
  /** `same`: a difference that matters is excluded. */
  readonly verdict: Prediction['effect']
}

export interface FigureEffect
  extends MetricEffect, TestedFigure, Pick<TestedChange, 'isSettled' | 'isGeneratorFull' | 'isRatioOnly'> {}

const VERDICTS = { better: 'better', worse: 'worse', same: 'no-difference', open: 'inconclusive' } as const

export function publishedEffect({ ratio, verdict, ...same }: TestedChange): FigureEffect {
  void ratio
  return { ...same, verdict: EFFECT_WORDS[verdict] }
}

export function restoredChange(effect: FigureEffect): TestedChange {
  return { ...effect, ratio: effect.after / effect.before, verdict: VERDICTS[effect.verdict] }
}
