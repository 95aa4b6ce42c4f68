import { commandLine } from '../../base/text/command-line.ts'
import type { PromiseName, PromiseResult, AuditVerdict } from '../../tools/verify/audit/audit-history.ts'
import type { Contradiction, Counterexample } from '../../tools/verify/audit/counterexample.ts'
import type { TreeDifference } from '../../tools/verify/audit/final-tree.ts'
import type { RecordedOperation } from '../../tools/verify/audit/recorded-operation.ts'
import type { VerifiedFault, VerifyResult } from '../../tools/verify/verify-result.ts'
import { counted, dateText, grouped, seconds } from '../../base/text/numbers.ts'
import {
  commandAfter,
  indented,
  line,
  list,
  paragraph,
  right,
  table,
  tiles,
  titled,
  warnings,
  type Document,
  type Tile,
} from '../document/document.ts'
import { BUILTIN_EXPLAINED } from '../document/engine-name.ts'
import { marked } from '../document/text.ts'
import { rehearsalDocument, rehearsalHeadline } from './rehearsal-document.ts'
import { fullLoadPart, staleSentence } from './full-load-text.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'

export const PROMISE_TEXTS: Readonly<Record<PromiseName, string>> = {
  'writes-present': 'Acknowledged writes are present at the end',
  'writes-once': 'No write was applied twice',
  'trees-equal': 'All servers have the same tree',
  'writes-linearizable': 'Writes are linearizable',
  'synced-reads-linearizable': 'Reads after sync are linearizable',
  'sessions-in-order': 'No session reads older data than before',
  'fresh-under-load': 'Stale answers are rare under full load',
}

const CONTRADICTIONS: Readonly<Record<Contradiction, string>> = {
  'went-back': 'The session read older data than it had seen before.',
  'zxid-went-back': 'A write has a lower zxid than an earlier one.',
  'not-yet-written': 'A read returned a value before a client wrote it.',
  'never-written': 'A read returned a value that no client wrote.',
  'refused-write': 'A read returned a value whose write the server had refused.',
  'older-than-acknowledged': 'A newer write was acknowledged before this operation started.',
  'same-version': 'Two writes were acknowledged with the same version, so one of them is lost.',
  gone: 'The znode existed, and no client has deleted it since.',
  'no-order': 'No order of these operations explains all answers.',
  lost: 'This write was acknowledged, but a server does not have it.',
  'applied-twice': 'One request created several znodes.',
}

const APACHE_SYNC =
  'This is a known limit of Apache ZooKeeper: its leader answers sync without asking the other servers, so a leader that ' +
  'was paused or cut off can return old data.'

const DIFFERENCES_SHOWN = 3

/** `zktune verify`. */
export function verifyDocument(result: VerifyResult): Document {
  const { promises, faults, differences, historyFile, settings, partial, rehearsal } = result
  const smallest = smallestOf(promises)
  const reasons = [...new Set(promises.flatMap(({ reason }) => reason ?? []))]
  const isUnsafe = settingsOf({ settings }).written('forceSync') === 'no'
  return [
    {
      kind: 'title',
      subject: runLine(result),
      answer:
        rehearsal === undefined
          ? [headline(result), staleSentence(result) ?? []].flat().join('. ')
          : rehearsalHeadline(rehearsal).replace(/\.$/, ''),
      about: [dateText(result.startedAt)],
    },
    tiles(verifyTiles(result), null),
    result.hardware === undefined ? null : paragraph(`Hardware: ${result.hardware}.`),
    result.state === undefined
      ? null
      : paragraph(`Test data: ${result.state}. The checks cover only the znodes of the run.`),
    rehearsal === undefined ? null : rehearsalDocument(rehearsal, result),
    partial ? paragraph(marked('alert', 'Interrupted: the result covers only the first part of the run.')) : null,
    promiseTable(result),
    fullLoadPart(result),
    list(reasons.map((reason) => `Undecided: ${reason}`)),
    smallest === null ? null : counterexample(smallest, faults),
    staleSentence(result) === null ? knownLimit(result) : null,
    differenceList(differences),
    faultTable(faults),
    warnings(faults.flatMap(({ problem }) => problem ?? [])),
    isUnsafe ? paragraph('forceSync=no: killed processes lose nothing, but a power failure can lose writes.') : null,
    historyFile === null
      ? null
      : commandAfter('Check the saved history again:', commandLine('zktune verify', [], { '--history': historyFile })),
  ]
}

