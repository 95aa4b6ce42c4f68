/** Sentences on the conditions of an answer, for the screen and the report. */
import { disturbanceWarnings } from '../../../base/kernel/disturbance.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { counted, dateText, insteadOf, percent, rounded, sizeText } from '../../../base/text/numbers.ts'
import { costsOfChange } from '../../../config/catalogue/change-costs.ts'
import { CORES_KEY } from '../../../config/deployment/limit-edits.ts'
import type { Facts } from '../../../config/production/production.ts'
import { gapsOf, isQuiet } from '../../../plan/gaps/plan-gaps.ts'
import { isJvmKey } from '../../../plan/model/jvm-options.ts'
import type { CopyCheck } from '../../../plan/workload/load/copy-check.ts'
import type { PlanGap } from '../../../plan/model/plan.ts'
import { commonProfilesText } from '../../../plan/profiles/profile-names.ts'
import { dailyWriteRate, liveHeapPerServer } from '../../../advice/sizing/demand.ts'
import { findingWarnings } from '../../../harness/measure/machine/machine-finding.ts'
import { MUCH_GC_SHARE } from '../../../tools/recommend/candidates/entrants.ts'
import { isOverloaded } from '../../../tools/recommend/trials/survey.ts'
import { listedChanges } from '../../../tools/recommend/decision/proposal.ts'
import {
  isForNewServers,
  isMeasured,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { messageSentence } from '../../../tools/recommend/facts/recommend-facts.ts'
import { writesRetiredLine } from '../../../tools/recommend/facts/retired-lines.ts'
import { snapshotPaceOf } from '../../../tools/sizing/fewer-snapshots.ts'
import { sizeValue } from '../../../tools/sizing/size-text.ts'
import { UNSEEN_SETTINGS, type Sizing } from '../../../tools/sizing/sizing.ts'
import { copyCaveat, copyLine } from '../../bench/copy-text.ts'
import { emptyEnsembleText, sharedMachineText, unknownSpikesText } from '../../bench/cycle-text.ts'
import { paragraph, warnings, type Document } from '../../document/document.ts'
import { capitalised } from '../../document/text.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { roomDateText } from '../sizing/sizing-section.ts'
import { dangersOf } from './dangers.ts'
import { headlineOf, shownOutlook } from './headline.ts'
import { memberComparisons } from './member-comparison.ts'

export function titleOf(recommendation: Recommendation, changed: RecommendedDeployment | null): Document {
  const measured = isMeasured(recommendation) ? recommendation : null
  const answer = headlineOf(recommendation, changed)
  return {
    kind: 'title',
    leadsWithAnswer: true,
    subject: subjectOf(recommendation),
    ...(answer === '' ? {} : { answer }),
    about: [dateText(recommendation.startedAt)],
    ...(measured && { engine: engineName(measured) }),
  }
}

export function warningsOf(recommendation: Recommendation, hasFixes: boolean): Document {
  const measured = isMeasured(recommendation) ? recommendation : null
  // A saved result of an earlier release can have such a line, and so can a search with --knobs.
  const retired = listedChanges(recommendation)
    .filter(writesRetiredLine)
    .flatMap(({ key, from, to }) =>
      costsOfChange(key, from, to).map(({ text }) => `This result has ${key}=${to}. ${text}`),
    )
  return warnings([
    ...dangersOf(recommendation, hasFixes),
    ...retired,
    ...disturbanceWarnings(measured?.disturbances, 'round'),
    ...findingWarnings(measured?.machineFindings),
  ])
}

function subjectOf(recommendation: Recommendation): string {
  const { startFile, running } = recommendation
  if (running !== null) return `Advice for ${running.connect}`
  if (!isMeasured(recommendation))
    return `Calculated${startFile === null ? '' : ` for ${startFile},`} without running a benchmark`
  const { plan, race } = recommendation
  if (race.trialCount === 0) return 'Calculated sizes: the budget is too short for a trial'
  const engine = plan.engine === 'builtin' ? "zktune's built-in engine, not on Apache" : engineName(recommendation)
  return `Measured on ${engine}: ${[ensembleText(recommendation), ...commonProfilesText([plan])].join(', ')}, workload ${plan.workload.name}`
}

function engineName({ plan }: MeasuredRecommendation): string {
  return plan.engine === 'builtin' ? 'built-in engine' : `Apache ZooKeeper ${plan.apache?.version ?? ''}`.trim()
}

function copyText(copy: CopyCheck, metrics: readonly string[]): string {
  const caveat = copyCaveat(copy, metrics)
  if (caveat === null) return `The test copy of production ${copyLine(copy)}.`
  return `The test copy of production ${copyLine(copy)}${copy.verdict === 'matches' ? `. ${capitalised(caveat)}` : `: ${caveat}`}.`
}

function ensembleText({ recommendedPlan: plan }: MeasuredRecommendation): string {
  const observers = plan.observers === 0 ? '' : ` and ${counted(plan.observers, 'observer')}`
  return plan.voters + plan.observers === 1 ? 'one server' : `${counted(plan.voters, 'voter')}${observers}`
}

/** An operator sees here whether the inputs were read as meant. */
export function demandText(production: Facts): string {
  const { znodes, dataBytes, watches } = production
  const rate = dailyWriteRate(production)
  const parts = [
    znodes && counted(Math.round(znodes.value), 'znode'),
    dataBytes && `${sizeText(dataBytes.value)} of data`,
    watches && `${rounded(watches.value)} ${watches.value === 1 ? 'watch' : 'watches'}`,
    rate === null ? undefined : `${rounded(rate)} writes/s`,
  ].filter((part) => part !== undefined)
  return parts.length === 0 ? '' : `Sized for ${parts.join(', ')}.`
}

export function notesOf(recommendation: Recommendation): readonly string[] {
  const { sizing, clusterNotes = [] } = recommendation
  const isSized = !isMeasured(recommendation) || recommendation.plan.production !== undefined
  const ofSizes = isSized && sizing !== null ? [roomDateText(sizing.room.recommended).trim(), ...sizing.notes] : []
  const omitted = [...clusterNotes, ...(isForNewServers(recommendation) ? [UNSEEN_SETTINGS] : [])]
  return ofSizes.filter((note) => note !== '' && !omitted.includes(note))
}

/** Empty without `--tree`. */
export function treeFitText(sizing: Sizing | null): string {
  const heap = sizing?.sizes.find(({ key }) => key === 'jvm.heapMiB')
  if (sizing?.production.znodes?.basis !== 'stated' || heap === undefined || heap.calculated === null) return ''
  const liveBytes = liveHeapPerServer(sizing.production, sizing.recommended)
  if (liveBytes === null) return ''
  const live = `its live heap is about ${sizeText(liveBytes)}${sizing.production.watches === undefined ? ', without watches' : ''}`
  if (heap.today === null) return `The tree fits a heap of ${sizeValue(heap.key, heap.calculated)}: ${live}.`
  const own = `your heap of ${sizeValue(heap.key, heap.today)}`
  if (heap.verdict === 'too-small') return `The tree is too large for ${own}: ${live}.`
  return `The tree fits ${own}${heap.verdict === 'unknown' && heap.today < heap.calculated ? ' with little headroom' : ''}: ${live}.`
}

/** Empty for a small tree, without a write rate, and where trials have judged the snapshots. */
export function snapshotPaceText(recommendation: Recommendation): string {
  const { sizing } = recommendation
  const pace =
    sizing === null || (isMeasured(recommendation) && recommendation.race.trialCount > 0)
      ? null
      : snapshotPaceOf(sizing)
  if (pace === null) return ''
  const { snapshotBytes, intervalMs, isTooFrequent, today, chosen } = pace
  const isChanged = listedChanges(recommendation).some(({ key }) => key === 'snapCount' || key === 'snapSizeLimitInKb')
  const often = `${isChanged ? 'After these changes, each' : 'Each'} server writes a snapshot of about ${sizeText(snapshotBytes)} every ${durationText(intervalMs, 2)}`
  const skips = isTooFrequent
    ? ' A server may not manage that pace. It then skips snapshots, and writes less than calculated.'
    : ''
  if (chosen === null) return `${often}.${skips}`
  const written = insteadOf(sizeText(chosen.writtenBytesPerDay), sizeText(today.writtenBytesPerDay))
  return `${often}, which can delay requests.${skips} With snapCount=${chosen.snapCount}, that would happen every ${durationText(chosen.intervalFactor * intervalMs, 2)}, and it would write ${written} a day. A restart would take about ${durationText(chosen.restartMs, 1)} longer, at an assumed speed. Trials with --engine apache measure both effects.`
}

/** Empty if a heap or a collector has raced, and without JVMs. */
export function jvmText({ race: { gcShare, rows } }: MeasuredRecommendation): string {
  const hasRaced = rows.some(({ candidate }) => Object.keys(candidate.settings).some(isJvmKey))
  if (gcShare === undefined || hasRaced) return ''
  const pauses = `GC pauses took ${percent(gcShare, 2)} of the time`
  return gcShare < MUCH_GC_SHARE ? `Garbage collection was not a bottleneck: ${pauses}.` : `${pauses}.`
}

/** Failures, and the ways in which the test servers differ from the user's. */
export function evidenceLines(recommendation: MeasuredRecommendation, hasFixes = true): Document {
  const { today, race, plan, rehearsal } = recommendation
  const metrics = shownOutlook(recommendation).figures.map(({ metric }) => metric)
  const withdrawn = listedChanges(recommendation, 'withdrawn').map(({ key }) => key)
  return [
    withdrawn.length > 0 && rehearsal?.kind === 'measured'
      ? paragraph(`${rehearsal.value.reason} It tried these together: ${withdrawn.join(', ')}.`)
      : null,
    race.startFailure === null ? null : paragraph(`The trial of your configuration failed: ${race.startFailure}.`),
    today?.surveyFailure === undefined
      ? null
      : paragraph(
          `The test of restarts and outages failed with your configuration: ${today.surveyFailure.split('\n')[0]}.`,
        ),
    today?.copy === undefined ? null : paragraph(copyText(today.copy, metrics)),
    paragraph(
      gapsOf(plan)
        .filter(isMainGap)
        .map((gap) => (hasFixes ? `${messageSentence(gap.what)} ${gap.mend}`.trim() : messageSentence(gap.what)))
        .join(' '),
    ),
    paragraph(race.trialCount > 0 ? emptyEnsembleText(plan) || unknownSpikesText(plan) : ''),
    paragraph(machineCaveat(recommendation)),
    paragraph(shortRunCaveat(recommendation)),
    paragraph(cpuLimitCaveat(recommendation)),
    memberComparisons(recommendation),
  ]
}

function machineCaveat({ today, plan }: MeasuredRecommendation): string {
  if (today !== undefined && isOverloaded(today))
    return 'The test servers cannot keep up with your load, so their latencies and waits are not those of your servers. Use a faster machine, or several with --hosts.'
  return today?.cycle?.cycle === undefined ? '' : sharedMachineText(plan, [today.cycle.cycle])
}

function shortRunCaveat({ isShortRun, plan, race }: MeasuredRecommendation): string {
  return isShortRun === true && plan.warmupLimitMs !== undefined && race.trialCount > 0
    ? 'The budget allowed only a short warm-up, so warm servers can be faster than these.'
    : ''
}

/** Near the cores of the test machine, a higher limit gains less than on separate machines. */
function cpuLimitCaveat({ race, host }: MeasuredRecommendation): string {
  const isOpen = race.rows.some(
    ({ candidate, outcome, pairs }) => CORES_KEY in candidate.settings && outcome !== 'gain' && pairs.length > 0,
  )
  return isOpen
    ? `The CPU limit throttles at full load. A higher one can gain more on your nodes than on these ${counted(host.cores, 'shared core')}.`
    : ''
}

/** The appendix of the report has the ignored settings and JVM options. */
export function isMainGap(gap: PlanGap): boolean {
  return !isQuiet(gap) && gap.kind !== 'ignored' && gap.kind !== 'jvm-options'
}
