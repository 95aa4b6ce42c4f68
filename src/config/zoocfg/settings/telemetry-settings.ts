import { javaDecodedInt } from '../java-number.ts'
import type { SettingReader } from '../setting-reader.ts'

/** Audit log and request statistics. */
export interface TelemetrySettings {
  /** Log each change that a client requests. */
  readonly isAudited: boolean
  /** Null: off. */
  readonly pathStats: PathStatsSettings | null
  /** Measure the acknowledgement latency of every n-th slot; null: off. */
  readonly ackSampleEvery: number | null
}

export interface PathStatsSettings {
  /** Share of requests that is counted, 0 to 1. */
  readonly sampleRate: number
  /** Path components; deeper znodes are counted for their ancestor at this depth. */
  readonly depthMax: number
  /** Paths are counted per time slot; the oldest slot is dropped. */
  readonly slotMs: number
  readonly slotsMax: number
  readonly firstReportMs: number
  readonly reportEveryMs: number
  /** Paths per report, for reads and for writes. */
  readonly topMax: number
}

const MINUTE_MS = 60_000

export function readTelemetrySettings(from: SettingReader): TelemetrySettings {
  const every = from.lenientNumber('leader.ackLoggingFrequency', { fallback: 1_000 }, javaDecodedInt)
  const pathStats = readPathStats(from)
  return {
    isAudited: from.lenientSwitch('audit.enable', false),
    pathStats: from.lenientSwitch('pathStats.enabled', false) ? pathStats : null,
    ackSampleEvery: every > 0 ? every : null,
  }
}

function readPathStats(from: SettingReader): PathStatsSettings {
  const whole = (key: string, fallback: number, min: number): number =>
    from.lenientNumber(`pathStats.${key}`, { fallback, min }, javaDecodedInt)
  return {
    sampleRate: from.refusedDecimal('pathStats.sampleRate', { fallback: 0.1, min: 0, max: 1 }),
    depthMax: whole('maxDepth', 6, 1),
    slotMs: whole('slotDuration', 15, 1) * 1_000,
    slotsMax: whole('slotCapacity', 60, 1),
    firstReportMs: whole('initialDelay', 5, 0) * MINUTE_MS,
    reportEveryMs: whole('delay', 5, 1) * MINUTE_MS,
    topMax: whole('topPathMax', 20, 1),
  }
}
