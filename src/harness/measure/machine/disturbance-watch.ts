import { freeBytesAt, memoryKills } from '../../../base/io/machine-room.ts'
import { SuspensionWatch } from '../../../base/io/suspension-watch.ts'
import { errnoOf } from '../../../base/io/system-error.ts'
import { Disturbed, type DisturbingEvent } from '../../../base/kernel/disturbance.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { EndedEarly, type Exit, exitText, mayLackMemory, outsideSignalOf } from '../../ensemble/local-process.ts'
import { plannedFaults } from '../../fault/fault-plan.ts'
import { foldersOf } from '../result/environment.ts'

const DISK_LOOK_MS = 200
/** A file system refuses writes a little before its last block. */
const FULL_BYTES = 256 * 1_024

export type Suspension = Extract<DisturbingEvent, { kind: 'suspension' }>

/** @throws Disturbed instead of the result or the error of disturbed work */
export async function watched<T>(
  plan: RunPlan,
  work: (watch: DisturbanceWatch) => Promise<T>,
  tolerates?: () => boolean,
): Promise<T> {
  using watch = new DisturbanceWatch(plan, tolerates)
  const result = await watch.explaining(work(watch))
  watch.throwIfDisturbed()
  return result
}

/** Watches for events from outside while one ensemble runs. */
export class DisturbanceWatch implements Disposable {
  readonly #plan: RunPlan
  readonly #folders: readonly string[]
  readonly #abort = new AbortController()
  readonly #memoryKills = memoryKills()
  readonly #suspensions: SuspensionWatch
  readonly #timer = setInterval(() => this.#lookAtDisks(), DISK_LOOK_MS).unref()
  #first: Disturbed | null = null

  /** @param tolerates whether the measurement goes on after a suspension */
  constructor(plan: RunPlan, tolerates: (event: Suspension) => boolean = () => false) {
    const { dataFolder, logFolder } = foldersOf(plan)
    const isLocal = plan.remote === null && plan.hosts === undefined
    const fillsDisk = plannedFaults(plan).some(({ kind }) => kind === 'fill-disk')
    this.#plan = plan
    this.#folders = isLocal && !fillsDisk ? [...new Set([dataFolder, logFolder ?? dataFolder])] : []
    this.#suspensions = new SuspensionWatch((durationMs) => {
      const event = { kind: 'suspension', durationMs } as const
      if (!tolerates(event)) this.report(event)
    })
  }

  /** Aborted by the first event. */
  get signal(): AbortSignal {
    return this.#abort.signal
  }

  report(event: DisturbingEvent): void {
    this.#first ??= new Disturbed(event)
    this.#abort.abort(this.#first)
  }

  reportIfKilled(server: number, exit: Exit): void {
    const ending = this.endingOf(server, exit)
    if (ending.kind === 'killed-server') this.report(ending)
  }

  /** The first event so far. @param error of the measurement, which such an event may explain */
  found(error?: unknown): Disturbed | null {
    this.#suspensions.look()
    this.#lookAtDisks()
    const cause = error instanceof ZktuneError ? error.cause : error
    const errno = errnoOf(cause)
    const [folder] = this.#folders
    if (folder !== undefined && (errno === 'ENOSPC' || errno === 'EDQUOT')) this.report({ kind: 'full-disk', folder })
    const early = [error, cause].find((each) => each instanceof EndedEarly)
    if (early !== undefined) this.reportIfKilled(early.server, early.exit)
    return this.#first ?? (error instanceof Disturbed ? error : null)
  }

  /** Replaces an error of the work with the event that has caused it. */
  explaining<T>(work: Promise<T>): Promise<T> {
    return work.catch((error: unknown) => {
      throw this.found(error) ?? error
    })
  }

  throwIfDisturbed(): void {
    const found = this.found()
    if (found !== null) throw found
  }

  /** A kill for lack of memory is the fault of the server. */
  endingOf(server: number, exit: Exit): DisturbingEvent {
    const isAsked = this.#plan.engine === 'builtin' && exit.code === 0
    const signal = isAsked ? 'SIGTERM' : outsideSignalOf(exit)
    return signal === undefined || mayLackMemory(exit, this.#memoryKills)
      ? { kind: 'crashed-server', server, exit: exitText(exit) }
      : { kind: 'killed-server', server, signal }
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer)
    this.#suspensions[Symbol.dispose]()
  }

  #lookAtDisks(): void {
    const folder = this.#folders.find((each) => (freeBytesAt([each]) ?? Infinity) < FULL_BYTES)
    if (folder !== undefined) this.report({ kind: 'full-disk', folder })
  }
}
