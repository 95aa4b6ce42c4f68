/** The predictions of a recommendation beside the figures of the servers after its rollout. */
import { DAY_SECONDS } from '../../../../base/kernel/units.ts'
import type { Arrival } from '../../../../advice/explain/arrival.ts'
import { requestsPerSecond } from '../../../../config/production/derived-figures.ts'
import { isSameLatency } from '../../../../config/production/latency/breakdown.ts'
import { factsFrom, stated, type Facts } from '../../../../config/production/production.ts'
import type { FactChange } from '../../../../config/production/record-diff.ts'
import { diskDemand, liveHeapPerServer, transactionBytesIn, treeIn } from '../../../../advice/sizing/demand.ts'
import type { Provision } from '../../../../advice/sizing/provision.ts'
import { IN_SERVER } from '../../../../harness/measure/result/metric.ts'
import { isInServer } from '../../trials/metric-effect.ts'
import type { Remedy } from '../remedy.ts'
import { isUnclearLatency, predictionOf, type Prediction } from './prediction.ts'
import { snapshotBytesOf } from '../../../../advice/sizing/snapshot-model.ts'

export interface AdviceCheck {
  /** About the settings. `incomplete`: none is missing, but some settings or servers could not be checked. */
  readonly verdict: 'arrived' | 'missing' | 'incomplete' | 'no-changes'
  /** `total` includes the members that have not answered or were not named. */
  readonly servers: { readonly checked: number; readonly total: number; readonly withAdminServer: number }
  readonly settings: readonly Arrival[]
  /** Empty for a recommendation without predictions. */
  readonly outcomes: readonly Outcome[]
  /** The record of production in the recommendation, and that of today. */
  readonly changes: readonly FactChange[]
}

export interface Outcome extends Prediction {
  /** The promise at today's data and load; null: one of the two loads is unknown. */
  readonly expected: number | null
  readonly observed: number | null
  /** `open`: the figure is shown, but proves nothing. `unobserved`: there is no figure. */
  readonly verdict: 'kept' | 'better' | 'missed' | 'open' | 'unobserved'
  /** The reason for `open` and `unobserved`. */
  readonly lacks: Lack | null
  /** The remedy outside the files that the promise assumes. */
  readonly remedy?: string
}

export type Lack =
  | 'rollout'
  | 'load'
  | 'peak'
  | 'snapshots'
  | 'data-folder'
  | 'gc-log'
  | 'clients'
  | 'counter'
  | 'requests'
  | 'same-load'
  | 'step'

export interface Observation {
  /** Rates are means since the start of the servers. */
  readonly facts: Facts
  /** Between two readings, because the time since the start includes cold JVMs and an earlier leader. */
  readonly recent?: Facts
  /** The counts of one server since its start. An election hides the time that they cover, but not their ratio. */
  readonly counts: { readonly snapshots: number; readonly transactions: number } | null
  /** The mean since the start. */
  readonly snapshotMs: number | null
  /** The files of the fullest server. */
  readonly diskBytes: number | null
  /** All servers report that they do not compress snapshots. */
  readonly hasPlainSnapshots: boolean
  /** No change is known to be missing. */
  readonly isRolledOut: boolean
}

interface Promises {
  readonly predictions: readonly Prediction[]
  readonly remedies?: readonly Remedy[]
  readonly production: Facts
  /** The recommended sizes; null: unknown. */
  readonly provision: Provision | null
}

interface Observable {
  readonly observe: (observation: Observation) => number | Lack
  /** A figure to which the metric is proportional; NaN: unknown. */
  readonly demand: (facts: Facts, promises: Promises) => number
}

const TOLERANCE = { size: 0.2, time: 0.3 }
/** A shorter difference of two times is noise. */
const TOLERANCE_MS = 50
/** A server draws each distance between two snapshots at random, and the count is a whole number. */
const SNAPSHOTS_MIN = 8
/** A latency cannot be scaled, so its promise holds only for a rate within this factor. */
const SAME_LOAD_FACTOR = 2

const OBSERVABLES = new Map<string, Observable>(
  Object.entries({
    'heap.live': {
      observe: ({ facts }) => (facts.liveHeapBytes?.basis === 'measured' ? facts.liveHeapBytes.value : 'gc-log'),
      demand: (facts, { provision }) =>
        (provision && liveHeapPerServer(factsFrom({ ...facts, liveHeapBytes: undefined }), provision)) ?? NaN,
    },
    'snapshot.size': { observe: ({ facts }) => facts.snapshotBytes?.value ?? 'data-folder', demand: treeBytes },
    'snapshot.duration': { observe: ({ snapshotMs }) => snapshotMs ?? 'snapshots', demand: treeBytes },
    'snapshot.perDay': { observe: (observation) => snapshotsPerDay(observation) ?? 'snapshots', demand: meanWrites },
    'disk.writtenPerDay': {
      observe: writtenPerDay,
      demand: (facts, promises) => diskAt(facts, promises)?.dailyBytes ?? NaN,
    },
    'disk.space': {
      observe: ({ diskBytes }) => diskBytes ?? 'counter',
      demand: (facts, promises) => {
        const kept = diskAt(facts, promises)?.kept
        return kept ? kept.logsBytes + kept.snapshotsBytes : NaN
      },
    },
  } satisfies Record<string, Observable>),
)

