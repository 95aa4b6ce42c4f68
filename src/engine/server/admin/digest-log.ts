const EVERY = 128
const KEPT_MAX = 1024

export interface DigestEntry {
  readonly zxid: number
  readonly digest: number
}

/**
 * Records the tree's digest at every 128th zxid and keeps the last 1024. Servers with the same state have the same
 * digest at the same zxid. The format is that of Apache's `hash`, but digests of the two engines are not comparable.
 */
export class DigestLog {
  #entries: DigestEntry[] = []

  isDue(zxid: number): boolean {
    return (zxid & (EVERY - 1)) === 0
  }

  add(zxid: number, digest: number): void {
    this.#entries.push({ zxid, digest })
    if (this.#entries.length > 2 * KEPT_MAX) this.#entries = this.#entries.slice(-KEPT_MAX)
  }

  /** Oldest first. */
  entries(): readonly DigestEntry[] {
    return this.#entries.slice(-KEPT_MAX)
  }

  /** Call it when the state is replaced by another server's snapshot. */
  reset(): void {
    this.#entries = []
  }
}
