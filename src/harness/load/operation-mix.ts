import { OPERATION_KINDS, type OperationKind } from '../../config/profile/plan.ts'
import type { Prng } from '../../base/kernel/prng.ts'

/**
 * Next action of a session. `churn` alternates create and delete, `visit` alternates connect and close. A `storm`
 * consists of reconnects. Requests to an AdminServer do not use sessions.
 */
export type Action =
  Exclude<OperationKind, 'create' | 'delete' | 'connect' | 'close' | 'reconnect' | 'admin'> | 'churn' | 'visit'

const ACTIONS: Readonly<Partial<Record<OperationKind, Action>>> = {
  create: 'churn',
  delete: 'churn',
  connect: 'visit',
  close: 'visit',
  reconnect: 'storm',
}

/** Selects actions at random, according to the weights of a workload. */
export class OperationMix {
  readonly #actions: readonly Action[]
  /** Cumulative shares in ascending order; the last one is 1. */
  readonly #upTo: readonly number[]

  /** @throws RangeError when no weight is above 0 */
  constructor(weights: Readonly<Partial<Record<OperationKind, number>>>) {
    const byAction = new Map<Action, number>()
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

  draw(prng: Prng): Action {
    const actions = this.#actions
    const last = actions.length - 1
    if (last > 0) {
      const point = prng.float()
      for (let index = 0; index < last; index++) {
        if (point < (this.#upTo[index] as number)) return actions[index] as Action
      }
    }
    return actions[last] as Action
  }
}
