/** Measures the latency over a snapshot cycle: short cycles whole, and long ones by forcing snapshots under the same load. */
import { setTimeout as sleep } from 'node:timers/promises'
import { mean } from 'simple-statistics'
import { untilAborted } from '../../../base/io/until-aborted.ts'
import type { LatencyHistogram } from '../../../base/stats/latency-histogram.ts'
import { PERCENTILES } from '../../../base/stats/percentiles.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Ensemble, ServerControl } from '../../ensemble/ensemble.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { machineMs, machineOffsetMs } from '../../load/machine-clock.ts'
import { CoreUse } from '../machine/core-search.ts'
import type { GeneratorPool, OpenPoolLoad } from '../generators/generator-pool.ts'
import { PhaseFigures } from '../result/phase-figures.ts'
import { countedPauses } from '../run/gc-pauses.ts'
import { settledServers } from '../run/recovery.ts'
import { CYCLE_COSTS, measuredCost, missingCost, type CostResult, type SnapshotCycle } from './cost-metrics.ts'
import { cycleLatency, latencyWhere, type SnapshotWindow } from './cycle-latency.ts'
import { transactionsSince } from './log-growth.ts'
import {
  expectedSnapshotMs,
  plannedIntervalMs,
  snapshotIntervalMs,
  snapshotShare,
} from '../../../plan/model/planned-cycle.ts'

interface CycleRun {
  readonly plan: RunPlan
  readonly ensemble: Ensemble
  readonly control: ServerControl
  readonly pool: GeneratorPool
  readonly load: OpenPoolLoad
  readonly effort: CycleEffort
  readonly signal: AbortSignal
}

/** A single run has minutes for its cycle. A trial is one of many, and takes only the time that it must. */
export type CycleEffort = 'run' | 'trial'

/** The servers write their own snapshots during this load, or so many snapshots are forced. */
type CycleMethod = { readonly loadMs: number } | { readonly snapshots: number; readonly gapMs: number }

/** By `machineMs`. */
interface Snapshot {
  readonly server: number
  readonly startMs: number
  readonly durationMs: number
  /** The time after its end in which it was flushed to the disk. Absent: the system does that when it chooses. */
  readonly flushMs?: number
}

export const CYCLE_PHASE = 'measuring a snapshot cycle'
/** Gives the write rate, and the latency between snapshots. */
const BETWEEN_MS = 4_000
/** A snapshot of the servers' own can fill that time, so it is repeated up to so often. */
const BETWEEN_TRIES = 3
/** Two cycles up to this length take no longer than the forced snapshots of an estimate. */
export const WHOLE_CYCLE_MAX_MS = 10_000
/** In a cycle of fewer snapshot times, a forced snapshot meets one of the servers' own. Two at once delay requests several times as long. */
const SNAPSHOT_TIMES_LEAST = 20
/** A server draws its limit from the upper half of `snapCount`, so its longest cycle is this multiple of the mean. */
const LONGEST_CYCLE = 4 / 3
/** A few stalls decide the p99, so a single run waits up to this long for whole cycles. */
const RUN_LOAD_MAX_MS = 240_000
/** If a cycle is longer still, each server writes so many forced snapshots. */
const RUN_SNAPSHOTS = { each: 2, max: 6 }
/** Snapshots that take less of the time do not move the p99, so they are not worth these minutes. */
const RUN_SHARE_MIN = 0.005
/** From this use of the cores on, a snapshot has to share its core with the load. */
const BUSY_CORES_SHARE = 0.75
const INTERVAL_MS = 100
/** The load is flowing by then. */
const LEAD_MS = 300
/** The requests that a snapshot has delayed are answered within this time after its end. */
const TAIL_MS = 700
/** On busy cores the backlog takes longer to drain. It must not count as the time between snapshots, which has a far higher weight. */
const TAIL_SHARE = 0.25
const INTERVAL_FACTORS = [0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 1, 2, 3, 5, 10, 20, 50, 100]
const REPORTED = ['p50', 'p99', 'p999'] as const

/** About how long `measureCycle` takes. */
export function cycleMeasurementMs(plan: RunPlan, effort: CycleEffort): number {
  const method = cycleMethod(plan, plannedIntervalMs(plan) ?? Infinity, effort)
  if ('loadMs' in method) return BETWEEN_MS + method.loadMs
  return BETWEEN_MS + method.snapshots * (LEAD_MS + expectedSnapshotMs(plan) + TAIL_MS + method.gapMs)
}

