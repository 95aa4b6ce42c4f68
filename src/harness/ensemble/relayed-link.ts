import type { PlannedLink } from '../../plan/model/plan.ts'

/** The current state of a simulated link: the planned one, changed by faults. */
export class RelayedLink implements PlannedLink {
  readonly a: number
  readonly b: number
  readonly jitterMs: number
  readonly lossPercent: number
  readonly #plannedDelayMs: number
  readonly #disturbances = new Set<{ readonly delayMs: number }>()

  constructor({ a, b, delayMs, jitterMs, lossPercent }: PlannedLink) {
    this.a = a
    this.b = b
    this.#plannedDelayMs = delayMs
    this.jitterMs = jitterMs
    this.lossPercent = lossPercent
  }

  /** Finite even when the link is cut: data that is sent then arrives after the cut. */
  get delayMs(): number {
    let delayMs = this.#plannedDelayMs
    for (const each of this.#disturbances) if (each.delayMs !== Infinity) delayMs += each.delayMs
    return delayMs
  }

  /** While a link is cut, nothing arrives, and no connection closes. */
  get isCut(): boolean {
    for (const { delayMs } of this.#disturbances) if (delayMs === Infinity) return true
    return false
  }

  /** @param delayMs additional delay in each direction; Infinity cuts the link @returns ends the disturbance */
  disturb(delayMs: number): () => void {
    const disturbance = { delayMs }
    this.#disturbances.add(disturbance)
    return () => void this.#disturbances.delete(disturbance)
  }
}
