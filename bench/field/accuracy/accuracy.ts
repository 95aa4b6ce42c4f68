import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism, loadavg } from 'node:os'
import { join } from 'node:path'
import type { Case, Outcome } from '../case.ts'
import { median } from '../site/numbers.ts'
import { differenceText, figureText, tableText, type Unit } from '../table.ts'
import { claimsOf, type Claim } from './claims.ts'
import type { Subject } from './subjects.ts'
import { measureTruth, type Truth } from './truth.ts'
import { verdictOf, type Bound } from './verdict.ts'

const SIZE = { words: '20 %', lowest: 0.8, highest: 1.2 }
const WAIT = { words: '25 %', lowest: 0.75, highest: 1.25 }
const CPU = { words: 'factor 1.5', lowest: 1 / 1.5, highest: 1.5 }

/** @param isRepeat the folder has the readings and the real figures of an earlier run */
export async function checkAccuracy(subject: Subject, place: Case, isRepeat: boolean): Promise<Outcome> {
  const file = join(place.folder, 'truth.json')
  if (!isRepeat) writeFileSync(file, JSON.stringify(await measureTruth(subject, place.home, place.folder), null, 2))
  const { usual, high, liveHeapBytes, hangs } = JSON.parse(readFileSync(file, 'utf8')) as Truth
  const claims = await claimsOf(place)

  const rows = [
    row('log a day', 'bytes', usual.logBytesPerDay, claims.log, SIZE),
    row('sent a second', 'bytes', usual.sentBytesPerSecond, claims.sent, SIZE),
    row('notifications', 'per-second', usual.notificationsPerSecond, claims.notifications, SIZE),
    row('live heap', 'bytes', liveHeapBytes, claims.heap, SIZE),
    row('wait in a hang', 'ms', median(hangs.map((hang) => hang.longestWaitMs)), claims.wait, WAIT),
    row('CPU a request', 'us', high.cpuUsPerRequest - high.compilerUsPerRequest, claims.cpu, CPU),
  ]
  const lines = [
    tableText(
      ['figure', 'real', 'calculated', 'test servers', 'bound', 'verdict', 'warning'],
      rows.map(({ cells }) => cells),
    ),
    '',
    `${rows.filter(({ verdict }) => verdict === 'met').length} of ${rows.length} figures meet their bound without a warning.`,
    `Requests per second: ${Math.round(usual.requestsPerSecond)}, and ${Math.round(high.requestsPerSecond)} for the CPU time.`,
    `Load average on ${availableParallelism()} cores: ${high.machineLoad} with the program, ${loadavg()[0]} with zktune.`,
  ]
  return { text: lines.join('\n'), isPassed: rows.every(({ verdict }) => verdict !== 'MISSED') }
}

function row(name: string, unit: Unit, real: number, claim: Claim, bound: Bound) {
  const verdict = verdictOf(real, claim, bound)
  const values = [claim.calculated, claim.measured].map((value) =>
    value === undefined ? '' : `${figureText(value, unit)} (${differenceText(value, real)})`,
  )
  const parts = claim.warnings.map(({ part }) => part).join(', ')
  return { verdict, cells: [name, figureText(real, unit), ...values, bound.words, verdict, parts] }
}