export function cycleMethod(plan: RunPlan, intervalMs: number, effort: CycleEffort): CycleMethod {
  const servers = plan.voters + plan.observers
  const snapshotMs = expectedSnapshotMs(plan)
  const longestMs = LONGEST_CYCLE * intervalMs
  const isThorough = effort === 'run' && snapshotShare(plan, intervalMs) >= RUN_SHARE_MIN
  if (intervalMs <= WHOLE_CYCLE_MAX_MS) return { loadMs: 2 * Math.max(intervalMs, snapshotMs) }
  // Only an estimate can use the snapshot time of production.
  if (isThorough && longestMs <= RUN_LOAD_MAX_MS && productionSnapshotMs(plan) === 0)
    return { loadMs: Math.min(2 * intervalMs, RUN_LOAD_MAX_MS) }
  if (intervalMs <= SNAPSHOT_TIMES_LEAST * snapshotMs) return { loadMs: longestMs }
  return isThorough
    ? { snapshots: Math.min(RUN_SNAPSHOTS.each * servers, RUN_SNAPSHOTS.max), gapMs: BETWEEN_MS }
    : { snapshots: Math.min(2, servers), gapMs: 0 }
}

/** @throws ZktuneError ServerFailed, Timeout or Interrupted */
export async function measureCycle(run: CycleRun): Promise<readonly CostResult[]> {
  const { plan, ensemble, control, load, signal } = run
  const { leader, followers } = await settledServers(ensemble, signal)
  // An earlier snapshot must not delay the requests between snapshots.
  for (const server of [leader, ...followers]) await control.flushSnapshots(server)
  const recording = new CycleRecording(run, leader)
  const countTransactions = await transactionsSince(control, leader)
  const cores = new CoreUse()
  await recording.load(BETWEEN_MS)
  // The cores of this machine say nothing about servers elsewhere.
  recording.hasBusyCores = plan.hosts === undefined && cores.read() >= BUSY_CORES_SHARE
  const transactions = await countTransactions()
  if (transactions === null) return missing('the ensemble did not keep its leader')
  if (transactions === 0) return missing('the load has no writes, so the servers write no snapshot')
  const perSecond = (load.ratePerSecond * transactions) / Math.max(1, PhaseFigures.operationsIn(recording.phases))
  const intervalMs = snapshotIntervalMs(plan, perSecond)
  const method = cycleMethod(plan, intervalMs, run.effort)
  if ('loadMs' in method) await recording.load(method.loadMs)
  else {
    const servers = [leader, ...followers]
    for (let count = 0; count < method.snapshots && !signal.aborted; count++) {
      await recording.forceSnapshot(servers[count % servers.length] ?? leader)
      if (method.gapMs > 0) await recording.load(method.gapMs)
    }
  }
  for (let tries = 1; ; tries++) {
    signal.throwIfAborted()
    const costs = await recording.costs(intervalMs, tries === BETWEEN_TRIES)
    if (costs !== null) return costs
    await recording.load(BETWEEN_MS)
  }
}

/** 0 if it is unknown. */
function productionSnapshotMs({ production }: RunPlan): number {
  return production?.longestSnapshotMs?.value ?? 0
}

function tailMsOf(snapshotMs: number): number {
  return Math.max(TAIL_MS, TAIL_SHARE * snapshotMs)
}

function missing(problem: string): readonly CostResult[] {
  return CYCLE_COSTS.map((name) => missingCost(name, problem))
}

class CycleRecording {
  readonly phases: RecordedPhase[] = []
  hasBusyCores = false
  readonly #run: CycleRun
  readonly #leader: number
  readonly #forced: Snapshot[] = []
  readonly #startMs = machineMs()

  constructor(run: CycleRun, leader: number) {
    this.#run = run
    this.#leader = leader
  }

  async load(durationMs: number): Promise<void> {
    const { pool, load } = this.#run
    const wholeMs = Math.ceil(durationMs / INTERVAL_MS) * INTERVAL_MS
    this.phases.push(...(await pool.run({ name: CYCLE_PHASE, load, durationMs: wholeMs, intervalMs: INTERVAL_MS })))
  }

  /**
   * A pause of the load would let the queues drain, so one step should cover the whole snapshot. The syncs of the log wait when the file
   * goes to the disk, which the system can put off for half a minute. So that happens at once, and counts as a part of the snapshot.
   */
  async forceSnapshot(server: number): Promise<void> {
    const { plan, control, signal } = this.#run
    let endMs = Infinity
    const write = async (): Promise<void> => {
      await sleep(LEAD_MS)
      const durationMs = await untilAborted(control.probe(server, 'snapshot'), signal)
      if (durationMs === null) throw signal.reason
      const writtenMs = machineMs()
      await control.flushSnapshots(server)
      this.#forced.push({ server, startMs: writtenMs - durationMs, durationMs, flushMs: machineMs() - writtenMs })
    }
    const keepLoading = async (): Promise<void> => {
      const expectedMs = this.#forced.at(-1)?.durationMs ?? expectedSnapshotMs(plan)
      await this.load(LEAD_MS + expectedMs + TAIL_MS)
      while (machineMs() < endMs + TAIL_MS && !signal.aborted)
        await this.load(Math.min(expectedMs / 2 + TAIL_MS, endMs + TAIL_MS - machineMs()))
    }
    await Promise.all([write().finally(() => (endMs = machineMs())), keepLoading()])
  }