export function outcomesOf(promises: Promises, observation: Observation): readonly Outcome[] {
  const byHand = (promises.remedies ?? []).flatMap(({ name, state, request, beforeMs, promisedMs }): Outcome | [] => {
    if (state === 'applied' || promisedMs === null || request === 'request') return []
    const figures = { metric: IN_SERVER[request], before: 1_000 * beforeMs, after: 1_000 * promisedMs }
    const outcome = {
      ...latencyOutcome(predictionOf(figures), promises, { ...observation, isRolledOut: true }),
      remedy: name,
    }
    return outcome.verdict === 'missed' ? { ...outcome, verdict: 'open', lacks: 'step' } : outcome
  })
  return [...byHand, ...outcomesOfFiles(promises, observation)]
}

function latencyOutcome(
  prediction: Prediction,
  { production }: Promises,
  { recent = {}, isRolledOut }: Observation,
): Outcome {
  const { metric, promised } = prediction
  const ms = (metric === IN_SERVER.write ? recent.writeLatencyMs : recent.readLatencyMs)?.value
  const speed = (requestsPerSecond(recent) ?? NaN) / (requestsPerSecond(production) ?? NaN)
  const expected = Math.max(speed, 1 / speed) <= SAME_LOAD_FACTOR ? promised : null
  if (ms === undefined) return { ...prediction, expected, observed: null, verdict: 'unobserved', lacks: 'requests' }
  const figures = { ...prediction, expected, observed: 1_000 * ms }
  if (!isRolledOut || expected === null)
    return { ...figures, verdict: 'open', lacks: isRolledOut ? 'same-load' : 'rollout' }
  const side = figures.observed < promised ? 'better' : 'missed'
  return { ...figures, verdict: isSameLatency(promised / 1_000, ms) ? 'kept' : side, lacks: null }
}

function outcomesOfFiles(promises: Promises, observation: Observation): readonly Outcome[] {
  // A figure of the built-in engine is no promise for Apache.
  const predictions = promises.predictions.filter((each) => each.isOfBuiltin !== true && !isUnclearLatency(each))
  return predictions.map((prediction): Outcome => {
    const { metric, promised, unit } = prediction
    if (isInServer(metric)) return latencyOutcome(prediction, promises, observation)
    const { observe, demand } = OBSERVABLES.get(metric) ?? {}
    const factor = demand ? demand(observation.facts, promises) / demand(promises.production, promises) : NaN
    const expected = Number.isFinite(factor) ? promised * factor : null
    const observed = observe?.(observation) ?? (unit === 'bytes' ? 'counter' : 'clients')
    if (typeof observed === 'string')
      return { ...prediction, expected, observed: null, verdict: 'unobserved', lacks: observed }
    const open = (lacks: Lack): Outcome => ({ ...prediction, expected, observed, verdict: 'open', lacks })
    if (!observation.isRolledOut) return open('rollout')
    if (expected === null) return open('load')
    if (metric === 'disk.space') return open('peak')
    const tolerance = unit === 'ms' ? Math.max(TOLERANCE_MS, TOLERANCE.time * expected) : TOLERANCE.size * expected
    const side = observed < expected ? 'better' : 'missed'
    return {
      ...prediction,
      expected,
      observed,
      verdict: Math.abs(observed - expected) <= tolerance ? 'kept' : side,
      lacks: null,
    }
  })
}

function treeBytes(facts: Facts): number {
  const tree = treeIn(facts)
  return tree === null ? NaN : snapshotBytesOf(tree)
}

function meanWrites({ meanWritesPerSecond, writesPerSecond }: Facts): number {
  return (meanWritesPerSecond ?? writesPerSecond)?.value ?? NaN
}

function snapshotsPerDay({ facts, counts }: Observation): number | null {
  if (counts === null || counts.snapshots < SNAPSHOTS_MIN || !(meanWrites(facts) > 0)) return null
  return (DAY_SECONDS * meanWrites(facts) * counts.snapshots) / counts.transactions
}

function writtenPerDay(observation: Observation): number | Lack {
  const { facts, hasPlainSnapshots } = observation
  const snapshots = snapshotsPerDay(observation)
  if (snapshots === null) return 'snapshots'
  const snapshotBytes = facts.snapshotBytes?.value ?? (hasPlainSnapshots ? treeBytes(facts) : NaN)
  const bytes = snapshots * snapshotBytes + DAY_SECONDS * meanWrites(facts) * transactionBytesIn(facts)
  return Number.isNaN(bytes) || facts.transactionBytes === undefined ? 'data-folder' : bytes
}

/** With snapshots of the promised size, so that a snapshot that is too large does not raise its own limit. */
function diskAt(facts: Facts, { predictions, production, provision }: Promises): ReturnType<typeof diskDemand> | null {
  const promised = predictions.find(({ metric }) => metric === 'snapshot.size')?.promised
  const share = (promised ?? production.snapshotBytes?.value ?? treeBytes(production)) / treeBytes(production)
  if (provision === null || Number.isNaN(meanWrites(facts))) return null
  return diskDemand({ ...facts, snapshotBytes: stated(share * treeBytes(facts), 'promise') }, provision)
}
