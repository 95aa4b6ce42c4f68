/**
 * The time that the transaction log of production adds to a restart and to an election. A trial is too short to write that log.
 *
 * Apache finds a transaction by reading its file from the beginning (FileTxnLog.FileTxnIterator). So a start reads the file before the
 * last snapshot, and then replays the newer one. Before an election, each server reads its current file (ZooKeeperServer.shutdown).
 */
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Ensemble, ProbeKind, ServerControl } from '../../ensemble/ensemble.ts'
import { numberOf } from '../../ensemble/server-figures.ts'
import type { LogParts } from './cost-metrics.ts'
import { plannedStorage } from '../../../plan/model/planned-storage.ts'
import { fullLogTransactions, meanLogTransactions } from '../../../advice/sizing/snapshot-model.ts'

export type ElectionLog = Omit<LogParts, 'withoutLogMs'>

interface Servers extends Pick<Ensemble, 'kind' | 'counters'> {
  readonly control: Pick<ServerControl, 'probe' | 'footprint'>
}

/** A shorter replay gives no speed. */
const REPLAYED_MIN = 1_000

export class ProductionLog {
  readonly #servers: Servers
  readonly #transactionBytes: number
  /** Mean numbers of transactions: since the last snapshot, in the current file, and in the file before that snapshot. */
  readonly #mean: Record<'replayed' | 'current' | 'previous', number>
  /** For one transaction; null: not measured. */
  #scanMs: number | null = null

  constructor(plan: RunPlan, servers: Servers, transactionBytes: number) {
    const storage = plannedStorage(plan)
    const replayed = meanLogTransactions(transactionBytes, storage)
    const halfFile = (storage.txnLogSizeLimitBytes ?? Infinity) / transactionBytes / 2
    const previous = Math.min(halfFile, fullLogTransactions(transactionBytes, storage))
    this.#mean = { replayed, current: Math.min(halfFile, replayed), previous }
    this.#servers = servers
    this.#transactionBytes = transactionBytes
  }

  /** Call it first, while the log has only the writes of the workload. */
  async measureScan(server: number): Promise<void> {
    this.#scanMs = await this.#probe(server, 'log-scan')
  }

  /** Call it just before the fault. @returns null for the built-in engine, or without a measured speed */
  async beforeElection(followers: readonly number[]): Promise<ElectionLog | null> {
    if (this.#scanMs === null) return null
    const files = await Promise.all(followers.map((id) => this.#fileLengths(id)))
    return {
      msPerTransaction: this.#scanMs,
      transactions: Math.round(this.#mean.current),
      measuredTransactions: Math.max(0, ...files.map(([current = 0]) => current)),
      transactionBytes: this.#transactionBytes,
    }
  }

  /**
   * The server must be restarted after this call.
   * @returns a function that splits the time of that restart; it gives null without a measured speed
   */
  async beforeRestart(server: number): Promise<(restartMs: number) => Promise<LogParts | null>> {
    const [current = 0, previous = 0] = await this.#fileLengths(server)
    const probedMs = await this.#probe(server, 'log-replay')
    return async (restartMs) => {
      const counters = (await this.#servers.counters()).get(server) ?? new Map<string, string>()
      const replayed = numberOf(counters, 'sum_startup_txns_loaded') ?? current
      const loadMs = numberOf(counters, 'sum_startup_txns_load_time')
      const replayMs = probedMs ?? (loadMs === null || replayed < REPLAYED_MIN ? null : loadMs / replayed)
      if (replayMs === null) return null
      const scanMs = this.#scanMs ?? 0
      const scanned = Math.max(0, current + previous - replayed)
      return {
        withoutLogMs: Math.max(0, restartMs - replayed * replayMs - scanned * scanMs),
        msPerTransaction: replayMs + (scanMs * this.#mean.previous) / this.#mean.replayed,
        transactions: Math.round(this.#mean.replayed),
        measuredTransactions: replayed,
        transactionBytes: this.#transactionBytes,
      }
    }
  }

  /** In transactions of the mean size, the newest file first. */
  async #fileLengths(server: number): Promise<readonly number[]> {
    const { logBytes } = await this.#servers.control.footprint(server)
    const zxidOf = (path: string): number => Number.parseInt(path.slice(path.lastIndexOf('.') + 1), 16)
    return Object.entries(logBytes)
      .toSorted(([one], [other]) => zxidOf(other) - zxidOf(one))
      .map(([, bytes]) => Math.round(bytes / this.#transactionBytes))
  }

  /** @returns null without a JVM that accepts an agent */
  async #probe(server: number, kind: ProbeKind): Promise<number | null> {
    if (this.#servers.kind !== 'apache') return null
    try {
      return await this.#servers.control.probe(server, kind)
    } catch (error) {
      if (error instanceof ZktuneError && error.code === 'ServerFailed') return null
      throw error
    }
  }
}
