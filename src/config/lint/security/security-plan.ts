/** The fixes of all risks in one order that keeps clients connected. */
import { restart } from '../../catalogue/rollout-steps.ts'
import { APPLY } from '../fix-class.ts'
import type { LintFinding } from '../lint-rule.ts'
import type { RiskId } from './risk-texts.ts'

interface PlanStep {
  readonly rule: string
  /** Full sentences. */
  readonly step: string
}

/** A lower stage comes first. */
const STAGES: Readonly<Record<RiskId, number>> = {
  // No client notices these.
  'files-readable': 1,
  'secrets-in-process-list': 1,
  'jmx-open': 1,
  'published-super-password': 1,
  'admin-open': 1,
  'metrics-open': 1,
  // Logins must work before they are required.
  'passwords-refused': 2,
  'peers-unauthenticated': 3,
  'peers-unencrypted': 4,
  'peer-names-unchecked': 5,
  // The TLS port gets its final settings before clients move to it.
  'any-public-ca': 6,
  'old-tls': 6,
  'weak-ciphers': 6,
  'client-names-unchecked': 6,
  'clients-unencrypted': 7,
  'clients-unauthenticated': 8,
  // ACLs can match only when clients have their identities.
  'skip-acl': 9,
  // The earlier steps use the cons command.
  'four-letter-words': 10,
}
const STAGE_BY_RULE: ReadonlyMap<string, number> = new Map(Object.entries(STAGES))

/** @param findings those of other rules come first: they are errors that stop a server. Equal fixes are planned once. */
export function securityPlan(findings: readonly LintFinding[]): readonly PlanStep[] {
  const stageOf = ({ rule }: LintFinding): number => STAGE_BY_RULE.get(rule) ?? 0
  const fixes = findings.toSorted((one, other) => stageOf(one) - stageOf(other)).map(stepsOf)
  return [...new Map(fixes.map((steps) => [JSON.stringify(steps), steps])).values()].flat()
}

function stepsOf({ rule, mend, rollout }: LintFinding): readonly PlanStep[] {
  const steps = rollout?.kind === 'steps' ? rollout.steps : [restart(APPLY)]
  return steps.map((step) => {
    if (step.startsWith(`${APPLY}.`)) return { rule, step: mend + step.slice(APPLY.length + 1) }
    return { rule, step: step.includes(APPLY) ? `${step} Fix: ${mend}` : step }
  })
}
