/** Faults of the new files that test servers cannot show, because they have their own hosts, folders and keys. */
import { releaseOfVersion } from '../../../config/catalogue/release.ts'
import { keyOfProperty } from '../../../config/catalogue/jvm-property.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import { addedFindings, type LintedSide } from '../../../advice/lint/added-findings.ts'
import { isHardening } from '../../../advice/lint/hardening.ts'
import type { LintFinding } from '../../../advice/lint/lint-rule.ts'
import { RELEASE_DEFAULT } from '../../../advice/lint/lint.ts'
import type { RuleId } from '../../../advice/lint/rule-texts.ts'
import { hideSecrets } from '../../../config/zoocfg/secrets.ts'
import { apacheRefusals, type ServerTexts } from '../../../harness/ensemble/apache/apache-parser.ts'
import type { PlannedChange } from './planned-change.ts'
import type { FileError, NotRehearsed } from './rehearsal.ts'
import { APACHE_PARSER } from './request-names.ts'
import type { DeployedSide } from './sides.ts'
import { whyWithheld } from './test-setup.ts'

/** Warnings about a choice of the user. They predict no failure of the rollout. */
const CHOICES: ReadonlySet<string> = new Set<RuleId>([
  'four-letter-wildcard',
  'max-client-cnxns-unlimited',
  'maxbuffer-differs-from-clients',
  'plaintext-beside-secure',
  'port-unification-left-on',
  'secret-in-config',
  'super-digest-present',
])

export interface FileFindings {
  readonly errors: readonly FileError[]
  /** Risks that no step rules out. */
  readonly untested: readonly NotRehearsed[]
  /** Sentences. */
  readonly warnings: readonly string[]
}

/** The errors and warnings of `lint` that only the new deployment has. */
export function lintFindings({ before, after }: Pick<PlannedChange, 'before' | 'after'>): FileFindings {
  const found = addedFindings(linted(before), linted(after))
  const clause = ({ message, file, line }: LintFinding): string => `${message} (${file}:${line})`
  const warnings = found.filter(({ severity }) => severity === 'warning')
  const isChoice = (finding: LintFinding): boolean => CHOICES.has(finding.rule) || isHardening(finding)
  return {
    errors: found
      .filter(({ severity }) => severity === 'error')
      .map((finding) => ({ name: finding.rule, what: clause(finding), effect: finding.effect })),
    untested: warnings
      .filter((finding) => !isChoice(finding))
      .map((finding) => ({ name: finding.rule, reason: `lint warns: ${clause(finding)}`, risk: finding.effect })),
    warnings: warnings.filter(isChoice).map((finding) => `${clause(finding)}. ${finding.effect}`),
  }
}

/** The user's own lines in the parser of each release. The test servers read rewritten ones. */
export async function parserFindings(change: PlannedChange, signal: AbortSignal): Promise<FileFindings> {
  const { before, after } = change
  const none = { errors: [], untested: [], warnings: [] }
  if (after.plan.apache === null || !change.hasFiles) return none
  const untested = (reason: string): FileFindings => ({ ...none, untested: [{ name: APACHE_PARSER, reason }] })
  if (after.deployment.servers.some(({ knowledge, dynamic }) => knowledge.keys.size > 0 || dynamic === null))
    return untested('Apache cannot read the new files here, because some of their values are unknown')
  const [was, is] = await Promise.all([refusalOf(before, signal), refusalOf(after, signal)])
  if (is !== null && is !== was) {
    const what = `Apache ZooKeeper refuses ${after.deployment.name}: "${is}"`
    return { ...none, errors: [{ name: APACHE_PARSER, what, effect: 'The server does not start.' }] }
  }
  return was === null ? none : untested(`Apache ZooKeeper refuses the old file, which a rollback needs: "${was}"`)
}

function linted({ plan, deployment }: DeployedSide): LintedSide {
  return { deployment, release: releaseOfVersion(plan.apache?.version ?? null) }
}

async function refusalOf({ plan, deployment }: DeployedSide, signal: AbortSignal): Promise<string | null> {
  const servers = deployment.servers.flatMap((server) => textsOf(new ServerView(server, RELEASE_DEFAULT)))
  const refusal = (await apacheRefusals(servers, plan.apache?.zookeeperHome ?? null, signal)).find(
    (each) => each !== null,
  )
  return refusal === undefined ? null : hideSecrets(refusal)
}

/** A zoo.cfg without an id stands for each of its members. */
function textsOf(view: ServerView): readonly ServerTexts[] {
  const options = [...(view.jvm?.properties ?? [])].filter(([name]) => keyOfProperty(name) !== null)
  const provider = { key: 'metricsProvider.className', value: view.written('metricsProvider.className') ?? '' }
  // The parser looks for this class, and the user's own is not here.
  const standIn =
    whyWithheld(provider) === null ? '' : `\n\n${provider.key}=org.apache.zookeeper.metrics.impl.DefaultMetricsProvider`
  const ids = view.id === null ? view.members.servers.map(({ id }) => id) : [view.id]
  return (ids.length > 0 ? ids : [1]).map((id) => ({
    config: view.files.text.reveal() + (provider.value === '' ? '' : standIn),
    dynamic: view.dynamic?.text.reveal() ?? null,
    myid: String(id),
    properties: new Map(options.map(([name, value]) => [name, value.reveal()])),
  }))
}
