/** Runs a schedule of faults against a running ensemble. */
import { setTimeout as sleep } from 'node:timers/promises'
import { pause } from '../../base/io/until-aborted.ts'
import type { Ensemble, ServerControl } from '../ensemble/ensemble.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { FaultTarget, PlannedFault } from './fault-plan.ts'
import { caughtUpMs, progressOf } from './server-progress.ts'

/** All times are from `performance.now()`. */
export interface InjectedFault {
  readonly fault: PlannedFault
  /** Ids of the affected servers, in the order in which the fault reached them. Empty if it found no target. */
  readonly servers: readonly number[]
  readonly startMs: number
  /** When the cause ended: the last server was continued, or its new process was started. */
  readonly endMs: number
  /** When all affected servers had applied everything that the others had at `endMs`. Null: not before the time limit. */
  readonly caughtUpMs: number | null
  /** Why the fault found no target, or why a server did not return; null without a problem. */
  readonly problem: ZktuneError | null
}

/** `started`: the servers are about to be affected. `ended`: the cause has ended. `caught-up`: the servers are back. */
export interface FaultProgress {
  readonly fault: PlannedFault
  readonly stage: 'started' | 'ended' | 'caught-up'
  readonly servers: readonly number[]
}

interface InjectOptions {
  /**
   * Ends all faults at once: paused servers continue, killed servers are started without waiting for them, and the faults
   * that have not begun are left out.
   */
  readonly signal: AbortSignal
  readonly onFault?: (progress: FaultProgress) => void
  /** A fault that has found its target begins when this resolves. */
  readonly beforeFault?: () => Promise<void>
}

const TIMEOUT_MS = 60_000
const TARGET_POLL_MS = 50
const STOPPING_MS = 500

/**
 * Causes the faults at their times, counted from this call, and ends each of them after its duration. Check the faults with
 * `checkFaults` before. The ensemble does not report servers that a fault has stopped as lost (`onServerExit`).
 *
 * @returns the faults in the given order, when all servers have returned. Faults that the signal left out are missing
 */
export async function injectFaults(
  ensemble: Ensemble,
  faults: readonly PlannedFault[],
  options: InjectOptions,
): Promise<readonly InjectedFault[]> {
  const { control } = ensemble
  if (control === null) throw new RangeError('faults need servers that this process has started')
  const startMs = performance.now()
  // An unexpected error in one fault must also end the others.
  const failed = new AbortController()
  const signal = AbortSignal.any([options.signal, failed.signal])
  const ids = (await ensemble.servers()).map(({ id }) => id)
  const schedule = new FaultSchedule(control, ids, { ...options, signal })
  const ended = await Promise.allSettled(
    faults.map(async (fault) => {
      try {
        await wait(startMs + fault.atMs - performance.now(), signal)
        return signal.aborted ? null : await schedule.inject(fault)
      } catch (error) {
        failed.abort()
        throw error
      }
    }),
  )
  const injected = ended.map((each) => {
    if (each.status === 'rejected') throw each.reason
    return each.value
  })
  return injected.filter((each) => each !== null)
}

class FaultSchedule {
  readonly #control: ServerControl
  /** Ids of all servers. */
  readonly #servers: readonly number[]
  readonly #options: InjectOptions
  /** Servers that a fault has stopped and will start again. */
  readonly #stopped = new Set<number>()

  constructor(control: ServerControl, servers: readonly number[], options: InjectOptions) {
    this.#control = control
    this.#servers = servers
    this.#options = options
  }

