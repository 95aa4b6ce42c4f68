/** A fix for a missing setting takes the value of its misspelled line, so that both findings advise the same value. */
import { Secret } from '../../base/kernel/secret.ts'
import { findKnob, suggestKey } from '../../config/catalogue/catalogue.ts'
import { changesIn, withChangesMapped, type Change } from '../../config/catalogue/instruction.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import type { Site } from '../../config/deployment/site.ts'
import { isSecret } from '../../config/zoocfg/secrets.ts'
import type { Check } from './check.ts'
import type { RuleText } from './lint-rule.ts'

/** Other values, such as a number with a unit, need a correction of their own. */
const PLAIN_VALUE = /^(\d+|\/[\w./-]+)$/

/** @param checks the fix keeps its own value if one of them would report the intended one */
export function withIntendedValues(site: Site, rule: RuleText, checks: readonly Check[], view: ServerView): Site {
  const { entry, key, mend = rule.mend } = site
  if (entry !== null || key === null || !changesIn(mend).some((change) => isExample(change) && change.key === key))
    return site
  const intended = intendedValue(key, checks, view)
  if (intended === null) return site
  const withValue = (change: Change): Change =>
    isExample(change) ? { ...change, value: intendedValue(change.key, checks, view) ?? change.value } : change
  return { ...site, intended, mend: withChangesMapped(mend, withValue) }
}

function isExample({ kind, value }: Change): boolean {
  return kind === 'set' && value !== null
}

function intendedValue(key: string, checks: readonly Check[], view: ServerView): string | null {
  const line = view.lines.findLast((each) => findKnob(each.key) === null && suggestKey(each.key) === key)
  const value = line?.value.trim() ?? ''
  if (!PLAIN_VALUE.test(value) || isSecret(key) || view.writtenDetail(key) !== null) return null
  // The empty line ends a last line that has a backslash.
  const text = new Secret(`${view.files.text.reveal()}\n\n${key}=${value}\n`)
  const corrected = new ServerView({ ...view.files, text }, view.release)
  return checks.some((check) => [...check(corrected)].some((site) => site.key === key)) ? null : value
}