  /** @returns null if more time between snapshots is needed, unless it is the last try */
  async costs(intervalMs: number, isLastTry: boolean): Promise<readonly CostResult[] | null> {
    const { plan, load } = this.#run
    const endMs = machineMs()
    const events = await this.#run.ensemble.events()
    const snapshots = this.#snapshots(events)
    const windows = snapshots.map(({ server, startMs, durationMs, flushMs = 0 }): SnapshotWindow => ({
      role: server === this.#leader ? 'leader' : 'other',
      fromMs: startMs,
      toMs: startMs + durationMs + flushMs + tailMsOf(durationMs),
      isWhole: startMs >= this.#startMs && startMs + durationMs <= endMs,
    }))
    const durations = snapshots.filter((_, at) => windows[at]?.isWhole === true).map(({ durationMs }) => durationMs)
    if (durations.length === 0) return missing('the servers have reported no snapshot')
    const servers = plan.voters + plan.observers
    const measuredMs = mean(durations)
    const productionMs = productionSnapshotMs(plan)
    const isOfProduction = productionMs > 0 && this.#forced.length > 0
    const snapshotMs = isOfProduction ? productionMs : measuredMs
    // A longer snapshot delays as many requests as several of the measured ones.
    const each = snapshotMs / measuredMs
    const hasOthers = windows.some(({ role, isWhole }) => role === 'other' && isWhole)
    const latencies = cycleLatency(this.phases, windows, { leader: each, other: hasOthers ? each * (servers - 1) : 0 })
    const requests = (load.ratePerSecond * intervalMs) / 1_000
    const cycle = {
      intervalMs,
      snapshotMs,
      share: Math.min(1, (servers * snapshotMs) / intervalMs),
      ...(isOfProduction && { isOfProduction }),
      ...(this.hasBusyCores && { hasBusyCores: true as const }),
      betweenP99Us: latencies?.between.percentileUs(990) ?? null,
      ...(latencies && {
        atOtherIntervals: INTERVAL_FACTORS.flatMap((factor) => {
          const p99Us = latencies.ofCycle(factor * requests).nearestRankUs(990)
          return p99Us === null ? [] : { intervalMs: factor * intervalMs, p99Us }
        }),
      }),
      snapshots: durations.length,
      ...(plan.engine === 'apache' && {
        gc: countedPauses(events.filter(({ atMs }) => atMs + machineOffsetMs() >= this.#startMs)),
      }),
    } as const
    if (this.#forced.length === 0)
      return this.#results(
        latencyWhere(this.phases, () => true),
        { ...cycle, isEstimate: false },
      )
    const betweenMs = (1_000 * (latencies?.between.count ?? 0)) / load.ratePerSecond
    if (betweenMs < BETWEEN_MS / 2 && !isLastTry) return null
    // Without any time between snapshots, the recording needs no weights.
    const whole = latencies?.ofCycle(requests) ?? latencyWhere(this.phases, () => true)
    return this.#results(whole, { ...cycle, isEstimate: true })
  }

  /** A percentile needs ten requests above it, which the weights of an estimate must not pretend. */
  #results(latencies: LatencyHistogram, cycle: SnapshotCycle): readonly CostResult[] {
    const recorded = latencyWhere(this.phases, () => true)
    return REPORTED.map((percentile) => {
      const name = `cycle.${percentile}` as const
      const { perMille } = PERCENTILES[percentile]
      const value = recorded.percentileUs(perMille) === null ? null : latencies.nearestRankUs(perMille)
      return value === null
        ? missingCost(name, 'the load had too few requests')
        : { ...measuredCost(name, value, this.#run.load.ratePerSecond), cycle }
    })
  }

  /** The forced snapshots, and those that the servers have begun by themselves. */
  #snapshots(events: Awaited<ReturnType<Ensemble['events']>>): readonly Snapshot[] {
    const { plan } = this.#run
    const logged = events.flatMap(({ kind, server, atMs, durationMs }) =>
      kind === 'snapshot'
        ? {
            server,
            startMs: atMs + machineOffsetMs(),
            durationMs: durationMs ?? this.#forced.at(-1)?.durationMs ?? expectedSnapshotMs(plan),
          }
        : [],
    )
    const endOf = ({ startMs, durationMs }: Snapshot): number => startMs + durationMs
    const isForced = (one: Snapshot): boolean =>
      this.#forced.some(
        (other) => one.server === other.server && one.startMs < endOf(other) && other.startMs < endOf(one),
      )
    return [
      ...this.#forced,
      ...logged.filter((each) => endOf(each) + tailMsOf(each.durationMs) >= this.#startMs && !isForced(each)),
    ]
  }
}
