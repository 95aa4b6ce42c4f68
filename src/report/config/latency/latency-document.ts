/** The latency of production and its causes, for `doctor`, `inspect` and `recommend`. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { listed } from '../../../base/kernel/list-text.ts'
import { counted, dateText } from '../../../base/text/numbers.ts'
import { clientText, loadSourceText } from '../../../config/production/client-load.ts'
import { REQUESTS_MIN, type Breakdown } from '../../../config/production/latency/breakdown.ts'
import { isUnknownCause, type ExplainedLatency, type LatencyCause } from '../../../config/production/latency/cause.ts'
import { BRIEF_SECONDS, isRecent } from '../../../config/production/latency/observed-latency.ts'
import { group, indented, inDepth, list, paragraph, type Document } from '../../document/document.ts'
import { strong } from '../../document/text.ts'
import { causeWords, suspectsText } from './cause-text.ts'
import { msText, serverTimes, stageChart, explainedStageTable, type NamedTime } from './stage-text.ts'

const GAP_TEXTS: Readonly<Record<NonNullable<Breakdown['gap']>, string>> = {
  'one-total':
    'To break the latency down into stages, zktune needs the complete mntr output of ZooKeeper 3.6 or later.',
  'no-stages': 'These metrics do not break the latency down into stages. The complete mntr output does.',
  'no-leader': "The time in the network is unknown without the leader's counters.",
  election: 'The time in the network is unknown, because the counters span an election. Take two readings under load.',
}

const ONE_READING = 'Such an average does not show the current latency. Save mntr twice under load, a minute apart.'
const OMITTED = 'The counters omit most pauses, waits in the socket, the network to the clients, and the clients.'

/** One sentence without a full stop, which opens the result of a slow ensemble; null: it has no cause. */
export function slowAnswer(latency: ExplainedLatency | null | undefined): string | null {
  const [cause] = latency?.causes ?? []
  if (!latency || cause === undefined) return null
  const since = isRecent(latency) ? '' : ` (${periodText(latency)})`
  const whole = `A ${cause.request} takes ${msText(latency[cause.request]?.meanMs ?? 0)}`
  const { subject } = causeWords(cause)
  if (cause.kind === 'gc-pauses') return `${whole}${since || ' on average'}, and some wait for ${subject}`
  if (isUnknownCause(cause)) return `${whole}${since}: slow, cause unknown`
  const part = cause.stage === null ? '' : `${msText(cause.ms)} of that `
  return `${whole}${since}, and ${cause.suspects.length === 0 ? '' : 'probably '}waits ${part}for ${subject}${readerText(cause)}`
}

function readerText({ kind, source }: LatencyCause): string {
  if (kind !== 'costly-reads' || source === undefined) return ''
  return ` in ${source.path}${source.client === null ? '' : `, likely by ${clientText(source.client)}`}`
}

/** Limits a good answer to what the counters show. @param good a sentence without a full stop */
export function withLatencyDoubt(good: string, latency: ExplainedLatency | undefined): string {
  if (latency?.verdict === undefined) return good
  switch (latency.verdict.kind) {
    case 'not-slow':
      return good
    case 'only-since-start':
    case 'too-few-requests':
      return `${good}; the present latency is unknown`
    case 'slow':
    case 'slow-cause-unknown':
    case 'slow-at-times':
      return slowAnswer(latency) ?? 'Requests were slow at times'
  }
}

export function latencyDocument(latency: ExplainedLatency | null | undefined): Document {
  if (!latency) return null
  const { write, read, slowest, causes } = latency
  const times: readonly NamedTime[] = [
    ['write', write],
    ['slowest period', slowest?.write ?? null],
    ['read', read],
  ]
  return [
    causes.map(causeBlock),
    group(latencyLines(latency, true), paragraph(tailText(latency))),
    causes.length + latency.slowestCauses.length === 0
      ? inDepth(explainedStageTable(times))
      : explainedStageTable(times),
    inDepth(stageChart('Where a write spends its time, for the clients of each server', serverTimes(latency))),
  ]
}

