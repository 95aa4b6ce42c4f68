import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { REPLY_TOO_LONG } from '../../../plan/workload/client-buffer.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { httpErrorName } from '../http/http-error.ts'
import { WireError, wireErrorName } from '../../../protocol/wire/wire-error.ts'

/** Violations of a recipe's guarantees, reported as errors. The codes are positive; protocol errors are negative. */
export const RecipeErrorCode = {
  /** A second session acquired a lock while the first one was still connected and had not released it. */
  twoHolders: 1,
  twoLeaders: 2,
  /** Two consumers received the same item. */
  takenTwice: 3,
  /** An item was added and has disappeared, but no consumer received it. */
  itemLost: 4,
  /** A barrier opened before all participants had entered. */
  releasedEarly: 5,
} as const

const NAMES: ReadonlyMap<number, string> = new Map([
  [REPLY_TOO_LONG.code, REPLY_TOO_LONG.name],
  [RecipeErrorCode.twoHolders, 'TWOHOLDERS'],
  [RecipeErrorCode.twoLeaders, 'TWOLEADERS'],
  [RecipeErrorCode.takenTwice, 'TAKENTWICE'],
  [RecipeErrorCode.itemLost, 'ITEMLOST'],
  [RecipeErrorCode.releasedEarly, 'RELEASEDEARLY'],
])

/** A violated guarantee of a recipe. */
export class RecipeError extends Error {
  readonly code: number

  constructor(code: number) {
    super(NAMES.get(code) ?? `error ${code}`)
    this.code = code
  }
}

/** @returns name of an error of the protocol, a recipe or HTTP, as used in results */
export function errorName(code: number): string {
  return NAMES.get(code) ?? httpErrorName(code) ?? wireErrorName(code)
}

/** @returns error code for a rejected promise. @throws the error itself when it is unexpected */
export function errorCodeOf(error: unknown): number {
  if (error instanceof RecipeError || error instanceof ZooKeeperError) return error.code
  // A session that could not be opened in time.
  if (error instanceof ZktuneError) return WireError.connectionLoss
  throw error
}
