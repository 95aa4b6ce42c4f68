import { pause } from '../../base/io/until-aborted.ts'
import { hardwareText } from '../../plan/model/hardware-text.ts'
import { setMaxListeners } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { Prng } from '../../base/kernel/prng.ts'
import { stateText } from '../../plan/model/state-text.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { Software } from '../../harness/ensemble/ensemble.ts'
import { ZooKeeperError } from '../../protocol/client/zookeeper-error.ts'
import type { History } from './audit/audit-history.ts'
import { withWritesInFlight } from './coverage.ts'
import type { SavedHistory } from './history-file.ts'
import { Pace } from './pace.ts'
import { readTrees, type ServerAddress } from './read-trees.ts'
import { Recorder } from './recorder.ts'
import { aclFor, openClient, type ClientTarget } from './session-client.ts'
import type { VerifiedFault } from './verify-result.ts'
import { ledgerOf, ROOT, VerifySession } from './verify-session.ts'

const CONNECT_TIMEOUT_MS = 30_000
/** How long the last operations may take. */
const LAST_ANSWER_MS = 5_000
const PROGRESS_MS = 500
/** Clients work without a limit from shortly before a fault until it has reached the servers. */
const RUSH = { leadMs: 20, totalMs: 250 }

export interface VerifyProgress {
  readonly phase: string
  /** Planned length of the phase in milliseconds; null: unknown. */
  readonly totalMs: number | null
  /** Null while there is no load. */
  readonly opsPerSecond: number | null
}

/** On the clock of the operations. */
export interface Interval {
  readonly fromMs: number
  readonly toMs: number
}

interface ClientStyle {
  /** See `Pace`. */
  readonly burst?: number
  /** Every second client reconnects as slowly as Apache's Java client. */
  readonly hasJavaClients?: boolean
}

type FinalState = Pick<History, 'trees' | 'treesProblem'>

/** The clients of one run, and the record of their operations. */
export class Recording {
  readonly recorder = new Recorder()
  readonly quietPeriods: Interval[] = []
  /** For each client that behaves as the Java client, the numbers of its sessions. */
  readonly javaClients: Set<number>[] = []
  readonly #startedAt = new Date().toISOString()
  readonly #plan: RunPlan
  readonly #sessions: number
  readonly #signal: AbortSignal
  #target: ClientTarget
  #running: readonly VerifySession[] = []
  #durationMs = 0
  #pace: Pace | null = null
  /** Resolves at the end of a quiet period; null: there is none. */
  #quiet: Promise<unknown> | null = null

  private constructor(plan: RunPlan, target: ClientTarget, sessions: number, signal: AbortSignal) {
    this.#plan = plan
    this.#target = target
    this.#sessions = sessions
    this.#signal = signal
  }

  /**
   * Creates the folders of the sessions, and starts the clock.
   *
   * @param signal ends all waiting
   * @throws ZktuneError when the ensemble accepts no client
   */
  static async begin(plan: RunPlan, target: ClientTarget, sessions: number, signal: AbortSignal): Promise<Recording> {
    const { hosts, access } = target
    const client = openClient(hosts, access)
    try {
      await client.connected({ signal, timeoutMs: CONNECT_TIMEOUT_MS })
      const folders = Array.from({ length: sessions }, (_, index) => ledgerOf(index))
      await Promise.all([ROOT, ...folders].map((path) => client.create(path, '', { acl: aclFor(access) })))
    } finally {
      await client.close({ deadlineMs: 2_000 })
    }
    return new Recording(plan, target, sessions, signal)
  }

