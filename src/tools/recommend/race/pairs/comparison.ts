/** The pairs of two sides. Two sides can always run in slices, which more sides on Apache ZooKeeper cannot. */
import type { Prng } from '../../../../base/kernel/prng.ts'
import { findCost, type CostResult } from '../../../../harness/measure/costs/cost-metrics.ts'
import { jvmKindOf } from '../../../../harness/trial/jvm-sets.ts'
import type { PairConditions } from '../../../experiment/pair-conditions.ts'
import { compareStaleAnswers, type StaleComparison } from '../../../experiment/stale-answers.ts'
import type { MeasuredSigns, TrialSigns } from '../../../experiment/trial-signs.ts'
import type { Candidate } from '../../candidates/candidate.ts'
import type { TestedFigure, TestName } from '../../trials/tests.ts'
import type { TrialBudget } from '../../trials/trial-budget.ts'
import type { TrialOutcome, TrialPurpose, TrialRequest } from '../../trials/logged-trial.ts'
import type { TrialLog } from '../../trials/trial-log.ts'
import { effectsIn, racePairOf } from '../pair-figures.ts'
import type { RaceTest } from '../race-tests.ts'
import type { TestedChange, RacePair } from '../row.ts'
import { runPairs } from './trial-pairs.ts'

/** All comparisons of a race share it. */
export interface Track {
  readonly log: TrialLog
  readonly budget: Pick<TrialBudget, 'left' | 'costOf'>
  readonly order: Prng
  /** The tests for which the JVMs have compiled their code. */
  readonly warmTests: Set<string>
}

type Sides = readonly [without: readonly Candidate[], withChange: readonly Candidate[]]
type MeasuredOutcome = Pick<Extract<TrialOutcome, { kind: 'measured' }>, 'metrics' | 'costs'>

/** The blocks of one test. */
interface Series {
  blocks: number
  /** Those that gave no pair. */
  emptyBlocks: number
  conditions?: PairConditions
}

/** A series ends after so many blocks that gave no pair. */
const EMPTY_BLOCKS_MAX = 2
/** A smaller budget has no pair to spare. */
const TRIALS_FOR_WARM_UP = 40

export class Comparison {
  pairs: readonly RacePair[] = []
  effects: readonly TestedChange[] = []
  /** Why a trial with the change has failed; null: none has. */
  failure: string | null = null
  /** The same without the change, if that has ended a test. */
  baselineFailure: string | null = null
  /** The tests that the budget has ended. */
  readonly cutShort = new Set<TestName>()
  readonly tests: readonly RaceTest[]
  readonly #track: Track
  readonly #sides: Sides
  readonly #series = new Map<TestName, Series>()
  readonly #signs: (readonly [without: TrialSigns | undefined, withChange: TrialSigns | undefined])[] = []

  constructor(track: Track, sides: Sides, tests: readonly RaceTest[]) {
    this.#track = track
    this.#sides = sides
    this.tests = tests
  }

  get staleAnswers(): StaleComparison | undefined {
    const answersOn = (side: 0 | 1): readonly MeasuredSigns['answers'][] =>
      this.#signs.map((both) => both[side]).map((signs) => (signs?.kind === 'measured' ? signs.answers : undefined))
    return answersOn(1).some(Boolean) ? compareStaleAnswers(answersOn(0), answersOn(1)) : undefined
  }

  countOf({ name }: RaceTest): number {
    return this.pairs.filter(({ test }) => test === name).length
  }