  async inject(fault: PlannedFault): Promise<InjectedFault> {
    const { signal } = this.#options
    const servers = await this.#find(fault.target)
    if (servers.length > 0) await this.#options.beforeFault?.()
    const startMs = performance.now()
    if (servers.length === 0) {
      const problem = signal.aborted ? null : noTarget(fault, TIMEOUT_MS)
      return { fault, servers, startMs, endMs: startMs, caughtUpMs: null, problem }
    }
    const report = (stage: FaultProgress['stage']): void => this.#options.onFault?.({ fault, stage, servers })
    report('started')
    let endMs = startMs
    let problem: ZktuneError | null = null
    try {
      endMs = await this.#cause(fault, servers, () => report('ended'))
    } catch (error) {
      if (!(error instanceof ZktuneError)) throw error
      endMs = performance.now()
      // An aborted start is not a problem of the server.
      if (!signal.aborted) problem = error
    }
    const caughtUp = problem === null ? await this.#untilCaughtUp(servers) : null
    if (caughtUp !== null) report('caught-up')
    else if (!signal.aborted) problem ??= notBack(fault, servers, TIMEOUT_MS)
    return { fault, servers, startMs, endMs, caughtUpMs: caughtUp, problem }
  }

  /** @returns when the cause ended */
  async #cause(
    { kind, durationMs, delayMs }: PlannedFault,
    servers: readonly number[],
    onEnd: () => void,
  ): Promise<number> {
    const { signal } = this.#options
    const control = this.#control
    if (kind === 'kill') return await this.#restart(servers, durationMs, (id) => control.kill(id), onEnd)
    if (kind === 'restart-rolling') return await this.#restartInTurn(servers, durationMs, onEnd)
    const elapse = (): Promise<void> => wait(durationMs, signal)
    switch (kind) {
      case 'pause':
        await this.#pause(servers, elapse)
        break
      case 'partition':
      case 'slow-link':
        await this.#disturbLinks(servers, delayMs ?? Infinity, elapse)
        break
      case 'slow-disk':
        await this.#slowDisks(servers, delayMs ?? 0, elapse)
        break
      case 'fill-disk': {
        const stopped = await this.#fillDisk(servers, elapse)
        if (stopped.length > 0) return await this.#restart(stopped, 0, () => Promise.resolve(), onEnd)
      }
    }
    onEnd()
    return performance.now()
  }

  async #restartInTurn(servers: readonly number[], durationMs: number, onEnd: () => void): Promise<number> {
    const stop = (id: number): Promise<void> => this.#control.stop(id)
    let endMs = 0
    for (const id of servers) {
      if (this.#options.signal.aborted) break
      const isLast = id === servers.at(-1)
      endMs = await this.#restart([id], durationMs, stop, isLast ? onEnd : () => undefined)
      // The next server may only stop when this one counts for the quorum again.
      if (!isLast) await this.#untilCaughtUp([id])
    }
    return endMs
  }

  async #pause(servers: readonly number[], elapse: () => Promise<void>): Promise<void> {
    try {
      await Promise.all(servers.map((id) => this.#control.pause(id)))
      await elapse()
    } finally {
      await Promise.all(servers.map((id) => this.#control.resume(id)))
    }
  }

  /** Disturbs all links of the servers. @param delayMs Infinity: nothing arrives */
  async #disturbLinks(servers: readonly number[], delayMs: number, elapse: () => Promise<void>): Promise<void> {
    const ids = this.#servers
    const pairs = ids.flatMap((one) => ids.filter((other) => other > one).map((other) => [one, other] as const))
    const heals = pairs
      .filter((pair) => pair.some((id) => servers.includes(id)))
      .map(([one, other]) => this.#control.disturbLink(one, other, delayMs))
    await elapse()
    for (const heal of heals) heal()
  }

  async #slowDisks(servers: readonly number[], delayMs: number, elapse: () => Promise<void>): Promise<void> {
    const running = await this.#running(servers)
    const started = await Promise.allSettled(running.map((id) => this.#control.slowDisk(id, delayMs)))
    const slow = started.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []))
    if (slow.length === running.length) await elapse()
    await Promise.all(slow.map((each) => each.end()))
    for (const each of started) if (each.status === 'rejected') throw each.reason
  }

  /** @returns the servers that the full disk has stopped */
  async #fillDisk(servers: readonly number[], elapse: () => Promise<void>): Promise<readonly number[]> {
    // They share a file system, so one file fills the disk of all.
    const filler = await this.#control.fillDisk(servers[0] ?? 1)
    try {
      for (const id of servers) this.#control.allowExit(id)
      await elapse()
    } finally {
      await filler.end()
    }
    // A server needs a moment to stop after a failed write.
    await pause(STOPPING_MS, this.#options.signal)
    const running = await this.#running(servers)
    return servers.filter((id) => !running.includes(id) && !this.#stopped.has(id))
  }

  async #running(servers: readonly number[]): Promise<readonly number[]> {
    const states = await Promise.all(servers.map((id) => this.#control.isRunning(id)))
    return servers.filter((_, index) => states[index])
  }

  /** @returns when the new processes were started */
  async #restart(
    servers: readonly number[],
    durationMs: number,
    stop: (id: number) => Promise<void>,
    onEnd: () => void,
  ): Promise<number> {
    const { signal } = this.#options
    // Another fault can have stopped a server since it was chosen, and only one may start it.
    while (servers.some((id) => this.#stopped.has(id))) await sleep(TARGET_POLL_MS)
    for (const id of servers) this.#stopped.add(id)
    try {
      await Promise.all(servers.map(stop))
      await wait(durationMs, signal)
      // A server that was paused when it was killed starts unpaused.
      await Promise.all(servers.map((id) => this.#control.resume(id)))
      const endMs = performance.now()
      const starts = servers.map((id) => this.#control.start(id, { timeoutMs: TIMEOUT_MS, signal }))
      onEnd()
      const ended = await Promise.allSettled(starts)
      for (const each of ended) if (each.status === 'rejected') throw each.reason
      return endMs
    } finally {
      for (const id of servers) this.#stopped.delete(id)
    }
  }

  /** Waits for a target, because the ensemble may have no leader at the moment. */
  async #find(target: FaultTarget): Promise<readonly number[]> {
    const deadlineMs = performance.now() + TIMEOUT_MS
    while (!this.#options.signal.aborted) {
      const found = await this.#targetsNow(target)
      if (found.length > 0 || performance.now() > deadlineMs) return found
      await sleep(TARGET_POLL_MS)
    }
    return []
  }

  async #targetsNow(target: FaultTarget): Promise<readonly number[]> {
    const up = this.#servers.filter((id) => !this.#stopped.has(id))
    if (typeof target === 'number') return up.filter((id) => id === target)
    const progress = await progressOf(this.#control)
    const inRole = (...roles: readonly string[]): readonly number[] =>
      progress.filter(({ id, role }) => roles.includes(role) && !this.#stopped.has(id)).map(({ id }) => id)
    const leaders = inRole('leader', 'standalone')
    if (target === 'leader') return leaders.length === 1 ? leaders : []
    if (target === 'follower') return inRole('follower').slice(0, 1)
    // The leader is last, so that a rolling restart changes it only once.
    return [...up.filter((id) => !leaders.includes(id)), ...up.filter((id) => leaders.includes(id))]
  }

  async #untilCaughtUp(ids: readonly number[]): Promise<number | null> {
    const signal = AbortSignal.any([this.#options.signal, AbortSignal.timeout(TIMEOUT_MS)])
    return await caughtUpMs(this.#control, ids, signal)
  }
}

/** No time passes for 0 ms. */
async function wait(ms: number, signal: AbortSignal): Promise<void> {
  if (ms > 0) await pause(ms, signal)
}

function noTarget({ text, target }: PlannedFault, timeoutMs: number): ZktuneError {
  return new ZktuneError('Timeout', {
    where: `fault ${text}`,
    what: `the ensemble had no ${typeof target === 'number' ? `running server ${target}` : target} for ${timeoutMs} ms`,
    mend: 'Leave more time between the faults, or read the server logs; --keep keeps them.',
  })
}

function notBack({ text }: PlannedFault, servers: readonly number[], timeoutMs: number): ZktuneError {
  return new ZktuneError('Timeout', {
    where: `fault ${text}`,
    what: `not all affected servers (${servers.join(', ')}) had caught up ${timeoutMs} ms after the fault`,
    mend: 'Read the server logs; --keep keeps them.',
  })
}