function knownLimit({ engine, promises, ignored, rehearsal }: VerifyResult): Document {
  const name = 'synced-reads-linearizable'
  const isBroken = promises.some(({ promise, counterexample }) => promise === name && counterexample !== null)
  if (engine !== 'apache' || !isBroken) return null
  if (rehearsal !== undefined) return paragraph(`${APACHE_SYNC} It does not count against the change.`)
  return ignored.includes(name) ? null : paragraph(`${APACHE_SYNC} To accept this: --ignore synced-reads.`)
}

function headline({ verdict, promises, ignored, operations, faults }: VerifyResult): string {
  const counting = promises.filter(({ promise }) => !ignored.includes(promise))
  const count = counting.filter((each) => each.verdict === verdict).length
  const all = counted(counting.length, 'guarantee')
  const during = `in ${counted(operationCount(operations), 'operation')} with ${faults.length === 0 ? 'no faults' : counted(faults.length, 'fault')}`
  const words: Readonly<Record<AuditVerdict, string>> = {
    held: `HELD: the ensemble kept all guarantees${ignored.length === 0 ? '' : ' that count'} ${during}`,
    violated: `VIOLATED: the ensemble broke ${count} of ${all} ${during}`,
    undecided: `UNDECIDED: ${count} of ${all} could not be checked ${during}`,
  }
  return words[verdict]
}

function operationCount({ acknowledged, refused, unanswered }: VerifyResult['operations']): number {
  return acknowledged + refused + unanswered
}

function outageTile({ longestWaitMs, longestOutageMs }: NonNullable<VerifyResult['rehearsal']>): Tile {
  return longestWaitMs === undefined
    ? { label: 'Longest outage', value: seconds(longestOutageMs), unit: 's', note: 'of writes' }
    : { label: 'Longest wait', value: seconds(longestWaitMs), unit: 's', note: 'of a client' }
}

function verifyTiles({ promises, ignored, operations, faults, durationMs, rehearsal }: VerifyResult): readonly Tile[] {
  const counting = promises.filter(({ promise }) => !ignored.includes(promise))
  const held = counting.filter(({ verdict }) => verdict === 'held').length
  const isBroken = counting.some(({ verdict }) => verdict === 'violated')
  const notKeptLook = isBroken ? 'fail' : 'alert'
  return [
    {
      label: 'Guarantees kept',
      value: `${held} of ${counting.length}`,
      look: held === counting.length ? 'pass' : notKeptLook,
    },
    { label: 'Operations', value: grouped(operationCount(operations)), note: `in ${seconds(durationMs)} s` },
    rehearsal === undefined
      ? { label: 'Faults', value: grouped(faults.length), note: 'caused on purpose' }
      : outageTile(rehearsal),
    {
      label: 'Without an answer',
      value: grouped(operations.unanswered),
      note: 'operations lost with their connection',
    },
  ]
}

function runLine({ engine, software, servers, operations, durationMs, seed }: VerifyResult): string {
  const name = engine === 'builtin' ? BUILTIN_EXPLAINED : (software[0] ?? engine)
  const count = grouped(operationCount(operations))
  const parts = [
    counted(servers, 'server'),
    name,
    `${count} operations in ${seconds(durationMs)} s`,
    `${grouped(operations.unanswered)} without an answer`,
    `seed ${seed}`,
  ]
  return parts.join(' · ')
}

function promiseTable({ promises, ignored }: VerifyResult): Document {
  return table(
    ['guarantee', 'result'],
    promises.map(({ promise, verdict }) => [
      PROMISE_TEXTS[promise],
      [verdict === 'violated' ? marked('fail', 'VIOLATED') : verdict, ignored.includes(promise) ? ' (ignored)' : ''],
    ]),
  )
}

