/** A recommendation in a terminal, with all reasons. */
import { doubtTexts } from '../../../config/catalogue/knowledge.ts'
import type { Outlook } from '../../../tools/recommend/decision/outlook/prediction.ts'
import {
  hasConfiguration,
  isForNewServers,
  isMeasured,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { CAPACITY } from '../../../tools/recommend/trials/latency-metrics.ts'
import { sizeName } from '../../../advice/judgement/sizes/size-text.ts'
import { latencyLines } from '../../config/latency/latency-document.ts'
import {
  facts,
  group,
  indented,
  list,
  paragraph,
  titled,
  warnings,
  type Document,
  type Fact,
} from '../../document/document.ts'
import { joined } from '../../document/text.ts'
import { recommendedHeap } from '../files/java-env.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { rehearsalText } from '../rollout-section.ts'
import { runningSummary } from '../running-section.ts'
import { volumeLoadText } from '../sizing/fitting-sizes.ts'
import { isGuess } from '../sizing/sizing-section.ts'
import { SERVER_GROUPS, type ServerGroup } from '../source-labels.ts'
import { clientLevers } from './client-levers.ts'
import {
  demandText,
  evidenceLines,
  jvmText,
  notesOf,
  snapshotPaceText,
  titleOf,
  warningsOf,
  unknownNotes,
  heapUseText,
} from './conditions.ts'
import { dangersOf, leftFindings, sharedLogText } from './dangers.ts'
import { fileSpeedOf, fileSpeedText, withoutFileSpeed } from './file-speed.ts'
import { headlineGain, outcomeText } from './headline.ts'
import { needsOf, newServersScreen } from './new-servers-screen.ts'
import { newFigures, outlookTable, type OutlookRows } from './outlook-table.ts'
import { positionLists } from './positions.ts'
import { pricedChoices } from './priced-choices.ts'
import { apacheHint, raceTable, shownRows } from './race-table.ts'
import { remedyList } from './remedies.ts'
import { targetSections } from './targets.ts'
import { advisedOutlook, shownOutlook } from './advised-changes.ts'
import { WAITING_TITLE, waitingEffects, waitingList } from './waiting-changes.ts'
import { awaitedFixes } from '../../../advice/judgement/problem.ts'

export interface ScreenParts {
  /** Null without a file of the user. */
  readonly changed: RecommendedDeployment | null
  /** A sentence on the restarts; empty without a rollout. */
  readonly rollout: string
  readonly next: Document
}

/** @param canScroll the answer is then repeated at the end */
export function screenOf(recommendation: Recommendation, parts: ScreenParts, canScroll = true): Document {
  const { newServers, sizing } = recommendation
  if (newServers !== undefined) {
    const shared = { dangers: dangersOf(recommendation), demand: demandText(sizing?.production ?? {}) }
    return newServersScreen(recommendation, newServers, { ...shared, next: parts.next })
  }
  const { changed, rollout, next } = parts
  const { running } = recommendation
  const measured = isMeasured(recommendation) ? recommendation : null
  // The headline has the figure of a gain in throughput.
  const speed = measured === null || headlineGain(measured)?.metric === CAPACITY ? '' : fileSpeedText(measured)
  const race = measured && group(raceTable(measured, changed), paragraph(speed))
  const hasRacedChange =
    measured !== null && shownRows(measured).some(({ outcome }) => outcome === 'gain' || outcome === 'priced')
  const lists = positionLists(recommendation, changed)
  const waiting = titled(
    WAITING_TITLE,
    indented(2, waitingList(recommendation, changed), waitingEffects(recommendation)),
  )
  const outcome = canScroll ? outcomeText(recommendation, changed) : ''
  const isShort = awaitedFixes(recommendation.problems).length > 0
  const unknowns = unknownNotes(recommendation)
  const notes = notesOf(recommendation).filter((note) => !unknowns.includes(note))
  return [
    titleOf(recommendation, changed),
    warningsOf(recommendation, true),
    group(remedyList(recommendation, true, changed), latencyLines(recommendation.latency, true)),
    targetSections(recommendation, changed),

    isShort ? waiting : null,
    hasRacedChange || advisedOutlook(recommendation).changes.length === 0
      ? [race, lists.written]
      : [lists.written, race],
    sizesOf(recommendation),
    isShort ? null : waiting,
    lists.optional,
    measured && pricedChoices(measured),
    paragraph(doubtTexts(...(changed?.before.servers ?? []).map(({ knowledge }) => knowledge.image)).join(' ')),
    leftFindings(recommendation, sharedLogText(recommendation)),
    measured && titled('In your clients', indented(2, list(clientLevers(measured), 2))),
    group(
      running && runningSummary(recommendation, running),
      measured && evidenceLines(measured, true),
      measured && paragraph(jvmText(measured)),
      measured && apacheHint(measured),
      sizing !== null && (measured === null || measured.plan.production !== undefined)
        ? paragraph(demandText(sizing.production))
        : null,
      paragraph([rollout, measured === null ? '' : rehearsalLine(measured)].join(' ').trim()),
      warnings([...unknowns, ...notes], 'Note'),
      outcome === '' ? null : paragraph(`Result: ${outcome}`),
      next,
    ),
  ]
}

/** The sizes and costs of today beside the recommended ones. */
export function sizesOf(
  recommendation: Recommendation,
  { isDense, outlookRows }: { readonly isDense: boolean; readonly outlookRows: OutlookRows } = {
    isDense: false,
    outlookRows: 'all',
  },
  groups: readonly ServerGroup[] = SERVER_GROUPS,
): Document {
  const { sizing } = recommendation
  const measured = isMeasured(recommendation) ? recommendation : null
  const whole = shownOutlook(recommendation)
  const outlook = measured === null || fileSpeedOf(measured) === undefined ? whole : withoutFileSpeed(whole)
  if (measured !== null && isForNewServers(measured) && hasConfiguration(measured))
    return newEnsembleFacts(measured, outlook, isDense)
  const sizes = outlook.sizes.filter((size) => !isGuess(size, sizing))
  return groups.map((servers) =>
    group(
      outlookTable({ ...outlook, sizes, sizing }, outlookRows, measured, [servers]),
      servers === 'your servers'
        ? paragraph(
            [heapUseText(sizing), sizing && volumeLoadText(sizing), snapshotPaceText(recommendation)]
              .filter(Boolean)
              .join(' '),
          )
        : null,
    ),
  )
}

function newEnsembleFacts(recommendation: MeasuredRecommendation, outlook: Outlook, isDense: boolean): Document {
  const needs = needsOf(recommendedHeap(recommendation), recommendation.sizing)
  const all: readonly Fact[] = [...newFigures(outlook), ...needs, ['ZooKeeper', recommendation.zookeeperVersion]]
  return isDense ? paragraph(joined(all.map(([name, text]) => [name, ' ', text]))) : facts(all)
}

function rehearsalLine(recommendation: MeasuredRecommendation): string {
  const { rehearsal, plan } = recommendation
  if (rehearsal?.kind === 'not-measured' && plan.engine === 'builtin') return 'Not rehearsed.'
  if (rehearsal?.kind !== 'measured' || rehearsal.value.verdict !== 'passed') return rehearsalText(recommendation)
  const { notRehearsed } = rehearsal.value
  if (notRehearsed.length === 0) return 'The rehearsal passed.'
  return `Not rehearsed: ${notRehearsed.map(sizeName).join(', ')}. The other changes passed the rehearsal.`
}
