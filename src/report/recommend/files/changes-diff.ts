/** The differences between the user's files and the recommended ones: whole for `patch`, and without secrets for people. */
import { structuredPatch } from 'diff'

import { Secret } from '../../../base/kernel/secret.ts'
import { decodedText } from '../../../config/formats/configuration-format.ts'
import { hideSecrets } from '../../../config/zoocfg/secrets.ts'
import { lineDiff } from '../../document/line-diff.ts'
import type { PatchedFile } from './recommended-deployment.ts'

export const DIFF_FILE = 'changes.diff'

/** Bytes, as latin1. */
export function changesDiff(files: readonly PatchedFile[]): Secret {
  const parts = files.map(({ path, before, after }) => {
    const diff = lineDiff({ name: 'a', text: before.reveal() }, { name: 'b', text: after.reveal() })
    // After a tab, patch takes the whole name, also with spaces.
    const name = Buffer.from(path.includes(' ') ? `${path}\t` : path).toString('latin1')
    return `--- a/${name}\n+++ b/${name}\n${diff.slice(diff.indexOf('@@'))}`
  })
  return new Secret(parts.join(''))
}

/** Only the changed lines: their neighbours can have secrets that zktune does not recognise. */
export function shownDiff(files: readonly PatchedFile[]): string {
  const textOf = (bytes: Secret): string => `${decodedText(bytes.reveal()).replaceAll(/\r\n?/g, '\n').trimEnd()}\n`
  const parts = files.flatMap(({ path, before, after }) => {
    const { hunks } = structuredPatch('', '', textOf(before), textOf(after), undefined, undefined, { context: 0 })
    const changed = hunks.flatMap(({ oldStart, lines }) => [
      `@@ line ${oldStart} @@`,
      ...['-', '+'].flatMap((sign) => {
        const own = lines.filter((line) => line.startsWith(sign)).map((line) => line.slice(1))
        return own.length === 0 ? [] : hideSecrets(own.join('\n')).replaceAll(/^/gm, sign)
      }),
    ])
    return [`--- a/${path}`, `+++ b/${path}`, ...changed]
  })
  return parts.join('\n')
}
