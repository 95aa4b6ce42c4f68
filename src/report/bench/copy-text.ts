/** The check of the copy: one line, a table, and the doubt about a metric. */
import { listed } from '../../base/kernel/list-text.ts'
import { changeText, exactSizeText, grouped, insteadOf, percent, significant } from '../../base/text/numbers.ts'
import { STAGES, timeIn } from '../../config/production/latency/breakdown.ts'
import {
  COPY_PARTS,
  COPY_RATES,
  COPY_TOLERANCE,
  doubtsOf,
  type CopyCheck,
  type CopyPart,
  type CopyTime,
} from '../../plan/workload/load/copy-check.ts'
import { msText, STAGE_WORDS } from '../config/latency/stage-text.ts'
import { list, right, table, titled, type Document } from '../document/document.ts'
import { strong } from '../document/text.ts'

const number = (value: number): string => (value >= 100 ? grouped(value) : significant(value, 3))
const rate = (value: number): string => `${number(value)}/s`
const byteRate = (value: number): string => `${exactSizeText(value)}/s`
const time = (value: number): string => `${significant(value, 2)} ms`

const ROWS: Readonly<Record<CopyPart | CopyTime, readonly [label: string, text: (value: number) => string]>> = {
  readsPerSecond: ['reads', rate],
  writesPerSecond: ['writes', rate],
  changesPerWrite: ['changes per write', number],
  logBytesPerSecond: ['log bytes', byteRate],
  sentBytesPerSecond: ['sent bytes', byteRate],
  notificationsPerSecond: ['notifications', rate],
  znodes: ['znodes', grouped],
  dataBytes: ['stored bytes', exactSizeText],
  watches: ['watches', grouped],
  connections: ['connections', grouped],
  readLatencyMs: ['mean read latency', time],
  writeLatencyMs: ['mean write latency', time],
  cpuUsPerRequest: ['CPU time per request', (value) => `${number(value)} µs`],
}
/** Random arrivals move the rate of a short run by up to this share. */
const SAME_RATE = 0.05
const NAMED_MAX = 2
/** The most important first. */
const DOUBTS = [
  ['differs', 'differs from production in'],
  ['unknown', 'has no production value for'],
  ['unchecked', 'is not checked for'],
] as const

/** Follows the words "The copy": `matches production within 20 % in load and data; latency was not compared`. */
export function copyLine(check: CopyCheck): string {
  const at = isAtOwnRate(check) ? '' : `, at ${significant(check.speed ?? 1, 2)} times its rate`
  const doubt = leadingDoubt(check)
  const speed = otherSpeedText(check)
  if (speed !== null) return doubt === null ? `has the load of production, but ${speed}` : `${speed}, and ${doubt}`
  const uncompared = check.stages === undefined ? 'latency' : 'read latency'
  return (
    doubt ??
    `matches production within ${percent(COPY_TOLERANCE, 'whole')} in load and data${at}; ${uncompared} was not compared`
  )
}

function otherSpeedText({ stages }: CopyCheck): string | null {
  if (stages === undefined || stages.stage === null) return null
  const both = insteadOf(msText(timeIn(stages.copy)), msText(timeIn(stages.production)))
  return `is ${stages.verdict} (a write takes ${both}, mainly because of the stage "${STAGE_WORDS[stages.stage]}")`
}

function stageRows(check: CopyCheck): readonly string[][] {
  if (check.stages === undefined) return []
  const { production, copy, verdict, stage } = check.stages
  return STAGES.map((each) => [
    `write: ${STAGE_WORDS[each]}`,
    ...[production, ...(isScaled(check) ? [production] : []), copy].map((times) => msText(times[each])),
    '',
    each === stage ? verdict : '',
  ])
}

/**
 * `speed and disk may differ in production; try --from with a data folder`, for below the line.
 *
 * @param metrics those that the result shows
 */
export function copyCaveat(check: CopyCheck, metrics: readonly string[]): string | null {
  const doubtful = metrics.filter((metric) => doubtsOf(check, metric).length > 0)
  if (doubtful.length === 0) {
    const { helps } = check.figures.logBytesPerSecond
    const hasDisk = metrics.some((metric) => metric.startsWith('disk.'))
    return hasDisk && helps !== null
      ? `disk use may be higher, because counters miss a part of small writes; try ${helps}`
      : null
  }
  const parts = doubtful.flatMap((metric) => doubtsOf(check, metric))
  const topics = [...new Set(doubtful.map(topicOf))]
  return `${listed(topics)} may differ in production; try ${helpsOf(check, parts)}`
}

