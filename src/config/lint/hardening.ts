import type { LintFinding } from './lint-rule.ts'
import type { RuleId } from './rule-texts.ts'

/** Apache's defaults break these rules, so they apply to nearly every file, and the servers work with them. */
const HARDENING: ReadonlySet<string> = new Set<RuleId>([
  'admin-open-everywhere',
  'admin-plain-http',
  'db-autocreate-on',
  'leader-serves-large-ensemble',
  'log-dir-shared',
  'metrics-open-everywhere',
  'quorum-unauthenticated',
  'tls-async-close',
  'tls-handshake-storm',
])

export function isHardening({ rule }: LintFinding): boolean {
  return HARDENING.has(rule)
}