  /**
   * Runs the sessions until the work has ended.
   *
   * @param perSecond limit for the operations of all sessions together
   */
  async during<T>(
    work: () => Promise<T>,
    perSecond: number,
    onRate: (opsPerSecond: number) => void,
    { burst, hasJavaClients = false }: ClientStyle = {},
  ): Promise<T> {
    const { recorder } = this
    const stop = new AbortController()
    const until = AbortSignal.any([this.#signal, stop.signal])
    // One for each session and fault, which Node would take for a leak.
    setMaxListeners(0, this.#signal, until)
    const pace = new Pace(perSecond, this.#sessions, burst)
    this.#pace = pace
    let sessionCount = 0
    const sessions = Array.from({ length: this.#sessions }, (_, index) => {
      const turn = pace.forSession(index, until)
      const isLikeJava = hasJavaClients && index % 2 === 0
      const own = new Set<number>()
      if (isLikeJava) this.javaClients.push(own)
      return new VerifySession(index, new Prng(this.#plan.seed).fork(`session ${index}`), {
        ...this.#target,
        recorder,
        signal: until,
        isLikeJava,
        nextSession: () => {
          own.add(++sessionCount)
          return sessionCount
        },
        group: pace.groupOf(index),
        turn: () => turn().then(() => this.#quiet?.then(turn, turn)),
      })
    })
    this.#running = sessions
    let before = recorder.count
    const timer = setInterval(() => {
      onRate(((recorder.count - before) * 1_000) / PROGRESS_MS)
      before = recorder.count
    }, PROGRESS_MS)
    const running = Promise.all(sessions.map((session) => session.run()))
    const working = work()
    try {
      // A bug in a session ends the run at once.
      return await Promise.race([working, running.then(() => working)])
    } finally {
      clearInterval(timer)
      stop.abort()
      // Then no write is left that could still change a tree.
      const answered = new AbortController()
      await Promise.race([running, pause(LAST_ANSWER_MS, AbortSignal.any([this.#signal, answered.signal]))])
      answered.abort()
      await Promise.all(sessions.map((session) => session.close()))
      await running
      this.#durationMs = recorder.nowMs()
    }
  }

  /** Restarts the clients. @param target null: they stay stopped */
  async moveTo(target: ClientTarget | null): Promise<void> {
    this.#target = target ?? this.#target
    await Promise.all(this.#running.map((session) => session.moveTo(target)))
  }

  /** The sessions start no operation until the work has ended. */
  async quietly<T>(work: () => Promise<T>): Promise<T> {
    const fromMs = this.recorder.nowMs()
    const working = work()
    this.#quiet = working
    try {
      return await working
    } finally {
      this.#quiet = null
      this.quietPeriods.push({ fromMs, toMs: this.recorder.nowMs() })
    }
  }

  /** Resolves when writes are in flight, so that a fault can hit them, or when the clients do not get that far. */
  async untilWriting(): Promise<void> {
    const endMs = performance.now() + RUSH.totalMs
    this.#pace?.rush(RUSH.totalMs)
    await pause(RUSH.leadMs, this.#signal)
    while (this.recorder.writesInFlight === 0 && performance.now() < endMs) await nextTurn()
  }

  /** Reads the trees of all servers. Nothing may write meanwhile. */
  async finalState(servers: readonly ServerAddress[]): Promise<FinalState> {
    const signal = this.#signal
    const interrupted = { trees: null, treesProblem: 'the run was interrupted' }
    if (signal.aborted) return interrupted
    try {
      // The history is saved, and a starting tree is too large for it or confidential.
      const root = (this.#plan.state?.tree ?? null) === null ? '/' : ROOT
      const trees = await readTrees(servers, this.#target.access, { signal, nowMs: () => this.recorder.nowMs(), root })
      return { trees, treesProblem: null }
    } catch (error) {
      if (signal.aborted) return interrupted
      if (error instanceof ZktuneError) return { trees: null, treesProblem: errorText(error) }
      if (error instanceof ZooKeeperError) return { trees: null, treesProblem: error.message }
      throw error
    }
  }

  saved(state: FinalState, faults: readonly VerifiedFault[], software: readonly Software[]): SavedHistory {
    const plan = this.#plan
    const { operations, creates } = this.recorder
    const hardware = hardwareText(plan)
    const startingState = stateText(plan)
    return {
      run: {
        startedAt: this.#startedAt,
        engine: plan.engine,
        software: software.map(({ name, version }) => `${name} ${version}`),
        servers: plan.voters + plan.observers,
        settings: plan.settings.map(({ key, value }) => ({ key, value })),
        ...(hardware === null ? {} : { hardware }),
        ...(startingState === null ? {} : { state: startingState }),
        seed: plan.seed,
        durationMs: this.#durationMs,
        faults: withWritesInFlight(faults, this.recorder),
        partial: this.#signal.aborted,
      },
      history: { operations, creates, ...state },
    }
  }
}
