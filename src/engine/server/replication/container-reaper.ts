import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { ReapingSearch } from '../../tree/operations/reaping.ts'
import type { TreeSettings } from '../../../config/zoocfg/settings/tree-settings.ts'

/** Minimum time between two steps, ms. */
const STEP_MS = 100
/** Maximum number of znodes examined per step: a few milliseconds of work. */
const LOOK_MAX = 10_000
const MINUTE_MS = 60_000

interface ContainerReaperOptions {
  readonly settings: TreeSettings
  readonly clock: Clock
  readonly tree: () => DataTree
  /** The timestamp that the next command will get, ms since 1970. */
  readonly timeMs: () => number
  /**
   * Proposes to delete a container or TTL znode. Whether it may be deleted is checked again when the command is
   * applied.
   */
  readonly reap: (path: string) => void
}

/**
 * Searches the leader's tree for unused containers and expired TTL znodes. The search and its proposals are spread over
 * time, as limited by `znode.container.maxPerMinute`.
 */
export class ContainerReaper {
  readonly #options: ContainerReaperOptions
  readonly #stepMs: number
  readonly #findMax: number
  #timer: Timer | null = null

  constructor(options: ContainerReaperOptions) {
    this.#options = options
    const { containerMaxPerMinute } = options.settings
    this.#stepMs = Math.max(STEP_MS, MINUTE_MS / containerMaxPerMinute)
    this.#findMax = Math.max(1, Math.floor((containerMaxPerMinute * this.#stepMs) / MINUTE_MS))
  }

  /** Starts the first search after `znode.container.checkIntervalMs`, and the next ones after the same pause. */
  start(): void {
    const { clock, settings } = this.#options
    this.#timer = clock.setTimer(Math.max(settings.containerCheckIntervalMs, this.#stepMs), () => this.#begin())
  }

  stop(): void {
    this.#timer?.cancel()
  }

  #begin(): void {
    const { settings, tree } = this.#options
    this.#step(new ReapingSearch(tree(), { neverUsedMsMax: settings.containerMaxNeverUsedMs }))
  }

  #step(search: ReapingSearch): void {
    const { clock, timeMs, reap } = this.#options
    for (const path of search.next({ nowMs: timeMs(), findMax: this.#findMax, lookMax: LOOK_MAX })) reap(path)
    if (search.isDone) this.start()
    else this.#timer = clock.setTimer(this.#stepMs, () => this.#step(search))
  }
}
