/** Decides which settings are secret. All code that prints settings or writes them into reports must use it. */
import { findKnob, suggestKey } from '../catalogue/catalogue.ts'
import { readProperties } from './properties.ts'

/** Replaces the value of a secret. */
export const HIDDEN = '(hidden)'

/** For unknown keys. */
const LOOKS_SECRET = /(password|passwd|passphrase|secret|superdigest|\.pass)$/i

/** Whether the value must not be shown. A misspelled key is treated like the correct one. */
export function isSecret(key: string): boolean {
  const knob = findKnob(key)
  if (knob !== null) return knob.isSecret === true
  if (LOOKS_SECRET.test(key)) return true
  const meant = suggestKey(key)
  return meant !== null && findKnob(meant)?.isSecret === true
}

/** The value, or `HIDDEN` if it is a secret and not empty. */
export function shownValue(key: string, value: string): string {
  return value !== '' && isSecret(key) ? HIDDEN : value
}

/** Hides the secrets in the text of a zoo.cfg. Secrets in comments are also hidden, because they are often still valid. */
export function hideSecrets(text: string): string {
  let result = ''
  let shownTo = 0
  for (const { key, value, start, valueStart, valueEnd } of readProperties(text).entries) {
    result += hideInComments(text.slice(shownTo, start))
    result += shownValue(key, value) === value ? text.slice(start, valueEnd) : text.slice(start, valueStart) + HIDDEN
    shownTo = valueEnd
  }
  return result + hideInComments(text.slice(shownTo))
}

/** A key and its value in a comment: `ssl.keyStore.password=x`, `-Dzookeeper.ssl.keyStore.password=x`, `Password: x`. */
const ASSIGNMENT = /([\w.-]*\w)([ \t]*[=:][ \t]*|[ \t]+)(?=\S)/g

/** @param gap the text between two entries: comments and whitespace */
function hideInComments(gap: string): string {
  return gap.replace(/^[ \t\f]*[#!].*/gm, (comment) => {
    for (const { index, 0: match, 1: word = '', 2: separator = '' } of comment.matchAll(ASSIGNMENT)) {
      // A space separates key and value only after a key with a dot; otherwise the comment is normal text.
      const isAssignment = /[=:]/.test(separator) || word.includes('.')
      if (isAssignment && isSecret(word.replace(/^-D/, ''))) return comment.slice(0, index + match.length) + HIDDEN
    }
    return comment
  })
}
