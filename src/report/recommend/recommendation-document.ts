/** A recommendation: the changes, their measured effects, risks and open questions. */
import { checkCommand } from './check-command.ts'
import { commandLine } from '../../base/text/command-line.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { metricName } from '../../harness/measure/metric.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { isJvmKey } from '../../config/profile/jvm-options.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning.ts'
import type { LoggedTrial } from '../../tools/recommend/trial-log.ts'
import { changedKeys } from '../../tools/recommend/space/configuration-space.ts'
import { CHOICE_TRADES } from '../../tools/recommend/space/plan-choice.ts'
import { SEARCH_KNOBS } from '../../tools/recommend/space/search-knob-data.ts'
import { apacheNote, tradesOf } from '../../tools/recommend/space/search-space.ts'
import { counted, sizeText } from '../../base/text/numbers.ts'
import { confirmingServers, gainText, isUntested, keptChanges } from '../../tools/recommend/recommendation.ts'
import type { DerivedSetting, Recommendation } from '../../tools/recommend/recommendation.ts'
import { diskText } from '../../tools/recommend/disk-text.ts'
import { capacitySection } from './capacity-section.ts'
import { recoverySection } from './recovery-section.ts'
import { openFindings, openFindingsText } from './open-findings.ts'
import { answerText, verdictText } from './verdict-text.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import { evidence } from './recommend-charts.ts'
import { securitySection } from './security-section.ts'
import { hideSecrets } from '../../config/zoocfg/secrets.ts'
import { namedBy, workloadFlags } from '../../config/profile/command-flags.ts'
import { isForApache } from '../bench/bench-summary.ts'
import {
  commandAfter,
  commands,
  group,
  inDepth,
  line,
  list,
  listing,
  paragraph,
  section,
  table,
  titled,
  type Document,
} from '../document/document.ts'
import { code, joined, strong, words, type Text } from '../document/text.ts'

const DEPENDS_ON_CORES = /Threads$|^jvm\.collector$/
/** Source: pkg/zk/generators.go of pravega/zookeeper-operator. */
const PRAVEGA = words`There is no file for the Pravega operator. It adds ${code('skipACL=yes')} and its own list of four-letter words, so its servers would differ from the measured ones. Use the StatefulSet or the Stackable operator.`

interface RecommendedFiles {
  /** The other files in its folder, each with its purpose. */
  readonly files: readonly { readonly name: string; readonly about: string }[]
  /** Null: no configuration works. */
  readonly zooCfg: string | null
  /** The user's file; null without one. */
  readonly startText: string | null
}

export function recommendationDocument(
  recommendation: Recommendation,
  { files, zooCfg, startText }: RecommendedFiles,
): Document {
  const { plan, startFile } = recommendation
  const findings = zooCfg === null ? [] : openFindings(recommendation, zooCfg)
  const subject = `Recommendation for ${plan.workload.name} on ${ensembleText(recommendation)}${startFile === null ? '' : `, from ${startFile}`}`
  return [
    inDepth({ kind: 'title', subject, answer: answerText(recommendation) }),
    group(line(openFindingsText(findings)), line(verdictText(recommendation))),
    inDepth(
      section('Lint findings', list(findings.map(findingText))),
      section('Changes', changesTable(recommendation) ?? paragraph('No searched setting changes.')),
      section('Fixed before the search', fixesTable(recommendation)),
      section(
        'Derived settings',
        table(['setting', 'before', 'after', 'basis', 'reason'], recommendation.derived.map(derivedRow)),
      ),
      section('Rejected changes', putBackTable(recommendation)),
      section('Evidence', evidence(recommendation)),
      section('Capacity', capacitySection(recommendation)),
      section('Recovery of servers', recoverySection(recommendation)),
      section('Security', securitySection(recommendation, startText)),
      section('Risks', risks(recommendation)),
      section('The resulting zoo.cfg', listing(hideSecrets(zooCfg ?? ''), 'properties')),
      section('Method', provenance(recommendation), titled('Repeat this search', commands(recommendation.line))),
      section('Before production use', checks(recommendation)),
      section('Files', list(files.map(({ name, about }) => [code(name), `: ${about}`])), paragraph(PRAVEGA)),
    ),
  ]
}

