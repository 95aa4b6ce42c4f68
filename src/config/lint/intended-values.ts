/** A fix for a missing setting takes the value of a line whose key is misspelled, so that two findings never advise two values. */
import { Secret } from '../../base/kernel/secret.ts'
import { findKnob, suggestKey } from '../catalogue/catalogue.ts'
import { changesIn, withChangesMapped, type Change } from '../catalogue/instruction.ts'
import { ServerView } from '../deployment/server-view.ts'
import type { Site } from '../deployment/site.ts'
import { escapeValue } from '../zoocfg/properties.ts'
import { isSecret } from '../zoocfg/secrets.ts'
import type { Check } from './check.ts'
import type { RuleText } from './lint-rule.ts'

/** Other values, such as a number with a unit, need a correction of their own. */
const PLAIN_VALUE = /^(\d+|\/[\w./-]+)$/

export function withIntendedValues(site: Site, rule: RuleText, check: Check, view: ServerView): Site {
  const { entry, key, mend = rule.mend } = site
  if (entry !== null || key === null || !changesIn(mend).some((change) => isExample(change) && change.key === key))
    return site
  const intended = intendedValue(key, view)
  if (intended === null || isStillReported(key, intended, check, view)) return site
  const withValue = (change: Change): Change =>
    isExample(change) ? { ...change, value: intendedValue(change.key, view) ?? change.value } : change
  return { ...site, intended, mend: withChangesMapped(mend, withValue) }
}

function isExample({ kind, value }: Change): boolean {
  return kind === 'set' && value !== null
}

function intendedValue(key: string, view: ServerView): string | null {
  const line = view.lines.findLast((each) => findKnob(each.key) === null && suggestKey(each.key) === key)
  if (line === undefined || isSecret(key) || view.writtenDetail(key) !== null) return null
  const value = line.value.trim()
  return PLAIN_VALUE.test(value) ? value : null
}

function isStillReported(key: string, value: string, check: Check, { files, release }: ServerView): boolean {
  // The empty line ends a last line that has a backslash.
  const text = new Secret(`${files.text.reveal()}\n\n${key}=${escapeValue(value)}\n`)
  return [...check(new ServerView({ ...files, text }, release))].some((site) => site.key === key)
}
