import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { lint, mayHaveError } from './lint.ts'
import type { LintFinding, RuleText } from './lint-rule.ts'
import { RULE_TEXTS } from './rule-texts.ts'

/** The effect of each rule, without the general part about Apache. */
const EFFECTS: ReadonlyMap<string, string> = new Map(
  (RULE_TEXTS as readonly RuleText[])
    .filter(({ enforcement }) => enforcement === 'runtime-failure' || enforcement === 'runtime-crash')
    .map(({ id, why }) => [id, why]),
)

/** The errors of a file that Apache accepts at startup, but that make the service useless. */
export function unworkable({ file, text, knowledge, jvm = null }: DeployedServer): readonly LintFinding[] {
  // A run has its own machine, heap and server list.
  const options = jvm === null ? null : { ...jvm, heapMaxBytes: null, refused: [] }
  const server = { file, text, jvm: options, knowledge }
  if (!mayHaveError(server, ({ id }) => EFFECTS.has(id))) return []
  return lint([server]).flatMap((finding) => {
    const effect = EFFECTS.get(finding.rule)
    return finding.severity === 'error' && effect !== undefined ? [{ ...finding, effect }] : []
  })
}
