import type { NumberedStep, Sequence } from './sequence.ts'

/**
 * Shortens a sequence that fails: first removes runs of steps, then single steps, then single requests of a burst.
 *
 * @param stillFails runs a shorter sequence
 * @returns the remaining parts; removing any one of them makes the failure disappear
 */
export async function shrink(
  sequence: Sequence,
  stillFails: (sequence: Sequence) => Promise<boolean>,
): Promise<readonly string[]> {
  let parts = partsOf(sequence)
  for (let size = Math.max(1, parts.length >> 1); ;) {
    let hasShrunk = false
    for (let at = 0; at < parts.length;) {
      const fewer = [...parts.slice(0, at), ...parts.slice(at + size)]
      if (fewer.length < parts.length && (await stillFails(withParts(sequence, fewer)))) {
        parts = fewer
        hasShrunk = true
      } else {
        at += size
      }
    }
    if (size === 1 && !hasShrunk) return parts
    if (size > 1) size >>= 1
  }
}

/**
 * Names of the removable parts: `3` is a whole step, `5.0` is the first request of a burst.
 *
 * @param sequence the original sequence
 */
export function partsOf(sequence: Sequence): string[] {
  return sequence.steps.flatMap((step) =>
    'frames' in step ? step.frames.map((_frame, index) => `${step.id}.${index}`) : [String(step.id)],
  )
}

/** @returns the sequence with only these parts */
export function withParts(sequence: Sequence, parts: readonly string[]): Sequence {
  const wanted = new Set(parts)
  const steps = sequence.steps.flatMap((step): NumberedStep[] => {
    if (!('frames' in step)) return wanted.has(String(step.id)) ? [step] : []
    const frames = step.frames.filter((_frame, index) => wanted.has(`${step.id}.${index}`))
    return frames.length === 0 ? [] : [{ ...step, frames }]
  })
  return { seed: sequence.seed, steps }
}
