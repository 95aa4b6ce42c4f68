/** The recommended zoo.cfg: the user's file with commented changes, or a new file. */
import { revealedSettings } from '../../../config/profile/planned-setting.ts'
import { isJvmKey } from '../../../config/profile/jvm-options.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../config/catalogue/known-since.ts'
import { propertyLine } from '../../../config/zoocfg/properties.ts'
import { releaseOfVersion } from '../../../config/catalogue/release.ts'
import { listedChanges } from '../../../tools/recommend/proposal.ts'
import type { ListedChange } from '../../../tools/recommend/proposed-fix.ts'
import type { ChangeVerdict } from '../../../tools/recommend/tuning/tuning-result.ts'
import { SEARCHED_CHOICES } from '../../../tools/recommend/space/plan-choice.ts'
import { apacheNote } from '../../../tools/recommend/space/search-space.ts'
import { withMembers } from './member-lines.ts'
import { gainText, keptChanges } from '../../../tools/recommend/recommendation.ts'
import { HIDDEN } from '../../../base/kernel/secret.ts'
import type { MeasuredRecommendation } from '../../../tools/recommend/recommendation.ts'
import { commentedText, withClosingComment } from './zoo-cfg-text.ts'
import type { CommentedSetting } from './zoo-cfg-text.ts'

const WORDS_KEY = '4lw.commands.whitelist'
const WORDS = 'srvr,ruok,mntr'

/**
 * @param text the user's file with the automatic fixes, as latin1
 * @param changes those of the listed changes that belong into this file
 */
export function changedZooCfg(
  recommendation: MeasuredRecommendation,
  text: string,
  changes: readonly ListedChange[],
): string {
  const isOtherSize = changes.some(({ key }) => key === 'size' || key === 'observers')
  const sized = isOtherSize ? withMembers(text, recommendation.recommendedPlan) : text
  const changed = commentedText(sized, commentedSettings(recommendation, changes))
  return withClosingComment(changed, securityNote(recommendation, false))
}

/** For a search without a file of the user. */
export function freshZooCfg(recommendation: MeasuredRecommendation): string {
  const text = freshFile(recommendation, commentedSettings(recommendation, listedChanges(recommendation)))
  return withClosingComment(text, securityNote(recommendation, true))
}

/**
 * The security settings that need the user's own keys and certificates. Empty when the security is unchanged and the user's file has
 * them already.
 */
function securityNote({ plan, recommendedPlan }: MeasuredRecommendation, isFresh: boolean): readonly string[] {
  const { clients, profiles, settings } = recommendedPlan
  const hasPeerTls = settings.findLast(({ key }) => key === 'sslQuorum')?.value === 'true'
  const isChanged = plan.profiles.security !== profiles.security
  if (!isChanged && !(isFresh && (clients.tls !== 'none' || hasPeerTls || clients.auth === 'sasl'))) return []
  const withoutTls = isChanged ? ['Clients connect without TLS: set clientPort, and remove secureClientPort.'] : []
  const forClients =
    clients.tls === 'none'
      ? withoutTls
      : [
          'Create keys and certificates, then add these lines:',
          `ssl.clientAuth=${clients.tls === 'server' ? 'none' : 'need'}`,
          'secureClientPort=2281',
          'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
          'ssl.keyStore.location=/path/to/keystore.p12',
          'ssl.trustStore.location=/path/to/truststore.p12',
        ]
  const forServers = hasPeerTls
    ? [
        'Servers connect to each other with TLS. Create keys and certificates for them, then add these lines:',
        'sslQuorum=true',
        'ssl.quorum.keyStore.location=/path/to/peer-keystore.p12',
        'ssl.quorum.trustStore.location=/path/to/peer-truststore.p12',
      ]
    : []
  const forLogins =
    clients.auth === 'sasl'
      ? [
          'Clients log in with SASL. Give each server a JAAS file with its users: -Djava.security.auth.login.config=FILE.',
          'For DIGEST-MD5 on Apache ZooKeeper 3.9 or later, add fips-mode=false.',
        ]
      : []
  const was = isChanged ? ` (was ${plan.profiles.security})` : ''
  return [`Measured with the security profile ${profiles.security}${was}.`, ...forClients, ...forServers, ...forLogins]
}

