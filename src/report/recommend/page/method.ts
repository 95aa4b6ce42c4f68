/** The trials in the appendix: the other candidates, and how to repeat the run. */
import { listed } from '../../../base/kernel/list-text.ts'
import { commandLine } from '../../../base/text/command-line.ts'
import { changeRange, changeText, counted, percent, rateText, sizeText } from '../../../base/text/numbers.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import type { Deployment } from '../../../config/deployment/deployment.ts'
import { gapsOf, gapText, isQuiet } from '../../../plan/gaps/plan-gaps.ts'
import { hasJvmOption, isJvmKey, jvmOptionOf } from '../../../plan/model/jvm-options.ts'
import { settingOrigin } from '../../../plan/model/origin.ts'
import { metricName, metricWords } from '../../../harness/measure/result/metric.ts'
import { lineOf } from '../screen/edit-item.ts'
import { endingOf, UNFINISHED_SEARCH } from '../../../tools/recommend/decision/ending.ts'
import {
  appliedGains,
  hasConfiguration,
  isMeasured,
  proposalFor,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { diskText } from '../../../tools/recommend/space/disk-text.ts'
import { jvmValueOf, settingsText } from '../../../tools/recommend/facts/settings.ts'
import { isClear, isTail } from '../../../tools/recommend/race/gain-rule.ts'
import { whyUnmeasured, type RaceRow } from '../../../tools/recommend/race/row.ts'
import { CHOICE_TRADES } from '../../../tools/recommend/space/plan-choice.ts'
import { copyTable } from '../../bench/copy-text.ts'
import { hardwareNote } from '../../config/hardware-profile.ts'
import { commands, list, section, table, titled, type Document } from '../../document/document.ts'
import { code, joined, words } from '../../document/text.ts'
import { rejectedTable } from '../change-tables.ts'
import { checkCommand, continueCommand } from '../check-command.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import type { Destination } from '../rollout-section.ts'
import { isMainGap, jvmText } from '../screen/conditions.ts'
import { adviceOn } from '../screen/race-table.ts'
import { sizeChoiceText } from '../size-text.ts'
import { isHardwareCopied } from './measurement.ts'
import { trialTable } from '../trial-table.ts'
import { searchChart } from '../recommend-charts.ts'
import { hasStableRatio } from '../../../tools/recommend/trials/metric-effect.ts'
import { figuresText } from '../../../tools/recommend/trials/worth.ts'
import { messageSentence } from '../../../advice/judgement/problem.ts'
import { reasonText } from '../proposal-text.ts'

/** Source: pkg/zk/generators.go of pravega/zookeeper-operator. */
export const PRAVEGA = words`There is no file for the Pravega operator. It adds ${code('skipACL=yes')} and its own list of four-letter words, so its servers would differ from the measured ones. Use the StatefulSet or the Stackable operator.`

/** The rows and the proposals that are neither a change nor an open offer. */
export function otherCandidates(recommendation: Recommendation): Document {
  const { proposals } = recommendation
  const dismissed = proposals.filter(({ decision, position }) => decision === 'offered' && position === 'not-worth-it')
  const isShownElsewhere = (row: RaceRow): boolean => {
    const proposal = proposalFor(row, recommendation)
    return (
      ['gain', 'calculated'].includes(row.outcome) &&
      (proposal?.decision === 'applied' || proposal?.decision === 'offered')
    )
  }
  const rows = isMeasured(recommendation)
    ? recommendation.race.rows
        .filter((row) => !isShownElsewhere(row))
        .map((row) => [row.candidate.label, adviceOn(row, recommendation), resultText(row)])
    : []
  return section(
    'Other candidates',
    table(
      ['change', 'advice', 'result (95 % interval)'],
      [
        ...rows,
        ...dismissed.map((proposal) => [
          [code(proposal.name), ': ', joined(proposal.changes.map(lineOf))],
          'not recommended',
          reasonText(proposal),
        ]),
      ],
    ),
    rejectedTable(recommendation),
  )
}

function resultText(row: RaceRow): string {
  const figures = row.effects
    .filter((each) => !isTail(each) || isClear(each))
    .map((each) =>
      hasStableRatio(each.metric) || each.isRatioOnly === true
        ? `${metricWords(each.metric)} ${changeText(each.after / each.before)} (${changeRange(each)})`
        : figuresText(each),
    )
  const { dismissal } = row.candidate
  return (
    [dismissal === undefined ? whyUnmeasured(row) : messageSentence(dismissal), ...figures]
      .filter((text) => text !== '')
      .join('; ') || '-'
  )
}

export function methodSection(
  recommendation: MeasuredRecommendation,
  changed: RecommendedDeployment | null,
  destination: Destination | null,
): Document {
  const { seed, zookeeperVersion, plan, objective, budget, race, host, today, earlierTrials } = recommendation
  const lost = [...new Set(race.trials.flatMap(({ lostHosts }) => lostHosts ?? []))]
  const failed = race.trials.filter(({ outcome }) => outcome.kind === 'failed').length
  const further = destination && continueCommand(recommendation, destination.folder)
  return section(
    'Method',
    list([
      recommendation.hasOnlyDesigns === true
        ? `No single setting was tried. The seed was ${seed}.`
        : `${counted(race.trialCount, 'trial')}${failed === 0 ? '' : `, of which ${failed} failed`}. The budget was ${budget}, and the seed ${seed}.`,
      recommendation.hasOnlyDesigns !== true &&
        'Each change is tested in pairs of trials, one with the change and one without, in random order. A gain counts only if these pairs confirm it.',
      race.hasWideSearch &&
        `A search over all settings for the best ${objectiveWords(objective)} proposed the changes to test.`,
      wholeAdviceText(recommendation),
      endingText(recommendation) || false,
      jvmText(recommendation) || false,
      sizeChoiceText(recommendation) || false,
      `The settings are for ZooKeeper ${zookeeperVersion}. The machine: ${hostText(host)}.`,
      ...host.disks.map((disk) => `${diskText(disk)}.`),
      lost.length > 0 && `Trials were repeated, because they lost hosts: ${lost.join('; ')}.`,
      ...(recommendation.warmJvms?.problems ?? []),
      changed !== null && otherServersRisk(recommendation, changed.before),
      ...gapsOf(plan)
        .filter((gap) => !isQuiet(gap) && !isMainGap(gap))
        .map(gapText),
    ]),
    isHardwareCopied(recommendation) ? hardwareNote(plan) : null,
    today?.copy === undefined ? null : copyTable(today.copy),
    searchChart(recommendation),
    earlierTrials === undefined ? null : titled('Trials of an earlier release, not used', trialTable(earlierTrials)),
    further === null ? null : titled('Continue with a larger budget', commands(further)),
    destination &&
      titled(
        'Repeat this search',
        commands(commandLine(recommendation.line, [], { '--output': `${destination.folder}-again` })),
      ),
    destination && titled('Check the result', checks(recommendation, destination)),
  )
}

function wholeAdviceText({ wholeAdvice }: MeasuredRecommendation): string | false {
  if (wholeAdvice === undefined) return false
  if (wholeAdvice.kind === 'not-measured') return `The changes are not measured together: ${wholeAdvice.why}.`
  const { pairs, candidate } = wholeAdvice.value
  return `${counted(pairs.length, 'further pair')} of trials measured these changes together: ${settingsText(candidate.settings)}.`
}

/** The gain that is excluded, or the candidates that are left to do. */
export function endingText(recommendation: MeasuredRecommendation): string {
  const { kind, excludedGain, unfinished } = endingOf(recommendation)
  const open = unfinished.map((name) => (name === UNFINISHED_SEARCH ? 'all changes for speed' : name))
  if (kind === 'failed') return ''
  if (open.length > 0)
    return `The budget was too small to decide on ${listed(open)}. An otherwise idle machine needs fewer trials.`
  return excludedGain === null
    ? ''
    : `With 95 % confidence, none of the measured and rejected changes gains more than ${percent(Math.max(0.01, excludedGain - 1), 2)}.`
}

/** How the servers of the trials differed from the user's. */
function otherServersRisk(
  { plan, proposals }: MeasuredRecommendation,
  { servers: [server] }: Deployment,
): string | false {
  const ofJvm = (['jvm.heapMiB', 'jvm.collector'] as const).flatMap((key) => {
    const own = jvmValueOf(server?.jvm ?? null, key)
    const { value } = jvmOptionOf(plan, key)
    return own === null || !hasJvmOption(plan, key) || own === value ? [] : [`${key}=${value} instead of ${own}`]
  })
  const withheld = proposals.flatMap(({ decision, changes }) => (decision === 'rejected' ? changes : []))
  const ofProfiles = plan.settings.flatMap((setting) => {
    const { key, value } = setting
    const origin = settingOrigin(setting)
    const isUsual = key === '4lw.commands.whitelist' || String(findKnob(key)?.default) === value
    if (origin.kind === 'step' && origin.name === 'recommend')
      return withheld.some((each) => each.key === key) ? [`${key}=${value}`] : []
    return origin.kind === 'profile' && !isUsual ? [`${key}=${value} (${setting.origin})`] : []
  })
  const all = [...ofJvm, ...ofProfiles]
  return all.length > 0 && `The trials started with values that your files do not have: ${all.join(', ')}.`
}

function objectiveWords({ metric, ratePerSecond }: MeasuredRecommendation['objective']): string {
  return `${metricWords(metricName(metric))}${ratePerSecond === null ? '' : ` at ${rateText(ratePerSecond)}`}`
}

function hostText({ names, cores, memoryBytes, cgroup }: MeasuredRecommendation['host']): string {
  const allowed = [
    ...(cgroup.cores === null ? [] : [`${cgroup.cores} ${cgroup.cores === 1 ? 'core' : 'cores'}`]),
    ...(cgroup.memoryBytes === null || cgroup.memoryBytes > memoryBytes ? [] : ['this memory size']),
  ]
  const limit = allowed.length === 0 ? '' : ` (cgroup limit: ${allowed.join(' and ')})`
  const where = names === undefined ? '' : `servers on ${names.join(', ')}, each with at least `
  return `${where}${counted(cores, 'core')}, ${sizeText(memoryBytes)} memory${limit}`
}

function checks(recommendation: MeasuredRecommendation, { folder, config }: Destination): Document {
  if (!hasConfiguration(recommendation)) return null
  const { plan, zookeeperVersion, startFile, objective } = recommendation
  const changed = appliedGains(recommendation).flatMap(({ candidate }) => Object.keys(candidate.settings))
  // Two files cannot show a different size, security or log folder.
  const isOtherEnsemble = changed.some((key) => key in CHOICE_TRADES && !isJvmKey(key))
  const result = config ?? `${folder}/zoo.cfg`
  return commands(
    commandLine('zktune lint', [result], { '--zookeeper-version': zookeeperVersion, '--ignore': 'hardening' }),
    ...(startFile === null || changed.length === 0 || isOtherEnsemble
      ? []
      : [checkCommand(plan, startFile, result, objective)]),
  )
}
