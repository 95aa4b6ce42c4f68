/**
 * The rounds of trials among the saved measurements. `round 2 REQUESTS` is the second round with these requests. A search with another
 * budget asks in another order, and finds the rounds of the earlier one as `spare 2 REQUESTS`.
 */
import { isCutByBudget, setupKeyOf, type LoggedTrial, type TrialRequest } from './logged-trial.ts'
import { measurementEntry, measurementsIn, type SavedMeasurements } from './saved-measurements.ts'

type SavedTrial = Omit<LoggedTrial, 'configuration'> & { readonly configuration: Readonly<Record<string, string>> }

const ROUND = 'round '
const SPARE = 'spare '

export class SavedRounds {
  readonly #saved: SavedMeasurements
  /** By the requests of a round. */
  readonly #counts = new Map<string, number>()
  readonly #asked = new Set<string>()
  #hasSaved = false

  constructor(saved: SavedMeasurements) {
    this.#saved = saved
  }

  /** @returns no trials if the journal lacks this round */
  next(requests: readonly TrialRequest[]): { readonly name: string; readonly trials: readonly LoggedTrial[] } {
    const keys = requests.map((request) => `${request.purpose} ${request.fraction} ${setupKeyOf(request)}`)
    const key = keys.toSorted().join(' ')
    const count = (this.#counts.get(key) ?? 0) + 1
    const name = `${count} ${key}`
    this.#counts.set(key, count)
    this.#asked.add(name)
    return { name, trials: this.#find(ROUND + name) ?? this.#find(SPARE + name) ?? [] }
  }

  /** The journal lists the trials of the search in their order. So each round after a new one is saved, even if the journal has it. */
  keep(name: string, trials: readonly LoggedTrial[]): void {
    const numbersOf = (all: readonly LoggedTrial[] | null): string | undefined =>
      all?.map(({ number }) => number).join()
    this.#hasSaved ||= numbersOf(this.#find(ROUND + name)) !== numbersOf(trials)
    if (this.#hasSaved) this.#saved.save(ROUND + name, { kind: 'measured', value: trials.map(savedTrial) })
  }

  get unusedSpares(): readonly LoggedTrial[] {
    return this.#saved.names
      .filter((name) => name.startsWith(SPARE) && !this.#asked.has(name.slice(SPARE.length)))
      .flatMap((name) => this.#find(name) ?? [])
  }

  #find(name: string): readonly LoggedTrial[] | null {
    const outcome = this.#saved.find<readonly SavedTrial[]>(name)
    return outcome?.kind === 'measured' ? outcome.value.map(loggedTrial) : null
  }
}

/** The trials of the search in a journal. */
export function trialsIn(entries: readonly unknown[]): readonly LoggedTrial[] {
  return inOrder(roundsIn(entries).flatMap(({ name, trials }) => (name.startsWith(ROUND) ? trials : [])))
}

/** The trials that an earlier release has saved, in the order of its journal. They are only reported. */
export function earlierTrialsIn(entries: readonly unknown[]): readonly LoggedTrial[] {
  return (entries as readonly (SavedTrial & { readonly kind: string })[]).flatMap(({ kind, ...trial }) =>
    kind === 'earlier-trial' ? loggedTrial(trial) : [],
  )
}

/** A repeated trial replaces the one with its number, and all later ones. */
export function inOrder(trials: readonly LoggedTrial[]): readonly LoggedTrial[] {
  const ordered: LoggedTrial[] = []
  for (const trial of trials) ordered.splice(trial.number - 1, Infinity, trial)
  return ordered
}

/** The journal entries that offer these rounds to a search with another budget. */
export function spareEntries(entries: readonly unknown[]): readonly object[] {
  const rounds = new Map(roundsIn(entries).map(({ name, trials }) => [name.replace(ROUND, SPARE), trials]))
  return [...rounds]
    .filter(([, trials]) => !trials.some(isCutByBudget))
    .map(([name, trials]) => measurementEntry(name, { kind: 'measured', value: trials.map(savedTrial) }))
}

function roundsIn(entries: readonly unknown[]): readonly { name: string; trials: readonly LoggedTrial[] }[] {
  return measurementsIn(entries).flatMap(({ name, outcome }) =>
    (name.startsWith(ROUND) || name.startsWith(SPARE)) && outcome.kind === 'measured'
      ? { name, trials: (outcome.value as readonly SavedTrial[]).map(loggedTrial) }
      : [],
  )
}

function savedTrial(trial: LoggedTrial): SavedTrial {
  return { ...trial, configuration: Object.fromEntries(trial.configuration) }
}

function loggedTrial(trial: SavedTrial): LoggedTrial {
  return { ...trial, configuration: new Map(Object.entries(trial.configuration)) }
}
