import { errorText, ZktuneError } from './errors.ts'
import type { ErrorCode, ErrorFacts } from './errors.ts'

/** One error in an input. Parsers collect all of them instead of stopping at the first. */
export interface Fault extends ErrorFacts {
  readonly code: ErrorCode
}

/** An input with one or more faults. The message has one line per fault; the fields are those of the first. */
export class FaultyInput extends ZktuneError {
  readonly faults: readonly Fault[]

  /** @param faults at least one */
  constructor(faults: readonly [Fault, ...Fault[]]) {
    const [first] = faults
    super(first.code, first)
    this.faults = faults
    this.message = faults.map(errorText).join('\n')
  }
}

/** @throws FaultyInput unless `faults` is empty */
export function throwFaults(faults: readonly Fault[]): void {
  const [first, ...others] = faults
  if (first !== undefined) throw new FaultyInput([first, ...others])
}

/**
 * Runs one parsing step. Adds a ZktuneError to `faults` and rethrows any other error.
 *
 * @returns null when the step failed
 */
export function gather<T>(faults: Fault[], step: () => T): T | null {
  try {
    return step()
  } catch (error) {
    if (error instanceof FaultyInput) faults.push(...error.faults)
    else if (error instanceof ZktuneError) faults.push(error)
    else throw error
    return null
  }
}