/** The means of reads and writes. @param hasLimits also say what they leave out */
export function latencyLines(latency: ExplainedLatency | null | undefined, hasLimits: boolean): Document {
  if (!latency) return null
  const sentences = totalSentences(latency).slice(0, hasLimits ? Infinity : 1)
  return [paragraph(sentences.join(' ')), otherPeriodTexts(latency).map((text) => paragraph(text))]
}

function causeBlock(cause: LatencyCause): Document {
  const { subject, evidence, fix } = causeWords(cause)
  return group(
    paragraph(strong('Slow:'), ` ${shareText(cause)} for ${subject}`),
    indented(
      2,
      list([
        `${evidence} ${suspectsText(cause)}`.trim(),
        cause.source !== undefined && loadSourceText(cause.source),
        fix !== null && `Fix: ${fix}`,
      ]),
    ),
  )
}

/** A cause without a stage of its own has only an upper limit. */
function shareText({ stage, ms }: LatencyCause): string {
  return `${stage === null && ms >= 0.05 ? 'up to ' : ''}${msText(ms)}`
}

function totalSentences(latency: ExplainedLatency): readonly string[] {
  const { write, read, request, gap, causes, period, slowest } = latency
  const isBrief = slowest === null && period.kind === 'interval' && (period.seconds ?? Infinity) < BRIEF_SECONDS
  const [first, second] = [
    write && { kind: 'write', text: msText(write.meanMs) },
    read && { kind: 'read', text: msText(read.meanMs) },
    // Before 3.6, the mean is rounded down.
    request && { kind: 'request', text: request.meanMs < 1 ? 'under 1 ms' : msText(request.meanMs) },
  ].filter((time) => time !== null)
  const other = second === undefined ? '' : ` and a ${second.kind} ${second.text}`
  return [
    first && `Within the servers, a ${first.kind} takes ${first.text}${other} (${periodText(latency)}).`,
    write !== null && write.count < REQUESTS_MIN && `That period includes only ${counted(write.count, 'write')}.`,
    write === null && read !== null && 'That period includes no write.',
    !isRecent(latency) && gap !== 'one-total' && ONE_READING,
    gap !== null && GAP_TEXTS[gap],
    causes.length === 0 && OMITTED,
    causes.length === 0 && isBrief && 'To catch bursts, save mntr twice, a minute apart.',
  ].filter((sentence) => typeof sentence === 'string')
}

function periodText({ period: { kind, seconds }, slowest, gap, verdict }: ExplainedLatency): string {
  if (gap === 'one-total') return 'mean since the last election or start'
  if (kind === 'uptime') return 'mean since their start'
  if (seconds === null) return 'mean since their reset'
  // A saved result without a verdict has the median period of its history.
  return slowest === null || verdict !== undefined
    ? `mean of ${lengthText(seconds)}`
    : `median of the periods of ${lengthText(seconds)}`
}

function otherPeriodTexts({
  slowest,
  slowestCauses,
  sinceStart,
  sinceStartCauses = [],
  causes,
}: ExplainedLatency): readonly string[] {
  const end = slowest?.period.end ?? null
  const [earlier] = causes.length === 0 ? sinceStartCauses : []
  return [
    slowest
      ? waitText(`In the slowest period${end === null ? '' : `, until ${dateText(end)}`}`, slowest, slowestCauses[0])
      : '',
    sinceStart && earlier ? waitText('On average since the start', sinceStart, earlier) : '',
  ]
}

function waitText(when: string, period: Breakdown, cause: LatencyCause | undefined): string {
  const request = cause?.request ?? (period.write === null ? 'read' : 'write')
  const why =
    cause === undefined
      ? '.'
      : `, and waited ${shareText(cause)} for ${causeWords(cause).subject}. ${suspectsText(cause)}`
  return `${when}, a ${request} took ${msText(period[request]?.meanMs ?? 0)}${why}`.trim()
}

function tailText({ tail }: ExplainedLatency): string {
  const events = tail.map(({ kind, longestMs, file }) => `a ${kind} of ${msText(longestMs)} (${file})`)
  return events.length === 0
    ? ''
    : `An average does not explain the p99. Single requests may have been delayed by ${listed(events, 'or')}.`
}

function lengthText(seconds: number): string {
  return durationText(Math.max(1, Math.round(seconds)) * 1_000, 2)
}
