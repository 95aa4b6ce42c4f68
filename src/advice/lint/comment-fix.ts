/** Gives every finding that a comment after the value causes the same fix, whichever rule reports it. */
import { Secret } from '../../base/kernel/secret.ts'
import { say, setting } from '../../config/catalogue/instruction.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import type { Site } from '../../config/deployment/site.ts'
import { escapeValue, type PropertyEntry } from '../../config/zoocfg/properties.ts'
import { isSecret } from '../../config/zoocfg/secrets.ts'
import type { Check } from './check.ts'

export function* withCommentFixes(check: Check, view: ServerView): Iterable<Site> {
  let remaining: ReadonlySet<string | null> | undefined
  for (const site of check(view)) {
    const { entry, key, fix, file } = site
    const value = entry === null ? null : beforeComment(entry)
    if (value === null || key === null || fix !== undefined || file !== undefined || isSecret(key)) {
      yield site
      continue
    }
    remaining ??= new Set([...check(withoutComments(view))].map((each) => each.key))
    const mend = say`Write ${setting(key, value)}, and put the comment on its own line.`
    yield remaining.has(key) ? site : { ...site, mend, fix: { kind: 'set', value } }
  }
}

function beforeComment({ value }: PropertyEntry): string | null {
  const at = value.indexOf('#')
  return at <= 0 ? null : value.slice(0, at).trimEnd()
}

function withoutComments({ files, properties, release }: ServerView): ServerView {
  const { text, entries } = properties.reveal()
  let result = ''
  let end = 0
  for (const entry of entries) {
    const value = beforeComment(entry)
    if (value === null) continue
    result += text.slice(end, entry.valueStart) + escapeValue(value)
    end = entry.valueEnd
  }
  return new ServerView({ ...files, text: new Secret(result + text.slice(end)) }, release)
}
