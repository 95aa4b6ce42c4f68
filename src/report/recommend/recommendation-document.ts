/** The one document of a recommendation. The answer comes first, and no file with a secret is part of it. */
import { dateText } from '../../base/text/numbers.ts'
import type { WrittenPlan } from '../../config/rollout/written-plan.ts'
import { endingOf } from '../../tools/recommend/ending.ts'
import { offersIn } from '../../tools/recommend/proposal.ts'
import { isMeasured, type Recommendation } from '../../tools/recommend/recommendation.ts'
import { releaseNoticeDocument } from '../config/release-document.ts'
import {
  commandAfter,
  commands,
  group,
  inDepth,
  list,
  paragraph,
  section,
  type Document,
} from '../document/document.ts'
import { code } from '../document/text.ts'
import { changesSection, diffBlocks, rejectedTable } from './change-tables.ts'
import { acceptCommand } from './check-command.ts'
import type { RecommendedDeployment } from './files/recommended-deployment.ts'
import { offersSection } from './offers-section.ts'
import { findingText, openFindings, openFindingsText } from './open-findings.ts'
import { openRehearsal, rolloutSection, type Destination } from './rollout-section.ts'
import { afterRunning, runningSections, runningSummary } from './running-section.ts'
import { sizingHeadline, sizingSection } from './sizing/sizing-section.ts'
import {
  afterSearch,
  putBackTable,
  sideFindings,
  trialConditions,
  trialEvidence,
  trialMethod,
  trialRisks,
  trialSubject,
  trialSummary,
} from './trial-sections.ts'
import { troubleHeadline, troubleSection } from './trouble-section.ts'
import { answerText } from './verdict-text.ts'

interface RecommendationOutput {
  /** The files in its folder, each with its purpose. */
  readonly files: readonly { readonly name: string; readonly about: string }[]
  /** Null without a file of the user, and when no configuration works. */
  readonly changed: RecommendedDeployment | null
  /** Null if no server changes. */
  readonly rollout: WrittenPlan | null
  readonly destination: Destination
  readonly next: NextCommands
}

export interface NextCommands {
  /** Writes the files with one more offer. */
  readonly accept: (name: string) => string
  /** Reads the same inputs. */
  readonly doctor: string
  /** The same question with trials on Apache ZooKeeper; null if they cannot run here. */
  readonly onApache: string | null
}

/** The content of RECOMMENDATION.md, of report.html and of the terminal. */
export function recommendationDocument(
  recommendation: Recommendation,
  { files, changed, rollout, destination, next }: RecommendationOutput,
): Document {
  const { running, releases } = recommendation
  const measured = isMeasured(recommendation) ? recommendation : null
  const findings = changed === null ? [] : openFindings(recommendation, changed.after)
  const changes = [
    changesSection(recommendation),
    section('Diff', changed && diffBlocks(changed)),
    measured && trialRisks(measured, changed),
    section(
      'Rollout',
      rollout && rolloutSection(rollout, changed, destination.folder, openRehearsal(recommendation, destination)),
    ),
  ]
  return [
    summaryOf(recommendation, next.doctor),
    paragraph(openFindingsText(findings)),
    measured && trialConditions(measured, destination.folder),
    offersSection(offersIn(recommendation), next.accept),
    section('Known bugs', releases.map(releaseNoticeDocument)),
    // After trials, the terminal has the short form of `nextSteps`.
    measured === null ? changes : inDepth(changes),
    inDepth(
      section('Lint findings', list(findings.map(findingText))),
      running && runningSections(recommendation, running),
      measured && trialEvidence(measured, changed),
      section('Rejected changes', measured && putBackTable(measured), rejectedTable(recommendation)),
      measured === null ? section('Command', commands(recommendation.line)) : trialMethod(measured, destination),
      section('Files', list(files.map(({ name, about }) => [code(name), `: ${about}`]))),
      measured && sideFindings(measured),
    ),
  ]
}

/** The last lines in a terminal. */
export function nextSteps(
  recommendation: Recommendation,
  { changed, destination, next }: RecommendationOutput,
): Document {
  if (isMeasured(recommendation)) return afterSearch(recommendation, changed, destination, next.onApache)
  if (recommendation.running !== null) return afterRunning(recommendation.running, destination.folder)
  return group(
    commandAfter('Files:', destination.folder),
    next.onApache === null ? null : commandAfter('Measure:', next.onApache),
  )
}

/**
 * A saved recommendation. It needs none of the user's files, which may have changed since.
 *
 * @param folder with the recommended files; null: it is gone
 * @param command prints the whole recommendation
 */
export function savedRecommendationDocument(
  recommendation: Recommendation,
  folder: string | null,
  command: string,
): Document {
  const { running, releases } = recommendation
  const canAccept = folder !== null && isMeasured(recommendation)
  return [
    summaryOf(recommendation, null),
    canAccept ? offersSection(offersIn(recommendation), (name) => acceptCommand(recommendation, folder, name)) : null,
    section('Known bugs', releases.map(releaseNoticeDocument)),
    changesSection(recommendation),
    inDepth(running && runningSections(recommendation, running)),
    group(folder === null ? null : commandAfter('Files:', folder), commandAfter('Details:', command)),
  ]
}

/** The title, the trouble and the figures. A search prints this before its first trial. */
export function summaryOf(recommendation: Recommendation, doctorCommand: string | null): Document {
  const { sizing, running } = recommendation
  return [
    titleOf(recommendation),
    troubleSection(recommendation, doctorCommand),
    running && runningSummary(recommendation, running),
    isMeasured(recommendation) ? trialSummary(recommendation) : sizing && sizingSection(sizing),
  ]
}

function titleOf(recommendation: Recommendation): Document {
  const { startedAt, startFile, running, sizing } = recommendation
  const trouble = troubleHeadline(recommendation)
  if (isMeasured(recommendation)) {
    const engine = recommendation.plan.engine === 'builtin' ? 'built-in engine' : 'Apache ZooKeeper'
    // An ensemble in trouble is not fine.
    const ofTrials =
      trouble !== '' && endingOf(recommendation).kind === 'fine' ? 'No tested change helps' : answerText(recommendation)
    const answer = trouble === '' ? ofTrials : `${trouble}. ${ofTrials}`
    return { kind: 'title', subject: trialSubject(recommendation), answer, about: [engine, dateText(startedAt)] }
  }
  const ofFile = `Calculated sizes${startFile === null ? '' : ` for ${startFile}`}`
  const isShort = sizing?.sizes.some(({ verdict }) => verdict === 'too-small') === true
  const ofSizes = sizing !== null && (trouble === '' || isShort) ? sizingHeadline(sizing) : ''
  const answer = [trouble, ofSizes].filter((sentence) => sentence !== '').join('. ')
  const subject = running === null ? ofFile : `Advice for ${running.connect}`
  return { kind: 'title', subject, ...(answer === '' ? {} : { answer }), about: [dateText(startedAt)] }
}
