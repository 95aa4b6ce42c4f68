/** The machines that a run stands for: the [hardware] section of a profile. */
import type { DiskModel } from '../../base/kernel/disk-model.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { type Problem } from '../../base/kernel/problems.ts'
import { microsecondsOf, numberOf, parseRate, parseSizeBytes } from '../../base/kernel/quantity.ts'
import { MIB } from '../../base/kernel/units.ts'
import type { Setting } from '../../config/zoocfg/findings.ts'
import { sectionReader } from './section.ts'

/** One server of the target. Null: the profile does not state the value. */
export interface PlannedHardware {
  /** The name of the last hardware profile. */
  readonly name: string
  /** Null: syncs are not delayed. */
  readonly disk: DiskModel | null
  /** Between two servers. The `links` of the plan say what the run emulates. */
  readonly roundTripMs: number | null
  /** The JVMs size their thread pools for them, but can use all cores of the test machine. */
  readonly cores: number | null
  /** Not emulated. */
  readonly memoryBytes: number | null
  /** The heap of Apache ZooKeeper, unless `--heap` sets another one. */
  readonly heapBytes: number | null
}

const TIME_MAX_MS = 10_000

const PARSERS = {
  sync: parseTimeMs,
  'sync.p99': parseTimeMs,
  syncsPerSecond: (text: string, where: string) => parseRate(text, { where, min: 1 }),
  bytesPerSecond: (text: string, where: string) => parseSizeBytes(text.replace(/\/s$/, ''), { where, min: 64 * 1024 }),
  roundTrip: parseTimeMs,
  cores: parseCores,
  memory: (text: string, where: string) => parseSizeBytes(text, { where, min: 64 * MIB }),
  heap: (text: string, where: string) => parseSizeBytes(text, { where, min: 16 * MIB }),
}

export type HardwareKey = keyof typeof PARSERS

export const HARDWARE_KEYS = Object.keys(PARSERS) as readonly HardwareKey[]
export const DISK_KEYS: readonly string[] = ['sync', 'sync.p99', 'syncsPerSecond', 'bytesPerSecond']

/** The values that one profile sets, in milliseconds, bytes or as a count. */
export type HardwarePart = Readonly<Partial<Record<HardwareKey, number>>>

export function readHardwareSection(section: ReadonlyMap<string, Setting>, problems: Problem[]): HardwarePart {
  const read = sectionReader(section, problems)
  const part: Partial<Record<HardwareKey, number>> = {}
  for (const key of HARDWARE_KEYS) {
    const value = read(key, (setting) => PARSERS[key](setting.value, setting.where))
    if (value !== null) part[key] = value
  }
  const { sync = 0, 'sync.p99': p99 } = part
  const where = section.get('sync.p99')?.where ?? ''
  if (p99 !== undefined && (!section.has('sync') || part.sync === 0)) {
    const what = 'sync.p99 needs a median above 0 in the same file'
    problems.push({ code: 'BadConfigValue', where, what, mend: 'Add the median, for example sync=1ms.' })
  } else if (p99 !== undefined && p99 < sync) {
    const what = `sync.p99 is below the median of ${sync} ms`
    problems.push({ code: 'BadConfigValue', where, what, mend: 'Raise sync.p99, or delete it for a constant time.' })
  }
  return part
}

/** @param parts from low to high priority. A spread belongs to the median of the same profile. */
export function plannedHardware(name: string, parts: readonly HardwarePart[]): PlannedHardware {
  const all = parts.reduce<HardwarePart>(
    (below, part) => ({ ...below, ...(part.sync === undefined ? {} : { 'sync.p99': part.sync }), ...part }),
    {},
  )
  const { sync: syncMs = 0, 'sync.p99': syncP99Ms = syncMs, syncsPerSecond = null, bytesPerSecond = null } = all
  const hasDisk = syncMs > 0 || syncsPerSecond !== null || bytesPerSecond !== null
  return {
    name,
    disk: hasDisk ? { syncMs, syncP99Ms, syncsPerSecond, bytesPerSecond } : null,
    roundTripMs: all.roundTrip || null,
    cores: all.cores ?? null,
    memoryBytes: all.memory ?? null,
    heapBytes: all.heap ?? null,
  }
}

/** Unlike other durations, these have fractions of a millisecond. */
function parseTimeMs(text: string, where: string): number {
  const us = microsecondsOf(text) ?? Number.NaN
  if (us <= TIME_MAX_MS * 1_000) return Math.round(us) / 1_000
  const what = `"${text}" is not a time from 0 to ${TIME_MAX_MS / 1_000} s`
  throw new ZktuneError('BadConfigValue', { where, what, mend: 'Write a number with a unit, such as 1.5ms or 140us.' })
}

/** A container can have a fraction of a core. */
export function parseCores(text: string, where: string): number {
  // 500m is the notation of Kubernetes.
  const cores = /\dm$/.test(text)
    ? numberOf(text.slice(0, -1)) / 1_000
    : numberOf(text.replace(/\s?(cores?|v?cpus?)$/i, ''))
  if (cores > 0 && Number.isFinite(cores)) return cores
  const what = `cores must be a number above 0, got "${text}"`
  throw new ZktuneError('BadConfigValue', { where, what, mend: 'Write a number such as 4 or 0.5.' })
}
