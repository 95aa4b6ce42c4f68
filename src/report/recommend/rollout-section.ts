/** How the changes reach the user's servers, and the way back. */
import { commandLine, shellWord } from '../../base/text/command-line.ts'
import { seconds } from '../../base/text/numbers.ts'
import type { Rollout } from '../../config/catalogue/rollout.ts'
import { RESOURCES } from '../../config/catalogue/resource-procedures.ts'
import { undoText } from '../../config/catalogue/undo.ts'
import { acceptedLosses } from '../../config/deployment/offer.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { inUserFormat } from '../../config/deployment/user-format.ts'
import { wordedFix, type WordedFix } from '../../config/deployment/worded-fix.ts'
import { RELEASE_DEFAULT } from '../../config/lint/lint.ts'
import { productionFlags } from '../../config/profile/command-flags.ts'
import { isWithdrawn, listedChanges, offersIn } from '../../tools/recommend/proposal.ts'
import { isOfMembers, type ProposedFix } from '../../tools/recommend/proposed-fix.ts'
import { isMeasured, type MeasuredRecommendation, type Recommendation } from '../../tools/recommend/recommendation.ts'
import { commands, list, paragraph, steps, titled, type Document } from '../document/document.ts'
import { code, strong, type Text } from '../document/text.ts'
import { rehearsalCommand } from './check-command.ts'
import { DIFF_FILE, hasCarriageReturns } from './files/changes-diff.ts'
import type { RecommendedDeployment } from './files/recommended-deployment.ts'
import { sizeName } from '../../tools/sizing/size-text.ts'

/** Where the recommendation is. */
export interface Destination {
  readonly folder: string
  /** The value of `--config` for the recommended files; null without a starting file. */
  readonly config: string | null
}

/** Changes for the user's files, from a search, from rules or from a diagnosis. */
interface ChangeSet {
  readonly changes: readonly ProposedFix[]
  /** Null: unknown. */
  readonly servers: { readonly voters: number; readonly observers: number } | null
  /** The command that rehearses them; null: none is open. */
  readonly rehearsal: string | null
  /** Sentences about a danger of the restart. */
  readonly firstStep?: string | null
  /** The folder of the diff. */
  readonly folder: string
}

type KeyedFix = WordedFix & { readonly key: string }

const RESTART_HINTS = {
  compose: ' A container gets new variables only with docker compose up -d --force-recreate SERVICE.',
  kubernetes:
    ' kubectl apply restarts the pods of a changed StatefulSet in its own order, and none for a changed ConfigMap.',
} as const

/** One or two sentences; empty if there is nothing to rehearse. */
export function rehearsalText(recommendation: MeasuredRecommendation): string {
  const { rehearsal } = recommendation
  if (rehearsal === undefined || isWithdrawn(recommendation)) return ''
  if (rehearsal.kind === 'not-measured') return `The changes are not rehearsed: ${rehearsal.why}.`
  const { verdict, reason, notRehearsed, longestOutageMs } = rehearsal.value
  if (verdict !== 'passed') return `The changes are not rehearsed to the end. ${reason}`
  const rest = notRehearsed.length === 0 ? '' : ` Not rehearsed: ${notRehearsed.join(', ')}.`
  const outage = `the longest outage of writes was ${seconds(longestOutageMs)} s`
  return `Rehearsed on Apache ZooKeeper: a rolling restart and its rollback passed, and ${outage}.${rest}`
}

/** Null if the rehearsal has passed, or if `verify` would refuse it. */
export function openRehearsal(recommendation: Recommendation, { config }: Destination): string | null {
  const { startFile, sizing } = recommendation
  const changes = listedChanges(recommendation)
  if (startFile === null || config === null || changes.length === 0) return null
  const losses = acceptedLosses(offersIn(recommendation))
  if (!isMeasured(recommendation)) {
    const files = { '--config': startFile, '--change-to': config }
    return commandLine('zktune verify', [], { '--engine': 'apache', ...files, ...productionFlags(sizing?.production) })
  }
  const { rehearsal, plan } = recommendation
  const hasPassed = rehearsal?.kind === 'measured' && rehearsal.value.verdict === 'passed'
  return hasPassed || changes.some(isOfMembers) ? null : rehearsalCommand(plan, startFile, config, losses)
}

export function patchCommand(
  { patchFolder, patched }: RecommendedDeployment,
  folder: string,
  isReverse = false,
): string {
  // Without --binary, GNU patch removes the carriage returns from the diff.
  const isBinary = hasCarriageReturns(patched)
  const flags = { '-R': isReverse, '--binary': isBinary, '-p1': true, '-d': patchFolder }
  return `${commandLine('patch', [], flags)} < ${shellWord(`${folder}/${DIFF_FILE}`)}`
}

export function changeSetOf(
  recommendation: Recommendation,
  changed: RecommendedDeployment | null,
  to: Destination,
): ChangeSet {
  const { size: voters = null, observers = null } = recommendation.sizing?.recommended.values ?? {}
  const sized = voters === null ? null : { voters, observers: observers ?? 0 }
  return {
    changes: listedChanges(recommendation),
    servers: isMeasured(recommendation) ? recommendation.plan : sized,
    rehearsal: isMeasured(recommendation) || changed?.patched.length !== 0 ? openRehearsal(recommendation, to) : null,
    folder: to.folder,
  }
}

