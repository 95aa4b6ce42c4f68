import type { Ensemble } from '../../ensemble/ensemble.ts'
import { lastLines } from '../../ensemble/local-process.ts'
import type { LostHost } from '../../ensemble/ensemble-options.ts'
import { atHost, ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { Disturbed } from '../../../base/kernel/disturbance.ts'

const DISK_FULL = /no space left on|disk quota exceeded/i
/** Apache logs a stack trace and its shutdown after the cause. */
const CAUSE_LINES = 80

/**
 * The servers that ended during a run although nothing stopped them. The run fails if one ended because of an error, or
 * if the others are no majority: its figures would then not describe the configuration.
 */
export class LostServers {
  readonly #plan: Pick<RunPlan, 'voters'>
  readonly #failure = new AbortController()
  readonly #lostVoters = new Set<number>()
  #lostHost: LostHost | null = null
  #first: { readonly id: number; readonly how: string } | null = null

  constructor(plan: Pick<RunPlan, 'voters'>) {
    this.#plan = plan
  }

  /** Aborted when the run has failed. */
  get signal(): AbortSignal {
    return this.#failure.signal
  }

  /** @returns whether the run can continue */
  add(id: number, code: number | null, killedBy: NodeJS.Signals | null): boolean {
    if (id <= this.#plan.voters) this.#lostVoters.add(id)
    const hasFailed = code !== null && code !== 0
    if (this.#hasQuorum && !hasFailed) return true
    this.#first ??= { id, how: killedBy ?? `exit code ${code}` }
    this.#failure.abort()
    return false
  }

  /** @returns whether the run can continue */
  addHost(lost: LostHost): boolean {
    for (const id of lost.servers) if (id <= this.#plan.voters) this.#lostVoters.add(id)
    if (this.#hasQuorum) return true
    this.#lostHost ??= lost
    this.#failure.abort()
    return false
  }

  get #hasQuorum(): boolean {
    const { voters } = this.#plan
    return voters - this.#lostVoters.size > voters / 2
  }

  /** @returns null if the run has not failed */
  async error(ensemble: Pick<Ensemble, 'servers' | 'logs'>): Promise<ZktuneError | null> {
    if (this.#lostHost !== null) return hostError(this.#lostHost)
    if (this.#first === null) return null
    const { id, how } = this.#first
    const server = (await ensemble.servers()).find((each) => each.id === id)
    const log = (await ensemble.logs()).get(id) ?? ''
    const output = lastLines(log)
    if (DISK_FULL.test(lastLines(log, CAUSE_LINES))) {
      const folder = server?.dataDir ?? `server ${id}`
      return new Disturbed(
        { kind: 'full-disk', folder },
        { where: folder, what: `the disk is full, so server ${id} stopped during the run` },
      )
    }
    return new ZktuneError('ServerFailed', {
      where: `server ${id}`,
      what: `the server ended during the run with ${how}${output === '' ? '' : `; last output:\n${output}\n`}`,
      mend: 'Use --keep to keep the folders of the run.',
    })
  }
}

function hostError({ host, what }: LostHost): ZktuneError {
  return new ZktuneError('ConnectionLost', {
    ...atHost(host),
    what: `the host was lost during the run, and without its servers there is no majority: ${what}`,
    mend: 'Check the host and the network, then run it again.',
  })
}
