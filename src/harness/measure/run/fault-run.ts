/** The planned faults of a benchmark run, and what clients notice of them. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import type { PlannedFault } from '../../fault/fault-plan.ts'
import { injectFaults, type FaultProgress, type InjectedFault } from '../../fault/inject-faults.ts'
import { machineOffsetMs } from '../../load/machine-clock.ts'
import type { FaultResult } from '../result/bench-result.ts'
import type { PlannedClient } from '../costs/client-mix.ts'
import { WaitingClients } from '../costs/waiting-clients.ts'
import type { KeptPhase } from '../result/run-record.ts'
import { SteadyClients } from '../generators/steady-clients.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { summedErrors } from '../result/failed-requests.ts'

/** With six sessions, a gap is known to about 2 ms, at a load of less than 600 operations per second. */
const PAUSE_MS = 10
/** Time limit for clients to succeed again after all servers have returned. */
const FLOWING_DEADLINE_MS = 30_000
const POLL_MS = 20

interface FaultRunOptions {
  /** The run measures the wait of these clients. */
  readonly waiting: readonly PlannedClient[]
  readonly signal: AbortSignal
  readonly onFault?: (progress: FaultProgress) => void
}

/** From the start of a fault until the next one starts, by `performance.now()`. */
interface Window {
  readonly fromMs: number
  readonly toMs: number
}

/** Disposing it ends all faults. */
export class FaultRun implements AsyncDisposable {
  readonly #ensemble: Ensemble
  readonly #faults: readonly PlannedFault[]
  readonly #options: FaultRunOptions
  readonly #clients: AsyncDisposable[] = []
  /** The times of successful operations: of all writers, of all readers, and of each waiting client. */
  readonly #writesMs: number[] = []
  readonly #readsMs: number[] = []
  #waitingMs: WaitingClients['writesMs'] = []
  readonly #over = new AbortController()
  #injecting: Promise<readonly InjectedFault[]> | null = null
  #injected: readonly InjectedFault[] = []
  #endMs = 0

  private constructor(ensemble: Ensemble, faults: readonly PlannedFault[], options: FaultRunOptions) {
    this.#ensemble = ensemble
    this.#faults = faults
    this.#options = options
  }

  /** @returns null without faults. @throws ZktuneError CannotConnect and the like */
  static async open(
    ensemble: Ensemble,
    faults: readonly PlannedFault[],
    options: FaultRunOptions,
  ): Promise<FaultRun | null> {
    if (faults.length === 0) return null
    const run = new FaultRun(ensemble, faults, options)
    try {
      await run.#observe('write', run.#writesMs)
      const waiting = new WaitingClients(ensemble, options.waiting, false)
      run.#clients.push(waiting)
      run.#waitingMs = waiting.writesMs
      await waiting.begin(options.signal)
      await run.#observe('read', run.#readsMs)
      return run
    } catch (error) {
      await run[Symbol.asyncDispose]()
      throw error
    }
  }

  async #observe(operation: 'write' | 'read', timesMs: number[]): Promise<void> {
    const own = { operation, pauseMs: PAUSE_MS, onAcknowledged: (nowMs: number) => timesMs.push(nowMs) }
    this.#clients.push(await SteadyClients.open(this.#ensemble, this.#options.signal, own))
  }

  /** Starts the schedule. Further calls have no effect. */
  begin(): void {
    const { signal, onFault } = this.#options
    this.#injecting ??= injectFaults(this.#ensemble, this.#faults, {
      signal: AbortSignal.any([signal, this.#over.signal]),
      ...(onFault === undefined ? {} : { onFault }),
    })
    this.#injecting.catch(() => undefined) // `ended` reports it
  }

  /** Resolves when all servers have returned and clients write and read again. */
  async ended(): Promise<void> {
    this.#injected = (await this.#injecting) ?? []
    const backMs = performance.now()
    const isFlowing = (times: readonly number[]): boolean => (times.at(-1) ?? 0) > backMs
    while (![this.#writesMs, this.#readsMs, ...this.#waitingMs].every(isFlowing)) {
      if (this.#options.signal.aborted || performance.now() - backMs > FLOWING_DEADLINE_MS) break
      await sleep(POLL_MS)
    }
    this.#endMs = performance.now()
  }

  /** Call it after `ended`. @param zeroMs the zero of the times in the result, by `performance.now()` */
  results(kept: readonly KeptPhase[], zeroMs: number): readonly FaultResult[] {
    return this.#injected.map(({ fault, servers, startMs, endMs, caughtUpMs, problem }) => {
      // Clients cannot tell faults of the same moment apart, so each of them has the effect of all.
      const together = this.#injected.filter((each) => each.fault.atMs === fault.atMs)
      const later = this.#injected.filter((each) => !together.includes(each) && each.startMs > startMs)
      const window = {
        fromMs: Math.min(...together.map((each) => each.startMs)),
        toMs: Math.min(this.#endMs, ...later.map((each) => each.startMs)),
      }
      return {
        fault: fault.text,
        servers,
        startMs: startMs - zeroMs,
        durationMs: endMs - startMs,
        ...(together.length > 1 && { plannedMs: fault.atMs }),
        catchUpMs: caughtUpMs === null ? null : caughtUpMs - endMs,
        waitMs: Math.max(...this.#waitingMs.map((timesMs) => longestGapMs(timesMs, window))),
        withoutWritesMs: longestGapMs(this.#writesMs, window),
        withoutReadsMs: longestGapMs(this.#readsMs, window),
        errors: errorsIn(kept, window),
        sessionsLost: kept
          .flatMap(({ recorded }) => recorded.flatMap(({ expiredMs }) => expiredMs ?? []))
          .filter((atMs) => isWithin(atMs - machineOffsetMs(), window)).length,
        problem: problem?.message ?? null,
      }
    })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#over.abort()
    await this.#injecting?.catch(() => undefined)
    await Promise.all(this.#clients.map((each) => each[Symbol.asyncDispose]()))
  }
}

/** @param timesMs ascending times of successful operations */
export function longestGapMs(timesMs: readonly number[], { fromMs, toMs }: Window): number {
  let lastMs = fromMs
  let longestMs = 0
  for (const atMs of timesMs) {
    if (atMs <= fromMs) continue
    if (atMs >= toMs) break
    longestMs = Math.max(longestMs, atMs - lastMs)
    lastMs = atMs
  }
  return Math.max(longestMs, toMs - lastMs)
}

/** Errors of the load by code. An interval belongs to the period in which it ends. */
export function errorsIn(phases: readonly Pick<KeptPhase, 'recorded'>[], window: Window): FaultResult['errors'] {
  const within = ({ startMs, intervalMs, intervals }: RecordedPhase) =>
    intervals.filter(({ index }) => isWithin(startMs - machineOffsetMs() + (index + 1) * intervalMs, window))
  const intervals = phases.flatMap(({ recorded }) => recorded).flatMap(within)
  return summedErrors(intervals.flatMap(({ operations }) => operations))
}

function isWithin(atMs: number, { fromMs, toMs }: Window): boolean {
  return atMs > fromMs && atMs <= toMs
}
