/** The verdict of a recommendation. */
import { listed } from '../../../base/kernel/list-text.ts'
import { counted, insteadOf, latencyText } from '../../../base/text/numbers.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { ACCEPT_FLAG } from '../../../config/deployment/offer.ts'
import { hasStatedLoad } from '../../../plan/model/plan-traits.ts'
import { isJvmKey } from '../../../plan/model/jvm-options.ts'
import { USED_CAPACITY } from '../../../harness/measure/result/metric.ts'
import { isForSpeed, needsPairs } from '../../../tools/recommend/candidates/candidate.ts'
import { endingOf } from '../../../tools/recommend/decision/ending.ts'
import { outlookOf } from '../../../tools/recommend/decision/outlook/outlook.ts'
import {
  bothOf,
  predictionOf,
  type Outlook,
  type Prediction,
} from '../../../tools/recommend/decision/outlook/prediction.ts'
import { awaitingConsent, isWithdrawn } from '../../../tools/recommend/decision/proposal.ts'
import {
  hasConfiguration,
  isForNewServers,
  isMeasured,
  proposalFor,
  rowsOf,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { isDeadLine, type ListedChange } from '../../../tools/recommend/facts/proposed-fix.ts'
import { isClear, largestFirst, looksBetter } from '../../../tools/recommend/race/gain-rule.ts'
import { gainIn } from '../../../tools/recommend/race/row.ts'
import { valueText } from '../../../tools/recommend/trials/metric-effect.ts'
import { BUSY_SHARE } from '../../../tools/recommend/trials/survey.ts'
import { MEDIANS, SPIKES } from '../../../tools/recommend/trials/tests.ts'
import { figuresText } from '../../../tools/recommend/trials/worth.ts'
import { memoryShortage, shortageText } from '../../../tools/sizing/memory-shortage.ts'
import { slowAnswer } from '../../config/latency/latency-document.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { hasDemand, sizingHeadline } from '../sizing/sizing-section.ts'
import { sourceSuffix } from '../source-labels.ts'
import { isCapacity, USED_THROUGHPUT } from '../throughput-text.ts'
import { dangerHeadlines, dangersOf } from './dangers.ts'
import { newServersAnswer } from './new-servers-screen.ts'

const NAMED_KEYS_MAX = 3

/** A saved result of an earlier release has none of its own. */
export function shownOutlook(recommendation: Recommendation): Outlook {
  return recommendation.outlook ?? outlookOf(recommendation, null)
}

/** Without the last full stop. @param changed null without a file of the user */
export function headlineOf(recommendation: Recommendation, changed: RecommendedDeployment | null = null): string {
  const { sizing, lint = [] } = recommendation
  const dangers = dangerHeadlines(recommendation)
  const slow = slowAnswer(recommendation.latency) ?? ''
  const isShort = sizing?.sizes.some(({ verdict }) => verdict === 'too-small') === true
  const isOnlyFile =
    recommendation.startFile !== null &&
    sizing !== null &&
    !hasDemand(sizing) &&
    sizing.sizes.every(({ verdict }) => verdict !== 'larger-than-needed')
  const hasSizes = isMeasured(recommendation)
    ? isShort && recommendation.plan.production !== undefined && !isForNewServers(recommendation)
    : isShort || (dangers.length === 0 && slow === '' && !isOnlyFile)
  const isLatencyOpen = slow !== '' || (recommendation.latency?.verdict?.kind ?? 'not-slow') !== 'not-slow'
  const hasDoubt = isShort || isLatencyOpen || lint.length > 0 || dangersOf(recommendation).length > 0
  const sizes = sizing !== null && hasSizes ? sizingHeadline(sizing) : ''
  const advice = adviceText(recommendation, hasDoubt, changed)
  const asked = recommendation.proposals.filter(({ source, decision }) => source === 'target' && decision === 'applied')
  const forTargets = `You asked for ${listed(asked.map(({ name }) => name))}`
  const shortage = memoryShortage(sizing)
  return [
    shortage === null ? '' : shortageText(shortage),
    ...dangers,
    untriedText(recommendation),
    ...(asked.length > 0 ? [forTargets, advice, sizes, slow] : [sizes, slow, spikesText(recommendation), advice]),
  ]
    .filter((sentence) => sentence !== '')
    .join('. ')
}

/** Empty unless snapshots at least double the p99 of the test servers, and the gain of the advice is another one. */
function spikesText(recommendation: Recommendation): string {
  const { value = null, cycle } = (isMeasured(recommendation) ? recommendation.today?.cycle : undefined) ?? {}
  const betweenUs = cycle?.betweenP99Us ?? Infinity
  if (value === null || value < 2 * betweenUs || headlineGain(recommendation)?.metric === SPIKES.metric) return ''
  return `Snapshots raise the p99 of the test servers from ${latencyText(betweenUs)} to about ${latencyText(value)}`
}

function adviceText(recommendation: Recommendation, hasDoubt: boolean, changed: RecommendedDeployment | null): string {
  const { startFile, running, proposals } = recommendation
  const measured = isMeasured(recommendation) ? recommendation : null
  if (!hasConfiguration(recommendation)) return 'No configuration met the constraints, so there is no recommendation'
  if (isWithdrawn(recommendation)) return 'No change is recommended, because the rehearsal failed'
  if (measured !== null && isForNewServers(measured)) return newServersText(measured)
  const name = (startFile && fileName(startFile)) ?? measured?.plan.profiles.cluster ?? (running && 'your servers')
  if (name === null) return ''
  const { changes } = shownOutlook(recommendation)
  const count = changes.length - renamedCount(recommendation, changes) - furtherLines(recommendation, changes)
  const files = [...new Set(changed?.patched.map(({ source }) => fileName(source)))]
  const elsewhere = awaitingConsent(recommendation)
    .flatMap(({ findings }) => findings)
    .flatMap(({ file, key }) => (fileName(file) === name ? [] : key))
  // A zoo.cfg has no options of the JVM.
  const lacksFile =
    name.endsWith('.cfg') &&
    files.every((each) => each === name) &&
    changes.some(({ key }) => isJvmKey(key) || elsewhere.includes(key))
  const make =
    actionText(changes, count, lacksFile ? null : listed(files) || name) + consentText(recommendation, changes)
  const gain = headlineGain(recommendation)
  if (measured !== null && measured.race.startFailure !== null && changes.length > 0)
    return `${actionText(changes, count, name)}, which fails in the trials`
  if (changes.length > 0 && gain !== undefined) return `${make}: ${gainClause(gain, recommendation)}`
  const ending = measured && endingOf(measured).kind
  if (ending === 'not-enough-time')
    return `${changes.length === 0 ? '' : `${make}. `}Not enough time to confirm or exclude a gain${unconfirmedText(recommendation)}`
  if (changes.length > 0) return make
  // The remedies for slow requests are the advice.
  if (slowAnswer(recommendation.latency) !== null) return ''
  const open = proposals.filter(({ decision, position }) => decision === 'offered' && position === 'your-choice').length
  const best = bestOffer(recommendation)
  if (open > 0)
    return `${hasDoubt ? '' : 'No change is required. '}${open === 1 ? 'One change' : `${open} changes`} to ${name} ${open === 1 ? 'is' : 'are'} optional${best === null ? '' : `. With ${best.label}: ${gainClause(best.gain, recommendation)}`}`
  if (measured !== null && measured.today === undefined && untriedText(measured) !== '') return ''
  if (measured === null || ending !== 'fine' || hasDoubt || !isProven(measured))
    return `No change to ${name} is recommended`
  return `${name} is fine: no change is worth making`
}

function gainClause(gain: Prediction, recommendation: Recommendation): string {
  return gainValues(gain, recommendation) + sourceSuffix(gain.sources)
}

function gainValues(gain: Prediction, recommendation: Recommendation): string {
  const { metric, before, after } = bothOf(gain)
  if (metric === USED_CAPACITY && isMeasured(recommendation) && !isCapacity(recommendation))
    return `${USED_THROUGHPUT} ${insteadOf(valueText(metric, after), valueText(metric, before))}`

  if (!MEDIANS.includes(metric)) return figuresText({ metric, before, after })
  return `a ${metric === 'write.p50' ? 'write' : 'read'} takes ${valueText(metric, after)} instead of ${valueText(metric, before)}`
}

/** A candidate of the race is one change, as in its table. */
function furtherLines(recommendation: Recommendation, changes: Outlook['changes']): number {
  const rows = rowsOf(recommendation).filter(({ outcome }) => outcome === 'gain')
  const ofCandidates = changes.flatMap(
    ({ key, to }) =>
      rows.findLast(({ candidate }) => candidate.changes.some((each) => each.key === key && each.to === to)) ?? [],
  )
  return ofCandidates.length - new Set(ofCandidates).size
}

/** Empty if a change had a trial, or if the answer is about something else than tuning. */
function untriedText(recommendation: Recommendation): string {
  if (!isMeasured(recommendation) || isForNewServers(recommendation)) return ''
  const { race, wholeAdvice, targetPrices, plan } = recommendation
  const hasTried =
    race.importance !== null ||
    (wholeAdvice ?? targetPrices) !== undefined ||
    race.rows.some(({ candidate }) => needsPairs(candidate))
  if (hasTried || race.trialCount === 0 || slowAnswer(recommendation.latency) !== null) return ''
  return plan.engine === 'builtin' && recommendation.today === undefined
    ? 'No change was tried: the built-in engine has no gain to test for this file'
    : 'No change was tried'
}

/** The figure with which the answer opens: the gain of the changes, or else that of the best offer. */
export function headlineGain(recommendation: Recommendation): Prediction | undefined {
  const { changes, figures } = shownOutlook(recommendation)
  if (changes.length === 0) return bestOffer(recommendation)?.gain
  const gains = figures.filter(({ effect, today }) => effect === 'better' && today !== null)
  // More capacity changes nothing for an ensemble far below it.
  return gains.find(({ metric, today }) => metric !== USED_CAPACITY || (today ?? 0) > 100 * BUSY_SHARE) ?? gains[0]
}

/** A feature is the user's wish, and a loss or a removed limit needs its words. So these do not open the answer. */
function bestOffer(recommendation: Recommendation): { readonly label: string; readonly gain: Prediction } | null {
  const rows = rowsOf(recommendation).filter(
    (row) =>
      row.candidate.source === 'known' &&
      row.candidate.isLikely === true &&
      isForSpeed(row.candidate) &&
      proposalFor(row, recommendation)?.decision === 'offered' &&
      row.costs.length === 0,
  )
  const [best] = largestFirst(rows.flatMap((row) => gainIn(row) ?? []))
  const row = rows.find((each) => gainIn(each) === best)
  return best === undefined || row === undefined ? null : { label: row.candidate.label, gain: predictionOf(best) }
}

function newServersText(recommendation: MeasuredRecommendation): string {
  const answer = newServersAnswer(recommendation.recommendedPlan)
  const gain = shownOutlook(recommendation).figures.find(({ effect, today }) => effect === 'better' && today !== null)
  if (gain !== undefined) return `${answer}: ${gainClause(gain, recommendation)}`
  return endingOf(recommendation).kind === 'not-enough-time'
    ? `${answer}. Not enough time to confirm or exclude a gain`
    : answer
}

/** With the full stop before it. Empty unless the budget has ended pairs that point to a gain. */
function unconfirmedText(recommendation: Recommendation): string {
  const [first] = rowsOf(recommendation).flatMap(({ outcome, candidate, effects: [effect] }) =>
    outcome === 'no-time' && effect !== undefined && isClear(effect) && looksBetter(effect)
      ? { label: candidate.label, effect }
      : [],
  )
  return first === undefined ? '' : `. So far, with ${first.label}: ${figuresText(first.effect)}`
}

/** Names a few settings of zoo.cfg, and counts any other changes. @param file null: the changes are in several places */
function actionText(changes: Outlook['changes'], count: number, file: string | null): string {
  const place = (word: string): string => (file === null ? '' : ` ${word} ${file}`)
  const [first] = changes
  const keys = changes.map(({ key }) => key)
  if (first === undefined || keys.length > NAMED_KEYS_MAX || keys.some((key) => findKnob(key) === null))
    return `Make ${counted(count, 'change')}${place('to')}`
  if (changes.every(({ to }) => to === null)) return `Remove ${listed(keys)}${place('from')}`
  // Any other value can be long, or a password.
  const isNumber = keys.length === 1 && /^\d+$/.test(first.to ?? '') && findKnob(first.key)?.unit !== undefined
  return isNumber ? `Set ${first.key}=${first.to}${place('in')}` : `Change ${listed(keys)}${place('in')}`
}

/** The written files lack these changes. */
function consentText(recommendation: Recommendation, changes: Outlook['changes']): string {
  const asked = awaitingConsent(recommendation).flatMap(({ fixes }) => fixes)
  const waiting = changes.filter(({ key }) => asked.some((fix) => fix.key === key))
  const count = waiting.length - renamedCount(recommendation, waiting) - furtherLines(recommendation, waiting)
  return count === 0 ? '' : ` (${count} ${count === 1 ? 'needs' : 'need'} ${ACCEPT_FLAG})`
}

function fileName(path: string): string {
  return path.replace(/^.*[\\/]/, '')
}

/** A corrected key is one change, although it removes one line and adds another. */
function renamedCount({ proposals }: Recommendation, changes: Outlook['changes']): number {
  const isRenamed = ({ key }: ListedChange): boolean =>
    proposals.some(({ fixes }) => fixes.length > 1 && fixes.some((fix) => fix.key === key))
  return changes.filter(isDeadLine).filter(isRenamed).length
}

/** For production, that needs Apache's own figures under a load that matches, and a verdict on each known size. */
function isProven({ plan, today, sizing, race }: MeasuredRecommendation): boolean {
  // The pairs of a few candidates exclude no other gain.
  const hasRaced =
    race.importance === null && (today === undefined || race.rows.some(({ effects }) => effects.length > 0))
  if (hasRaced || race.rows.some(({ candidate }) => candidate.remedy !== undefined)) return false
  // Only the writes of that load are known, and its other requests are an assumption.
  if (hasStatedLoad(plan)) return false
  if ((plan.production?.inputs.length ?? 0) === 0) return race.trialCount > 0
  const { copy } = today ?? {}
  const isCopyChecked =
    copy !== undefined &&
    copy.verdict !== 'differs' &&
    !Object.values(copy.figures).some(({ verdict }) => verdict === 'unknown')
  const hasOpenSize = sizing?.sizes.some(({ today, verdict }) => today !== null && verdict === 'unknown') === true
  return plan.engine === 'apache' && today?.survey !== undefined && isCopyChecked && !hasOpenSize
}
