/** The measured speed of the written files, for a search at full load. */
import { latencyText } from '../../../base/text/numbers.ts'
import { meanOf, recommendedTrials } from '../../../tools/recommend/headroom.ts'
import { CAPACITY } from '../../../tools/recommend/known/latency-metrics.ts'
import type { Outlook } from '../../../tools/recommend/prediction.ts'
import type { MeasuredRecommendation } from '../../../tools/recommend/recommendation.ts'
import { openRequestsText, throughputText } from '../throughput-text.ts'

/** If the files have a change that no trial had, the sentence gives the speed without it. */
export function fileSpeedText(recommendation: MeasuredRecommendation): string {
  const { plan, tuning, predictions = [], outlook } = recommendation
  const figure = [...predictions, ...(outlook?.figures ?? []).filter(({ isUntested }) => isUntested === true)].find(
    ({ metric }) => metric === CAPACITY,
  )
  if (figure === undefined || plan.load.kind !== 'closed' || tuning.guided?.screened === undefined) return ''
  const subject = figure.isUntested === true ? 'Before the changes,' : 'Result'
  const us = meanOf(recommendedTrials(recommendation), 'write.p50')
  const latency = us === null ? '' : `, write p50 ${latencyText(us)}`
  return `${subject} at full load ${openRequestsText(recommendation)}: ${throughputText(figure.promised, recommendation)}${latency}.`
}

/** Without the row that would only repeat `fileSpeedText`. */
export function withoutFileSpeed(outlook: Outlook): Outlook {
  return {
    ...outlook,
    figures: outlook.figures.filter(({ metric, effect }) => metric !== CAPACITY || effect !== 'same'),
  }
}
