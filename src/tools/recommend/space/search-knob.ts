/** Types that describe which knobs a search may vary, and their ranges. */

/**
 * Part of a workload that a knob can affect. A knob that affects nothing in the workload is left out, because each additional dimension
 * costs several trials.
 */
export type WorkloadActivity = 'writes' | 'reads' | 'connections' | 'watches'

/**
 * - `usual`: searched when the engine supports it and the workload uses it
 * - `asked`: only with `--knobs`, because it affects recovery or memory, which a trial does not measure
 * - `unsafe`: only with `--allow-unsafe`, because it weakens durability, access control or safety
 */
export type Tier = 'usual' | 'asked' | 'unsafe'

/** A fixed bound, or one that depends on the number of cores. */
export type Bound = number | { readonly perCore: number; readonly atLeast: number }

export type SearchRange =
  | {
      readonly kind: 'whole'
      /** log: equal ratios are equally important; linear: equal differences are. */
      readonly scale: 'log' | 'linear'
      readonly low: Bound
      readonly high: Bound
      /** A special value such as "no limit" or "never", with the end of the range where it belongs. */
      readonly beyond?: { readonly text: string; readonly at: 'low' | 'high'; readonly says: string }
    }
  | { readonly kind: 'words'; readonly words: readonly string[] }

export interface SearchKnob {
  /** The key in zoo.cfg. */
  readonly key: string
  readonly tier: Tier
  readonly affects: readonly WorkloadActivity[]
  readonly range: SearchRange
  /** The knob has no effect while this other knob has the value `not`. */
  readonly needs?: { readonly key: string; readonly not: string }
  /** The knob has no effect with fewer voters. Default 1. */
  readonly votersMin?: number
  /** Benefit and cost, without a full stop. */
  readonly trades: string
  /**
   * How the effect differs on Apache ZooKeeper from the built-in engine, as a clause. Absent: similar, or unknown.
   * Source: `npm run bench -- transfer`, and the sources of Apache ZooKeeper.
   */
  readonly onApache?: string
}
