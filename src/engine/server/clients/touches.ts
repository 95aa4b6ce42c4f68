/**
 * Limits how often a client's activity is reported to the service: at once, and again at the end of a round if there
 * was more. A constantly active client is reported once per round.
 */
export class Touches {
  readonly #touch: () => void
  /** Activity in this round: none, reported, or more since the report. */
  #heard: 'no' | 'reported' | 'again' = 'no'

  constructor(touch: () => void) {
    this.#touch = touch
  }

  hear(): void {
    if (this.#heard === 'no') {
      this.#heard = 'reported'
      this.#touch()
    } else {
      this.#heard = 'again'
    }
  }

  endRound(): void {
    if (this.#heard === 'again') {
      this.#touch()
      this.#heard = 'reported'
    } else {
      this.#heard = 'no'
    }
  }
}
