/**
 * Keeps the Apache ensemble of the last run, and lends it to the next run if that differs only in settings that running servers can change.
 * Both runs then have the same warm JVMs, so their difference is due to the settings.
 */
import { revealedSettings } from '../../config/profile/planned-setting.ts'
import type { ChangeableEnsemble, Ensemble } from '../ensemble/ensemble.ts'
import { isLive } from '../ensemble/apache/live-settings.ts'
import { startPlannedEnsemble, type RunOptions } from '../ensemble/start-ensemble.ts'
import { removeTree } from '../ensemble/remote/remove-tree.ts'
import { RealNetwork } from '../../base/io/real-network.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Network } from '../../base/kernel/ports.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { clientOf } from '../measure/steady-clients.ts'

export { isLive }

type OnServerExit = NonNullable<RunOptions['onServerExit']>
type OnHostLost = NonNullable<RunOptions['onHostLost']>

interface Kept {
  readonly ensemble: ChangeableEnsemble
  /** Everything that running servers cannot change. */
  readonly fixed: string
  /** The listener of the current run. */
  onServerExit: OnServerExit | null
  onHostLost: OnHostLost | null
  hasLostServer: boolean
  /** Number of runs so far. */
  runs: number
}

const CLEANING_DEADLINE_MS = 10_000
/** The transaction log of an ensemble grows with each run. Divisible by 2, 3 and 4, so that blocks of that size stay together. */
const RUNS_MAX = 24

export class WarmEnsemble implements AsyncDisposable {
  readonly #start: (plan: Plan, options: RunOptions) => Promise<ChangeableEnsemble>
  #kept: Kept | null = null

  /** @param start starts an ensemble; absent: on this machine */
  constructor(start: (plan: Plan, options: RunOptions) => Promise<ChangeableEnsemble> = startPlannedEnsemble) {
    this.#start = start
  }

  /**
   * @param isFresh always starts new servers
   * @returns an ensemble for one run. Disposing it keeps the servers, if they are still complete
   */
  async open(plan: Plan, options: RunOptions, isFresh = false): Promise<Ensemble> {
    const fixed = fixedPart(plan)
    const kept = this.#kept
    const isUsable = kept?.fixed === fixed && !kept.hasLostServer && kept.runs < RUNS_MAX
    if (!isFresh && isUsable && (await hasChanged(kept.ensemble, plan))) {
      kept.onServerExit = options.onServerExit ?? null
      kept.onHostLost = options.onHostLost ?? null
      return this.#borrow(kept)
    }
    await this[Symbol.asyncDispose]()
    const started: { current: Kept | null } = { current: null }
    const ensemble = await this.#start(plan, {
      ...options,
      isChangeable: true,
      onServerExit: (...exit) => {
        if (started.current === null) return
        started.current.hasLostServer = true
        started.current.onServerExit?.(...exit)
      },
      onHostLost: (host) => {
        if (started.current === null) return
        started.current.hasLostServer = true
        started.current.onHostLost?.(host)
      },
    })
    const next: Kept = {
      ...{ ensemble, fixed, hasLostServer: false, runs: 0 },
      onServerExit: options.onServerExit ?? null,
      onHostLost: options.onHostLost ?? null,
    }
    started.current = next
    this.#kept = next
    return this.#borrow(next)
  }

  /** Stops the servers. */
  async [Symbol.asyncDispose](): Promise<void> {
    const kept = this.#kept
    this.#kept = null
    await kept?.ensemble.stop()
  }

  #borrow(kept: Kept): Ensemble {
    kept.runs++
    const giveBack = async (): Promise<void> => {
      kept.onServerExit = null
      kept.onHostLost = null
      const servers = await kept.ensemble.servers()
      const running = await Promise.all(servers.map(({ id }) => kept.ensemble.control.isRunning(id)))
      const isComplete = servers.every(({ role }, index) => role !== 'down' && running[index])
      if (!isComplete || !(await isCleaned(kept.ensemble))) await this[Symbol.asyncDispose]()
    }
    return new BorrowedEnsemble(kept.ensemble, kept.runs > 1, giveBack)
  }
}

/** The ensemble during one run. */
class BorrowedEnsemble implements Ensemble {
  readonly isWarm: boolean
  readonly #ensemble: ChangeableEnsemble
  readonly #giveBack: () => Promise<void>
  #stopped: Promise<void> | null = null

  constructor(ensemble: ChangeableEnsemble, isWarm: boolean, giveBack: () => Promise<void>) {
    this.isWarm = isWarm
    this.#ensemble = ensemble
    this.#giveBack = giveBack
  }

  get kind(): Ensemble['kind'] {
    return this.#ensemble.kind
  }

  get software(): Ensemble['software'] {
    return this.#ensemble.software
  }

  get hosts(): string {
    return this.#ensemble.hosts
  }

  get chroot(): string {
    return this.#ensemble.chroot
  }

  get tls(): Ensemble['tls'] {
    return this.#ensemble.tls
  }

  get digest(): string | null {
    return this.#ensemble.digest
  }

  get sasl(): Ensemble['sasl'] {
    return this.#ensemble.sasl
  }

  get folder(): string {
    return this.#ensemble.folder
  }

  get bootMs(): number {
    return this.#ensemble.bootMs
  }

  get network(): Network {
    return this.#ensemble.network ?? new RealNetwork()
  }

  get control(): Ensemble['control'] {
    return this.#ensemble.control
  }

  events(): ReturnType<Ensemble['events']> {
    return this.#ensemble.events()
  }

  logs(): ReturnType<Ensemble['logs']> {
    return this.#ensemble.logs()
  }

  usage(): ReturnType<Ensemble['usage']> {
    return this.#ensemble.usage()
  }

  counters(): ReturnType<Ensemble['counters']> {
    return this.#ensemble.counters()
  }

  servers(): ReturnType<Ensemble['servers']> {
    return this.#ensemble.servers()
  }

  stop(): Promise<void> {
    this.#stopped ??= this.#giveBack()
    return this.#stopped
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop()
  }
}

function fixedPart({ apache, voters, observers, links, settings, clients, ...plan }: Plan): string {
  const { dataParent, logParent, splitsLog, workload } = plan
  const fixed = revealedSettings(settings)
    .filter(({ key }) => !isLive(key))
    .map(({ key, value }) => `${key}=${value}`)
  const { via } = workload.shape
  return JSON.stringify([
    { apache, voters, observers, links, clients, dataParent, logParent, splitsLog, via },
    fixed.toSorted(),
  ])
}

/** @returns false when a server cannot change its settings, as before version 3.6 */
async function hasChanged(ensemble: ChangeableEnsemble, { settings }: Plan): Promise<boolean> {
  try {
    await ensemble.changeSettings(settings)
    return true
  } catch (error) {
    if (error instanceof ZktuneError) return false
    throw error
  }
}

/** Removes the znodes of the run. @returns false when some are left */
async function isCleaned(ensemble: ChangeableEnsemble): Promise<boolean> {
  const client = clientOf(ensemble)
  const untilMs = performance.now() + CLEANING_DEADLINE_MS
  try {
    await client.connected({ timeoutMs: CLEANING_DEADLINE_MS })
    const names = (await client.getChildren('/')).filter((name) => name !== 'zookeeper')
    for (const name of names) await removeTree(client, `/${name}`, untilMs)
    return true
  } catch {
    return false // for example, only the clients of the run may remove them
  } finally {
    await client.close({ deadlineMs: 1_000 })
  }
}
