import { listed } from '../../../base/kernel/list-text.ts'
import { changeText, insteadOf } from '../../../base/text/numbers.ts'
import type { LatencyCause } from '../../../config/production/latency/cause.ts'
import type { Recommendation } from '../../../tools/recommend/recommendation.ts'
import type { Remedy } from '../../../tools/recommend/remedy.ts'
import { causeWords, suspectsText } from '../../config/latency/cause-text.ts'
import { msText } from '../../config/latency/stage-text.ts'
import { indented, list, titled, type Document } from '../../document/document.ts'
import { shownOutlook } from './headline.ts'

/** The remedies that are not among the recommended changes, the largest saving first. @param hasDetails also prices, and advice without a figure */
export function remedyList(recommendation: Recommendation, hasDetails: boolean): Document {
  const { latency, remedies = [] } = recommendation
  const { changes } = shownOutlook(recommendation)
  const causes = latency?.causes ?? []
  const open = remedies
    .filter(({ keys }) => !changes.some(({ key }) => keys.includes(key)))
    // The offer has this figure.
    .filter(({ state, basis }) => state !== 'offered' || basis === 'measured')
    .filter(({ savedMs, basis }) => hasDetails || savedMs !== null || basis === 'measured')
  const texts = [
    ...open.map((remedy) =>
      remedyText(
        remedy,
        hasDetails,
        causes.find(({ kind }) => kind === remedy.cause),
      ),
    ),
    ...causes
      .filter(
        ({ kind }) =>
          !remedies.some(({ cause, savedMs, state }) => cause === kind && (savedMs !== null || state === 'no-gain')),
      )
      .map(causeText),
  ]
  return titled(
    'For faster requests (not in the files)',
    indented(
      2,
      list(
        texts.filter((text) => text !== ''),
        2,
      ),
    ),
  )
}

function remedyText(remedy: Remedy, hasPrice: boolean, cause: LatencyCause | undefined): string {
  const { name, step, state, price, savedMs, untested, ratio } = remedy
  if (state === 'no-gain')
    return `${name}: the trials confirm no worthwhile gain${ratio === undefined ? '' : ` (latency ${changeText(ratio)})`}.`
  return [
    `${name}: ${step}`,
    savingText(remedy),
    untested !== undefined && `The gain is not measured, because ${untested}.`,
    cause !== undefined && savedMs !== null && suspectsText(cause),
    // An offer states its price below.
    hasPrice && state !== 'offered' && `The price: ${price}.`,
  ]
    .filter((sentence) => sentence !== false && sentence !== '')
    .join(' ')
}

function savingText({ cause, request, condition, after, beforeMs, savedMs, promisedMs, otherwise }: Remedy): string {
  if (savedMs === null) return ''
  const tail = cause === 'gc-pauses' || cause === 'bursts' ? ' The slowest requests gain most.' : ''
  const other =
    otherwise === undefined
      ? ''
      : ` ${otherwise.condition}, it takes about ${msText(beforeMs - otherwise.savedMs)} (calculated).`
  if (promisedMs === null) return `This saves at most ${msText(savedMs)} of a ${request} (calculated).${other}${tail}`
  const earlier = after.length === 0 ? '' : `, and after ${listed(after)}`
  return `${condition}${earlier}, a ${request} takes ${insteadOf(msText(promisedMs), msText(beforeMs))} (measured).${other}${tail}`
}

/** For a cause without a known remedy. */
function causeText(cause: LatencyCause): string {
  const { fix } = causeWords(cause)
  const saving = `This saves at most ${msText(cause.ms)} of a ${cause.request} (calculated).`
  return [...(fix === null ? [] : [fix, saving]), suspectsText(cause)].join(' ').trim()
}
