import type { Ballot } from './ballot.ts'
import type { EntryLog } from './entry-log.ts'
import type { Slot } from './entry.ts'
import { NO_SLOT, slotOf } from './entry.ts'

/** Tracks the slots that one replica knows to be chosen. */
export class Learner {
  #chosen: Slot = NO_SLOT

  constructor(chosen: Slot) {
    this.#chosen = chosen
  }

  /**
   * Records the message "chosen through `slot`" of the leader of `ballot`. It is ignored when the local log belongs to
   * an older ballot, because that log may hold other entries in these slots. A log of a later ballot includes
   * everything that was chosen before.
   */
  onChosen(ballot: Ballot, slot: Slot, logBallot: Ballot): void {
    if (ballot <= logBallot && slot > this.#chosen) this.#chosen = slot
  }

  /** A snapshot contains only applied slots. */
  onSnapshot(slot: Slot): void {
    if (slot > this.#chosen) this.#chosen = slot
  }

  /** The highest chosen slot, limited to the end of the log. */
  chosenIn(log: EntryLog): Slot {
    return slotOf(Math.min(this.#chosen, log.end))
  }
}
