/** The keys of a workload profile that give reads, writes and watches znodes of their own. */
import type { Problem } from '../../../base/kernel/problems.ts'
import { parseCount, parseDurationMs, parseSizeBytes, weightOf } from '../../../base/kernel/quantity.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Setting } from '../../../config/zoocfg/findings.ts'
import type { ValueSizes, WorkloadDetail, WorkloadShape } from '../../model/plan.ts'
import type { Parse } from '../../model/section.ts'
import { sectionReader } from '../../model/section.ts'
import { WORKLOAD_LIMITS } from '../../profiles/profile.ts'
import { meanBytes, parseValueSizes, valueSizesText } from '../value-sizes.ts'

/** Added to the size of the value: record header, request header and path. */
export const RECORD_OVERHEAD_BYTES = 128

export const DETAIL_LIMITS = {
  znodes: 100_000,
  lists: 1_000,
  listLength: 10_000_000,
  nameBytes: 4_096,
  timeoutMs: 2 ** 31 - 1,
} as const

const sizes: Parse<readonly ValueSizes[]> = ({ value, where }) =>
  parseValueSizes(value, { where, ...WORKLOAD_LIMITS.valueSizeBytes })

const PARSERS: { readonly [Key in keyof WorkloadDetail]-?: Parse<NonNullable<WorkloadDetail[Key]>> } = {
  mixOrder: word(['even', 'random']),
  sessionTimeout: ({ value, where }) => parseDurationMs(value, { where, min: 1, max: DETAIL_LIMITS.timeoutMs }),
  requestsInRow: count(1, 100),
  writeSize: sizes,
  writtenKeys: count(1, DETAIL_LIMITS.znodes),
  readSize: sizes,
  readKeys: count(1, DETAIL_LIMITS.znodes),
  missingReads: weight,
  multiCreates: count(0, WORKLOAD_LIMITS.multiSize.max),
  lists: count(1, DETAIL_LIMITS.lists),
  listLength: count(0, DETAIL_LIMITS.listLength),
  nameSize: ({ value, where }) => parseSizeBytes(value, { where, min: 1, max: DETAIL_LIMITS.nameBytes }),
  listRequest: word(['getChildren', 'getChildren2']),
  listNotifications: weight,
  listWatchers: count(1, WORKLOAD_LIMITS.watchers.max),
  valueNotifications: weight,
  valueWatchers: count(1, WORKLOAD_LIMITS.watchers.max),
  watchedSize: sizes,
  watchedKeys: count(1, DETAIL_LIMITS.znodes),
}

export const DETAIL_KEYS = Object.keys(PARSERS) as readonly (keyof WorkloadDetail)[]

export function readDetail(section: ReadonlyMap<string, Setting>, problems: Problem[]): WorkloadDetail {
  return Object.fromEntries(
    DETAIL_KEYS.flatMap((key) => {
      const value = sectionReader(section, problems)<unknown>(key, PARSERS[key])
      return value === null ? [] : [[key, value]]
    }),
  )
}

/** The inverse of `readDetail`. */
export function detailEntries(detail: WorkloadDetail): Readonly<Record<string, string | number>> {
  return Object.fromEntries(
    DETAIL_KEYS.flatMap((key): [string, string | number][] => {
      const value = detail[key]
      if (value === undefined) return []
      if (typeof value === 'object') return [[key, valueSizesText(value)]]
      if (key === 'sessionTimeout') return [[key, `${value}ms`]]
      return [[key, key === 'nameSize' ? `${value}B` : value]]
    }),
  )
}

const READ_WEIGHTS = ['missingReads', 'listNotifications', 'valueNotifications'] as const

/** These weights are parts of the reads of the mix, so they change with them. */
export function withReadsScaled(detail: WorkloadDetail, factor: number): WorkloadDetail {
  const scaled = READ_WEIGHTS.flatMap((key) =>
    detail[key] === undefined ? [] : [[key, detail[key] * factor] as const],
  )
  return { ...detail, ...Object.fromEntries(scaled) }
}

/** A higher layer with one size for all values replaces the separate sizes, and one with a mix replaces all weights. */
export function detailBelow(detail: WorkloadDetail, higher: { hasSize: boolean; hasMix: boolean }): WorkloadDetail {
  const replaced = [
    ...(higher.hasSize ? ['writeSize', 'readSize', 'watchedSize'] : []),
    ...(higher.hasMix ? READ_WEIGHTS : []),
  ]
  return Object.fromEntries(Object.entries(detail).filter(([key]) => !replaced.includes(key)))
}

export function hasNotifications({ detail }: WorkloadShape): boolean {
  return (detail?.listNotifications ?? 0) + (detail?.valueNotifications ?? 0) > 0
}

/** The sizes of the values that the load writes. */
export function writtenSizes({ detail, valueSizes }: WorkloadShape): readonly ValueSizes[] {
  return detail?.writeSize ?? valueSizes
}

/** The mean size of a write in the transaction log. */
export function loggedWriteBytes(shape: WorkloadShape): number {
  return Math.round(meanBytes(writtenSizes(shape))) + RECORD_OVERHEAD_BYTES
}

function count(min: number, max: number): Parse<number> {
  return ({ value, where }) => parseCount(value, { where, min, max })
}

function weight({ key, value, where }: Setting): number {
  const parsed = weightOf(value)
  if (Number.isFinite(parsed)) return parsed
  const what = `${key} must be a number of at least 0, got "${value}"`
  throw new ZktuneError('BadConfigValue', { where, what, mend: 'Write a weight like those of the mix, such as 40.' })
}

export function word<Word extends string>(words: readonly Word[]): Parse<Word> {
  return ({ key, value, where }) => {
    const found = words.find((known) => known.toLowerCase() === value.toLowerCase())
    if (found !== undefined) return found
    const what = `${key} must be ${words.join(' or ')}, got "${value}"`
    throw new ZktuneError('BadConfigValue', {
      where,
      what,
      mend: `Write ${key}=${words[0]}, or another of these values.`,
    })
  }
}
