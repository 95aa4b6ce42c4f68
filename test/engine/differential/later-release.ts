import type { NumberedStep, Request, RequestFrame, Sequence } from './sequence.ts'

/** A create with other flags has no valid mode. */
const MODES = new Set([0, 1, 2, 3, 4, 5, 6])

/**
 * Removes requests to which Apache 3.9 replies in another way than 3.8 and the engine. `known-differences.ts` lists them
 * with `since: '3.9'`.
 */
export function withoutChangesOf39(sequence: Sequence): Sequence {
  const isOpen = !/"(scheme|op)":"(digest|auth|ip|x509|setACL)"/.test(JSON.stringify(sequence))
  const steps = sequence.steps.flatMap((step): NumberedStep[] => {
    if (!('frames' in step)) return [step]
    const frames = step.frames.filter((frame) => isUnchanged(frame, isOpen))
    return frames.length === 0 ? [] : [{ ...step, frames }]
  })
  return { seed: sequence.seed, steps }
}

/** @param isOpen all users may read all znodes of the sequence */
function isUnchanged({ request, cut }: RequestFrame, isOpen: boolean): boolean {
  if (cut !== undefined) return false
  switch (request.op) {
    case 'deleteContainer':
      return false
    case 'exists':
      return isOpen
    case 'multi':
      return request.requests.every(isComplete)
    default:
      return true
  }
}

function isComplete(request: Request): boolean {
  return !('flags' in request) || (request.acl !== null && MODES.has(request.flags))
}
