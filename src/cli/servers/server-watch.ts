import { signalProcess } from '../../base/io/signal-process.ts'
import type { LocalRunningServer } from '../../harness/ensemble/local-ensemble.ts'

const POLL_MS = 500

/** The part of an ensemble that is used here. */
export interface WatchedEnsemble {
  servers(): Promise<readonly LocalRunningServer[]>
}

/** A server that has ended, or that the user restarted as another process. */
type Changed = { readonly state: 'gone' } | { readonly state: 'returned'; readonly pid: number }

/**
 * Reports when a server ends unexpectedly, how to restart it, and when it is running again. Polls only after a server
 * has ended.
 */
export class ServerWatch {
  readonly #say: (text: string) => void
  readonly #changed = new Map<number, Changed>()
  #ensemble: WatchedEnsemble | null = null
  #servers: readonly LocalRunningServer[] = []
  #timer: NodeJS.Timeout | null = null

  constructor(say: (text: string) => void) {
    this.#say = say
  }

  start(ensemble: WatchedEnsemble, servers: readonly LocalRunningServer[]): void {
    this.#ensemble = ensemble
    this.#servers = servers
  }

  /** @param how `SIGKILL`, `exit code 1` */
  onExit(id: number, how: string): void {
    this.#onGone(id, `ended unexpectedly (${how})`)
    this.#timer ??= setInterval(() => void this.#look(), POLL_MS)
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer)
    this.#timer = null
    this.#ensemble = null
  }

  #onGone(id: number, how: string): void {
    this.#changed.set(id, { state: 'gone' })
    const goneCount = [...this.#changed.values()].filter(({ state }) => state === 'gone').length
    const count = this.#servers.length
    const rest = count > goneCount ? `${count - goneCount} of ${count} servers are running` : 'no server is running'
    const command = this.#servers.find((server) => server.id === id)?.restartCommand
    // Unknown while the ensemble is still starting.
    const more = command === undefined ? '.' : `; ${rest}. Restart it with: ${command}`
    this.#say(`Server ${id} ${how}${more}`)
  }

  async #look(): Promise<void> {
    for (const [id, changed] of this.#changed) {
      if (changed.state === 'returned' && !signalProcess(changed.pid, 0)) this.#onGone(id, 'ended again')
    }
    if (![...this.#changed.values()].some(({ state }) => state === 'gone')) return
    const servers = (await this.#ensemble?.servers()) ?? []
    for (const { id, pid, role } of servers) {
      if (role === 'down' || this.#changed.get(id)?.state !== 'gone') continue
      this.#changed.set(id, { state: 'returned', pid })
      this.#say(`Server ${id} is running again (pid ${pid}, ${role}).`)
    }
  }
}
