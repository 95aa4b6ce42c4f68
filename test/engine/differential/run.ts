import { Auditor, Interrupted } from './auditor.ts'
import { firstDifference, type Difference } from './compare.ts'
import { Conversation, type Target } from './conversation.ts'
import { linesOf, type Lines } from './lines.ts'
import type { Sequence } from './sequence.ts'

/** Result of one sequence. */
export interface Outcome {
  readonly sequence: Sequence
  readonly reference: Lines
  readonly ours: Lines
  readonly difference: Difference | null
}

/** Runs sequences one after another. Several benches run several sequences at the same time. */
export class Bench implements AsyncDisposable {
  readonly #reference: Side
  readonly #ours: Side

  private constructor(reference: Side, ours: Side) {
    this.#reference = reference
    this.#ours = ours
  }

  static async open(reference: Target, ours: Target): Promise<Bench> {
    return new Bench(...(await Promise.all([sideOf(reference), sideOf(ours)])))
  }

  /**
   * Runs a sequence against both targets. Our side has one attempt, so that a sporadic bug in zktune counts.
   *
   * @throws Interrupted when our side closes its connections, or the reference does so twice
   */
  async run(sequence: Sequence): Promise<Outcome> {
    const both = [this.runReference(sequence), linesFrom(this.#ours, sequence)] as const
    await Promise.allSettled(both)
    const [reference, ours] = await Promise.all(both)
    return { sequence, reference, ours, difference: firstDifference(reference, ours) }
  }

  /** Runs a sequence against the reference. It is repeated once, with a warning, when a server closes its connections. */
  async runReference(sequence: Sequence): Promise<Lines> {
    const side = this.#reference
    try {
      return await linesFrom(side, sequence)
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error
      console.warn(`seed ${sequence.seed}: repeating the sequence on the reference: ${error.message}`)
      for (const auditor of side.auditors) auditor.cut()
      side.auditors = (await sideOf(side.target)).auditors
      return await linesFrom(side, sequence)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#reference.auditors, ...this.#ours.auditors].map((auditor) => auditor.close()))
  }
}

interface Side {
  readonly target: Target
  auditors: readonly Auditor[]
}

async function sideOf(target: Target): Promise<Side> {
  const auditors = target.ports.map((port, index) => Auditor.connect(port, `server ${index + 1} of ${target.name}`))
  return { target, auditors: await Promise.all(auditors) }
}

async function linesFrom({ target, auditors }: Side, sequence: Sequence): Promise<Lines> {
  // Roots have the same length, because some replies depend on the length of a path.
  const root = `/d${String(++rootCount).padStart(7, '0')}`
  const transcript = await new Conversation(target, root, auditors).run(sequence)
  for (const auditor of auditors) auditor.expectConnected()
  return linesOf(transcript)
}

/** Each run has its own subtree. Each side has its own as well, because both may use the same server. */
let rootCount = 0

interface RunOptions {
  /** Number of sequences that run at the same time. */
  readonly width: number
  readonly onOutcome: (outcome: Outcome) => void
  /** True ends the run early. */
  readonly isEnough: () => boolean
}

/** Runs all sequences in no defined order. */
export async function runAll(
  targets: { readonly reference: Target; readonly ours: Target },
  sequences: Iterable<Sequence>,
  options: RunOptions,
): Promise<void> {
  const waiting = sequences[Symbol.iterator]()
  await Promise.all(
    Array.from({ length: options.width }, async () => {
      await using bench = await Bench.open(targets.reference, targets.ours)
      for (let next = waiting.next(); next.done !== true; next = waiting.next()) {
        options.onOutcome(await confirmed(await bench.run(next.value), bench))
        if (options.isEnough()) return
      }
    }),
  )
}

/**
 * Apache is not fully deterministic: 3.9.6 can close a connection instead of answering a valid handshake. A difference does
 * not count when the reference's second transcript equals our first one. A sporadic fault of zktune still counts.
 */
async function confirmed(outcome: Outcome, bench: Bench): Promise<Outcome> {
  if (outcome.difference === null) return outcome
  const reference = await bench.runReference(outcome.sequence).catch(() => outcome.reference)
  if (firstDifference(reference, outcome.ours) !== null) return outcome
  console.warn(
    `seed ${outcome.sequence.seed}: the reference differs from itself: ${outcome.difference.reference?.text}`,
  )
  return { ...outcome, reference, difference: null }
}
