/**
 * Checks FIFO client order: the commands of one link are chosen in the order sent, without gaps or repeats. For
 * example, command 28 is never chosen without 27. An implementation with independent slots would break this rule.
 */
export class LinkOrderChecker {
  readonly #report: (violation: string) => void
  readonly #lastOfLink = new Map<string, number>()

  constructor(report: (violation: string) => void) {
    this.#report = report
  }

  /**
   * Called once for each slot, in slot order.
   *
   * @param sequence number of the command on its link, starting at 1
   */
  onChosen(slot: number, link: string, sequence: number): void {
    const last = this.#lastOfLink.get(link) ?? 0
    if (sequence !== last + 1) this.#report(`slot ${slot} holds number ${sequence} of ${link} after number ${last}`)
    this.#lastOfLink.set(link, sequence)
  }
}
