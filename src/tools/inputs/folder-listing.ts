/** The snapshots and logs in a pasted listing of a data folder: `ls -l` with its usual options and languages, `du -h`, or `dir`. */
import { DAY_MS } from '../../base/kernel/units.ts'

export interface ListedFile {
  readonly kind: 'snapshot' | 'log'
  readonly name: string
  readonly epoch: number
  /** Counts the writes of one epoch. */
  readonly counter: number
  readonly bytes: number
  readonly isCompressed: boolean
  /** Null: the line has no date that zktune can read. */
  readonly time: ListedTime | null
}

interface ListedTime {
  /** As written, read as UTC. */
  readonly ms: number
  /** False: `ms` is in `ANY_YEAR`. */
  readonly hasYear: boolean
  readonly precisionMs: number
}

export interface FolderListing {
  readonly file: string
  /** The files of each folder, the oldest first. */
  readonly folders: readonly (readonly ListedFile[])[]
}

/** A leap year, so that each date exists. */
const ANY_YEAR = 2024
const LINE_LENGTH_MAX = 1_000
const NAME = /(?:^|[\s/\\*'"])((snapshot|log)\.([\da-f]{1,16})(\.gz|\.snappy)?)[*'"]*(?:\s+(?:#|<-|\/\/).*)?\s*$/
/** `ls` prints these lines before the files of each folder. */
const FOLDER_HEAD = /^\s*(?:total\s+\S+|\S+:)\s*$/
const SIZE = String.raw`(\d+(?:[.,]\d+)*) ?([KMGT]i?B?|B)?`
const MONTHS = [
  'ja|ene|gen',
  'fe|fé',
  'mar|mä|mr',
  'ap|av|ab',
  'ma[iyg]|mei',
  'jun|juin|giu',
  'jul|juil|lug',
  'au|ao|ag',
  'se',
  'o[ckut]',
  'no',
  'd[eéi]',
]
const MONTH = String.raw`\p{L}{3,5}\.?`
const CLOCK = String.raw`(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:\.\d+)?)?`
const CLOCK_OR_YEAR = String.raw`(?:${CLOCK}(?: +(?<lateYear>\d{4}))?|(?<year>\d{4}))`
/** The size stands directly before the date. */
const LONG_FORMS = [
  String.raw`(?:(?<year>\d{4})-)?(?<month>\d\d)-(?<day>\d\d)(?:[ T]${CLOCK}(?: ?[+-]\d\d:?\d\d)?)?`,
  String.raw`(?<month>\d\d?) ?[月월] *(?<day>\d\d?) ?[日일]? +${CLOCK_OR_YEAR}`,
  String.raw`(?<month>${MONTH}) +(?<day>\d\d?) +${CLOCK_OR_YEAR}`,
  String.raw`(?<day>\d\d?)\.? +(?<month>${MONTH}) +${CLOCK_OR_YEAR}`,
].map((date) => new RegExp(String.raw`(?:^|\s)${SIZE} +${date}\s+\S*$`, 'iu'))
/** Without a unit, the number of `du` or `ls -s` counts blocks of an unknown size. */
const SHORT_FORM = new RegExp(String.raw`^\W*(\d+(?:[.,]\d+)?)([KMGT])\]?\s+\S*$`, 'i')
/** The order of day and month depends on the language of Windows, so only the size is read. */
const WINDOWS_FORM = /\d:\d\d(?: ?[AP]M)? +(\d+(?:[.,]\d{3})*)()\s+$/i

/** @returns null if no line has a snapshot or a log with its size */
export function readListing(file: string, text: string): FolderListing | null {
  const folders: ListedFile[][] = [[]]
  for (const line of text.split(/\r?\n|\r/)) {
    if (line.length > LINE_LENGTH_MAX) continue
    const listed = fileIn(line.replaceAll(/[\t\xa0]/g, ' '))
    if (listed !== null) folders.at(-1)?.push(listed)
    else if (FOLDER_HEAD.test(line)) folders.push([])
  }
  const byZxid = (one: ListedFile, other: ListedFile): number => one.epoch - other.epoch || one.counter - other.counter
  const found = folders
    .filter(({ length }) => length > 0)
    .map((files) => [...new Map(files.map((each) => [each.name, each])).values()].sort(byZxid))
  return found.length === 0 ? null : { file, folders: found }
}

function fileIn(line: string): ListedFile | null {
  const [, name, kind, digits = '', ending] = NAME.exec(line) ?? []
  if (name === undefined) return null
  const head = line.slice(0, line.lastIndexOf(name))
  const match = [...LONG_FORMS, SHORT_FORM, WINDOWS_FORM].map((form) => form.exec(head)).find((each) => each !== null)
  if (match === undefined) return null
  const zxid = BigInt(`0x${digits}`)
  return {
    kind: kind === 'log' ? 'log' : 'snapshot',
    name,
    epoch: Number(zxid >> 32n),
    counter: Number(zxid & 0xffff_ffffn),
    bytes: bytesOf(match[1] ?? '', match[2] ?? ''),
    isCompressed: ending !== undefined,
    time: match.groups === undefined ? null : timeOf(match.groups),
  }
}

/** A comma is a decimal sign before a unit, and otherwise separates thousands. */
function bytesOf(number: string, unit: string): number {
  const power = 'KMGT'.indexOf(unit.toUpperCase().charAt(0) || 'B') + 1
  return power === 0
    ? Number(number.replaceAll(/\D/g, ''))
    : Math.round(Number(number.replace(',', '.')) * 1_024 ** power)
}

function timeOf(parts: Readonly<Record<string, string | undefined>>): ListedTime | null {
  const { month = '', day, hour, minute, second, lateYear, year = lateYear } = parts
  const monthIndex = /^\d+$/.test(month)
    ? Number(month) - 1
    : MONTHS.findIndex((start) => new RegExp(`^(?:${start})`, 'i').test(month))
  if (monthIndex < 0) return null
  const [hours = 0, minutes = 0, seconds = 0] = [hour, minute, second].map((part) => Number(part ?? 0))
  const clockMs = second === undefined ? 60_000 : 1_000
  return {
    ms: Date.UTC(Number(year ?? ANY_YEAR), monthIndex, Number(day), hours, minutes, seconds),
    hasYear: year !== undefined,
    precisionMs: hour === undefined ? DAY_MS : clockMs,
  }
}
