/** RECOMMENDATION.md: the changes, their measured effects, risks and open questions. */
import { checkCommand } from './check-command.ts'
import { commandLine } from '../../base/text/command-line.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { metricName } from '../../harness/measure/metric.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { isJvmKey } from '../../config/profile/jvm-options.ts'
import type { Objective } from '../../tools/recommend/objective.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning.ts'
import type { LoggedTrial } from '../../tools/recommend/trial-log.ts'
import { changedKeys } from '../../tools/recommend/space/configuration-space.ts'
import { CHOICE_TRADES } from '../../tools/recommend/space/plan-choice.ts'
import { SEARCH_KNOBS } from '../../tools/recommend/space/search-knob-data.ts'
import { apacheNote, tradesOf } from '../../tools/recommend/space/search-space.ts'
import { code, markdownTable, page, section } from '../../base/text/markdown.ts'
import { counted, sizeText } from '../../base/text/numbers.ts'
import { confirmingServers, gainText, isUntested, keptChanges } from '../../tools/recommend/recommendation.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import { diskText } from '../../tools/recommend/disk-text.ts'
import { capacitySection } from './capacity-section.ts'
import { recoverySection } from './recovery-section.ts'
import { openFindingsText } from './open-findings.ts'
import { verdictText } from './verdict-text.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'

const DEPENDS_ON_CORES = /Threads$|^jvm\.collector$/
/** Source: pkg/zk/generators.go of pravega/zookeeper-operator. */
const PRAVEGA =
  'There is no file for the Pravega operator. It adds `skipACL=yes` and its own list of four-letter words, so its servers would differ ' +
  'from the measured ones. Use the StatefulSet or the Stackable operator.'

interface PageContent {
  /** The other files in its folder, each with its purpose. */
  readonly files: readonly { readonly name: string; readonly about: string }[]
  /** The findings of lint in the recommended zoo.cfg. */
  readonly findings: readonly LintFinding[]
  /** Open risks of the starting file; empty without any. */
  readonly security: string
}

export function recommendationPage(recommendation: Recommendation, { files, findings, security }: PageContent): string {
  const parts = [
    `# Recommendation for ${recommendation.plan.workload.name} on ${ensembleText(recommendation)}`,
    openFindingsText(findings),
    verdictText(recommendation),
    section('Lint findings', findingList(findings)),
    section('Changes', changesTable(recommendation)),
    section('Fixed before the search', fixesTable(recommendation)),
    section('Derived settings', derivedTable(recommendation)),
    section('Rejected changes', putBackTable(recommendation)),
    section('Capacity', capacitySection(recommendation)),
    section('Recovery of servers', recoverySection(recommendation)),
    section('Security', security),
    section('Risks', risks(recommendation)),
    section('Method', provenance(recommendation)),
    section('Before production use', checks(recommendation)),
    section('Files', `${files.map(({ name, about }) => `- \`${name}\`: ${about}`).join('\n')}\n\n${PRAVEGA}`),
  ]
  return page(parts)
}

function ensembleText({ recommendedPlan: plan }: Recommendation): string {
  const observers = plan.observers === 0 ? '' : ` and ${plan.observers} observers`
  return plan.voters + plan.observers === 1 ? 'one server' : `${plan.voters} voters${observers}`
}

function findingList(findings: readonly LintFinding[]): string {
  return findings
    .map(
      ({ severity, line, message, mend, rule }) =>
        `- **${severity}**, line ${line}: ${message} (\`${rule}\`). Fix: ${mend}`,
    )
    .join('\n')
}

function changesTable(recommendation: Recommendation): string {
  const kept = keptChanges(recommendation)
  if (kept.length === 0) return 'No searched setting changes.'
  const rows = kept.map((change) => [
    code(change.key),
    code(change.from),
    code(change.to),
    effectText(change),
    tradesText(change.key, recommendation.plan),
  ])
  return markdownTable(['setting', 'before', 'after', 'effect (95 % interval)', 'trade-off'], rows)
}

function effectText({ effect, together }: ChangeVerdict): string {
  const others = together === undefined ? '' : `, together with ${together.map((key) => code(key)).join(', ')}`
  return `${effect === null ? 'trials fail without it' : gainText(effect)}${others}`
}

function derivedTable({ derived }: Recommendation): string {
  const rows = derived.map(({ key, from, to, why, basis }) => [
    code(key),
    from === null ? 'not set' : code(from),
    code(to),
    basis,
    why,
  ])
  return rows.length === 0 ? '' : markdownTable(['setting', 'before', 'after', 'basis', 'reason'], rows)
}

function fixesTable({ mends }: Recommendation): string {
  if (mends.length === 0) return ''
  const rows = mends.map(({ key, line, from, to, why, rule }) => {
    return [code(key), String(line), code(from), to === null ? 'removed' : code(to), `${why} (\`${rule}\`)`]
  })
  const head = ['setting', 'line', 'before', 'after', 'lint finding']
  return `The baseline is your file with these fixes:\n\n${markdownTable(head, rows)}`
}

function putBackTable({ tuning }: Recommendation): string {
  const back = tuning.changes.filter(({ kind }) => kind === 'put-back')
  const isConfirmed = tuning.verdict.kind !== 'already-fine'
  const unconfirmed = isConfirmed ? [] : tuning.changes.filter(({ kind }) => kind === 'kept')
  if (back.length + unconfirmed.length === 0) return ''
  const rows = [
    ...unconfirmed.map((change) => [
      code(change.key),
      code(change.to),
      effectText(change),
      `gain not confirmed on ${confirmingServers({ tuning })}`,
    ]),
    ...back.map((change) => [
      code(change.key),
      code(change.to),
      change.effect === null ? '-' : effectText(change),
      rejectionText(change),
    ]),
  ]
  return markdownTable(['setting', 'tried', 'effect', 'reason'], rows)
}