export function copyTable(check: CopyCheck): Document {
  const rows = (Object.keys(ROWS) as (keyof typeof ROWS)[]).map((name) => {
    const [label, text] = ROWS[name]
    const { production, copy, verdict } = check.figures[name]
    const values = [production, ...(isScaled(check) ? [expectedOf(check, name)] : []), copy].map((value) =>
      value === null ? '-' : text(value),
    )
    return [label, ...values, verdict === null ? '' : (changeOf(check, name) ?? ''), verdictText(check, name)]
  })
  const helps = [...new Set(COPY_PARTS.flatMap((part) => check.figures[part].helps ?? []))].map((input) => {
    const parts = COPY_PARTS.filter((part) => check.figures[part].helps === input)
    return `For ${listed(parts.map((part) => ROWS[part][0]))}, try ${input}.`
  })
  return titled(
    strong('Production and its copy on the test servers'),
    table(
      [
        'metric',
        ...right('production', ...(isScaled(check) ? ['expected'] : []), 'test servers', 'difference'),
        'verdict',
      ],
      [...rows, ...stageRows(check)],
    ),
    list([
      isScaled(check) &&
        `The run had ${significant(check.speed ?? 1, 3)} times the rate of production, so each difference is from the value expected at that rate.`,
      check.stages === undefined && 'Times depend on the hardware, so zktune does not judge whether they match.',
      ...helps,
    ]),
  )
}

function leadingDoubt(check: CopyCheck): string | null {
  for (const [verdict, words] of DOUBTS) {
    const own = COPY_PARTS.filter((part) => check.figures[part].verdict === verdict)
    const [first] = own
    if (first === undefined) continue
    const labels = own.map((part) => ROWS[part][0])
    const named = labels.length > NAMED_MAX ? [ROWS[first][0], `${labels.length - 1} more metrics`] : labels
    const change = verdict === 'differs' && own.length === 1 ? changeOf(check, first) : null
    return `${words} ${listed(named)}${change === null ? '' : ` (${change})`}`
  }
  return null
}

/** The input for the most important doubt. The table has the others. */
function helpsOf({ figures }: CopyCheck, parts: readonly CopyPart[]): string {
  const ranked = DOUBTS.flatMap(([verdict]) => parts.filter((part) => figures[part].verdict === verdict))
  return ranked.flatMap((part) => figures[part].helps ?? [])[0] ?? ''
}

/** A figure also matches if it is too small to matter. */
function verdictText(check: CopyCheck, name: CopyPart | CopyTime): string {
  const { copy, verdict } = check.figures[name]
  const expected = expectedOf(check, name) ?? 0
  const isApart = Math.abs((copy ?? 0) - expected) > COPY_TOLERANCE * expected
  return verdict === 'matches' && isApart ? 'negligible' : (verdict ?? '')
}

function isScaled({ speed }: CopyCheck): boolean {
  return speed !== null && Math.abs(speed - 1) > SAME_RATE
}

/** The figure of production, at the rate of the run. */
function expectedOf(check: CopyCheck, name: CopyPart | CopyTime): number | null {
  const { production } = check.figures[name]
  const factor = isScaled(check) && COPY_RATES.some((part) => part === name) ? (check.speed ?? 1) : 1
  return production === null ? null : production * factor
}

function changeOf(check: CopyCheck, name: CopyPart | CopyTime): string | null {
  const { copy } = check.figures[name]
  const expected = expectedOf(check, name)
  if (expected === null || copy === null || expected === 0) return null
  return changeText(copy / expected)
}

function isAtOwnRate({ speed }: CopyCheck): boolean {
  return speed === null || Math.abs(speed - 1) <= COPY_TOLERANCE
}

const TOPICS: Readonly<Record<string, string>> = {
  heap: 'memory',
  memory: 'memory',
  disk: 'disk use',
  snapshot: 'snapshots',
  restart: 'restarts',
  outage: 'outages',
  failover: 'outages',
  wait: 'outages',
  meanWait: 'outages',
  expired: 'outages',
}

function topicOf(metric: string): string {
  return TOPICS[metric.split('.')[0] ?? ''] ?? 'speed'
}
