/**
 * Finds the smallest load at which the throughput stops growing. Busy cores are no sign of that: longer queues give larger batches, which
 * cost less for each request. This file only decides: measured steps go in, and the next one comes out.
 */
import { mean } from 'simple-statistics'
import type { LoadLevel } from '../../../plan/model/plan.ts'

export interface MeasuredStep extends LoadLevel {
  readonly opsPerSecond: number
  /** The median of the writes, or of all requests if the workload has none. Null with too few samples. */
  readonly p50Us: number | null
  readonly errors: number
  /** The part of a core that the busiest load generator has used. */
  readonly generatorShare: number
  /** 0 if the load generators run on other machines. */
  readonly idleCores: number
}

export interface SearchLimits {
  readonly sessions: number
  /** That of the workload. The result is never below it. */
  readonly start: LoadLevel
  /** The memory of servers and clients bears so many open requests. */
  readonly openRequestsMax: number
  /** The longest mean latency that a step may risk. */
  readonly waitMaxMs: number
  /** A step that lacks only this share of the best throughput is on the plateau. */
  readonly noise: number
  /** The highest load also gets a second step, because its first one pays for the growth of the queues. */
  readonly repeatsTop?: boolean
}

/** The chosen load. */
export interface Calibration extends LoadLevel {
  /**
   * - `plateau`: more requests in flight gave no more throughput
   * - `load-generator`: a load generator was full, and no core was free for another
   * - `errors`: requests failed under more load
   * - `bound`: more open requests could have filled a heap, or expired sessions
   */
  readonly end: 'plateau' | 'load-generator' | 'errors' | 'bound'
  /** Ascending. Each is the mean of its measurements. */
  readonly steps: readonly CalibrationStep[]
}

interface CalibrationStep extends Pick<MeasuredStep, 'opsPerSecond' | 'p50Us' | 'errors'> {
  readonly openRequests: number
}

type SearchStep =
  /** `waitMs`: the mean latency if the throughput does not grow. `isRepeated`: this load has had a step before. */
  | { readonly kind: 'measure'; readonly level: LoadLevel; readonly waitMs: number; readonly isRepeated: boolean }
  | { readonly kind: 'done'; readonly calibration: Calibration }

/** From this part of a core on, a load generator is the limit. */
const GENERATOR_FULL = 0.85
/** A step below this part of the best one is not on the plateau, however noisy it is. */
const NEAR_PLATEAU = 0.5
/** The curve is flat if a lower load lacks only this share. A search that follows smaller gains follows noise. */
const FLAT = 0.2
/** A longer wait needs longer slices, which cancel less noise. */
const LONG_WAIT_MS = 75
const FACTOR = 4
/** A flat step can be noise, so the search always tries this multiple of the start. */
const REACH = FACTOR ** 2

export function nextStep(measured: readonly MeasuredStep[], limits: SearchLimits): SearchStep {
  const { start, sessions } = limits
  const last = measured.at(-1)
  const generators = last === undefined ? start.generators : generatorsAfter(last, sessions)
  const levels = levelsOf(measured.filter((step) => step.generators === generators))
  const top = levels.at(-1)
  const best = Math.max(0, ...levels.map((level) => (level.errors === 0 ? level.opsPerSecond : 0)))
  const waitMsOf = (inFlight: number): number => (best === 0 ? 0 : (1_000 * sessions * inFlight) / best)
  const measure = (inFlight: number): SearchStep => ({
    kind: 'measure',
    level: { inFlight, generators },
    waitMs: waitMsOf(inFlight),
    isRepeated: levels.some((level) => level.inFlight === inFlight),
  })
  if (top === undefined) return measure(1)
  if (top.inFlight < start.inFlight) return measure(start.inFlight)
  // One stall can halve a short step, so that alone must not lead to long queues.
  const speedOf = (level: Level): number =>
    limits.repeatsTop !== true && waitMsOf(FACTOR * level.inFlight) > LONG_WAIT_MS ? level.fastest : level.opsPerSecond
  const firstWithin = (share: number): Level =>
    levels.find((level) => level.errors === 0 && speedOf(level) >= (1 - share) * best) ?? top
  const flatFrom = firstWithin(FLAT)
  const enough = firstWithin(limits.noise)
  const isClean = best > 0 && levels.every(({ errors }) => errors === 0)
  const higher = [FACTOR, FACTOR / 2]
    .map((factor) => factor * top.inFlight)
    .find((inFlight) => sessions * inFlight <= limits.openRequestsMax && waitMsOf(inFlight) <= limits.waitMaxMs)
  const isDescending =
    top.count > 1 && levels.at(-2)?.count === 1 && (levels.at(-2)?.opsPerSecond ?? 0) >= NEAR_PLATEAU * best
  if (isClean && !isDescending && higher !== undefined && (flatFrom === top || higher <= REACH * start.inFlight))
    return measure(higher)
  // Servers that still compile their code look like a rising curve. On the way back down, that drift cancels out.
  const again = levels.findLast(
    (level) =>
      (level !== top || limits.repeatsTop === true) &&
      level.count === 1 &&
      level.inFlight >= start.inFlight &&
      level.opsPerSecond >= NEAR_PLATEAU * best,
  )
  if (isClean && again !== undefined) return measure(again.inFlight)
  const hasPlateau = best > 0 && levels.some((level) => level.errors === 0 && level.inFlight > flatFrom.inFlight)
  const unfinished = isClean ? 'bound' : 'errors'
  const ofServers = hasPlateau ? 'plateau' : unfinished
  return {
    kind: 'done',
    calibration: {
      inFlight: Math.max(start.inFlight, enough.inFlight),
      generators,
      end: enough.generatorShare >= GENERATOR_FULL ? 'load-generator' : ofServers,
      steps: levels.map(({ inFlight, opsPerSecond, p50Us, errors }) => ({
        openRequests: sessions * inFlight,
        opsPerSecond,
        p50Us,
        errors,
      })),
    },
  }
}

/** The load that is enough for all sides; null without any. */
export function commonLevel(levels: readonly LoadLevel[]): LoadLevel | null {
  if (levels.length === 0) return null
  return {
    inFlight: Math.max(...levels.map(({ inFlight }) => inFlight)),
    generators: Math.max(...levels.map(({ generators }) => generators)),
  }
}

function generatorsAfter({ generators, generatorShare, idleCores }: MeasuredStep, sessions: number): number {
  if (generatorShare < GENERATOR_FULL) return generators
  return Math.max(generators, Math.min(sessions, 2 * generators, generators + Math.round(idleCores)))
}

type Level = Omit<MeasuredStep, 'generators' | 'idleCores'> & { readonly count: number; readonly fastest: number }

function levelsOf(steps: readonly MeasuredStep[]): readonly Level[] {
  const depths = [...new Set(steps.map(({ inFlight }) => inFlight))].sort((one, other) => one - other)
  return depths.map((inFlight) => {
    const own = steps.filter((step) => step.inFlight === inFlight)
    const medians = own.flatMap(({ p50Us }) => p50Us ?? [])
    return {
      inFlight,
      count: own.length,
      fastest: Math.max(...own.map(({ opsPerSecond }) => opsPerSecond)),
      opsPerSecond: mean(own.map(({ opsPerSecond }) => opsPerSecond)),
      p50Us: medians.length === 0 ? null : mean(medians),
      errors: own.reduce((sum, { errors }) => sum + errors, 0),
      generatorShare: mean(own.map(({ generatorShare }) => generatorShare)),
    }
  })
}
