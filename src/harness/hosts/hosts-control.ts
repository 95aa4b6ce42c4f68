import type { DiskDisturbance, ProbeKind, ServerControl, ServerFootprint, ServerReturn } from '../ensemble/ensemble.ts'
import type { HostServers } from './host-servers.ts'

/** Stops, starts and disturbs servers on their hosts. */
export class HostsControl implements ServerControl {
  readonly #parts: readonly HostServers[]

  constructor(parts: readonly HostServers[]) {
    this.#parts = parts
  }

  async stop(id: number): Promise<void> {
    await this.#of(id).call('stopServer', id)
  }

  async kill(id: number): Promise<void> {
    await this.#of(id).call('killServer', id)
  }

  async isRunning(id: number): Promise<boolean> {
    return await this.#of(id).callOr(false, 'isRunning', id)
  }

  async probe(id: number, kind: ProbeKind): Promise<number> {
    return await this.#of(id).call('probe', id, kind)
  }

  async footprint(id: number): Promise<ServerFootprint> {
    return await this.#of(id).call('footprint', id)
  }

  async flushSnapshots(id: number): Promise<void> {
    await this.#of(id).call('flushSnapshots', id)
  }

  async ask(word: string, timeoutMs: number): Promise<ReadonlyMap<number, string>> {
    const answers = await Promise.all(
      this.#parts.map((part) =>
        part.callOr(
          part.ids.map((id) => [id, ''] as const),
          'ask',
          word,
          timeoutMs,
        ),
      ),
    )
    return new Map(answers.flat())
  }

  allowExit(id: number): void {
    this.#of(id)
      .call('allowExit', id)
      .catch(() => undefined) // the host is lost, and its servers with it
  }

  async pause(id: number): Promise<void> {
    await this.#of(id).call('pause', id)
  }

  async resume(id: number): Promise<void> {
    await this.#of(id).callOr(undefined, 'resume', id)
  }

  disturbLink(): () => void {
    throw new RangeError('the plan refuses simulated links between hosts')
  }

  async slowDisk(id: number, delayMs: number): Promise<DiskDisturbance> {
    await this.#of(id).call('slowDisk', id, delayMs)
    return { end: () => this.#of(id).callOr(undefined, 'endDisk', id) }
  }

  async fillDisk(id: number): Promise<DiskDisturbance> {
    await this.#of(id).call('fillDisk', id)
    return { end: () => this.#of(id).callOr(undefined, 'endDisk', id) }
  }

  async loseData(id: number): Promise<void> {
    await this.#of(id).call('loseData', id)
  }

  async start(
    id: number,
    { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  ): Promise<ServerReturn> {
    const part = this.#of(id)
    const cancel = (): void => void part.call('cancelStart', id).catch(() => undefined)
    signal?.addEventListener('abort', cancel, { once: true })
    try {
      const started = part.call('startServer', id, timeoutMs)
      if (signal?.aborted === true) cancel()
      return await started
    } finally {
      signal?.removeEventListener('abort', cancel)
    }
  }

  #of(id: number): HostServers {
    const part = this.#parts.find(({ ids }) => ids.includes(id))
    if (part === undefined) throw new RangeError(`there is no server ${id}`)
    return part
  }
}