export function rolloutSteps(
  { changes, servers, rehearsal, folder, firstStep = null }: ChangeSet,
  changed: RecommendedDeployment,
): Document {
  if (changes.length === 0) return null
  const procedures = fixesOf(changes, changed).flatMap(({ key, rollout }) => stepsOf(key, rollout))
  const byHand = changed.byHand.map(({ key, to, why, advice }): Text => {
    const action = to === null ? ['Remove a line with ', code(key)] : setText(key, to)
    return [action, `: ${why}.`, advice === undefined ? '' : ` ${advice}`]
  })
  return numbered(
    'Step',
    firstStep === null ? null : [firstStep, null],
    rehearsal === null ? null : ['Rehearse the changes on this machine:', commands(rehearsal)],
    changes.some(isOfMembers)
      ? ['Try the changes on a test ensemble: zktune cannot rehearse another list of servers.', null]
      : null,
    procedures.length === 0
      ? null
      : [
          'These changes need steps of their own. Plan them before you edit a file: the diff makes all edits at once.',
          procedures,
        ],
    changed.patched.length === 0
      ? null
      : [
          'Apply the diff. If each server has its own copy of the files, change every copy:',
          commands(patchCommand(changed, folder)),
        ],
    byHand.length === 0 ? null : ['Make these changes by hand:', list(byHand)],
    [
      restartText(
        servers,
        changed,
        fixesOf(changes, changed).map(({ rollout }) => rollout),
      ),
      null,
    ],
  )
}

/**
 * The limits that make the old files unsafe come before the command that restores them.
 *
 * @param label the word before the number of each step
 */
export function wayBackSteps(
  { changes, servers, folder }: Omit<ChangeSet, 'rehearsal'>,
  changed: RecommendedDeployment,
  label = 'Step',
): Document {
  if (changes.length === 0) return null
  const fixes = fixesOf(changes, changed)
  const procedures = fixes.flatMap(({ key, wayBack }) => stepsOf(key, wayBack))
  const limits = fixes.flatMap(({ key, rollout: { undo } }) => (undo === undefined ? [] : [{ key, undo }]))
  const unsafe = limits.filter(({ undo }) => undo.isUnsafeAfterwards)
  const lasting = limits.filter(({ undo }) => !undo.isUnsafeAfterwards).map(({ undo }) => undo.afterwards)
  const restore =
    unsafe.length === 0 ? 'Restore the files:' : 'Restore the files, but only when the old values are safe:'
  return [
    unsafe.map(({ key, undo }) => paragraph(strong(key), `: ${undoText(undo)}`)),
    numbered(
      label,
      procedures.length === 0 ? null : ['These changes need steps of their own on the way back:', procedures],
      changed.patched.length === 0 ? null : [restore, commands(patchCommand(changed, folder, true))],
      changed.byHand.length === 0 ? null : ['Undo the changes that you made by hand.', null],
      [
        restartText(
          servers,
          changed,
          fixes.map(({ wayBack }) => wayBack),
        ),
        null,
      ],
    ),
    [...new Set(lasting)].map((sentences) => paragraph(sentences)),
  ]
}

/** Whether the reverse patch and a rolling restart undo the changes at any time. */
export function hasPlainWayBack(changes: readonly ProposedFix[], changed: RecommendedDeployment): boolean {
  return fixesOf(changes, changed).every(
    ({ rollout, wayBack }) => rollout.undo === undefined && wayBack?.kind !== 'steps',
  )
}

/** The harm of each change without its steps, and the limits of its way back. */
export function rolloutRisks(
  recommendation: MeasuredRecommendation,
  changed: RecommendedDeployment | null,
): readonly Text[] {
  if (changed === null) return []
  return fixesOf(listedChanges(recommendation), changed).flatMap(({ key, rollout }) => {
    const risks = [
      ...(rollout.kind === 'steps' ? [rollout.why] : []),
      ...(rollout.undo?.isUnsafeAfterwards === true ? [undoText(rollout.undo)] : []),
    ]
    return risks.length === 0 ? [] : [[strong(key), `: ${risks.join(' ')}`]]
  })
}

function setText(key: string, value: string): Text {
  if (key === 'size') return `Change the number of voters to ${value}`
  return RESOURCES.get(key)?.edit(value) ?? ['Set ', code(key), ' to ', code(value)]
}

function stepsOf(key: string, rollout: Rollout | null): readonly Document[] {
  return rollout?.kind === 'steps' ? [titled(`Steps for ${sizeName(key)}`, steps(rollout.steps))] : []
}

function fixesOf(changes: readonly ProposedFix[], { before }: RecommendedDeployment): readonly KeyedFix[] {
  const [server] = before.servers
  if (server === undefined) return []
  const view = new ServerView(server, RELEASE_DEFAULT)
  return changes.map((change) => ({ key: change.key, ...wordedFix(inUserFormat(change, view)) }))
}

function restartText(
  servers: ChangeSet['servers'],
  { before }: RecommendedDeployment,
  rollouts: readonly (Rollout | null)[],
): string {
  const platform = before.servers[0]?.container?.platform
  const how = platform === undefined ? '' : RESTART_HINTS[platform]
  if (rollouts.some((rollout) => rollout?.kind === 'steps' && rollout.stopsAll === true))
    return `Stop all servers, and start them as the steps above say. Do not use a rolling restart.${how}`
  if (servers !== null && servers.voters + servers.observers === 1)
    return `Restart the server. Clients cannot work until it serves again.${how}`
  const quorum =
    servers !== null && servers.voters < 3
      ? ' With fewer than three voters, clients cannot work while one restarts.'
      : ''
  return `Restart one server at a time, the leader last. Wait until each serves again, which the command srvr shows.${quorum}${how}`
}

function numbered(label: string, ...steps: readonly (readonly [action: string, details: Document] | null)[]): Document {
  return steps
    .filter((step) => step !== null)
    .map(([action, details], index) => [paragraph(strong(`${label} ${index + 1}.`), ` ${action}`), details])
}
