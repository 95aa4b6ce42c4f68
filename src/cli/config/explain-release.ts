/** `zktune explain 3.8.0` and `zktune explain ZOOKEEPER-3988`. */
import { existsSync } from 'node:fs'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { parseRelease, type Release } from '../../config/catalogue/release.ts'
import { findBug } from '../../advice/releases/known-bugs.ts'
import { TABLE_DATE } from '../../advice/releases/release-lines.ts'
import { releaseNotice } from '../../advice/releases/release-notice.ts'
import { bugDocument, bugRecords, releaseDocument } from '../../report/config/release-document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import type { ExplainFlags } from '../../library/call/options.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'

/** Also as servers, tags and archives write it: `3.8.0-5a02a05`, `v3.8.0`, `apache-zookeeper-3.8.0-bin`. */
const RELEASE = /^(?:(?:apache-)?zookeeper[-: ]|release-|v)?(\d+\.\d+(?:\.\d+)?)(?:\.x|-[\w-]*)?$/i
/** Also as the address of its page. */
const BUG = /^(?:https?:\/\/\S*[/=#])?(?:(?:ZOOKEEPER|ZK)[- ](\d+)|(CVE-\d{4}-\d+))$/i

/** @returns null for another word, and for the name of a file */
export function releaseNamed(word: string): Release | null {
  return existsSync(word) ? null : parseRelease(RELEASE.exec(word.trim())?.[1] ?? '')
}

/** @returns null for another word */
export function bugIdIn(word: string): string | null {
  const [, issue, cve] = BUG.exec(word.trim()) ?? []
  if (existsSync(word)) return null
  return issue === undefined ? (cve?.toUpperCase() ?? null) : `ZOOKEEPER-${issue}`
}

/** @throws ZktuneError UnknownName for a number that is no release of ZooKeeper */
export function checkRelease(release: Release, word: string): Release {
  if (release.major === 3) return release
  const mend =
    'Specify the ZooKeeper release, such as 3.8.4, not the version of Kafka or of an image. The command srvr shows it.'
  throw new ZktuneError('UnknownName', { where: word, what: 'zktune knows only releases 3.x of ZooKeeper', mend })
}

export function explainRelease(release: Release, flags: ExplainFlags, shell: Shell): void {
  const notice = releaseNotice(release, { servers: [] })
  if (flags.json === true) shell.print(documentOf('explain', { release: notice }))
  else if (flags.plain === true)
    shell.print(
      recordsText(notice.bugs.map(({ id, side, harm, fixed, title }) => [id, side, harm, fixed.join(' '), title])),
    )
  else shell.print(terminalText(releaseDocument(notice), shell.terminal))
}

/** @throws ZktuneError UnknownName */
export function explainBug(id: string, flags: ExplainFlags, shell: Shell): void {
  const bug = findBug(id)
  if (bug === null) {
    const page = id.startsWith('CVE')
      ? 'https://zookeeper.apache.org/security.html'
      : `https://issues.apache.org/jira/browse/${id}`
    const what = `this is not among the bugs that zktune knows; its list is not complete, and covers bugs known up to ${TABLE_DATE}`
    throw new ZktuneError('UnknownName', { where: id, what, mend: `Look it up at ${page}` })
  }
  const traces = bug.traces.map((trace) => ({ ...trace, message: trace.message?.source }))
  if (flags.json === true) shell.print(documentOf('explain', { bug: { ...bug, traces } }))
  else if (flags.plain === true) shell.print(recordsText(bugRecords(bug)))
  else shell.print(terminalText(bugDocument(bug), shell.terminal))
}
