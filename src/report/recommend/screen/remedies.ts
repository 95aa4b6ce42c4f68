import { listed } from '../../../base/kernel/list-text.ts'
import { changeText, insteadOf } from '../../../base/text/numbers.ts'
import type { LatencyCause } from '../../../config/production/latency/cause.ts'
import type { DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import type { Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { Remedy } from '../../../tools/recommend/decision/remedy.ts'
import { causeWords, suspectsText } from '../../config/latency/cause-text.ts'
import { msText } from '../../config/latency/stage-text.ts'
import { indented, list, titled, type Document } from '../../document/document.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { editItem } from './edit-item.ts'
import { trialSuffix, valueSuffix } from '../source-labels.ts'

const STATES = {
  applied: 'among the changes below',
  offered: 'among the optional changes below',
  'by-hand': 'by hand',
} as const

/**
 * All remedies, the largest saving first.
 *
 * @param hasDetails also the prices of steps by hand, and advice without a figure
 * @param elsewhere the names of remedies that have a section of their own
 */
export function remedyList(
  recommendation: Recommendation,
  hasDetails: boolean,
  changed: RecommendedDeployment | null = null,
  elsewhere: readonly string[] = [],
): Document {
  const { latency, remedies = [], proposals } = recommendation
  const causes = latency?.causes ?? []
  const items = remedies
    .filter(({ name }) => !elsewhere.includes(name))
    .map((remedy) => {
      const { name, savedMs, basis } = remedy
      const edit = proposals.find((each) => each.name === name && ['applied', 'offered'].includes(each.decision))
      if (edit !== undefined)
        return editItem(edit, changed, { label: 'whole', detail: 'reason', lead: editLead(remedy, edit) })
      const cause = causes.find(({ kind }) => kind === remedy.cause)
      return (hasDetails || savedMs !== null || basis === 'measured') && stepText(remedy, hasDetails, cause)
    })
  const hasRemedy = ({ kind }: LatencyCause): boolean =>
    remedies.some(({ cause, savedMs, state }) => cause === kind && (savedMs !== null || state === 'no-gain'))
  const others = causes.filter((cause) => !hasRemedy(cause)).map(causeText)
  return titled('For faster requests', indented(2, list([...items, ...others.filter((text) => text !== '')], 2)))
}

/** The reason of the proposal has the price, a calculated saving, and a failed trial. */
function editLead(remedy: Remedy, { failure }: DecidedProposal): string {
  if (remedy.promisedMs !== null) return savingText(remedy)
  return failure === null ? unmeasuredText(remedy) : ''
}

function unmeasuredText({ untested }: Remedy): string {
  return untested === undefined ? '' : `The gain is not measured, because ${untested}.`
}

function stepText(remedy: Remedy, hasPrice: boolean, cause: LatencyCause | undefined): string {
  const { name, step, state, price, savedMs, ratio, sources } = remedy
  if (state === 'no-gain')
    return `${name}: the trials did not confirm a large enough gain${ratio === undefined ? '' : ` (latency ${changeText(ratio)}${valueSuffix(sources.recommended)})`}.`
  return [
    `${name} (${STATES[state]}): ${step}`,
    savingText(remedy),
    unmeasuredText(remedy),
    cause !== undefined && savedMs !== null && suspectsText(cause),
    hasPrice && state === 'by-hand' && `The cost: ${price}.`,
  ]
    .filter((sentence) => sentence !== false && sentence !== '')
    .join(' ')
}

export function savingText({
  cause,
  request,
  condition,
  after,
  beforeMs,
  savedMs,
  promisedMs,
  otherwise,
  sources,
}: Remedy): string {
  if (savedMs === null) return ''
  const tail = cause === 'gc-pauses' || cause === 'bursts' ? ' The slowest requests gain most.' : ''
  const other =
    otherwise === undefined
      ? ''
      : ` ${otherwise.condition}, it takes about ${msText(beforeMs - otherwise.savedMs)}${valueSuffix('calculated')}.`
  if (promisedMs === null)
    return `This saves at most ${msText(savedMs)} of a ${request}${valueSuffix(sources.recommended)}.${other}${tail}`
  const earlier = after.length === 0 ? '' : `, and after ${listed(after)}`
  return `${condition}${earlier}, a ${request} takes ${insteadOf(msText(promisedMs), msText(beforeMs))}${trialSuffix(sources.recommended)}.${other}${tail}`
}

/** For a cause without a known remedy. */
function causeText(cause: LatencyCause): string {
  const { fix, evidence } = causeWords(cause)
  const saving = `This saves at most ${msText(cause.ms)} of a ${cause.request}${valueSuffix('calculated')}.`
  return [...(fix === null ? [evidence] : [fix, saving]), suspectsText(cause)].join(' ').trim()
}
