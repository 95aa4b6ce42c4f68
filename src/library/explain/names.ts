/** Finds the names that screens print besides settings. */
import { meantName } from '../../base/kernel/did-you-mean.ts'
import { ruleExplanations, type NameExplanation } from '../../advice/explain/explain-rule.ts'
import { changeExplanations } from './change-names.ts'
import { checkExplanations } from './check-names.ts'

let known: readonly NameExplanation[] | undefined

function allNames(): readonly NameExplanation[] {
  return (known ??= [...ruleExplanations(), ...changeExplanations(), ...checkExplanations()])
}

/** Two commands can use one name. @param typed also in the brackets of a finding */
export function namedBy(typed: string): readonly NameExplanation[] {
  const wanted = typed.replace(/^\[(.*)\]$/, '$1').toLowerCase()
  const exact = allNames().filter(({ name, label }) => name.toLowerCase() === wanted || label?.toLowerCase() === wanted)
  if (exact.length > 0) return exact
  // Several offers of one rule or change have their key or a number behind its name.
  return allNames()
    .filter(({ name }) => name.includes('-') && wanted.startsWith(`${name}-`))
    .toSorted((one, other) => other.name.length - one.name.length)
    .slice(0, 1)
}

export function similarName(typed: string): string | null {
  return meantName(
    typed,
    allNames().map(({ name }) => name),
  )
}
