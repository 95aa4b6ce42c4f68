import { changeRange, changeText, counted, grouped, insteadOf, percent, rateText } from '../../base/text/numbers.ts'
import { findCost, metricName, metricWords } from '../../harness/measure/metric.ts'
import { endingOf, UNFINISHED_SEARCH } from '../../tools/recommend/ending.ts'
import { isSearchHeldBack, isWithdrawn, listedChanges, offersIn } from '../../tools/recommend/proposal.ts'
import type { ListedChange } from '../../tools/recommend/proposed-fix.ts'
import {
  confirmingServers,
  gainText,
  isUntested,
  type MeasuredRecommendation,
} from '../../tools/recommend/recommendation.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning/tuning-result.ts'
import { speedWords } from '../bench/speed-words.ts'
import type { Tile } from '../document/document.ts'
import { capitalised } from '../document/text.ts'
import { confirmedFigures, objectiveText } from './confirmed-figures.ts'

const SOURCES: Readonly<Record<ListedChange['source'], string>> = {
  search: 'from the search',
  known: 'from known changes',
  offer: 'from accepted offers',
  calculation: 'calculated',
  pin: 'from --pin',
  rule: 'from rules',
  doctor: 'from doctor',
  fix: 'from lint',
}

/** The sentences after `answerText`. */
export function verdictText(recommendation: MeasuredRecommendation): string {
  const { tuning, plan, rehearsal } = recommendation
  const { verdict } = tuning
  if (isWithdrawn(recommendation) && rehearsal?.kind === 'measured') {
    const keys = listedChanges(recommendation, 'withdrawn')
      .map(({ key }) => key)
      .join(', ')
    return `${rehearsal.value.reason} It tried these together: ${keys}.`
  }
  const engine = plan.engine === 'builtin' ? 'the built-in engine' : 'Apache ZooKeeper'
  const on = `on ${engine} with ${confirmingServers(recommendation)}`
  const count = countText(listedChanges(recommendation))
  switch (verdict.kind) {
    case 'better':
      return `The gain is ${gainText(verdict.gain)} with 95 % confidence, measured ${on}.${count}${untestedText(tuning.changes)}`
    case 'already-fine':
      return `${unchangedText(recommendation, on)}${count}`.trim()
    case 'start-fails':
      return `Reason: ${verdict.what}. Without a working baseline, the gain is unknown.${count}`
    case 'nothing-works':
      return `Reason: ${verdict.what}.`
  }
}

function countText(changes: readonly ListedChange[]): string {
  if (changes.length === 0) return ''
  const parts = Object.entries(SOURCES).flatMap(([source, words]) => {
    const count = changes.filter((change) => change.source === source).length
    return count === 0 ? [] : [count === changes.length ? words : `${count} ${words}`]
  })
  return ` The recommendation has ${counted(changes.length, 'change')}${parts.length === 1 ? ',' : ':'} ${parts.join(', ')}.`
}

function untestedText(changes: readonly ChangeVerdict[]): string {
  const keys = changes.filter(isUntested).map(({ key }) => key)
  if (keys.length === 0) return ''
  return ` No trials were left to test ${keys.join(', ')}; a search from the new files may gain more.`
}

/** The work of a search that has changed nothing. */
function unchangedText(recommendation: MeasuredRecommendation, on: string): string {
  const { tuning, known } = recommendation
  const { verdict, records, start, changes } = tuning
  if (isSearchHeldBack(recommendation)) return 'The result of the search is an offer.'
  if (known?.search === 'none') {
    return known.usedShare === null
      ? 'There was no search for throughput, because the request rate of production is unknown.'
      : `There was no search for throughput, because your load uses ${percent(known.usedShare, 2)} of the capacity.`
  }
  if (records.length === 0) return 'No time was left for a search.'
  const tested = `The search varied ${counted(start.size, 'knob')} in ${counted(records.length, 'trial')}.`
  if (verdict.kind === 'already-fine' && verdict.gain !== null) {
    return `${tested} Its best candidate changed the result by ${gainText(verdict.gain)} ${on}.`
  }
  const isUnconfirmed = changes.some(({ kind }) => kind === 'kept')
  return isUnconfirmed ? `${tested} The budget ended before its best candidate was confirmed.` : tested
}

