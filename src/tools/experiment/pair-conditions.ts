/** The doubts about two sides that their figures alone do not show. Every caller hands them to the judge in this way. */
import type { FailingSide } from './failed-requests.ts'
import type { LowerBounds, PairedFigure, PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'

export interface PairConditions {
  /** The sides have kept their own JVMs. Two equal sets can differ for as long as they live. */
  readonly inOtherJvms: boolean
  /** All pairs ran on the same running servers. */
  readonly isSerial: boolean
  /** Each side has kept its own test servers, with their heap and their files. Absent: it has not. */
  readonly hasKeptServers?: boolean
  /** The requests of a side usually waited for the cores of the test machine. Absent: they did not. */
  readonly hasBusyCores?: boolean
  /** The sides for which the load generator was the limit. */
  readonly fullGenerators: LowerBounds
  /** The side with far more failed requests. */
  readonly failing: FailingSide
}

export const PLAIN_CONDITIONS: PairConditions = {
  inOtherJvms: false,
  isSerial: false,
  fullGenerators: { baseline: false, other: false },
  failing: null,
}

export function underConditions(
  figure: PairedFigure,
  { inOtherJvms, isSerial, hasKeptServers = false, hasBusyCores = false, fullGenerators }: PairConditions,
): PairedFigure {
  const isBounded = figure.kind === 'throughput' && (fullGenerators.baseline || fullGenerators.other)
  const isOfSpeed = figure.kind === 'throughput' || figure.kind === 'time'
  const ofJvms = inOtherJvms ? THRESHOLDS.jvmBias : 0
  const ofKept = hasBusyCores && figure.kind === 'time' ? THRESHOLDS.busyLatencyBias : THRESHOLDS.keptServersBias
  const bias = hasKeptServers ? ofKept : ofJvms
  return {
    ...figure,
    bias: isOfSpeed ? bias : 0,
    isSerial: isSerial || hasKeptServers,
    ...(isBounded && { lowerBounds: fullGenerators }),
  }
}

/** A failed request has no latency, so the figures flatter its side. They get no good verdict, and more pairs would not change that. */
export function despiteFailures(judged: PairedJudgement, { failing }: PairConditions): PairedJudgement {
  if (failing !== 'other' || judged.verdict === 'worse') return judged
  return { ...judged, verdict: 'inconclusive', isSettled: true, morePairs: null }
}

/** Whether at least half of the trials of a side have a sign. */
export function isUsual(signs: readonly boolean[]): boolean {
  return signs.length > 0 && 2 * signs.filter(Boolean).length >= signs.length
}
