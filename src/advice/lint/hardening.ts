import type { LintFinding } from './lint-rule.ts'
import type { RuleId } from './rule-texts.ts'

/** Stands for all of these rules in `--ignore` and in comments. */
export const ALL_HARDENING = 'hardening'

/** Apache's defaults break these rules, so they apply to nearly every file, and the servers work with them. */
const HARDENING: ReadonlyMap<string, string> = new Map<RuleId, string>([
  ['admin-open-everywhere', 'anyone on the network can use the AdminServer'],
  ['admin-plain-http', 'the AdminServer has no TLS'],
  ['db-autocreate-on', 'a server that has lost its data may still vote'],
  ['leader-serves-large-ensemble', 'clients take time from the leader'],
  ['log-dir-shared', 'snapshots slow down the log in the same folder'],
  ['metrics-open-everywhere', 'anyone on the network can read the metrics'],
  ['quorum-unauthenticated', 'any host on the network can pose as a server'],
  ['tls-async-close', 'closing a TLS socket can delay an election'],
  ['tls-handshake-storm', 'a burst of TLS clients can time out'],
])

/** The risk in a few words; null for another rule. */
export function hardeningRisk(rule: string): string | null {
  return HARDENING.get(rule) ?? null
}

export function isHardening({ rule }: Pick<LintFinding, 'rule'>): boolean {
  return HARDENING.has(rule)
}
