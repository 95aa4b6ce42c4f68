/**
 * Checks agreement: each slot has exactly one value, and every replica applies the slots in order without gaps. The
 * checker sees only what each replica applied, not how values were chosen.
 */
export class AgreementChecker {
  readonly #report: (violation: string) => void
  /** The first value applied in each slot, starting with slot 1. */
  readonly #values: (string | null)[] = []
  readonly #slotOfValue = new Map<string, number>()
  readonly #appliedSlots = new Map<string, number>()

  constructor(report: (violation: string) => void) {
    this.#report = report
  }

  /** The values of all applied slots, in slot order; null for an entry without a command. */
  get values(): readonly (string | null)[] {
    return this.#values
  }

  appliedSlot(replica: string): number {
    return this.#appliedSlots.get(replica) ?? 0
  }

  /** The replica restarts from a snapshot, its own or a peer's, that covers everything up to `slot`. */
  onRestored(replica: string, slot: number): void {
    if (slot > this.#values.length) this.#report(`${replica} has a state of slot ${slot}, which no replica has applied`)
    this.#appliedSlots.set(replica, slot)
  }

  /** @param value unique among all commands; null for an entry without a command */
  onApplied(replica: string, slot: number, value: string | null): void {
    const before = this.appliedSlot(replica)
    if (slot !== before + 1) this.#report(`${replica} applied slot ${slot} after slot ${before}`)
    this.#appliedSlots.set(replica, slot)
    const known = this.#values[slot - 1]
    if (known === undefined) {
      this.#values[slot - 1] = value
      this.#noteNew(slot, value)
    } else if (known !== value) {
      this.#report(`slot ${slot} was ${known}, and ${replica} applied ${value}`)
    }
  }

  #noteNew(slot: number, value: string | null): void {
    if (value === null) return
    const earlier = this.#slotOfValue.get(value)
    if (earlier !== undefined) this.#report(`${value} is in slot ${earlier} and again in slot ${slot}`)
    this.#slotOfValue.set(value, slot)
  }
}