/** The known changes without a gain, the gain that is excluded, and what is left to do. */
export function endingText(recommendation: MeasuredRecommendation): string {
  const { kind, excludedGain, unfinished } = endingOf(recommendation)
  if (kind === 'failed') return ''
  const results = recommendation.known?.results ?? []
  const rejected = results.flatMap(({ outcome, change }) => (outcome === 'no-gain' ? [change.name] : []))
  const open = unfinished.map((name) => (name === UNFINISHED_SEARCH ? 'the search' : name))
  const isUntried = kind === 'fine' && excludedGain === null && recommendation.tuning.records.length === 0
  return [
    isUntried && 'No change was measured.',
    isUntried && results.length === 0 && 'No known change fits these servers, and their knobs have the defaults.',
    rejected.length > 0 && `Known changes without a confirmed gain: ${rejected.join(', ')}.`,
    ...results.map(({ change, why }) => why !== undefined && `${change.name} was not measured: ${why}.`),
    excludedGain !== null &&
      !unfinished.includes(UNFINISHED_SEARCH) &&
      `For the rejected changes that were measured in pairs, a gain above ${percent(Math.max(0.01, excludedGain - 1), 2)} is excluded with 95 % confidence.`,
    open.length > 0 &&
      `The budget was too small for a verdict on ${open.join(', ')}. A machine without other load needs fewer trials.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ')
}

/** The first sentence: `Improved: with 2 changes, zoo.cfg is 46 % faster: 4,090 instead of 2,800 ops/s` */
export function answerText(recommendation: MeasuredRecommendation): string {
  const { tuning, objective, startFile, plan } = recommendation
  const { verdict } = tuning
  const { start, candidate } = confirmedFigures(recommendation)
  const name = startFile?.replace(/^.*[\\/]/, '') ?? plan.profiles.cluster
  const text = (value: number): string => objectiveText(value, recommendation)
  const metric = metricWords(metricName(objective.metric))
  const of = metric === 'throughput' ? '' : `a ${metric} of `
  const stays = start === null ? '' : `: ${name} stays at ${of}${text(start)}`
  if (isWithdrawn(recommendation)) return `No change is recommended, because the rehearsal failed${stays}`
  switch (verdict.kind) {
    case 'better': {
      const both = start === null || candidate === null ? '' : `: ${of}${insteadOf(text(candidate), text(start))}`
      const changes = `Improved: with ${counted(listedChanges(recommendation).length, 'change')}`
      if (isCost(recommendation)) return `${changes}, ${name} has a lower ${metric}${both}`
      // The gain of a latency is one in speed too.
      return `${changes}, ${name} ${speedWords('all.opsPerSecond', verdict.gain.ratio, true)}${both}`
    }
    case 'already-fine': {
      const { kind } = endingOf(recommendation)
      if (kind === 'improved') return improvedText(recommendation, name)
      if (kind === 'not-enough-time') return `Not enough time to confirm or exclude a gain${stays}`
      if (tuning.records.length === 0 && endingOf(recommendation).excludedGain === null)
        return `Fine: nothing points to a change of ${name}`
      return `Fine: no tested change improves ${name}${start === null ? '' : `, which stays at ${of}${text(start)}`}`
    }
    case 'start-fails':
      return `Improved: ${name} fails, and the recommended configuration works${candidate === null ? '' : ` at ${of}${text(candidate)}`}`
    case 'nothing-works':
      return 'No configuration met the constraints, so there is no recommendation'
  }
}

function isCost({ objective }: MeasuredRecommendation): boolean {
  return findCost(metricName(objective.metric)) !== null
}

/** `Improved: 1 change and 2 offers for zoo.cfg; snapshot size -67 %` */
function improvedText(recommendation: MeasuredRecommendation, name: string): string {
  const { known } = recommendation
  const offers = offersIn(recommendation)
  const changes = listedChanges(recommendation).length
  const open = offers.filter(({ isAccepted }) => !isAccepted).length
  const counts = [
    ...(changes === 0 ? [] : [counted(changes, 'change')]),
    ...(open === 0 ? [] : [counted(open, 'offer')]),
  ]
  const gains = (known?.results ?? []).flatMap(({ change, outcome, benefit }) => {
    const isPart = outcome === 'made' || offers.some((offer) => offer.name === change.name)
    return isPart && benefit !== null
      ? [`${metricWords(benefit.metric)} ${changeText(benefit.after / benefit.before)}`]
      : []
  })
  const lead = changes === 0 ? 'Improved if you accept' : 'Improved'
  return `${lead}: ${counts.join(' and ')} for ${name}${gains.length === 0 ? '' : `; ${gains.join(', ')}`}`
}

/** The objective before and after, the gain, the changes and the failed trials. */
export function recommendationTiles(recommendation: MeasuredRecommendation): readonly (Tile | null)[] {
  const { tuning, objective } = recommendation
  const { verdict, records } = tuning
  if (records.length === 0) return []
  const { start, candidate } = confirmedFigures(recommendation)
  const text = (value: number): string => objectiveText(value, recommendation)
  const after = verdict.kind === 'better' || verdict.kind === 'start-fails' ? candidate : start
  const [value = '', unit = ''] = after === null ? [] : text(after).split(' ')
  const rate = objective.ratePerSecond === null ? '' : `at ${rateText(objective.ratePerSecond)}; `
  const sides =
    verdict.kind !== 'better' || start === null || candidate === null
      ? []
      : [
          { name: 'before', value: start, text: text(start), look: 'baseline' },
          { name: 'after', value: candidate, text: text(candidate), look: 'series-1' },
        ]
  const failed = records.filter(({ outcome }) => outcome.kind === 'failed').length
  const metric = metricWords(metricName(objective.metric))
  return [
    after === null
      ? null
      : {
          label: /^p\d/.test(metric) ? `${metric} latency` : capitalised(metric),
          value,
          unit,
          note: `${rate}${objective.direction === 'raise' ? 'higher' : 'lower'} is better`,
          bars: sides,
        },
    verdict.kind === 'better'
      ? {
          label: isCost(recommendation) ? 'Gain' : 'Gain in speed',
          value: changeText(verdict.gain.ratio),
          note: `${changeRange(verdict.gain)} with 95 % confidence`,
          look: 'pass',
        }
      : {
          label: isCost(recommendation) ? 'Gain' : 'Gain in speed',
          value: verdict.kind === 'already-fine' ? 'none' : 'unknown',
          note: 'no gain was confirmed',
        },
    { label: 'Changes', value: grouped(listedChanges(recommendation).length), note: 'to the configuration' },
    {
      label: 'Errors',
      value: grouped(failed),
      note: `failed trials, of ${grouped(records.length)} in the search`,
      look: failed === 0 ? undefined : 'alert',
    },
  ]
}