/** The changes that are lines of zoo.cfg, each with its evidence as a comment. */
function commentedSettings(
  recommendation: MeasuredRecommendation,
  changes: readonly ListedChange[],
): readonly CommentedSetting[] {
  const { plan } = recommendation
  return changes.flatMap(({ key, from, to, source, why }): readonly CommentedSetting[] => {
    if (
      to === null ||
      isJvmKey(key) ||
      key.startsWith('container.') ||
      SEARCHED_CHOICES.some((choice) => choice === key)
    )
      return []
    // The fix is in the text already, and its value can be a secret.
    if (source === 'fix') return [{ key, value: null, comment: [`was "${from}"; fixed before the search: ${why}`] }]
    if (to.includes(HIDDEN)) return []
    const measured = source === 'search' ? keptChanges(recommendation).find((each) => each.key === key) : undefined
    if (measured === undefined)
      return [{ key, value: to, comment: [`${from === null ? 'was not set' : `was ${from}`}; ${why}`] }]
    const note = apacheNote(key, plan)
    return [{ key, value: to, comment: [evidenceText(measured, recommendation), ...(note === null ? [] : [note])] }]
  })
}

/** The kept changes of JVM options with their evidence, for java.env. */
export function jvmEvidence(recommendation: MeasuredRecommendation): readonly string[] {
  return keptChanges(recommendation)
    .filter(({ key }) => isJvmKey(key))
    .map((change) => `${change.key}=${change.to}: ${evidenceText(change, recommendation)}`)
}

/** `was 1000; without this change: -12 % (-15 % to -9.1 %), 95 % interval; measured on 2026-11-22 with Apache ZooKeeper` */
function evidenceText({ from, effect, together }: ChangeVerdict, { startedAt, plan }: MeasuredRecommendation): string {
  const engine = plan.engine === 'builtin' ? 'the built-in engine' : 'Apache ZooKeeper'
  const change = together === undefined ? 'this change' : `this change and that of ${together.join(', ')}`
  const gain =
    effect === null
      ? `trials fail without ${change}`
      : `without ${change}: ${gainText({ ratio: 1 / effect.ratio, low: 1 / effect.high, high: 1 / effect.low })}, 95 % interval`
  return `was ${from === '' ? 'none' : from}; ${gain}; measured on ${startedAt.slice(0, 10)} with ${engine}`
}

/** A new file with example hosts and folders. */
function freshFile(recommendation: MeasuredRecommendation, settings: readonly CommentedSetting[]): string {
  const { recommendedPlan: plan, tuning, zookeeperVersion } = recommendation
  const byKey = new Map(settings.map((setting) => [setting.key, setting]))
  const log = { folder: tuning.recommended.get('dataLogDir'), comment: byKey.get('dataLogDir')?.comment }
  byKey.delete('dataLogDir')
  const lines = [...newServerLines(plan, log)]
  for (const { key, value } of revealedSettings(plan.settings)) {
    const changed = byKey.get(key)
    byKey.delete(key)
    const knob = findKnob(key)
    if (knob?.inZooCfg === false || knob?.group === 'zktune' || isIgnored(key, zookeeperVersion)) continue
    if (changed !== undefined) lines.push(...changed.comment.map((line) => `# ${line}`))
    lines.push(propertyLine(key, changed?.value ?? inProduction(key, value)))
  }
  for (const { key, value, comment } of byKey.values())
    lines.push('', ...comment.map((line) => `# ${line}`), propertyLine(key, value ?? ''))
  return `${lines.join('\n')}\n`
}

/** The folders, ports and members of a new ensemble, as examples. */
export function newServerLines(
  members: Pick<Plan, 'voters' | 'observers'>,
  log: { readonly folder?: string | undefined; readonly comment?: readonly string[] | undefined } = {},
): readonly string[] {
  const { folder = '/var/lib/zookeeper/log', comment = ['Put the log on its own device if possible.'] } = log
  return [
    '# Replace the example hosts and folders.',
    'dataDir=/var/lib/zookeeper/data',
    ...comment.map((line) => `# ${line}`),
    `dataLogDir=${folder}`,
    'clientPort=2181',
    '# The AdminServer has no authentication.',
    'admin.serverAddress=127.0.0.1',
    ...memberLines(members),
    '',
  ]
}

function isIgnored(key: string, zookeeperVersion: string): boolean {
  const release = releaseOfVersion(zookeeperVersion)
  return release !== null && ignoredBy(key, release) !== null
}

/** Trials allow all four-letter words; some are expensive in production. */
export function inProduction(key: string, value: string): string {
  return key === WORDS_KEY && value === '*' ? WORDS : value
}

function memberLines({ voters, observers }: Pick<Plan, 'voters' | 'observers'>): readonly string[] {
  if (voters + observers === 1) return []
  return Array.from({ length: voters + observers }, (_, index) => {
    const role = index < voters ? '' : ':observer'
    return `server.${index + 1}=zookeeper-${index + 1}:2888:3888${role}`
  })
}
