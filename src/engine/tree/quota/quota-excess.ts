/** A quota that a write exceeds, or would exceed. */
export interface QuotaExcess {
  /** The path with the quota. */
  readonly path: string
  readonly what: 'count' | 'bytes'
  readonly isHard: boolean
  /** True only for a hard limit on a server that enforces quotas. */
  readonly isRefused: boolean
  /** Including the write. */
  readonly usage: number
  readonly limit: number
}
