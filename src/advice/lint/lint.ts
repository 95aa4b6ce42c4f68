/** Lint: finds errors and risky settings in configuration files, for one release of Apache ZooKeeper. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { isBefore, isWithin, parseRelease, RELEASE_ASSUMED, type Release } from '../../config/catalogue/release.ts'
import type { Checks, EnsembleChecks } from './check.ts'
import { ENSEMBLE_CHECKS } from './checks-ensemble.ts'
import { CONTAINER_CHECKS, CONTAINER_ENSEMBLE_CHECKS } from './checks-container.ts'
import { DELAY_CHECKS } from './checks-delays.ts'
import { HEALTH_CHECKS } from './checks-health.ts'
import { HEAP_CHECKS } from './checks-heap.ts'
import { MACHINE_CHECKS } from './checks-machine.ts'
import { JVM_CHECKS } from './checks-jvm.ts'
import { LOAD_CHECKS } from './checks-load.ts'
import { MEMBER_CHECKS } from './checks-members.ts'
import { PORT_CHECKS } from './checks-ports.ts'
import { QUORUM_CHECKS } from './checks-quorum.ts'
import { SECURITY_CHECKS } from './checks-security.ts'
import { STORAGE_CHECKS } from './checks-storage.ts'
import { SURROUNDING_CHECKS, SURROUNDING_ENSEMBLE_CHECKS } from './checks-surroundings.ts'
import { TEXT_CHECKS } from './checks-text.ts'
import { TIME_CHECKS } from './checks-time.ts'
import { VALUE_CHECKS } from './checks-values.ts'
import { Examination, type Conclusions, type Found, type Run } from './conclusions.ts'
import { withCommentFixes } from './comment-fix.ts'
import { findingOf } from './finding.ts'
import { withIntendedValues } from './intended-values.ts'
import { SEVERITIES, type LintFinding, type RuleText, type TypedFinding } from './lint-rule.ts'
import type { Site } from '../../config/deployment/site.ts'
import { RULE_TEXTS } from './rule-texts.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { COST_CHECKS } from './checks-costs.ts'

export const RELEASE_DEFAULT: Release = RELEASE_ASSUMED

type Rule = RuleText & { readonly id: keyof Checks }

/** Selects the findings to report, because planning their fixes takes most of the time. Errors hide others, so they always count. */
export type LintScope = (rule: RuleText, site: Site) => boolean

export const ONLY_ERRORS: LintScope = () => false

const CHECKS: Checks = {
  ...TEXT_CHECKS,
  ...VALUE_CHECKS,
  ...TIME_CHECKS,
  ...MEMBER_CHECKS,
  ...QUORUM_CHECKS,
  ...PORT_CHECKS,
  ...STORAGE_CHECKS,
  ...SECURITY_CHECKS,
  ...LOAD_CHECKS,
  ...JVM_CHECKS,
  ...HEAP_CHECKS,
  ...CONTAINER_CHECKS,
  ...HEALTH_CHECKS,
  ...DELAY_CHECKS,
  ...COST_CHECKS,
  ...SURROUNDING_CHECKS,
}

const JOINT_CHECKS: EnsembleChecks = {
  ...ENSEMBLE_CHECKS,
  ...MACHINE_CHECKS,
  ...CONTAINER_ENSEMBLE_CHECKS,
  ...SURROUNDING_ENSEMBLE_CHECKS,
}

/**
 * @param servers the files of one ensemble, or of one server of it
 * @returns findings by file, then by severity (errors first), then by line; those that need facts of this machine say so
 */
export function lint(servers: readonly DeployedServer[], release: Release = RELEASE_DEFAULT): readonly LintFinding[] {
  return lintConclusions(servers, release).findings.map(published)
}

function published({ typedFix, ...finding }: TypedFinding): LintFinding {
  void typedFix
  return finding
}

/**
 * The findings of `lint`, and the rules that it could not check.
 *
 * @param neighbours servers of other ensembles; only their clashes with `servers` are reported
 */
