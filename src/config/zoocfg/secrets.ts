/** Decides which settings are secret, and hides them in values and in the text of files. */
import { HIDDEN, looksSecret, secretIndex } from '../../base/kernel/secret.ts'
import { findKnob, suggestKey } from '../catalogue/catalogue.ts'
import { readProperties } from './properties.ts'

/** Only such keys are worth the search for the setting that they resemble. */
const NEAR_SECRET = /^(?=.*(store|digest|super)).{1,100}$/i

/** Whether the value must not be shown. A misspelled key is treated like the correct one. */
export function isSecret(key: string): boolean {
  const knob = findKnob(key)
  if (knob !== null) return knob.isSecret === true
  if (looksSecret(key)) return true
  const meant = NEAR_SECRET.test(key.slice(0, 101)) ? suggestKey(key) : null
  return meant !== null && findKnob(meant)?.isSecret === true
}

/** The value without secrets. A value can contain one in a comment, or in a line that a backslash has joined to it. */
export function shownValue(key: string, value: string): string {
  return value !== '' && isSecret(key) ? HIDDEN : hiddenToEnd(value)
}

/** A name in one line and its value in a following one, as in Kubernetes' `env` and Hadoop's XML. */
const NAME_THEN_VALUE =
  /(\bname["']?[ \t]*[:>][ \t]*["']?([\w.-]+)[^\n]{0,40}?\s{0,200}["<]?value["']?[ \t]*[:>][ \t]*)[^\r\n]+/g

/**
 * Hides the secrets in the text of a zoo.cfg, a shell script, YAML or XML, or a diff of them. Secrets in comments are also
 * hidden, because they are often still valid.
 */
export function hideSecrets(text: string): string {
  let result = ''
  let shownTo = 0
  for (const { key, value, valueStart, valueEnd } of readProperties(text).entries) {
    if (value === '' || !isSecret(key)) continue
    result += text.slice(shownTo, valueStart) + HIDDEN
    shownTo = valueEnd
  }
  return (result + text.slice(shownTo))
    .replaceAll(NAME_THEN_VALUE, (all, start: string, name: string) => (isSecret(name) ? start + HIDDEN : all))
    .replaceAll(/[^\r\n]+/g, hiddenToEnd)
}

function hiddenToEnd(text: string): string {
  const index = secretIndex(text, isSecret)
  return index === null ? text : text.slice(0, index) + HIDDEN
}
