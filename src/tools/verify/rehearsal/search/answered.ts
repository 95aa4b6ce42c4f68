import { ZktuneError } from '../../../../base/kernel/errors.ts'
import { ZooKeeperError } from '../../../../protocol/client/zookeeper-error.ts'
import { WireError } from '../../../../protocol/wire/wire-error.ts'
import type { Patience } from '../patience.ts'
import { comesTrue } from '../patience.ts'
import { Breakdown } from './search-ensemble.ts'

const PASSING_ERRORS: readonly number[] = [WireError.connectionLoss, WireError.sessionMoved, WireError.throttledOp]

interface Repetition {
  /** The error which shows that an earlier attempt has been executed. */
  readonly doneError?: number | undefined
  /** Each attempt has a live session. */
  readonly survivesExpiry?: boolean
}

/**
 * Repeats a request whose connection was lost.
 *
 * @returns null after `doneError`
 * @throws Breakdown without an answer in time; ZooKeeperError for any other error
 */
export async function answered<Answer>(
  patience: Patience,
  request: () => Promise<Answer>,
  { doneError, survivesExpiry = false }: Repetition = {},
): Promise<Answer | null> {
  let answer: Answer | null = null
  let isRepeated = false
  const isAnswered = await comesTrue(patience, async () => {
    try {
      answer = await request()
      return true
    } catch (error) {
      if (error instanceof ZooKeeperError && isRepeated && error.code === doneError) return true
      if (!isPassing(error) && !(survivesExpiry && hasExpired(error))) throw error
      isRepeated = true
      return false
    }
  })
  if (!isAnswered) throw new Breakdown('a client got no answer')
  return answer
}

export function isPassing(error: unknown): boolean {
  if (error instanceof ZktuneError) return error.code === 'CannotConnect'
  return error instanceof ZooKeeperError && PASSING_ERRORS.includes(error.code)
}

export function hasExpired(error: unknown): boolean {
  return error instanceof ZooKeeperError && error.code === WireError.sessionExpired
}
