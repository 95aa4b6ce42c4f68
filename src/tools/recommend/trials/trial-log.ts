/**
 * Runs each trial of a tuning only once. Each request depends only on the previous trials, so a resumed tuning repeats the same requests
 * and gets the saved results. Trials that are compared form a round, which is saved as one measurement. So no pair spans a break.
 */
import { median } from 'simple-statistics'
import type { DisturbanceLog } from '../../../harness/measure/machine/disturbance-log.ts'
import type { CostName } from '../../../harness/measure/result/metric.ts'
import type { ServerReuse } from '../../../harness/trial/trial-servers.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { PlannedTrial } from '../../experiment/pair-method.ts'
import type { TrialPlace } from '../../experiment/run-experiment.ts'
import type { Configuration } from '../space/configuration-space.ts'
import { setupKeyOf, type LoggedTrial, type TrialRequest } from './logged-trial.ts'
import type { SavedRounds } from './saved-rounds.ts'

/** How the experiment wants a trial of a pair to run. */
interface PairedPlace extends TrialPlace {
  readonly jvms: { readonly set: number; readonly next?: RunPlan }
  readonly trialOf: (plan: RunPlan) => PlannedTrial
}

/** Measures one configuration on a fresh ensemble; tests pass a fake. */
export interface RunTrial {
  (
    request: TrialRequest & { readonly number: number },
    place?: PairedPlace,
  ): Promise<Pick<LoggedTrial, 'outcome' | 'startedAt' | 'tookMs' | 'lostHosts' | 'signs'>>
  /** Absent: unknown, so the trials run one after the other, with the load of the workload. */
  readonly servers?: {
    readonly disturbances?: DisturbanceLog | undefined
    readonly kind: ServerReuse
    /** Ends the kept processes, so that the next trials warm up new ones. */
    readonly renew?: () => Promise<void>
    /** Stops the running ensembles of other plans. */
    readonly keepOnly?: (plans: readonly RunPlan[]) => Promise<void>
    /** @returns null for settings that a server would refuse */
    readonly setupOf: (request: TrialRequest) => { readonly plan: RunPlan; readonly costs: readonly CostName[] } | null
  }
}

interface TrialLogOptions {
  /** Absent: the trials are not saved. */
  readonly rounds?: SavedRounds
  /** The number of trials before this log. Default 0. */
  readonly before?: number
  readonly run: RunTrial
  /** Called before each trial that the journal does not have. */
  readonly onNewTrial?: () => void
  /** Also called for trials from the journal. */
  readonly onRecord?: (record: LoggedTrial, isReplayed: boolean) => void
}

export class TrialLog {
  readonly #options: TrialLogOptions
  readonly #records: LoggedTrial[] = []
  readonly #void = new Set<LoggedTrial>()
  readonly #before: number
  /** The round under way. `start` is the index of its first record, and `unused` has its saved trials. */
  #round = { name: '', start: 0, size: 0, unused: [] as LoggedTrial[] }
  /** Trials that have begun, and are not among the records yet. */
  #running = 0
  /** Settles when all of them are recorded. */
  #recorded: Promise<unknown> = Promise.resolve()

  constructor(options: TrialLogOptions) {
    this.#options = options
    this.#before = options.before ?? 0
  }

  /** The log of the next stage. It starts empty, and its trials follow these in the journal. */
  continued(run: RunTrial): TrialLog {
    return new TrialLog({ ...this.#options, run, before: this.count })
  }

  /** The number of the last trial, those of earlier stages included. */
  get count(): number {
    return this.#before + this.#records.length
  }

  /** The trials under the conditions of the search. */
  get records(): readonly LoggedTrial[] {
    return this.all.filter((trial) => trial.check === undefined && !this.#void.has(trial))
  }

  /** The trials that give figures, under any conditions. */
  get valid(): readonly LoggedTrial[] {
    return this.all.filter((trial) => !this.#void.has(trial))
  }

  /** Also the trials of void pairs, which have used the budget too. */
  get all(): readonly LoggedTrial[] {
    return [...this.#records]
  }

  /** The unused spare trials that explored the same knobs. They cost no time, so the search takes them all. */
  spareOfSearch(start: Configuration): readonly LoggedTrial[] {
    const hasSameKeys = ({ configuration }: LoggedTrial): boolean =>
      configuration.size === start.size && [...start.keys()].every((key) => configuration.has(key))
    const spare = this.#options.rounds?.unusedSpares ?? []
    return spare.filter((each) => (each.purpose === 'given' || each.purpose === 'search') && hasSameKeys(each))
  }

  /** Total duration of all trials so far. */
  get tookMs(): number {
    return this.all.reduce((sum, { tookMs }) => sum + tookMs, 0)
  }

  get servers(): RunTrial['servers'] {
    return this.#options.run.servers
  }

  latencyMsOf(request: TrialRequest): number {
    const latenciesUs = this.#records
      .filter((each) => isSameSetup(each, request))
      .flatMap(({ outcome }) => (outcome.kind === 'measured' ? (outcome.metrics['all.mean'] ?? []) : []))
    return latenciesUs.length === 0 ? 0 : median(latenciesUs) / 1_000
  }

  /**
   * Begins a round whose trials are compared.
   *
   * @returns drops the trials of this round. Those that replace them get the same numbers
   */
  beginRound(requests: readonly TrialRequest[]): () => void {
    const start = this.#records.length
    const { name = '', trials = [] } = this.#options.rounds?.next(requests) ?? {}
    this.#round = { name, start, size: requests.length, unused: [...trials] }
    return () => void this.#records.splice(start)
  }

  /** The trials of a void pair stay in the journal, but give no figure. */
  discard(trials: readonly LoggedTrial[]): void {
    for (const trial of trials) this.#void.add(trial)
  }

  /**
   * Trials that run at the same time are recorded in the order of their calls.
   *
   * @param place absent: the trial is a round of its own
   */
  async trial(request: TrialRequest, place?: PairedPlace): Promise<LoggedTrial> {
    if (place === undefined) this.beginRound([request])
    const { name, start, size, unused } = this.#round
    const number = this.#before + this.#records.length + this.#running + 1
    const at = unused.findIndex((each) => isSameSetup(each, request))
    const [known] = at === -1 ? [] : unused.splice(at, 1)
    const earlier = this.#running++ === 0 ? null : this.#recorded
    const measureAndKeep = async (): Promise<LoggedTrial> => {
      try {
        if (known === undefined) this.#options.onNewTrial?.()
        const ended = known ?? (await this.#options.run({ ...request, number }, place))
        place?.turn?.leave()
        await earlier
        const record = { ...request, ...ended, number }
        this.#records.push(record)
        if (this.#records.length === start + size) this.#options.rounds?.keep(name, this.#records.slice(start))
        this.#options.onRecord?.(record, known !== undefined)
        return record
      } finally {
        this.#running--
      }
    }
    const recorded = measureAndKeep()
    this.#recorded = recorded
    return await recorded
  }
}

function isSameSetup(one: TrialRequest, other: TrialRequest): boolean {
  return setupKeyOf(one) === setupKeyOf(other)
}
