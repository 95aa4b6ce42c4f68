/**
 * The decisions of a paired experiment: results go in, and the next trials come out. It has no clock and starts no server.
 *
 * ```
 * block 0   B A       calibrates the method: the load, the request rate, the shares of CPU and the slices
 * block 1   A B  ─┐
 * block 2   B A   ├─  each open side once, in random order, so drift of the machine favours none of them
 * block n   B A  ─┘
 * ```
 */
import type { Prng } from '../../base/kernel/prng.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { jvmKindOf } from '../../harness/trial/jvm-sets.ts'
import type { Trial } from '../../harness/trial/trial.ts'
import { conditionsOf, type PairConditions } from './pair-conditions.ts'
import { recordedEngineOf } from './recorded-noise.ts'
import { PairMethod, type MethodOptions, type VoidReason } from './pair-method.ts'
import type { MeasuredSigns, TrialSigns } from './trial-signs.ts'

/** A side is absent if the block did not have it. Its value is null if its trial gave none. */
export type Block<Side, Value> = ReadonlyMap<Side, Value | null>

export interface TrialResult {
  /** Without them, the block is never void. */
  readonly signs?: TrialSigns
  /** Only the calibration reads it. */
  readonly trial?: Trial
}

export interface ExperimentTask<Side, Result extends TrialResult> extends MethodOptions {
  readonly sides: readonly Side[]
  /** One for each side. Empty: the trials run one after the other, as they are. */
  readonly plans: readonly RunPlan[]
  readonly order: Prng
  /** Absent: the plans have their final load. */
  readonly calibration?: {
    readonly nameOf: (side: Side) => string
    /** These are enough if the sides need neither a common rate nor a warm-up. Absent: all. */
    readonly extremes?: readonly Side[]
  }
  /** Divides sides that run together into groups, which run one after the other. Absent: one group. */
  readonly groupsOf?: (shuffled: readonly Side[]) => readonly (readonly Side[])[]
  /** The rule for the end, which looks at the results before each block. */
  readonly rule: (soFar: Experiment<Side, Result>) => Look<Side>
}

export interface Look<Side> {
  /** The sides that need another block, the most urgent first. None ends the experiment. */
  readonly sides: readonly Side[]
}

type Step<Side, Result> =
  /** The next call of `step` takes their results. */
  | { readonly kind: 'trials'; readonly block: number; readonly sides: readonly Side[]; readonly isTogether: boolean }
  | { readonly kind: 'block'; readonly block: number; readonly results: Block<Side, Result> }
  /** The method has spoilt these trials. The next block gets their number. */
  | { readonly kind: 'void'; readonly reason: VoidReason; readonly results: Block<Side, Result> }
  | { readonly kind: 'end' }

type Steps<Side, Result, End> = Generator<Step<Side, Result>, End, Block<Side, Result>>

const VOIDS_MAX = 10

export class Experiment<Side, Result extends TrialResult> {
  readonly method: PairMethod
  readonly #task: ExperimentTask<Side, Result>
  readonly #blocks: Block<Side, Result>[] = []
  readonly #steps = this.#allSteps()

  constructor(task: ExperimentTask<Side, Result>) {
    this.#task = task
    this.method = new PairMethod(task.plans, task)
  }

  /** Those that count, without the calibration. */
  get blocks(): readonly Block<Side, Result>[] {
    return this.#blocks
  }

  step(results: Block<Side, Result> = new Map()): Step<Side, Result> {
    return this.#steps.next(results).value ?? { kind: 'end' }
  }

  conditionsOf(baseline: Side, other: Side): PairConditions {
    const plans = [baseline, other].flatMap((side) => this.#planOf(side) ?? [])
    const signsOf = (side: Side): readonly MeasuredSigns[] =>
      this.#blocks.flatMap((block) => block.get(side)?.signs ?? []).filter((signs) => signs.kind === 'measured')
    return conditionsOf(signsOf(baseline), signsOf(other), {
      engine: recordedEngineOf(plans[0] ?? { engine: 'builtin' }),
      inOtherJvms: this.#task.servers === 'warm-jvms' && new Set(plans.map(jvmKindOf)).size > 1,
      isSerial: plans.some(({ remote }) => remote !== null),
      ...(this.#task.servers === 'kept' && { hasKeptServers: true }),
    })
  }

  /** The set of warm JVMs for a trial, and the plan that runs in it next. */
  jvmsOf(side: Side, block: number): { readonly set: number; readonly next?: RunPlan } {
    const { method } = this
    const own = this.#task.sides.indexOf(side)
    const set = method.jvmSetOf(own, block)
    const next = this.#task.plans.find((_, at) => at !== own && method.jvmSetOf(at, block + 1) === set)
    return method.hasJvmSets && next !== undefined ? { set, next } : { set }
  }

  #planOf(side: Side): RunPlan | undefined {
    return this.#task.plans[this.#task.sides.indexOf(side)]
  }

  *#allSteps(): Steps<Side, Result, undefined> {
    yield* this.#calibration()
    for (let voids = 0; voids < VOIDS_MAX;) {
      const { sides } = this.#task.rule(this)
      if (sides.length === 0) return
      const outcome = yield* this.#block(this.#task.order.shuffle(sides.slice(0, this.method.sidesPerBlock)))
      if (outcome.kind === 'block') this.#blocks.push(outcome.results)
      else voids++
      yield outcome
    }
  }

  *#calibration(): Steps<Side, Result, void> {
    const { method } = this
    const { calibration, sides: all, plans, order } = this.#task
    if (calibration === undefined || !method.needsPilot) return method.calibrate([])
    const isTogether = method.isPilotTogether
    const sides = isTogether || plans[0]?.load.kind === 'capacity' ? all : (calibration.extremes ?? all)
    const results = yield { kind: 'trials', block: 0, sides: order.shuffle([...sides]), isTogether }
    method.calibrate(
      [...results].flatMap(([side, result]) => {
        const plan = this.#planOf(side)
        return plan && result?.trial?.kind === 'measured'
          ? { name: calibration.nameOf(side), plan, trial: result.trial }
          : []
      }),
    )
    yield { kind: 'block', block: 0, results }
  }

  /** A spoilt trial voids its whole block, so that a pair never mixes two methods. */
  *#block(shuffled: readonly Side[]): Steps<Side, Result, Step<Side, Result>> {
    const { groupsOf } = this.#task
    const block = this.#blocks.length + 1
    const isTogether = this.method.sliceMs !== null
    const results = new Map<Side, Result | null>()
    for (const sides of isTogether && groupsOf ? groupsOf(shuffled) : [shuffled]) {
      const own = yield { kind: 'trials', block, sides, isTogether }
      for (const [side, result] of own) results.set(side, result)
      const signs = [...own.values()].flatMap((result) => result?.signs ?? [])
      const reason = signs.length < sides.length ? null : this.method.review(signs, block === 1)
      if (reason !== null) return { kind: 'void', reason, results }
    }
    return { kind: 'block', block, results }
  }
}
