/** All limits by which `compare` and `recommend` decide. Reasons: "The rule for a verdict" in docs/contributing/decisions.md. */
export const THRESHOLDS = {
  /** The smallest difference that matters, as a share. */
  minEffect: 0.05,
  /** Probabilities of a wrong verdict, for all metrics together. */
  alpha: {
    /** The promise, over all looks. */
    whole: 0.02,
    /** When the trials end at their limit. */
    verdict: 0.01,
    /** At each look that can end them earlier. Beyond the usual number of pairs, it falls in proportion. */
    look: 0.001,
  },
  /** The level of the interval of one metric. */
  confidence: 0.95,
  pairs: {
    /** An interval needs these. Alone, they give a verdict only on a difference beyond the worst noise. */
    interval: 2,
    verdict: 3,
    usual: 10,
  },
  /** The largest standard deviation of a pair's log ratio between equal configurations in bench/judge/noise, with a margin. */
  worstNoise: { size: 0.1, timeout: 0.15, throughput: 0.45, time: 1.5 },
  /** Factors by which `recommend` acts on an effect. */
  factors: {
    /** A smaller loss needs no question, and a smaller gain is worth no more pairs. */
    small: 1.1,
    /** Below this ratio a change harms ordinary load, also without a verdict. */
    harm: 0.9,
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
  /** A search with fewer trials has not shown that the start is fine. */
  trialsForFine: 10,
} as const

/** `timeout`: a time that a configured timeout determines. */
export type MetricKind = keyof typeof THRESHOLDS.worstNoise
