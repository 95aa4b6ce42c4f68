/** A broken invariant. The process must stop, because its state may be wrong. */
export class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

/**
 * Also checks in production. Pass a constant string as `claim`, so that a passing check costs nothing.
 *
 * @throws AssertionFailure when `condition` is false
 */
export function assert(condition: boolean, claim: string): asserts condition {
  if (!condition) throw new AssertionFailure(`broken invariant: ${claim}`)
}

/** Closes an exhaustive `switch`. The compiler reports an error when a variant is not handled. */
export function unreachable(value: never, where: string): never {
  throw new AssertionFailure(`broken invariant: ${where} got unexpected ${JSON.stringify(value)}`)
}