function faultTable(faults: readonly VerifiedFault[]): Document {
  const isCounted = faults.some(({ writesInFlight }) => writesInFlight !== undefined)
  return table(
    ['fault', 'servers', ...right('from', 'to', 'caught up'), ...(isCounted ? right('writes in flight') : [])],
    faults.map(({ fault, servers, startMs, endMs, caughtUpMs, writesInFlight = 0 }) => [
      fault.replace(/[=@].*$/, ''),
      servers.join(', '),
      `${seconds(startMs)} s`,
      `${seconds(endMs)} s`,
      caughtUpMs === null ? '-' : `${seconds(caughtUpMs)} s`,
      ...(isCounted ? [grouped(writesInFlight)] : []),
    ]),
  )
}

function smallestOf(promises: readonly PromiseResult[]): Counterexample | null {
  return promises.reduce<Counterexample | null>((least, { counterexample }) => {
    if (counterexample === null) return least
    return least === null || counterexample.operations.length < least.operations.length ? counterexample : least
  }, null)
}

function counterexample(
  { contradiction, operation, operations }: Counterexample,
  faults: readonly VerifiedFault[],
): Document {
  const paths = [...new Set(operations.map(({ path }) => path))]
  const rows = operations.map((each) => [
    preciseSeconds(each.startMs),
    each.outcome.kind === 'unknown' ? '-' : preciseSeconds(each.endMs),
    each.session < 0 ? `server ${-each.session}` : `session ${each.session}`,
    `${requestText(each)}${paths.length > 1 ? ` ${each.path}` : ''}`,
    `${answerText(each)}${each === operation ? ' ◀' : ''}`,
  ])
  const first = operations[0]
  const last = operations.at(-1)
  const during = faults.filter(({ startMs, caughtUpMs, endMs }) => {
    return startMs <= (last?.endMs ?? 0) && (caughtUpMs ?? endMs) >= (first?.startMs ?? 0)
  })
  const isMissing = contradiction === 'older-than-acknowledged' && operation.session < 0
  return [
    titled(
      `Smallest counterexample${paths.length === 1 ? `, znode ${paths[0]}` : ''}`,
      paragraph(isMissing ? 'The latest acknowledged write is missing at the end.' : CONTRADICTIONS[contradiction]),
    ),
    table([...right('start, s', 'end, s'), 'client', 'request', 'answer'], rows),
    during.length === 0 ? null : paragraph(`Faults at that time: ${during.map(({ fault }) => fault).join(', ')}`),
  ]
}

function requestText({ kind, value, ifVersion, isSynced, session }: RecordedOperation): string {
  const condition = ifVersion === null ? '' : ` if version ${ifVersion}`
  if (kind === 'read') {
    if (session < 0) return 'final read'
    return isSynced ? 'sync, read' : 'read'
  }
  return `${kind}${value === null ? '' : ` "${value}"`}${condition}`
}

function answerText({ kind, outcome, value }: RecordedOperation): string {
  if (outcome.kind === 'unknown') return 'none'
  if (outcome.kind === 'refused') return outcome.why
  if (kind === 'delete') return 'ok'
  if (outcome.version === null) return 'no znode'
  return `version ${outcome.version}${kind === 'read' ? `, "${value}"` : ''}`
}

function preciseSeconds(ms: number): string {
  return (ms / 1_000).toFixed(4)
}

function differenceList(differences: readonly TreeDifference[]): Document {
  const shown = differences.slice(0, DIFFERENCES_SHOWN).map(({ path, versions, missingOn }) =>
    titled(
      path,
      indented(
        2,
        list([
          ...versions.map(({ servers, value, stat }) => {
            const differing = Object.entries(stat).filter(([field, of]) =>
              versions.some((other) => Object.entries(other.stat).some(([name, own]) => name === field && own !== of)),
            )
            const fields = differing.map(([field, of]) => `${field} ${of}`).join(', ')
            return `server ${servers.join(', ')}: "${(value ?? '').slice(0, 40)}"${fields === '' ? '' : `, ${fields}`}`
          }),
          ...(missingOn.length === 0 ? [] : [`server ${missingOn.join(', ')}: no znode`]),
        ]),
      ),
    ),
  )
  const more = differences.length - DIFFERENCES_SHOWN
  return titled('Znodes that differ between servers', indented(2, shown, more > 0 ? line(`and ${more} more`) : null))
}
