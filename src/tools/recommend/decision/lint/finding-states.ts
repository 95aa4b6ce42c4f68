/** The findings of lint in the user's files, and what a recommendation does about each. */
import type { PodOwner } from '../../../../config/deployment/pod-owner.ts'
import { underOperator } from '../../../../advice/lint/forced-finding.ts'
import { byHarm, harmOf, needsAttention, type Harm } from '../../../../advice/lint/harm.ts'
import type { LintFinding } from '../../../../advice/lint/lint-rule.ts'
import type { DecidedProposal } from '../proposal.ts'

export interface TrackedFinding extends Pick<LintFinding, 'rule' | 'severity' | 'message' | 'mend' | 'assumption'> {
  readonly harm: Harm
  /** `fixed`: the written files do not have it. `offered`: an offer has its fix. `open`: it is left to the user. */
  readonly state: 'fixed' | 'offered' | 'open'
}

type Named = Pick<LintFinding, 'rule' | 'message'>

/** The servers of an ensemble often have the same finding, each in its own line. */
export function isSameFinding(one: Named, other: Named): boolean {
  return one.rule === other.rule && one.message === other.message
}

/** A change can alter the figures in the message of a finding that stays. */
export function isAmong({ rule, key }: LintFinding, findings: readonly LintFinding[]): boolean {
  return findings.some((each) => each.rule === rule && each.key === key)
}

/** The worst first, without hardening advice. @param left the findings in the written files */
export function trackedFindings(
  today: readonly LintFinding[],
  left: readonly LintFinding[],
  proposals: readonly DecidedProposal[],
  operator?: PodOwner,
): readonly TrackedFinding[] {
  const offered = proposals.flatMap(({ decision, findings }) => (decision === 'offered' ? findings : []))
  const asked = proposals.flatMap(({ decision, fixes }) => (decision === 'offered' ? fixes : []))
  const fixed = today.filter((finding) => !isAmong(finding, left))
  const stateOf = (finding: LintFinding): TrackedFinding['state'] => {
    if (fixed.includes(finding)) return 'fixed'
    const isOfSize = finding.rule === 'autopurge-disabled'
    if ((finding.assumption !== undefined || isOfSize) && asked.some(({ key }) => key === finding.key)) return 'offered'
    return offered.some((each) => isSameFinding(each, finding)) ? 'offered' : 'open'
  }
  // Today's findings also have the assumption about the release.
  return [...left.map((each) => today.find((own) => isSameFinding(own, each)) ?? each), ...fixed]
    .filter(
      (finding, index, all) =>
        needsAttention(finding) && index === all.findIndex((each) => isSameFinding(each, finding)),
    )
    .sort(byHarm)
    .map((finding) => {
      const { rule, severity, message, mend, assumption } = underOperator(finding, operator)
      return {
        rule,
        severity,
        message,
        mend,
        ...(assumption !== undefined && { assumption }),
        harm: harmOf(finding),
        state: stateOf(finding),
      }
    })
}
