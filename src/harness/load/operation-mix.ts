import { OPERATION_KINDS, type OperationKind } from '../../plan/model/plan.ts'
import type { NotifyingWrite } from '../../plan/workload/load/split-mix.ts'
import type { Prng } from '../../base/kernel/prng.ts'

/**
 * Next action of a session. `churn` alternates create and delete, `visit` alternates connect and close. A `storm`
 * consists of reconnects. Requests to an AdminServer do not use sessions.
 */
export type Action =
  | Exclude<OperationKind, 'create' | 'delete' | 'connect' | 'close' | 'reconnect' | 'notification' | 'admin'>
  | 'churn'
  | 'visit'

const ACTIONS: Readonly<Partial<Record<OperationKind, Action>>> = {
  create: 'churn',
  delete: 'churn',
  connect: 'visit',
  close: 'visit',
  reconnect: 'storm',
}

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2

/** Numbers from 0 up to 1 without a period. Even a few of them give each range its share. */
export class EvenPoints {
  #point = 0

  float(): number {
    return (this.#point = (this.#point + GOLDEN_RATIO) % 1)
  }
}

/** Selects actions according to the weights of a workload. */
export class OperationMix {
  readonly #actions: readonly (Action | NotifyingWrite)[]
  /** Null: at random. */
  readonly #points: EvenPoints | null
  /** Cumulative shares in ascending order; the last one is 1. */
  readonly #upTo: readonly number[]

  /** @throws RangeError when no weight is above 0 */
  constructor(
    weights: Readonly<Partial<Record<OperationKind, number>>>,
    notifying: readonly NotifyingWrite[] = [],
    isEven = false,
  ) {
    this.#points = isEven ? new EvenPoints() : null
    const byAction = new Map<Action | NotifyingWrite, number>(notifying.map((write) => [write, write.weight]))
    for (const kind of OPERATION_KINDS) {
      const weight = weights[kind] ?? 0
      if (!(weight > 0)) continue
      const action = ACTIONS[kind] ?? (kind as Action)
      byAction.set(action, (byAction.get(action) ?? 0) + weight)
    }
    const total = [...byAction.values()].reduce((sum, weight) => sum + weight, 0)
    if (!(total > 0)) throw new RangeError('a workload needs an operation with a weight above 0')
    let sum = 0
    this.#actions = [...byAction.keys()]
    this.#upTo = [...byAction.values()].map((weight) => (sum += weight) / total)
  }

  draw(prng: Prng): Action | NotifyingWrite {
    const actions = this.#actions
    const last = actions.length - 1
    if (last > 0) {
      const point = (this.#points ?? prng).float()
      for (let index = 0; index < last; index++) {
        if (point < (this.#upTo[index] as number)) return actions[index] as Action | NotifyingWrite
      }
    }
    return actions[last] as Action | NotifyingWrite
  }
}
