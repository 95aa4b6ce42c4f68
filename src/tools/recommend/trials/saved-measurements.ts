/** The one way to resume: the journal keeps each measurement under a name, so a resumed search does not measure it again. */
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Journal } from './journal.ts'
import type { DisturbanceLog } from '../../../harness/measure/machine/disturbance-log.ts'
import { Disturbed } from '../../../base/kernel/disturbance.ts'

export type Measured<T> =
  | { readonly kind: 'measured'; readonly value: T }
  /** The reason, as a clause without a full stop. */
  | { readonly kind: 'not-measured'; readonly why: string; readonly lackedTime?: true }

interface MeasurementEntry {
  readonly kind: 'measurement'
  readonly name: string
  readonly outcome: Measured<unknown>
}

export function measurementEntry(name: string, outcome: Measured<unknown>): MeasurementEntry {
  return { kind: 'measurement', name, outcome }
}

export function measurementsIn(entries: readonly unknown[]): readonly MeasurementEntry[] {
  return entries.filter((entry): entry is MeasurementEntry => (entry as { kind?: unknown }).kind === 'measurement')
}

/** The measurements saved in the journal. */
export class SavedMeasurements {
  readonly #journal: Pick<Journal, 'append'>
  readonly #disturbances: DisturbanceLog | undefined
  readonly #known = new Map<string, unknown>()

  /** @param entries entries of the journal when it was opened */
  constructor(journal: Pick<Journal, 'append'>, entries: readonly unknown[], disturbances?: DisturbanceLog) {
    this.#disturbances = disturbances
    this.#journal = journal
    for (const { name, outcome } of measurementsIn(entries)) this.#known.set(name, outcome)
  }

  get names(): readonly string[] {
    return [...this.#known.keys()]
  }

  /** The result of an earlier process; null: none. */
  find<T>(name: string): Measured<T> | null {
    return (this.#known.get(name) as Measured<T> | undefined) ?? null
  }

  /**
   * Runs a measurement unless the journal has its result. A failure is recorded as the reason and does not affect the other measurements.
   *
   * @throws ZktuneError Interrupted; then nothing is saved
   */
  async once<T>(name: string, signal: AbortSignal, measure: () => Promise<T>): Promise<Measured<T>> {
    if (this.#known.has(name)) return this.#known.get(name) as Measured<T>
    signal.throwIfAborted()
    return this.save(name, await attempt(() => this.#disturbances?.undisturbed(measure) ?? measure(), signal))
  }

  save<T>(name: string, outcome: Measured<T>): Measured<T> {
    this.#journal.append(measurementEntry(name, outcome))
    this.#known.set(name, outcome)
    return outcome
  }
}

async function attempt<T>(measure: () => Promise<T>, signal: AbortSignal): Promise<Measured<T>> {
  try {
    return { kind: 'measured', value: await measure() }
  } catch (error) {
    if (signal.aborted || error instanceof Disturbed || !(error instanceof ZktuneError)) throw error
    return { kind: 'not-measured', why: `${error.where}: ${error.what}` }
  }
}
