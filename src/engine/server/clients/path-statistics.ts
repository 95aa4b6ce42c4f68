import { DecodeError, type ByteReader } from '../../../base/kernel/bytes.ts'
import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { Prng } from '../../../base/kernel/prng.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import type { PathStatsSettings } from '../../../config/zoocfg/settings/telemetry-settings.ts'

/** Maximum number of distinct paths counted per slot; further paths are ignored until the next slot. */
const PATHS_PER_SLOT_MAX = 10_000

interface Slot {
  readonly reads: Map<string, number>
  readonly writes: Map<string, number>
}

const READS: ReadonlySet<number> = new Set([
  OpCode.exists,
  OpCode.getData,
  OpCode.getACL,
  OpCode.getChildren,
  OpCode.getChildren2,
  OpCode.getAllChildrenNumber,
])
const WRITES: ReadonlySet<number> = new Set([
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.createTTL,
  OpCode.delete,
  OpCode.setData,
  OpCode.setACL,
])

interface PathStatisticsOptions {
  readonly settings: PathStatsSettings
  readonly clock: Clock
  readonly prng: Prng
  /** Receives one line for the log. */
  readonly onNote: (note: string) => void
}

/** Logs the most requested paths periodically (`pathStats.*`, Apache's RequestPathMetricsCollector). */
export class PathStatistics {
  readonly #options: PathStatisticsOptions
  /** Newest last. */
  #slots: Slot[] = []
  #slotTimer: Timer | null = null
  #reportTimer: Timer | null = null

  constructor(options: PathStatisticsOptions) {
    this.#options = options
  }

  start(): void {
    const { settings } = this.#options
    this.#nextSlot()
    this.#reportAfter(settings.firstReportMs)
  }

  stop(): void {
    this.#slotTimer?.cancel()
    this.#reportTimer?.cancel()
  }

  /** @param from positioned at the request record, which starts with the path */
  onRequest(type: number, from: ByteReader): void {
    const { settings, prng } = this.#options
    const isRead = READS.has(type)
    if ((!isRead && !WRITES.has(type)) || !prng.chance(settings.sampleRate)) return
    const slot = this.#slots.at(-1)
    const path = pathOf(from)
    if (slot === undefined || path === null) return
    const counts = isRead ? slot.reads : slot.writes
    const trimmed = atDepth(path, settings.depthMax)
    const count = counts.get(trimmed)
    if (count !== undefined || counts.size < PATHS_PER_SLOT_MAX) counts.set(trimmed, (count ?? 0) + 1)
  }

  #nextSlot(): void {
    const { settings, clock } = this.#options
    this.#slots.push({ reads: new Map(), writes: new Map() })
    if (this.#slots.length > settings.slotsMax) this.#slots.shift()
    this.#slotTimer = clock.setTimer(settings.slotMs, () => this.#nextSlot())
  }

  #reportAfter(delayMs: number): void {
    this.#reportTimer = this.#options.clock.setTimer(delayMs, () => {
      const reads = this.#top(({ reads: counts }) => counts)
      const writes = this.#top(({ writes: counts }) => counts)
      this.#options.onNote(`most requested paths: reads ${reads}; writes ${writes}`)
      this.#reportAfter(this.#options.settings.reportEveryMs)
    })
  }

  #top(countsOf: (slot: Slot) => ReadonlyMap<string, number>): string {
    const totals = new Map<string, number>()
    for (const slot of this.#slots) {
      for (const [path, count] of countsOf(slot)) totals.set(path, (totals.get(path) ?? 0) + count)
    }
    const top = [...totals].sort(([, one], [, other]) => other - one).slice(0, this.#options.settings.topMax)
    return top.length === 0 ? 'none' : top.map(([path, count]) => `${path} ${count}`).join(', ')
  }
}

function pathOf(from: ByteReader): string | null {
  try {
    return from.string('path')
  } catch (error) {
    if (error instanceof DecodeError) return null
    throw error
  }
}

/** Truncates a path to its first `depthMax` parts; deeper paths count for their ancestor. */
function atDepth(path: string, depthMax: number): string {
  let end = 0
  for (let depth = 0; depth < depthMax; depth++) {
    end = path.indexOf('/', end + 1)
    if (end === -1) return path
  }
  return path.slice(0, end)
}
