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
  readonly #targets: readonly Target[]
  #sides: readonly Side[] = []

  private constructor(targets: readonly Target[]) {
    this.#targets = targets
  }

  static async open(reference: Target, ours: Target): Promise<Bench> {
    const bench = new Bench([reference, ours])
    await bench.#connect()
    return bench
  }

  /**
   * Runs a sequence against both targets. It is repeated once, with a warning on the console, when a server closes its
   * connections. An ensemble does so when it loses its leader, for example because the machine stalled for longer than
   * `syncLimit`.
   *
   * @throws Interrupted when the second attempt is interrupted too
   */
  async run(sequence: Sequence): Promise<Outcome> {
    try {
      return await this.#attempt(sequence)
    } catch (error) {
      if (!(error instanceof Interrupted)) throw error
      console.warn(`seed ${sequence.seed}: repeating the sequence: ${error.message}`)
      for (const auditor of this.#sides.flatMap(({ auditors }) => auditors)) auditor.cut()
      await this.#connect()
      return await this.#attempt(sequence)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#sides.flatMap(({ auditors }) => auditors.map((auditor) => auditor.close())))
  }

  async #attempt(sequence: Sequence): Promise<Outcome> {
    const number = ++rootCount
    const sides = await Promise.allSettled(
      this.#sides.map(async ({ target, auditors }, side) => {
        const transcript = await new Conversation(target, `/d${number}-${side}`, auditors).run(sequence)
        for (const auditor of auditors) auditor.expectConnected()
        return linesOf(transcript)
      }),
    )
    const [reference, ours] = sides.map((side) => {
      if (side.status === 'rejected') throw side.reason
      return side.value
    })
    if (reference === undefined || ours === undefined) throw new Error('a bench must have two sides')
    return { sequence, reference, ours, difference: firstDifference(reference, ours) }
  }

  async #connect(): Promise<void> {
    this.#sides = await Promise.all(
      this.#targets.map(async (target) => ({
        target,
        auditors: await Promise.all(
          target.ports.map((port, index) => Auditor.connect(port, `server ${index + 1} of ${target.name}`)),
        ),
      })),
    )
  }
}

interface Side {
  readonly target: Target
  readonly auditors: readonly Auditor[]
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
  const { reference } = await bench.run(outcome.sequence).catch(() => outcome)
  if (firstDifference(reference, outcome.ours) !== null) return outcome
  console.warn(
    `seed ${outcome.sequence.seed}: the reference differs from itself: ${outcome.difference.reference?.text}`,
  )
  return { ...outcome, reference, difference: null }
}