/** The next steps after a search. @param hasApache Apache ZooKeeper is installed on this machine */
export function afterSearch({ tuning, plan, startFile }: Recommendation, folder: string, hasApache: boolean): Document {
  const rest =
    tuning.verdict.kind === 'nothing-works'
      ? ', and check the starting file with zktune lint'
      : `. The configuration is ${folder}/zoo.cfg`
  const next = line(`Next: read ${folder}/RECOMMENDATION.md${rest}.`)
  if (!hasApache || !isForApache(plan) || startFile === null) return next
  const flags = {
    '--config': startFile,
    '--profile': namedBy(plan).profiles,
    '--engine': 'apache',
    ...workloadFlags(plan),
  }
  const then =
    tuning.verdict.kind === 'better'
      ? checkCommand(plan, startFile, `${folder}/zoo.cfg`)
      : commandLine('zktune recommend', [], { ...flags, '--output': `${folder}-apache` })
  return group(next, commandAfter('Then:', then))
}

function ensembleText({ recommendedPlan: plan }: Recommendation): string {
  const observers = plan.observers === 0 ? '' : ` and ${plan.observers} observers`
  return plan.voters + plan.observers === 1 ? 'one server' : `${plan.voters} voters${observers}`
}

function findingText({ severity, line: at, message, mend, rule }: LintFinding): Text {
  return words`${strong(severity)}, line ${String(at)}: ${message} (${code(rule)}). Fix: ${mend}`
}

function changesTable(recommendation: Recommendation): Document {
  const rows = keptChanges(recommendation).map((change) => [
    code(change.key),
    code(change.from),
    code(change.to),
    effectText(change),
    tradesText(change.key, recommendation.plan),
  ])
  return table(['setting', 'before', 'after', 'effect (95 % interval)', 'trade-off'], rows)
}

function effectText({ effect, together }: ChangeVerdict): Text {
  const others = together === undefined ? '' : [', together with ', joined(together.map(code))]
  return [effect === null ? 'trials fail without it' : gainText(effect), others]
}

export function derivedRow({ key, from, to, why, basis }: DerivedSetting): readonly Text[] {
  return [code(key), from === null ? 'not set' : code(from), code(to), basis, why]
}

function fixesTable({ mends }: Recommendation): Document {
  if (mends.length === 0) return null
  const rows = mends.map(({ key, line: at, from, to, why, rule }) => {
    return [code(key), String(at), code(from), to === null ? 'removed' : code(to), [`${why} (`, code(rule), ')']]
  })
  const head = ['setting', 'line', 'before', 'after', 'lint finding']
  return [paragraph('The baseline is your file with these fixes:'), table(head, rows)]
}

function putBackTable({ tuning }: Recommendation): Document {
  const isConfirmed = tuning.verdict.kind !== 'already-fine'
  const kinds = isConfirmed ? ['put-back'] : ['kept', 'put-back']
  const rows = kinds
    .flatMap((kind) => tuning.changes.filter((change) => change.kind === kind))
    .map((change) => {
      const row = (effect: Text, reason: string): readonly Text[] => [code(change.key), code(change.to), effect, reason]
      if (change.kind === 'kept')
        return row(effectText(change), `gain not confirmed on ${confirmingServers({ tuning })}`)
      if (change.effect !== null) return row(effectText(change), 'gain not confirmed')
      return row(
        '-',
        isUntested(change) ? 'predicted benefit, but no trials were left to test it' : 'no predicted benefit',
      )
    })
  return table(['setting', 'tried', 'effect', 'reason'], rows)
}

