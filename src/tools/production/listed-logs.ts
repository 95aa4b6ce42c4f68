/**
 * The size of a write, from the sizes of listed logs. A listing shows the preallocated size, whose last step can be empty or
 * full. Sources: FilePadding.calculateFileSizeWithPadding, FileTxnLog.commit.
 */
import { highest } from '../../base/kernel/amounts.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { usedValue } from '../../advice/sizing/provision.ts'
import type { ListedFile } from '../inputs/folder-listing.ts'
import { ownView } from '../../config/deployment/server-view.ts'

export interface LogSettings {
  /** Null: unknown. */
  readonly stepBytes: number | null
  /** Null: none, or unknown. */
  readonly limitBytes: number | null
}

/** A log that has a successor. `counter` is that of its last write. */
interface EndedLog extends ListedFile {
  readonly writes: number
}

interface ByteRange {
  readonly leastBytes: number
  readonly mostBytes: number
}

/** A file starts with its header and one step. */
const HEADER_BYTES = 16
/** The mean size of a write varies a little between the files of a steady load. */
const STEADY_FACTOR = 1.1
const LATEST_LOGS = 8
/** `ls -h` prints two digits. */
const ROUNDED_SHARE = 0.1

export function logSettingsIn(deployment: Deployment | null): LogSettings {
  const [server] = deployment?.servers ?? []
  const bytesOf = (key: 'preAllocSize' | 'txnLogSizeLimitInKb'): number | null => {
    const view = server && ownView(server)
    if (view === undefined || view.setting(key).kind === 'unknown') return null
    const kib = usedValue(key, view.written(key), undefined) ?? 0
    return kib > 0 ? 1_024 * kib : null
  }
  return { stepBytes: bytesOf('preAllocSize'), limitBytes: bytesOf('txnLogSizeLimitInKb') }
}

/** The time of a log is that of its last write, which the name of the next log tells. */
export function endedLogs(logs: readonly ListedFile[]): readonly EndedLog[] {
  return logs.flatMap((log, index) => {
    const next = logs[index + 1]
    return next?.epoch === log.epoch ? { ...log, counter: next.counter, writes: next.counter - log.counter } : []
  })
}

/** @returns null if each log can be almost empty */
export function writeSizeIn(logs: readonly ListedFile[], settings: LogSettings): ByteRange | null {
  const stepBytes = stepIn(logs, settings.stepBytes)
  // A longer file shows that the limit was not in force.
  const isLimited = logs.every(({ bytes }) => bytes <= (settings.limitBytes ?? 0) + 1.5 * stepBytes)
  const ranges = endedLogs(logs)
    .filter(({ bytes, writes }) => bytes > 0 && writes > 0)
    .map((log) => {
      const { leastBytes, mostBytes } = contentOf(log, stepBytes, isLimited ? settings.limitBytes : null)
      return { leastBytes: leastBytes / log.writes, mostBytes: mostBytes / log.writes }
    })
  const found = [ranges, ranges.slice(-LATEST_LOGS)].flatMap((each) => joined(each) ?? [])
  return highest(found, ({ leastBytes }) => leastBytes) ?? null
}

/** The files can be older than the setting. Without one, equal sizes are more likely one step than the same number of steps. */
function stepIn(logs: readonly ListedFile[], configured: number | null): number {
  const sized = logs.filter(({ bytes }) => bytes > 0)
  const smallest = highest(sized, ({ bytes }) => -bytes)
  const padded = sized.filter(({ bytes, isRounded }) => !isRounded && bytes % 1_024 === HEADER_BYTES)
  if (configured !== null && padded.every((log) => isPadded(log, configured))) return configured
  const usual = 1_024 * defaultNumber('preAllocSize')
  const first = smallest === undefined ? usual : smallest.bytes - (smallest.bytes % 1_024)
  const isMultiple = (log: ListedFile): boolean =>
    log.isRounded ? Math.abs(log.bytes / first - Math.round(log.bytes / first)) <= ROUNDED_SHARE : isPadded(log, first)
  if (first > 0 && sized.every(isMultiple)) return first
  return padded.every((log) => isPadded(log, usual))
    ? usual
    : sized.reduce((step, log) => (isPadded(log, 1_024) ? divisorOf(step, log.bytes - (log.bytes % 1_024)) : step), 0)
}

function divisorOf(one: number, other: number): number {
  return other === 0 ? one : divisorOf(other, one % other)
}

function isPadded({ bytes }: ListedFile, stepBytes: number): boolean {
  return bytes % stepBytes === 0 || bytes % stepBytes === HEADER_BYTES
}

/** The bytes of the transactions in a log. A server ends a log as soon as its size, with the new step, is above the limit. */
function contentOf(log: ListedFile, stepBytes: number, limitBytes: number | null): ByteRange {
  const { bytes, isRounded } = log
  const exactly = (value: number): ByteRange => ({ leastBytes: value, mostBytes: value })
  // Its last write has passed the preallocated end.
  if (!isRounded && !isPadded(log, stepBytes) && bytes > stepBytes) return exactly(bytes)
  const fullBytes = Math.max(0, Math.round(bytes / stepBytes) - 1) * stepBytes
  const isEndedByStep = limitBytes !== null && (isRounded ? fullBytes >= limitBytes : bytes > limitBytes)
  return isEndedByStep && fullBytes > 0 ? exactly(fullBytes) : { leastBytes: fullBytes, mostBytes: bytes }
}

/** One size that fits all logs; otherwise the typical one of the logs that prove something. */
function joined(ranges: readonly ByteRange[]): ByteRange | null {
  const least = highest(ranges, ({ leastBytes }) => leastBytes)?.leastBytes ?? 0
  const most = highest(ranges, ({ mostBytes }) => -mostBytes)?.mostBytes ?? 0
  if (least === 0) return null
  if (least <= STEADY_FACTOR * most) return { leastBytes: Math.min(least, most), mostBytes: Math.max(least, most) }
  const telling = ranges
    .filter(({ leastBytes }) => leastBytes > 0)
    .sort((one, other) => one.mostBytes - other.mostBytes)
  return telling[Math.floor(telling.length / 2)] ?? null
}
