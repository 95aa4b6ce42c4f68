/** How the record of a setting states the effects and costs of a change. */
import type { FailureName } from './failures.ts'

/** Both values have the default filled in. A computed default is its description, and a missing one is empty. */
export interface ValueMove {
  readonly before: string
  readonly after: string
  readonly byDefault: string
}

type Condition = (move: ValueMove) => boolean

/** `overload` includes the protection of the heap. `recovery` is the time or the success of a restart, an election or a restore. */
type CostKind =
  | 'freshness'
  | 'watches'
  | 'sessions'
  | 'durability'
  | 'overload'
  | 'memory'
  | 'disk'
  | 'recovery'
  | 'security'
  | 'monitoring'

/** A loss for clients or servers that neither throughput nor latency shows. */
export interface ChangeCost {
  readonly kind: CostKind
  /** One short sentence. */
  readonly text: string
}

export interface CostRule extends ChangeCost {
  readonly when: Condition
  /** The condition in words, for `explain`: `a higher limit`. */
  readonly of: string
  /** In these failures, clients wait longer or lose their sessions. A rehearsal reports that as this cost, and does not fail. */
  readonly appearsIn?: readonly FailureName[]
}

/** Clauses for the two directions of a number, or of a switch, where on is the higher value. */
export interface Directions {
  readonly higher: string
  readonly lower: string
  /** 0 or less means no limit, so it is the highest value. */
  readonly isLimit?: true
  /** For a text: the values that count as on. */
  readonly on?: RegExp
}

export function limitOf(text: string): number {
  return Number(text) <= 0 ? Infinity : Number(text)
}

export const raised: Condition = ({ before, after }) => Number(after) > Number(before)
export const lowered: Condition = ({ before, after }) => Number(after) < Number(before)
export const limitRaised: Condition = ({ before, after }) => limitOf(after) > limitOf(before)
export const limitLowered: Condition = ({ before, after }) => limitOf(after) < limitOf(before)

/** A move towards the default then costs nothing. */
export function pastDefault(condition: Condition): Condition {
  return (move) => condition(move) && condition({ ...move, before: move.byDefault })
}

export function becomes(value: RegExp): Condition {
  return ({ before, after }) => value.test(after) && !value.test(before)
}

export function leaves(value: RegExp): Condition {
  return ({ before, after }) => value.test(before) && !value.test(after)
}

export const turnedOn = becomes(/^true$/i)
export const turnedOff = leaves(/^true$/i)
