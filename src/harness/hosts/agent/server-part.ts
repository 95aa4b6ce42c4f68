import type { JvmPool } from '../../ensemble/apache/jvm-pool.ts'
import type { DiskDisturbance, ServerReturn, ServerControl } from '../../ensemble/ensemble.ts'
import type { LocalEnsemble } from '../../ensemble/local-ensemble.ts'
import { startPlannedEnsemble } from '../../ensemble/start-ensemble.ts'
import type { EnsemblePart } from '../../ensemble/ensemble-options.ts'
import { EndedEarly } from '../../ensemble/local-process.ts'
import { memoryKills } from '../../../base/io/machine-room.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { AgentEvent, PartOptions, StartedPart } from './agent-message.ts'

/** The servers of one ensemble on this host, from their start until they are stopped. */
export class ServerPart {
  readonly #name: string
  readonly #emit: (event: AgentEvent) => void
  readonly #abort = new AbortController()
  readonly #starts = new Map<number, AbortController>()
  readonly #disks = new Map<number, DiskDisturbance>()
  readonly #memoryKills = memoryKills()
  #ensemble: Promise<LocalEnsemble> | null = null

  constructor(name: string, emit: (event: AgentEvent) => void) {
    this.#name = name
    this.#emit = emit
  }

  /** @throws ZktuneError see `startPlannedEnsemble` */
  async start(plan: RunPlan, own: EnsemblePart, options: PartOptions, jvms: JvmPool | undefined): Promise<StartedPart> {
    const { keep, boundsDisk = false, readyTimeoutMs } = options
    this.#ensemble = startPlannedEnsemble(
      plan,
      {
        keep,
        boundsDisk,
        jvms,
        ...(readyTimeoutMs === null ? {} : { readyTimeoutMs }),
        signal: this.#abort.signal,
        onServerExit: (server, code, signal) =>
          this.#emit({
            kind: 'server-exit',
            part: this.#name,
            server,
            code,
            signal,
            hasMemoryKill: this.#hasMemoryKill,
          }),
      },
      own,
    ).catch((error: unknown) => this.#rethrow(error))
    const { bootMs, folder, software, jvms: kept } = await this.#ensemble
    return { bootMs, folder, software, jvms: kept }
  }

  /** @throws the error of a failed start */
  get ensemble(): Promise<LocalEnsemble> {
    if (this.#ensemble !== null) return this.#ensemble
    throw new ZktuneError('UsageConflict', {
      where: `servers ${this.#name}`,
      what: 'they were not started',
      mend: 'Start them first.',
    })
  }

  async startServer(id: number, timeoutMs: number): Promise<ServerReturn> {
    const abort = new AbortController()
    this.#starts.set(id, abort)
    try {
      const { control } = await this.ensemble
      return await control.start(id, { timeoutMs, signal: AbortSignal.any([abort.signal, this.#abort.signal]) })
    } catch (error) {
      return this.#rethrow(error)
    } finally {
      this.#starts.delete(id)
    }
  }

  cancelStart(id: number): void {
    this.#starts.get(id)?.abort()
  }

  /** Further disturbances of the same disk wait for nobody: the last one counts. */
  async disturbDisk(id: number, begin: (control: ServerControl) => Promise<DiskDisturbance>): Promise<void> {
    const { control } = await this.ensemble
    await this.endDisk(id)
    this.#disks.set(id, await begin(control))
  }

  async endDisk(id: number): Promise<void> {
    const disk = this.#disks.get(id)
    this.#disks.delete(id)
    await disk?.end()
  }

  /** Also cancels a start. Never rejects. */
  async stop(): Promise<void> {
    this.#abort.abort()
    await Promise.all([...this.#disks.keys()].map((id) => this.endDisk(id))).catch(() => undefined)
    // A failed start has removed everything itself.
    const ensemble = await this.#ensemble?.catch(() => null)
    await ensemble?.stop()
  }

  get #hasMemoryKill(): boolean {
    return memoryKills() > this.#memoryKills
  }

  #rethrow(error: unknown): never {
    if (!(error instanceof EndedEarly)) throw error
    throw new EndedEarly(error.server, { ...error.exit, hasMemoryKill: this.#hasMemoryKill }, error)
  }
}
