import {
  type Disturbance,
  Disturbed,
  type DisturbingEvent,
  eventText,
  isPassing,
} from '../../../base/kernel/disturbance.ts'

/** A measurement that is disturbed more often in a row ends the command. */
const REPEATS_MAX = 3

/** Applies the rule for disturbances, and keeps those of one command. */
export class DisturbanceLog {
  readonly #all: Disturbance[] = []
  readonly #signal: AbortSignal | undefined
  readonly #onRepeat: ((disturbance: Disturbance) => void) | undefined

  constructor(signal?: AbortSignal, onRepeat?: (disturbance: Disturbance) => void) {
    this.#signal = signal
    this.#onRepeat = onRepeat
  }

  get hasEnded(): boolean {
    return this.#signal?.aborted === true || this.#all.some(({ effect }) => effect === 'ended')
  }

  add(event: DisturbingEvent, effect: Disturbance['effect']): void {
    const disturbance = { event, effect, at: new Date().toISOString() }
    this.#all.push(disturbance)
    if (effect === 'repeated') this.#onRepeat?.(disturbance)
  }

  /** The field of a result, with the request that has stopped the command. */
  fields(): { readonly disturbances?: readonly Disturbance[] } {
    if (this.#signal?.aborted === true && this.#all.every(({ effect }) => effect !== 'ended')) {
      const reason: unknown = this.#signal.reason
      this.add(reason instanceof Disturbed ? reason.event : { kind: 'aborted' }, 'ended')
    }
    return this.#all.length === 0 ? {} : { disturbances: [...this.#all] }
  }

  /**
   * Measures again after an event that has passed.
   *
   * @param onSpoilt drops the finished parts of the disturbed measurement
   * @throws Disturbed after any other event
   */
  async undisturbed<T>(measure: () => Promise<T>, onSpoilt?: () => void): Promise<T> {
    for (let repeats = 0; ; repeats++) {
      try {
        return await measure()
      } catch (error) {
        if (!(error instanceof Disturbed) || this.hasEnded) throw error
        const mayRepeat = isPassing(error.event) && repeats < REPEATS_MAX
        this.add(error.event, mayRepeat ? 'repeated' : 'ended')
        if (!mayRepeat) throw error
        onSpoilt?.()
      }
    }
  }
}

/** The line of progress. @param unit `pair` */
export function repeatText({ event }: Disturbance, unit: string): string {
  if (event.kind === 'resume') return `Resuming after the last finished ${unit}.`
  return `Repeating the ${unit}: ${eventText(event)}.`
}
