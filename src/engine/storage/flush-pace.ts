/** When the log delays a flush to collect more writes, as ZooKeeper's SyncRequestProcessor does. */
export interface FlushPace {
  /** Earliest start of a flush, in milliseconds after the end of the previous one; 0 disables delays. */
  readonly delayMs: number
  /** The delay ends early when no commit has arrived for this many milliseconds. */
  readonly pollMs: number
  /**
   * A group ends with the next commit once it has this many records, not counting the segment's preamble; 0 means no
   * limit.
   */
  readonly batchMax: number
}

/** Flush everything pending as soon as the disk is free. */
export const NO_PACE: FlushPace = { delayMs: 0, pollMs: 0, batchMax: 0 }
