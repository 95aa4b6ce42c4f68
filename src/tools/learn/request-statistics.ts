import { ChangeCounts } from './change-counts.ts'
import { ReadCounts } from './read-counts.ts'
import { SampledCounts } from './sampled-counts.ts'
import { SizeCounts } from './size-counts.ts'
import type { Transaction, TransactionKind } from './transaction.ts'

/** With uniform access, the most popular tenth of the znodes gets less than this share of the requests. */
const POPULAR_SHARE = 0.5
/** With fewer requests per znode, chance alone makes some of them popular. */
const REQUESTS_PER_ZNODE_MIN = 3

/** Requests for znodes that exist. */
const ON_EXISTING: readonly TransactionKind[] = ['set', 'get', 'exists', 'children']

/** Counts the writes of a transaction log, or the requests of clients. Its memory does not grow with their number. */
export class RequestStatistics {
  readonly counts: Partial<Record<TransactionKind, number>> = {}
  readonly sizes = new SizeCounts()
  readonly changes = new ChangeCounts()
  readonly reads = new ReadCounts()
  readonly #used = new SampledCounts()
  readonly #sessions = new Set<number>()
  #sessionsMax = 0
  /** By open session. */
  readonly #timeouts = new Map<number, number>()
  /** That of the session that was closed last; 0: none. */
  #lastTimeoutMs = 0
  #firstMs = Infinity
  #lastMs = -Infinity
  #second = 0
  #inSecond = 0
  #busiestSecond = 0

  add(transaction: Transaction): void {
    const { kind, timeMs, session, pathHash, valueBytes, changes, timeoutMs } = transaction
    if (timeoutMs > 0) this.addTimeout(session, timeoutMs)
    this.counts[kind] = (this.counts[kind] ?? 0) + 1
    this.#addTime(timeMs)
    if (kind === 'open-session' || kind === 'failed') return
    if (kind === 'close-session') return this.#close(session)
    this.#sessions.add(session)
    this.#sessionsMax = Math.max(this.#sessionsMax, this.#sessions.size)
    if (valueBytes >= 0) this.sizes.add(valueBytes)
    for (const change of changes) if (change.valueBytes >= 0) this.sizes.add(change.valueBytes)
    if (ON_EXISTING.includes(kind)) this.#used.add(pathHash)
    // Recipes such as locks create a znode for each turn, and delete it.
    else if (kind === 'delete') this.#used.delete(pathHash)
    this.changes.add(transaction)
  }

  addTimeout(session: number, timeoutMs: number): void {
    this.#timeouts.set(session, timeoutMs)
  }

  /** The session has ended, or its connection. */
  leave(session: number): void {
    this.#sessions.delete(session)
  }

  get requestCount(): number {
    return Object.values(this.counts).reduce((sum, count) => sum + count, 0)
  }

  /** Null without requests. */
  get time(): { readonly firstMs: number; readonly lastMs: number } | null {
    return this.#lastMs < this.#firstMs ? null : { firstMs: this.#firstMs, lastMs: this.#lastMs }
  }

  get busiestSecond(): number {
    return this.#busiestSecond
  }

  /** The most sessions that were open at the same time and had sent requests that the statistics contain. */
  get sessionCount(): number {
    return this.#sessionsMax
  }

  /** Ascending. Only open sessions count, because short ones, such as those of scripts, would outnumber them. */
  get sessionTimeouts(): readonly number[] {
    return [...this.#timeouts.values()].sort((one, other) => one - other)
  }

  /** Their median; null: unknown. */
  get sessionTimeoutMs(): number | null {
    return this.sessionTimeouts[Math.floor(this.#timeouts.size / 2)] ?? (this.#lastTimeoutMs || null)
  }

  /** Number of znodes that were written or read. */
  get znodeCount(): number {
    return this.#used.distinct
  }

  /** A few znodes get most of the requests. */
  get hasPopularZnodes(): boolean {
    const { counts } = this.#used
    const total = counts.reduce((sum, count) => sum + count, 0)
    if (total < REQUESTS_PER_ZNODE_MIN * counts.length) return false
    const popular = counts.slice(0, Math.ceil(counts.length / 10)).reduce((sum, count) => sum + count, 0)
    return counts.length >= 10 && popular >= POPULAR_SHARE * total
  }

  #close(session: number): void {
    this.#lastTimeoutMs = this.#timeouts.get(session) ?? this.#lastTimeoutMs
    this.#timeouts.delete(session)
    this.leave(session)
  }

  #addTime(timeMs: number): void {
    this.#firstMs = Math.min(this.#firstMs, timeMs)
    this.#lastMs = Math.max(this.#lastMs, timeMs)
    const second = Math.floor(timeMs / 1_000)
    if (second !== this.#second) {
      this.#second = second
      this.#inSecond = 0
    }
    this.#busiestSecond = Math.max(this.#busiestSecond, ++this.#inSecond)
  }
}