function rejectionText(change: ChangeVerdict): string {
  if (change.effect !== null) return 'gain not confirmed'
  return isUntested(change) ? 'predicted benefit, but no trials were left to test it' : 'no predicted benefit'
}

function risks(recommendation: Recommendation): string {
  const { plan, recommendedPlan, tuning, objective } = recommendation
  const lines = [
    ...(plan.isUnsafe ? ['- **No durability**: a power failure can lose acknowledged writes (forceSync=no).'] : []),
    ...keptChanges(recommendation).flatMap(({ key }) => {
      const knob = SEARCH_KNOBS.find((each) => each.key === key)
      return knob?.tier === 'unsafe' ? [`- **${key}** is unsafe (${knob.trades}). --allow-unsafe permitted it.`] : []
    }),
    ...(keptChanges(recommendation).some(({ key }) => key === 'security')
      ? [
          `- **Different security**: ${recommendedPlan.profiles.security} instead of ${plan.profiles.security}. The end of zoo.cfg lists the required settings.`,
        ]
      : []),
    ...sharedCoresRisk(recommendation),
    ...(plan.engine === 'builtin' ? [`- ${transferRisk(objective)}`] : []),
    ...(tuning.records.some(({ outcome }) => outcome.kind === 'measured' && !outcome.steady)
      ? ['- Some trials were not steady: throughput or latency drifted during the measurement.']
      : []),
    ...plan.notHonoured.map(({ key, reason }) => `- \`${key}\` was ignored in the trials and is unchanged: ${reason}.`),
    '- Another workload may need other settings.',
  ]
  return lines.join('\n')
}

function sharedCoresRisk(recommendation: Recommendation): readonly string[] {
  const keys = keptChanges(recommendation).flatMap(({ key }) => (DEPENDS_ON_CORES.test(key) ? [code(key)] : []))
  if (keys.length === 0 || recommendation.plan.hosts !== undefined) return []
  return [
    `- The effect of ${keys.join(', ')} depends on the free CPU cores. Here servers and clients shared ` +
      `${counted(recommendation.host.cores, 'core')}. Servers with more cores can gain less, or lose: check on yours with \`--hosts\`.`,
  ]
}

/** How well results of the built-in engine transfer to Apache ZooKeeper. The figures are in docs/recommend/studies.md. */
function transferRisk({ direction }: Objective): string {
  const figure = direction === 'raise' ? 'write throughput' : 'the latency of writes'
  return (
    `Measured on the built-in engine, not on Apache ZooKeeper. A large difference in ${figure} usually has the same direction there, ` +
    'a small one or one in reads often does not: search with `--engine apache`, or check it as described below before production use.'
  )
}

function provenance({
  startedAt,
  seed,
  line,
  plan,
  objective,
  constraints,
  budget,
  tuning,
  host,
}: Recommendation): string {
  const by = (purpose: LoggedTrial['purpose']): number =>
    tuning.records.filter((record) => record.purpose === purpose).length
  const failed = tuning.records.filter(({ outcome }) => outcome.kind === 'failed').length
  const stopped = tuning.records.filter(({ outcome }) => outcome.kind === 'stopped').length
  const minutes = tuning.records.reduce((sum, { tookMs }) => sum + tookMs, 0) / 60_000
  return [
    `- \`${line}\`, seed ${seed}, started ${startedAt}`,
    `- engine ${plan.engine}, ${hostText(host)}`,
    ...host.disks.map((disk) => `- ${diskText(disk)}`),
    `- objective: ${objective.text} (\`${metricName(objective.metric)}\`); constraints: ${constraints.join(', ')}`,
    `- ${tuning.records.length} trials in ${minutes.toFixed(0)} minutes: ${by('given')} for the baseline and known candidates, ${by('search')} search, ` +
      `${by('ablation')} for the effect of single changes, ${by('validation')} for confirmation; ` +
      `${failed} failed, ${stopped} stopped early`,
    ...lostHostLines(tuning.records),
    `- budget: ${budget}`,
    `- the gain comes only from the confirmation trials: ${confirmingServers({ tuning })}, alternating with the starting configuration`,
  ].join('\n')
}

function lostHostLines(records: readonly LoggedTrial[]): readonly string[] {
  const lost = [...new Set(records.flatMap(({ lostHosts }) => lostHosts ?? []))]
  return lost.length === 0 ? [] : [`- hosts that were lost during a trial, which was then repeated: ${lost.join('; ')}`]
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

function checks({ plan, zookeeperVersion, tuning, startFile }: Recommendation): string {
  const changed = changedKeys(tuning.start, tuning.recommended)
  // Two files cannot show a different size, security or log folder.
  const isOtherEnsemble = changed.some((key) => key in CHOICE_TRADES && !isJvmKey(key))
  return [
    '```',
    commandLine('zktune lint', ['zoo.cfg'], { '--zookeeper-version': zookeeperVersion }),
    ...(startFile === null || changed.length === 0 || isOtherEnsemble
      ? []
      : [checkCommand(plan, startFile, 'zoo.cfg')]),
    '```',
  ].join('\n')
}

function tradesText(key: string, plan: Plan): string {
  const unit = findKnob(key)?.unit
  const trades = `${tradesOf(key)}${unit === undefined ? '' : ` (${unit})`}`
  const note = apacheNote(key, plan)
  return note === null ? trades : `${trades}. ${note}`
}
