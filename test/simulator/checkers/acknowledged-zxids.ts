/** The highest zxid in any reply to a write, over time. */
export class AcknowledgedZxids {
  readonly #rises: { readonly atMs: number; readonly zxid: number }[] = []

  get latest(): number {
    return this.#rises.at(-1)?.zxid ?? 0
  }

  /** @param atMs virtual time, at least that of the call before */
  add(zxid: number, atMs: number): void {
    if (zxid > this.latest) this.#rises.push({ atMs, zxid })
  }

  /** @returns 0 before the first reply */
  at(atMs: number): number {
    return this.#rises.findLast((rise) => rise.atMs <= atMs)?.zxid ?? 0
  }
}