function risks(recommendation: Recommendation): Document {
  const { plan, recommendedPlan, tuning, objective, host } = recommendation
  const keys = keptChanges(recommendation).map(({ key }) => key)
  const unsafe = SEARCH_KNOBS.filter(({ key, tier }) => tier === 'unsafe' && keys.includes(key))
  const onCores = plan.hosts === undefined ? keys.filter((key) => DEPENDS_ON_CORES.test(key)) : []
  const figure = objective.direction === 'raise' ? 'write throughput' : 'the latency of writes'
  return list([
    plan.isUnsafe && words`${strong('No durability')}: a power failure can lose acknowledged writes (forceSync=no).`,
    ...unsafe.map(({ key, trades }) => words`${strong(key)} is unsafe (${trades}). --allow-unsafe permitted it.`),
    keys.includes('security') &&
      words`${strong('Different security')}: ${recommendedPlan.profiles.security} instead of ${plan.profiles.security}. The end of zoo.cfg lists the required settings.`,
    onCores.length > 0 && [
      words`The effect of ${joined(onCores.map(code))} depends on the free CPU cores. Here servers and clients shared ${counted(host.cores, 'core')}. `,
      words`Servers with more cores can gain less, or lose: check on yours with ${code('--hosts')}.`,
    ],
    // The figures behind this sentence are in docs/recommend/studies.md.
    plan.engine === 'builtin' && [
      `Measured on the built-in engine, not on Apache ZooKeeper. A large difference in ${figure} usually has the same direction there, `,
      words`a small one or one in reads often does not: search with ${code('--engine apache')}, or check it as described below before production use.`,
    ],
    tuning.records.some(({ outcome }) => outcome.kind === 'measured' && !outcome.steady) &&
      'Some trials were not steady: throughput or latency drifted during the measurement.',
    ...plan.notHonoured.map(({ key, reason }) => [
      code(key),
      ` was ignored in the trials and is unchanged: ${reason}.`,
    ]),
    'Another workload may need other settings.',
  ])
}

function provenance(recommendation: Recommendation): Document {
  const { startedAt, seed, zookeeperVersion, plan, objective, constraints, budget, tuning, host } = recommendation
  const lost = [...new Set(tuning.records.flatMap(({ lostHosts }) => lostHosts ?? []))]
  const by = (purpose: LoggedTrial['purpose']): number =>
    tuning.records.filter((record) => record.purpose === purpose).length
  const failed = tuning.records.filter(({ outcome }) => outcome.kind === 'failed').length
  const stopped = tuning.records.filter(({ outcome }) => outcome.kind === 'stopped').length
  const minutes = tuning.records.reduce((sum, { tookMs }) => sum + tookMs, 0) / 60_000
  return list([
    `seed ${seed}, started ${startedAt}`,
    `settings for ZooKeeper ${zookeeperVersion}`,
    `engine ${plan.engine}, ${hostText(host)}`,
    ...host.disks.map(diskText),
    [`objective: ${objective.text} (`, code(metricName(objective.metric)), `); constraints: ${constraints.join(', ')}`],
    `${tuning.records.length} trials in ${counted(Math.round(minutes), 'minute')}: ${by('given')} for the baseline and known candidates, ${by('search')} search, ` +
      `${by('ablation')} for the effect of single changes, ${by('validation')} for confirmation; ` +
      `${failed} failed, ${stopped} stopped early`,
    lost.length > 0 && `hosts that were lost during a trial, which was then repeated: ${lost.join('; ')}`,
    `budget: ${budget}`,
    `the gain comes only from the confirmation trials: ${confirmingServers({ tuning })}, alternating with the starting configuration`,
  ])
}

function hostText({ names, cores, memoryBytes, cgroup }: Recommendation['host']): string {
  const allowed = [
    ...(cgroup.cores === null ? [] : [`${cgroup.cores} cores`]),
    ...(cgroup.memoryBytes === null || cgroup.memoryBytes > memoryBytes ? [] : ['this memory size']),
  ]
  const limit = allowed.length === 0 ? '' : ` (cgroup limit: ${allowed.join(' and ')})`
  const where = names === undefined ? '' : `servers on ${names.join(', ')}, each with at least `
  return `${where}${cores} cores, ${sizeText(memoryBytes)} memory${limit}`
}

function checks({ plan, zookeeperVersion, tuning, startFile }: Recommendation): Document {
  const changed = changedKeys(tuning.start, tuning.recommended)
  // Two files cannot show a different size, security or log folder.
  const isOtherEnsemble = changed.some((key) => key in CHOICE_TRADES && !isJvmKey(key))
  return commands(
    commandLine('zktune lint', ['zoo.cfg'], { '--zookeeper-version': zookeeperVersion }),
    ...(startFile === null || changed.length === 0 || isOtherEnsemble
      ? []
      : [checkCommand(plan, startFile, 'zoo.cfg')]),
  )
}

function tradesText(key: string, plan: Plan): string {
  const unit = findKnob(key)?.unit
  const trades = `${tradesOf(key)}${unit === undefined ? '' : ` (${unit})`}`
  const note = apacheNote(key, plan)
  return note === null ? trades : `${trades}. ${note}`
}