  /** Adds pairs while the question is open, the trials work, and the budget lasts. */
  async measure(test: RaceTest, isOpen: () => boolean, purpose: TrialPurpose = 'screening'): Promise<void> {
    const { log, order } = this.#track
    const series = this.#series.getOrInsert(test.name, { blocks: 0, emptyBlocks: 0 })
    const goesOn = (): boolean => {
      if (this.failure !== null || this.baselineFailure !== null || series.emptyBlocks >= EMPTY_BLOCKS_MAX || !isOpen())
        return false
      if (!this.affords(test, 1)) this.cutShort.add(test.name)
      return !this.cutShort.has(test.name)
    }
    if (!goesOn()) return
    const requests = [test.requestOf(this.#sides[0], purpose), test.requestOf(this.#sides[1], purpose)] as const
    const sharesJvms = this.#sharesJvms(requests)
    // JVMs get faster for minutes, so those of earlier candidates would hide a gain of a third.
    if (!sharesJvms && isOfSpeed(requests) && this.#signs.length === 0) await log.servers?.renew?.()
    await this.#warmUp(test, requests)
    // Sides that can share JVMs change them with every block, also across a pause of their series.
    const sides = sharesJvms && series.blocks % 2 === 1 ? requests.toReversed() : requests
    await runPairs<TrialRequest>(log, {
      sides,
      order,
      // Slices need a second set of warm JVMs, which pays only for a verdict on the speed.
      maySlice: this.#sides[1].some(
        ({ source, aims }) =>
          source !== 'advice' || aims.some((aim) => aim.test === test.name && findCost(aim.metric) === null),
      ),
      requestOf: (request) => request,
      nextSides: () => (goesOn() ? sides : []),
      onBlock: (block, soFar) => {
        const [without, withChange] = requests.map((request) => block.get(request))
        series.blocks++
        series.conditions = soFar.conditionsOf(...requests)
        this.#signs.push([without?.signs, withChange?.signs])
        if (this.#take(test, without?.outcome, withChange?.outcome)) return
        series.emptyBlocks++
        if (without?.outcome.kind === 'failed' && series.emptyBlocks >= EMPTY_BLOCKS_MAX)
          this.baselineFailure = without.outcome.what
      },
    })
  }

  /** Adds a pair whose baseline has run earlier. @returns the costs with the change */
  async pairWith(test: RaceTest, without: MeasuredOutcome): Promise<readonly CostResult[]> {
    if (this.#track.budget.left <= 0) return []
    const { outcome } = await this.#track.log.trial(test.requestOf(this.#sides[1], 'check'))
    this.#take(test, { ...without, kind: 'measured', steady: true }, outcome)
    return outcome.kind === 'measured' ? (outcome.costs ?? []) : []
  }

  /** The pairs that have chosen a figure cannot confirm it, so new ones replace them. */
  forget({ name }: RaceTest): void {
    this.pairs = this.pairs.filter(({ test }) => test !== name)
    this.effects = this.effects.filter(({ test }) => test !== name)
  }

  affords({ fraction }: RaceTest, pairs: number): boolean {
    const { budget } = this.#track
    return budget.left >= 2 * pairs * budget.costOf(fraction)
  }

  /** @returns whether the trials give a pair */
  #take(test: RaceTest, without: TrialOutcome | undefined, withChange: TrialOutcome | undefined): boolean {
    if (withChange?.kind === 'failed') this.failure = withChange.what
    if (without?.kind === 'stopped' || withChange?.kind === 'stopped') this.cutShort.add(test.name)
    if (without?.kind !== 'measured' || withChange?.kind !== 'measured') return false
    this.pairs = [...this.pairs, racePairOf(test, without, withChange)]
    const isAffected = ({ metric, test: name }: TestedFigure): boolean =>
      name === test.name || (findCost(metric) !== null && test.metrics.includes(metric))
    this.effects = [
      ...this.effects.filter((each) => !isAffected(each)),
      ...effectsIn(this.pairs, test, this.#series.get(test.name)?.conditions),
    ]
    return true
  }

  #sharesJvms(requests: readonly TrialRequest[]): boolean {
    const { servers } = this.#track.log
    if (servers?.kind === 'kept') return false
    if (servers?.kind !== 'warm-jvms') return true
    const setups = requests.flatMap((request) => servers.setupOf(request) ?? [])
    return new Set(setups.map(({ plan }) => jvmKindOf(plan))).size <= 1
  }

  /** The JVMs compile other code for each load, so its first pair counts for nothing. */
  async #warmUp(test: RaceTest, requests: readonly TrialRequest[]): Promise<void> {
    const { log, order, budget, warmTests } = this.#track

    if (
      log.servers?.kind !== 'warm-jvms' ||
      !isOfSpeed(requests) ||
      warmTests.has(test.name) ||
      budget.left < TRIALS_FOR_WARM_UP
    )
      return
    warmTests.add(test.name)
    await runPairs<TrialRequest>(log, {
      sides: requests,
      order,
      requestOf: (request) => request,
      nextSides: ({ blocks }) => (blocks.length === 0 ? requests : []),
      onBlock: (block) => log.discard([...block.values()].filter((trial) => trial !== null)),
    })
  }
}

function isOfSpeed(requests: readonly TrialRequest[]): boolean {
  return requests.every(({ check }) => check?.known === undefined)
}
