/** What a recommendation promises. `zktune diff` compares it with the servers after the rollout. */

export interface Prediction {
  /** A cost such as `heap.live`, a latency such as `write.p50`, or `all.opsPerSecond` at full load. */
  readonly metric: string
  readonly unit: 'bytes' | 'ms' | 'us' | 'count' | 'percent' | 'per-second'
  /** Null: there is no figure, as for the disk space without a purge. */
  readonly today: number | null
  /** With the changes in the files, at the load in the record of production. */
  readonly promised: number
  readonly basis: 'measured' | 'calculated'
  /** `worse` is a price that the result names. With `same`, the trials show no difference, and both figures are equal. */
  readonly effect: 'better' | 'worse' | 'same'
}
