/**
 * Limits how often a client's activity is reported to the service: at once, and again at the end of a round if there
 * was more. A constantly active client is reported once per round.
 */
export class Touches {
  readonly #touch: () => void
  /** Activity in this round: none, reported, or more since the report. */
  #activity: 'no' | 'reported' | 'again' = 'no'

  constructor(touch: () => void) {
    this.#touch = touch
  }

  hear(): void {
    if (this.#activity === 'no') {
      this.#activity = 'reported'
      this.#touch()
    } else {
      this.#activity = 'again'
    }
  }

  endRound(): void {
    if (this.#activity === 'again') {
      this.#touch()
      this.#activity = 'reported'
    } else {
      this.#activity = 'no'
    }
  }
}
