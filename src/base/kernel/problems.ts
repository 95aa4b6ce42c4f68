import { errorText, ZktuneError } from './errors.ts'
import type { ErrorCode, ErrorFacts } from './errors.ts'

/** One error in an input. Parsers collect all of them instead of stopping at the first. */
export interface Problem extends ErrorFacts {
  readonly code: ErrorCode
}

/** An input with one or more problems. The message has one line per problem; the fields are those of the first. */
export class InvalidInput extends ZktuneError {
  readonly problems: readonly Problem[]

  /** @param problems at least one */
  constructor(problems: readonly [Problem, ...Problem[]]) {
    const [first] = problems
    super(first.code, first)
    this.problems = problems
    this.message = problems.map(errorText).join('\n')
  }
}

/** @throws InvalidInput unless `problems` is empty */
export function throwProblems(problems: readonly Problem[]): void {
  const [first, ...others] = problems
  if (first !== undefined) throw new InvalidInput([first, ...others])
}

/**
 * Runs one parsing step. Adds a ZktuneError to `problems` and rethrows any other error.
 *
 * @returns null when the step failed
 */
export function gather<T>(problems: Problem[], step: () => T): T | null {
  try {
    return step()
  } catch (error) {
    addProblems(problems, error)
    return null
  }
}

/** Adds the problems of a ZktuneError, and rethrows any other error. */
export function addProblems(problems: Problem[], error: unknown): void {
  if (!(error instanceof ZktuneError)) throw error
  problems.push(...(error instanceof InvalidInput ? error.problems : [error]))
}
