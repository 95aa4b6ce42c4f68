/** Runs the failures that concern a change with its new and its old files, and compares the outcomes. */
import { ZktuneError } from '../../../../base/kernel/errors.ts'
import { costInFailure } from '../../../../config/catalogue/change-costs.ts'
import { FAILURES, type FailureName } from '../../../../config/catalogue/failures.ts'
import type { PlannedChange } from '../planned-change.ts'
import { lastServers } from '../script.ts'
import { harmOf, type Harm } from './failure-harm.ts'
import { failureLoadOf, type FailureLoad } from './failure-load.ts'
import type { FailureOutcome, FailureResult } from './failure-result.ts'
import { obstacleOf, type NeededFailure } from './needed-failures.ts'
import { runFailures } from './run-failures.ts'

interface FailureOptions {
  /** The failures that have not ended by then count as not run. */
  readonly signal: AbortSignal
  /** A clause for those. */
  readonly whyStopped: () => string
  readonly onPhase: (phase: string) => void
  /**
   * For several changes of the same old files: their outcomes so far, to which the run adds. With it, the old files also run where the
   * new ones show no harm.
   */
  readonly oldOutcomes?: Map<FailureName, FailureOutcome>
}

type Outcomes = Map<FailureName, FailureOutcome>

interface Round {
  readonly before: Outcomes
  readonly after: Outcomes
}

/** Other work on this machine can cause these, so they count only if a second round shows them too. */
const DOUBTFUL_HARMS: readonly Harm['kind'][] = ['wait', 'stale-reads']

export function loadOf({ before, script }: PlannedChange): FailureLoad {
  const views = [...script.first, ...lastServers(script)].map(({ view }) => view)
  return failureLoadOf(before.plan, views)
}

export async function rehearseFailures(
  change: PlannedChange,
  needed: readonly NeededFailure[],
  options: FailureOptions,
): Promise<readonly FailureResult[]> {
  const rounds = new FailureRounds(change, options)
  const first = await rounds.run(needed, options.oldOutcomes)
  const doubtful = needed.filter((failure) => isWorse(failure, first) && !isCertainlyWorse(failure, first))
  const isDecided = needed.some((failure) => isCertainlyWorse(failure, first))
  const second = await rounds.run(isDecided ? [] : doubtful)
  // The old files count with their longer wait.
  for (const [name, again] of second.before) {
    const longestWaitMs = Math.max(again.longestWaitMs, first.before.get(name)?.longestWaitMs ?? 0)
    second.before.set(name, { ...again, longestWaitMs })
  }
  return needed.map((failure) => {
    const result = resultOf(failure, doubtful.includes(failure) ? second : first)
    const what = rounds.obstacles.get(failure.name) ?? 'another failure has decided the result'
    if (result === null) return { ...figuresOf(failure, first), verdict: 'not-run', what }
    return { ...result, before: result.before ?? first.before.get(failure.name) ?? null }
  })
}

class FailureRounds {
  /** Clauses about the failures that could not run. */
  readonly obstacles = new Map<FailureName, string>()
  readonly #change: PlannedChange
  readonly #options: FailureOptions

  constructor(change: PlannedChange, options: FailureOptions) {
    this.#change = change
    this.#options = options
  }

  /** New servers take over after a breakdown, unless it shows a certain harm. */
  async run(failures: readonly NeededFailure[], oldOutcomes?: Outcomes): Promise<Round> {
    const round: Round = { before: oldOutcomes ?? new Map(), after: new Map() }
    const lacking = (outcomes: Outcomes, names: readonly FailureName[]): readonly FailureName[] =>
      names.filter((name) => !outcomes.has(name) && !this.obstacles.has(name))
    const all = failures.map(({ name }) => name)
    while (lacking(round.after, all).length > 0 && !failures.some((each) => isCertainlyWorse(each, round))) {
      await this.#runSide('new', lacking(round.after, all), round.after)
      const compared = [...round.after].flatMap(([name, outcome]) =>
        oldOutcomes !== undefined || harmOf(name, null, outcome) !== null ? name : [],
      )
      while (lacking(round.before, compared).length > 0)
        await this.#runSide('old', lacking(round.before, compared), round.before)
    }
    return round
  }

  /** At least one of the failures gets an outcome or an obstacle. */
  async #runSide(side: 'old' | 'new', names: readonly FailureName[], outcomes: Outcomes): Promise<void> {
    const change = this.#change
    const { signal, whyStopped, onPhase } = this.#options
    const load = loadOf(change)
    const servers = side === 'old' ? change.script.first : lastServers(change.script)
    for (const name of names) {
      const obstacle = obstacleOf(name, servers, load)
      if (obstacle !== null) this.obstacles.set(name, obstacle)
    }
    const possible = names.filter((name) => !this.obstacles.has(name))
    const onFailure = (name: FailureName): void => onPhase(`${side} files: ${FAILURES[name].event}`)
    try {
      signal.throwIfAborted()
      for await (const [name, outcome] of runFailures(servers, possible, { change, load, signal }, onFailure))
        outcomes.set(name, outcome)
    } catch (error) {
      if (!signal.aborted && !(error instanceof ZktuneError)) throw error
      const why = error instanceof ZktuneError && !signal.aborted ? error.what.replace(/[;\n].*/s, '') : whyStopped()
      for (const name of possible) if (!outcomes.has(name)) this.obstacles.set(name, why)
    }
  }
}

function isWorse(failure: NeededFailure, round: Round): boolean {
  return resultOf(failure, round)?.verdict === 'worse'
}

function isCertainlyWorse(failure: NeededFailure, round: Round): boolean {
  const kind = harmIn(round, failure.name)?.kind
  return isWorse(failure, round) && kind !== undefined && !DOUBTFUL_HARMS.includes(kind)
}

function harmIn({ before, after }: Round, name: FailureName): Harm | null {
  const outcome = after.get(name)
  return outcome === undefined ? null : harmOf(name, before.get(name) ?? null, outcome)
}

function figuresOf({ name, differences }: NeededFailure, round: Round): Omit<FailureResult, 'verdict' | 'what'> {
  const settings = [...new Set(differences.map((difference) => difference.name))]
  return { name, settings, before: round.before.get(name) ?? null, after: round.after.get(name) ?? null }
}

/** @returns null if the round lacks an outcome that the verdict needs */
function resultOf(failure: NeededFailure, round: Round): FailureResult | null {
  const figures = figuresOf(failure, round)
  const { name, before, after } = figures
  const harm = harmIn(round, name)
  if (after === null || (harm !== null && before === null)) return null
  if (harm === null && after.breakdown !== null)
    return { ...figures, verdict: 'not-run', what: `${after.breakdown}, and the old files fail too` }
  if (harm === null) return { ...figures, verdict: 'no-worse', what: null }
  const isStated =
    (harm.kind === 'wait' || harm.kind === 'sessions') &&
    failure.differences.some((each) => costInFailure(name, each.name, each.before, each.after) !== null)
  return { ...figures, verdict: isStated ? 'stated-cost' : 'worse', what: harm.what }
}
