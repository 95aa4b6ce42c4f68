/** The predictions of a recommendation beside the figures of the servers after its rollout. */
import { DAY_SECONDS } from '../../../../base/kernel/units.ts'
import type { Arrival } from '../../../../advice/explain/arrival.ts'
import { factsFrom, stated, type Facts } from '../../../../config/production/production.ts'
import type { FactChange } from '../../../../config/production/record-diff.ts'
import { diskDemand, liveHeapPerServer, transactionBytesIn, treeIn } from '../../../../advice/sizing/demand.ts'
import type { Provision } from '../../../../advice/sizing/provision.ts'
import { FORCED_TIMES } from '../../../../harness/measure/result/metric.ts'
import { isInServer } from '../../trials/metric-effect.ts'
import { isUnclearLatency, type Prediction } from './prediction.ts'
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
}

export type Lack = 'rollout' | 'load' | 'peak' | 'snapshots' | 'data-folder' | 'gc-log' | 'clients' | 'counter'

export interface Observation {
  /** Rates are means since the start of the servers. */
  readonly facts: Facts
  /** The counts of one server since its start. An election hides the time that they cover, but not their ratio. */
  readonly counts: { readonly snapshots: number; readonly transactions: number } | null
  /** The files of the fullest server. */
  readonly diskBytes: number | null
  /** All servers report that they do not compress snapshots. */
  readonly hasPlainSnapshots: boolean
  /** No change is known to be missing. */
  readonly isRolledOut: boolean
}

interface Promises {
  readonly predictions: readonly Prediction[]
  readonly production: Facts
  /** The recommended sizes; null: unknown. */
  readonly provision: Provision | null
}

interface Observable {
  readonly observe: (observation: Observation) => number | Lack
  /** A figure to which the metric is proportional; NaN: unknown. */
  readonly demand: (facts: Facts, promises: Promises) => number
}

const TOLERANCE = 0.2
/** A server draws each distance between two snapshots at random, and the count is a whole number. */
const SNAPSHOTS_MIN = 8

const OBSERVABLES = new Map<string, Observable>(
  Object.entries({
    'heap.live': {
      observe: ({ facts }) => (facts.liveHeapBytes?.basis === 'measured' ? facts.liveHeapBytes.value : 'gc-log'),
      demand: (facts, { provision }) =>
        (provision && liveHeapPerServer(factsFrom({ ...facts, liveHeapBytes: undefined }), provision)) ?? NaN,
    },
    'snapshot.size': { observe: ({ facts }) => facts.snapshotBytes?.value ?? 'data-folder', demand: treeBytes },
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
  // A figure of the built-in engine is no promise for Apache, and a latency of test servers is none for production.
  const isOfTestServers = (metric: string): boolean =>
    isInServer(metric) || FORCED_TIMES.some((name) => name === metric)
  const predictions = promises.predictions.filter(
    (each) => each.isOfBuiltin !== true && !isUnclearLatency(each) && !isOfTestServers(each.metric),
  )
  return predictions.map((prediction): Outcome => {
    const { metric, promised, unit } = prediction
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
    const side = observed < expected ? 'better' : 'missed'
    return {
      ...prediction,
      expected,
      observed,
      verdict: Math.abs(observed - expected) <= TOLERANCE * expected ? 'kept' : side,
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