export function lintConclusions(
  servers: readonly DeployedServer[],
  release: Release,
  neighbours: readonly DeployedServer[] = [],
  scope?: LintScope,
): Conclusions {
  const conclusionsIn = (all: readonly DeployedServer[]): Conclusions => {
    const examination = new Examination(all, release, neighbours)
    // The error of an advice, such as skipACL=yes, is a valid value with consequences.
    return examination.conclude(lintRuns(examination, release, scope), ({ enforcement }) => enforcement !== 'advice')
  }
  const { findings: found, unchecked } = conclusionsIn(servers)
  const findings = inOrder(found, servers)
  if (!servers.some(isOnThisMachine)) return { findings, unchecked }
  const anywhere = new Set(conclusionsIn(servers.map(withoutMachine)).findings.map(identityOf))
  const marked = findings.map((finding) =>
    anywhere.has(identityOf(finding)) ? finding : { ...finding, message: `${finding.message} (on this machine)` },
  )
  return { findings: marked, unchecked }
}

/** The facts about a container come from its own description. */
function isOnThisMachine({ host, made, environment }: DeployedServer): boolean {
  return (
    host !== undefined &&
    host !== null &&
    host.isStated !== true &&
    made === undefined &&
    (environment === undefined || host.dataDir !== null)
  )
}

export function withoutMachine(files: DeployedServer): DeployedServer {
  if (!isOnThisMachine(files)) return files
  const { myid, ...others } = files
  void myid
  return { ...others, host: null }
}

function identityOf({ file, rule, message }: LintFinding): string {
  return `${file} ${rule} ${message}`
}

/** False if `lint` reports no error of these rules. Much cheaper, because it plans no fixes for the others. */
export function mayHaveError(server: DeployedServer, isWanted: (rule: RuleText) => boolean): boolean {
  const examination = new Examination([server], RELEASE_DEFAULT)
  const runs = lintRuns(examination, RELEASE_DEFAULT).filter(({ rule }) => isWanted(rule))
  return examination.conclude(runs).findings.some(({ severity }) => severity === 'error')
}

/** Every rule of the release, for each server and for all together. */
export function lintRuns(examination: Examination, release: Release, scope?: LintScope): readonly Run[] {
  return (RULE_TEXTS as readonly Rule[])
    .filter((rule) => isWithin(release, rule.releases))
    .flatMap((rule) => [
      ...examination.views.map((view) => ({ rule, findings: () => ofServer(rule, view, scope) })),
      { rule, findings: () => ofEnsemble(rule, examination, scope) },
    ])
}

const ALL_CHECKS = Object.values(CHECKS)

function* ofServer(rule: Rule, view: ServerView, scope?: LintScope): Found {
  const check = CHECKS[rule.id]
  if (check === undefined) return
  // An advice is about a value that Apache has understood.
  for (const site of rule.enforcement === 'advice' ? check(view) : withCommentFixes(check, view))
    if (isInScope(rule, site, scope) && !isUnknownSetting(rule, site, view))
      yield [view, findingOf(rule, withIntendedValues(site, rule, ALL_CHECKS, view), view)]
}

function* ofEnsemble(rule: Rule, { views, neighbours }: Examination, scope?: LintScope): Found {
  for (const { server, site } of JOINT_CHECKS[rule.id]?.(views, neighbours) ?? [])
    if (isInScope(rule, site, scope)) yield [server, findingOf(rule, site, server)]
}

function isInScope(rule: Rule, site: Site, scope?: LintScope): boolean {
  return (site.severity ?? rule.severity) === 'error' || scope?.(rule, site) !== false
}

/** A release ignores settings of later ones, so their values do no harm; `key-newer-than-release` reports them. */
function isUnknownSetting(
  { enforcement }: RuleText,
  { entry, key }: Site,
  { release, optionKeys }: ServerView,
): boolean {
  if (enforcement !== 'startup-refusal' || key === null || (entry === null && !optionKeys.includes(key))) return false
  const since = parseRelease(findKnob(key)?.apache?.since ?? '')
  return since !== null && isBefore(release, since)
}

/** The rules that have a check. */
export function checkedRules(): ReadonlySet<string> {
  return new Set([...Object.keys(CHECKS), ...Object.keys(JOINT_CHECKS)])
}

function inOrder(findings: readonly TypedFinding[], servers: readonly DeployedServer[]): readonly TypedFinding[] {
  const fileOrder = new Map(servers.map(({ file }, index) => [file, index]))
  const orderOf = ({ file }: LintFinding): number => fileOrder.get(file) ?? servers.length
  return [...findings].sort(
    (one, other) =>
      orderOf(one) - orderOf(other) ||
      SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity) ||
      one.line - other.line ||
      one.column - other.column,
  )
}
