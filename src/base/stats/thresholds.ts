import { GIB, MIB } from '../kernel/units.ts'

/** A difference must pass both. The amount has the unit of its metric, and the share is of today's figure. */
export interface Limit {
  readonly amount: number
  readonly share: number
}

type Limits = Readonly<Record<string, Limit>>

/** A smaller gain is not worth a change. */
const GAINS: Limits = {
  'snapshot.size': { amount: 256 * MIB, share: 0.3 },
  'heap.live': { amount: 64 * MIB, share: 0.3 },
  'disk.writtenPerDay': { amount: 10 * GIB, share: 0.3 },
  'wait.hang': { amount: 2_000, share: 0.2 },
  'outage.hang': { amount: 2_000, share: 0.2 },
  'all.p99': { amount: 5_000, share: 0.2 },
  'cycle.p99': { amount: 20_000, share: 0.3 },
  'spike.height': { amount: 20_000, share: 0.3 },
  'spike.perHour': { amount: 5, share: 0.3 },
  'all.mean': { amount: 1_000, share: 0.2 },
  'read.mean': { amount: 1_000, share: 0.2 },
  'write.mean': { amount: 1_000, share: 0.2 },
  'read.inServer': { amount: 1_000, share: 0.05 },
  'write.inServer': { amount: 1_000, share: 0.05 },
}

/** An estimate beyond one of these makes a change the user's choice. Only expired sessions have no room for noise. */
const PRICES: Limits = {
  'wait.crash': { amount: 3_000, share: 0.15 },
  'wait.hang': { amount: 1_000, share: 0.15 },
  'expired.crash': { amount: 0, share: 0 },
  'expired.hang': { amount: 0, share: 0 },
  'restart.withData': { amount: 10_000, share: 0.15 },
  'read.p50': { amount: 1_000, share: 0.5 },
  'write.p50': { amount: 1_000, share: 0.5 },
  'cpu.perRequest': { amount: 0, share: 0.3 },
  'memory.peak': { amount: 128 * MIB, share: 0.25 },
}

const ALPHA = {
  /** The promise, over all looks. */
  whole: 0.02,
  /** When the trials end at their limit. */
  verdict: 0.01,
  /** At each look that can end them earlier. Beyond the first pairs, it falls in proportion. */
  look: 0.001,
} as const

/** All limits by which `compare` and `recommend` decide. Reasons: "The rule for a verdict" in docs/contributing/decisions.md. */
export const THRESHOLDS = {
  /** The smallest difference that matters, as a share. */
  minEffect: 0.05,
  /** Probabilities of a wrong verdict, for all metrics together. */
  alpha: ALPHA,
  /** The error at the last look, and the part of it for the throughput. A table has at most three looks, and three equal columns. */
  budgets: {
    pair: { alpha: ALPHA.verdict, throughputShare: 0.8 },
    table: { alpha: ALPHA.whole, throughputShare: 1 / 3 },
  },
  /** A table has so many cells that a secondary one gets only this part of the budget of another. */
  secondaryWeight: 0.1,
  /** A pair has a stalled trial if its log ratio is this far from the median: absolutely, and in standard deviations of the others. A test without it needs `pairsMin` pairs, multiplies its p-value by `penalty`, and assumes at least `deviationMin`. */
  stall: { pairsMin: 6, distanceMin: 0.25, deviations: 6, penalty: 4, deviationMin: 0.03 },
  /** Three pairs claim no lower standard deviation of their log ratio. It is below that of every throughput in bench/judge/noise. */
  leastNoise: { size: 0, timeout: 0, throughput: 0.046, time: 0.046 },
  /** The level of the interval of one metric. */
  confidence: 0.95,
  pairs: {
    /** An interval needs these. Alone, they give a verdict only on a difference beyond the worst noise. */
    interval: 2,
    verdict: 3,
    /** At most so many reuse the servers of the calibration. */
    first: 5,
    /** For a side of a table that looks different, and has no verdict yet. */
    table: 8,
    usual: 10,
    /** For one of two sides that looks different, and has no verdict yet. */
    most: 12,
    /** To clear a price. Each of these trials has a crash and a hang. */
    price: 5,
  },
  /** The largest standard deviation of a pair's log ratio between equal configurations in bench/judge/noise, with a margin. */
  worstNoise: { size: 0.1, timeout: 0.15, throughput: 0.45, time: 1.5 },
  /** The recorded noise counts as at least so many further pairs. At twice that noise, about 1 % of the verdicts are then wrong. */
  recordedFreedom: 8,
  /**
   * Factors for the recorded error of kept servers. With the first, at most 2 % of equal files with a large tree get a verdict at twice the
   * noise. The second is for busy cores, where the latencies of equal servers have differed by a steady factor of 2.6.
   */
  keptMargins: { tree: 1.25, busy: 2 },
  /** Factors by which `recommend` acts on an effect. */
  factors: {
    /** A smaller loss needs no question, and a smaller gain is worth no more pairs. */
    small: 1.1,
    /** Below this ratio a change harms ordinary load, also without a verdict. */
    harm: 0.9,
    /** A return to a default with this gain can keep that harm as its price, down to this ratio. */
    outweighingGain: 2,
    bearableHarm: 0.7,
    /** The start is not "fine" while an interval includes a larger gain. */
    hiddenGain: 1.25,
    /** The model must predict this gain for a change. */
    predictedGain: 1.02,
    /** A configuration with this lead in the trials of the search gets new pairs, */
    lead: 1.1,
    /** and with this lead it goes to the validation without them. */
    clearLead: 1.4,

    /** Defaults that are this far behind get no pairs. */
    hopeless: 1.2,
  },
  /**
   * Without the worst trial of each side, clearly more stale answers are at least `shareMin`, and `factor` times those of the baseline.
   * With all trials they are `wholeFactor` times as many. "Not more" needs `checksMin` checks. A suspicion needs `suspectedMin`
   * stale answers, and a verdict `staleMin`.
   */
  staleAnswers: {
    shareMin: 0.03,
    factor: 5,
    wholeFactor: 2,
    checksMin: 20,
    suspectedMin: 3,
    staleMin: 5,
    alpha: 0.005,
  },
  /** The slowest of some thousand requests is often several times their p99, so a spike must pass both. See also `isOverstated`. */
  spike: { factor: 5, addedUs: 50_000, overstatedFactor: 4 },
  gains: GAINS,
  prices: PRICES,
  /** Another size that grows by this much is marked as a price, and so is a time to which a longer log adds this much. */
  markedSize: { amount: 8 * MIB, share: 0.1 },
  markedReplayMs: 250,
  /** More space on a volume of unknown size needs consent. */
  uncheckedSpaceBytes: GIB,
  /** A search with fewer trials has not shown that the start is fine. */
  trialsForFine: 10,
} as const

/** `timeout`: a time that a configured timeout determines. */
export type MetricKind = keyof typeof THRESHOLDS.worstNoise
