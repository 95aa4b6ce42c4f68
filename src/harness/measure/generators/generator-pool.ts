import type { Arrivals } from '../../../plan/model/plan.ts'
import type { AgreedTls, GeneratorTask, LoadProgress, PhaseTask, RecordedPhase } from '../../load/generator-message.ts'
import type { StartGenerator } from './generator-channel.ts'
import { GeneratorProcess } from './generator-process.ts'
import { machineMs } from '../../load/machine-clock.ts'
import { sumOf } from '../../../base/kernel/amounts.ts'

/** The task of all load generators of a run; each gets a part of the sessions. */
export interface PoolTask extends Omit<GeneratorTask, 'root' | 'firstSession' | 'sessionCount' | 'makesZnodes'> {
  /** The parent znode for the znodes of the load; '' is the root. */
  readonly chroot: string
}

/** A phase for all load generators; each gets a share of the rate. */
export interface PoolPhase {
  readonly name: string
  readonly load: Extract<PhaseTask['load'], { readonly kind: 'closed' }> | OpenPoolLoad
  readonly durationMs: number
  /** Absent: it follows from the duration. */
  readonly intervalMs?: number
  /** Absent: enough for every load generator to get the message. */
  readonly beginAfterMs?: number
  /** See `PhaseTask`. */
  readonly hasLeadIn?: boolean
  readonly isPreparation?: boolean
  /** The requests of all load generators together. With it, `durationMs` is only a limit. */
  readonly requests?: number
}

export interface OpenPoolLoad {
  readonly kind: 'open'
  readonly ratePerSecond: number
  readonly arrivals: Arrivals
}

/** Load generators on other machines. */
export interface GeneratorPlaces {
  /** @param index of the load generator, from 0 @returns starts it on its machine */
  at(index: number): StartGenerator
  /** Time for a message to reach the farthest of them. */
  readonly reachMs: number
}

export interface PoolHooks {
  /** Null or absent: all load generators run on this machine. */
  readonly places?: GeneratorPlaces | null
  /** Called with the sum over all load generators. */
  readonly onProgress?: (progress: LoadProgress) => void
}

/** Delay before a phase begins, so that every load generator gets the message in time. */
const BEGIN_AFTER_MS = 30

/** Target number of intervals per phase, and the possible lengths. */
const INTERVALS = 20
const INTERVAL_STEPS_MS: readonly number[] = [50, 100, 200, 250, 500, 1_000]
const INTERVALS_MAX = 600

/**
 * All load generators of a run. The sessions are spread over them, each gets a share of the rate in proportion to its sessions, and
 * phases begin on all of them at the same time.
 */
export class GeneratorPool implements AsyncDisposable {
  /** The znode below which the load has its data. */
  readonly root: string
  readonly #generators: readonly GeneratorProcess[]
  readonly #tasks: readonly GeneratorTask[]
  readonly #hooks: PoolHooks
  readonly #progress: (LoadProgress | null)[]
  #isCut = false

  private constructor(task: PoolTask, count: number, hooks: PoolHooks) {
    const { sessions } = task.workload
    const used = Math.min(count, sessions)
    const name = `zktune-${Math.floor(task.seed % 2 ** 32).toString(16)}-${Math.trunc(machineMs()).toString(36)}`
    const root = `${task.chroot}/${name}`
    this.root = root
    this.#hooks = hooks
    this.#progress = Array.from({ length: used }, () => null)
    this.#tasks = Array.from({ length: used }, (_, index) => {
      const firstSession = Math.floor((sessions * index) / used)
      const sessionCount = Math.floor((sessions * (index + 1)) / used) - firstSession
      return { ...task, root, firstSession, sessionCount, makesZnodes: index === 0 }
    })
    this.#generators = this.#tasks.map(
      (_, index) => new GeneratorProcess((progress) => this.#onProgress(index, progress), hooks.places?.at(index)),
    )
  }

  /** @param count number of processes; limited to the number of sessions */
  static start(task: PoolTask, count: number, hooks: PoolHooks = {}): GeneratorPool {
    return new GeneratorPool(task, count, hooks)
  }

  /**
   * Connects every session and creates the znodes.
   *
   * @returns the negotiated TLS parameters; null without TLS
   * @throws ZktuneError when a load generator failed
   */
  async open(): Promise<AgreedTls | null> {
    const agreed = await Promise.all(
      this.#generators.map((generator, index) => generator.open(this.#tasks[index] as GeneratorTask)),
    )
    return agreed[0] ?? null
  }

  /**
   * Runs one phase on all load generators.
   *
   * @returns the recording of each load generator; empty after `cut`
   */
  async run({ beginAfterMs = BEGIN_AFTER_MS, ...phase }: PoolPhase): Promise<readonly RecordedPhase[]> {
    if (this.#isCut) return []
    this.#progress.fill(null)
    const startMs = machineMs() + beginAfterMs + (this.#hooks.places?.reachMs ?? 0)
    const intervalMs = phase.intervalMs ?? intervalMsOf(phase.durationMs)
    return await Promise.all(
      this.#generators.map((generator, index) =>
        generator.run({
          ...phase,
          ...(phase.requests !== undefined && { requests: this.#partOf(phase.requests, index) }),
          load: this.#shareOf(phase.load, index),
          startMs,
          intervalMs,
        }),
      ),
    )
  }

  /** Ends the current phase immediately and prevents further phases. */
  cut(): void {
    this.#isCut = true
    for (const generator of this.#generators) generator.cut()
  }

  /** Closes every session, then stops the processes. */
  async close(): Promise<void> {
    await Promise.all(this.#generators.map((generator) => generator.close()))
  }

  /** Kills the processes. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#generators.map((generator) => generator[Symbol.asyncDispose]()))
  }

  /** The parts of all generators add up exactly. */
  #partOf(requests: number, index: number): number {
    const { firstSession, sessionCount, workload } = this.#tasks[index] as GeneratorTask
    const upTo = (session: number): number => Math.floor((requests * session) / workload.sessions)
    return upTo(firstSession + sessionCount) - upTo(firstSession)
  }

  #shareOf(load: PoolPhase['load'], index: number): PhaseTask['load'] {
    if (load.kind === 'closed') return load
    const task = this.#tasks[index] as GeneratorTask
    const share = task.sessionCount / task.workload.sessions
    return { ...load, ratePerSecond: load.ratePerSecond * share, offset: index / this.#generators.length }
  }

  #onProgress(index: number, progress: LoadProgress): void {
    // One load generator creates the znodes while the others are connected and wait.
    if (progress.phase === 'connecting' && this.#progress.some((each) => each?.phase === 'preparing')) return
    this.#progress[index] = progress
    const reports = this.#progress.flatMap((each) => (each?.phase === progress.phase ? each : []))
    this.#hooks.onProgress?.({
      phase: progress.phase,
      operations: sumOf(reports, (each) => each.operations),
      errors: sumOf(reports, (each) => each.errors),
      opsPerSecond: progress.opsPerSecond === null ? null : sumOf(reports, (each) => each.opsPerSecond ?? 0),
      // Percentiles cannot be added; the slowest generator shows a problem first.
      p99Us: Math.max(...reports.map((each) => each.p99Us ?? 0)) || null,
    })
  }
}

/** Enough intervals to judge a short phase, and a limited number for a long one. */
export function intervalMsOf(durationMs: number): number {
  const longest = durationMs / INTERVALS
  const step = INTERVAL_STEPS_MS.findLast((each) => each <= longest) ?? Math.max(1, longest)
  return durationMs / step > INTERVALS_MAX ? Math.ceil(durationMs / INTERVALS_MAX / 1_000) * 1_000 : step
}
