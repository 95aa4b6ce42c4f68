/** Behaviour of one link (one direction between two hosts). Each duration is drawn from the range [low, high]. */
export interface LinkConditions {
  readonly delayMs: readonly [number, number]
  readonly bytesPerMs: number
  /** No packets arrive. Senders retry, as TCP does, until they time out. */
  readonly isBlocked: boolean
}

export const HEALTHY_LINK: LinkConditions = { delayMs: [0.0625, 1], bytesPerMs: 100_000, isBlocked: false }
