/** Finds what a configuration leaves open to people who reach its ports or its machine. */
import { Examination, type Conclusions, type Found } from '../conclusions.ts'
import { findingOf } from '../finding.ts'
import { SEVERITIES, type TypedFinding } from '../lint-rule.ts'
import { lintRuns, RELEASE_DEFAULT } from '../lint.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import type { DeployedServer } from '../../../config/deployment/deployment.ts'
import type { Release } from '../../../config/catalogue/release.ts'
import { CLIENT_RISKS } from './client-risks.ts'
import { MACHINE_RISKS } from './machine-risks.ts'
import { PEER_RISKS } from './peer-risks.ts'
import { NO_LOCAL_FILES, type LocalFiles, type RiskChecks } from './risk-check.ts'
import { RISK_TEXTS } from './risk-texts.ts'

const CHECKS: RiskChecks = { ...CLIENT_RISKS, ...PEER_RISKS, ...MACHINE_RISKS }

/** The open risks, worst first, whatever file they are in. */
export function securityRisks(
  servers: readonly DeployedServer[],
  release: Release = RELEASE_DEFAULT,
  local: LocalFiles = NO_LOCAL_FILES,
): readonly TypedFinding[] {
  return securityConclusions(servers, release, local).findings
}

/** The open risks, and the risks that could not be checked. */
export function securityConclusions(
  servers: readonly DeployedServer[],
  release: Release,
  local: LocalFiles,
): Conclusions {
  const examination = new Examination(servers, release)
  const { views } = examination
  // With other errors Apache starts, and its risks are real.
  examination.conclude(lintRuns(examination, release), ({ enforcement }) => enforcement === 'startup-refusal')
  const runs = RISK_TEXTS.flatMap((rule) => views.map((view) => ({ rule, findings: () => risksOf(rule, view, local) })))
  const { findings, unchecked } = examination.conclude(runs)
  return { findings: worstFirst(findings), unchecked }
}

function* risksOf(risk: (typeof RISK_TEXTS)[number], view: ServerView, local: LocalFiles): Found {
  for (const site of CHECKS[risk.id]?.(view, local) ?? []) yield [view, findingOf(risk, site, view)]
}

/** Findings of one severity keep the order of `RISK_TEXTS`. */
export function worstFirst(findings: readonly TypedFinding[]): readonly TypedFinding[] {
  return [...findings].sort((one, other) => SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity))
}
