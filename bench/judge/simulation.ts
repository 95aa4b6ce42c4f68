/** Runs `compare` itself, from its calibration to its verdicts. Only the servers are replaced: their trials replay recorded noise. */
import { Prng } from '../../src/base/kernel/prng.ts'
import { metricKind } from '../../src/harness/measure/result/metric.ts'
import type { TrialServers } from '../../src/harness/trial/trial-servers.ts'
import type { CompareFlags } from '../../src/library/call/options.ts'
import { planComparison } from '../../src/library/compare/compare-request.ts'
import type { RunPlan } from '../../src/plan/model/plan.ts'
import type { CompareLength } from '../../src/tools/compare/compare-length.ts'
import type { CompareResult } from '../../src/tools/compare/compare-result.ts'
import { runCompare } from '../../src/tools/compare/run-compare.ts'
import { trialOf } from '../../test/tools/compare/simulated-machine.ts'
import { CALLER } from './caller.ts'
import { residualsOf, THROUGHPUT, withCorrection, type EnsembleRecording, type TrialRecording } from './recordings.ts'

/** The logarithm of the error of one trial, by metric. */
type Errors = Readonly<Record<string, number>>

/** @returns for one comparison, a function that starts an ensemble, and gives the errors of its trials one after the other */
type Noise = (prng: Prng) => () => () => Errors

export interface Scenario {
  readonly noise: Noise
  /** Default: two times `small-cluster`. */
  readonly sides?: readonly string[]
  readonly flags?: CompareFlags
  /** Default: that of the flags. */
  readonly length?: CompareLength
  /** The true ratios of the second side. Default 1. */
  readonly effects?: Readonly<Record<string, number>>
  /** Scales the logarithms of the noise, for a quieter or a busier machine. Default 1. */
  readonly loudness?: number
  /** The latencies have the mark of shared cores. Default false. */
  readonly hasBusyCores?: boolean
}

interface Tally {
  /** The share of comparisons with a verdict on a difference that does not exist. */
  readonly wrong: number
  /** The share that found the first of the effects. */
  readonly found: number
  /** The second side had so many. */
  readonly meanPairs: number
  readonly results: readonly CompareResult[]
}

const ORDERS = 4
const MACHINE = { platform: 'linux', cores: 2, memoryBytes: 2 ** 36 } as const

/** Each ensemble is a recorded one, with its lasting error and its rounds in their order. */
export function ofEnsembles({ runs }: EnsembleRecording): Noise {
  const recorded = runs.map(withCorrection).flatMap((run) => {
    const byMetric = Object.keys(run)
      .filter((metric) => metric !== 'freeShare')
      .map((metric) => [metric, residualsOf(run, metric)] as const)
    return (run[THROUGHPUT] ?? []).map((_, at) => byMetric.map(([metric, all]) => [metric, all[at] ?? []] as const))
  })
  return (prng) => () => {
    const own = recorded[prng.uint32() % recorded.length] ?? []
    // Which of two equal sides is the faster one is chance.
    const sign = prng.float() < 0.5 ? -1 : 1
    let round = prng.uint32()
    return () => {
      round++
      return Object.fromEntries(own.map(([metric, series]) => [metric, sign * (series[round % series.length] ?? NaN)]))
    }
  }
}

/** So many sides of the recorded kind. The replay needs no installation of Apache ZooKeeper. */
export function sidesOf(
  { sides, flags: { engine, tree, rate } }: EnsembleRecording,
  count: number,
): Pick<Scenario, 'sides' | 'flags' | 'hasBusyCores'> {
  return {
    sides: [sides[0] ?? '', ...Array.from({ length: count - 1 }, () => sides.at(-1) ?? '')],
    flags: { ...(engine && { engine }), ...(tree && { tree }), ...(rate && { rate }) },
    hasBusyCores: rate !== undefined,
  }
}

/** The comparison starts at any pair and takes the following trials, so outliers and drift stay as they were. */
export function ofTrials(recording: TrialRecording): Noise {
  return (prng) => {
    let next = 2 * prng.uint32()
    return () => () => {
      const at = next++
      return Object.fromEntries(
        Object.entries(recording).map(([metric, values]) => [
          metric,
          Math.log((values[at % values.length] ?? NaN) / (values[0] ?? NaN)),
        ]),
      )
    }
  }
}

export async function simulate(scenario: Scenario, runs: number): Promise<Tally> {
  const { sides = ['small-cluster', 'small-cluster'], flags = {}, effects = {} } = scenario
  const { request: planned } = await planComparison(sides, { seed: '1', ...flags }, CALLER, [])
  // The servers with a tree are kept as the recorded ones were, whatever memory this machine has.
  const request = { ...planned, ...(flags.tree !== undefined && { servers: 'kept' as const }) }
  const { length = request.length } = scenario
  const prng = new Prng(1)
  const results: CompareResult[] = []
  // The seed decides the order of the sides in each pair.
  const seeded = Array.from({ length: ORDERS }, (_, seed) =>
    request.arms.map((arm) => ({ ...arm, plan: { ...arm.plan, seed } })),
  )
  while (results.length < runs) {
    const arms = seeded[results.length % ORDERS] ?? []
    const servers = replayingServers(request.servers ?? 'new', scenario, prng)
    // The pairs need no trials of the costs after them.
    results.push(await runCompare({ ...request, arms, length, settingMetrics: [] }, { servers, machine: MACHINE }))
  }
  const differences = ({ comparisons }: CompareResult, index: number): readonly string[] =>
    (comparisons[index]?.figures ?? []).flatMap(({ metric, verdict }) =>
      verdict === 'better' || verdict === 'worse' ? metric : [],
    )
  const isWrong = (result: CompareResult): boolean =>
    result.comparisons.some((_, index) =>
      differences(result, index).some((metric) => index > 0 || !(metric in effects)),
    )
  const [wanted = ''] = Object.keys(effects)
  return {
    wrong: results.filter(isWrong).length / runs,
    found: results.filter((result) => differences(result, 0).includes(wanted)).length / runs,
    meanPairs: results.reduce((sum, { arms }) => sum + (arms[1]?.measured ?? 0), 0) / runs,
    results,
  }
}

function replayingServers(
  kind: TrialServers['kind'],
  { noise, effects = {}, loudness = 1, hasBusyCores = false }: Scenario,
  prng: Prng,
): TrialServers {
  const start = noise(prng)
  const running = new Map<string, () => Errors>()
  const keepOnly = (names: readonly string[]): Promise<void> => {
    for (const name of running.keys()) if (!names.includes(name)) running.delete(name)
    return Promise.resolve()
  }
  const run: TrialServers['run'] = async ({ name, isKept = false }, plan, options) => {
    if (!isKept && kind !== 'kept') await keepOnly([])
    const errors = (isKept || kind === 'kept' ? running.getOrInsertComputed(name, start) : start())()
    const metrics = Object.entries(errors)
      .filter(([, error]) => Number.isFinite(error))
      .map(([metric, error]): readonly [string, number] => [
        metric,
        usualValue(metric, plan) * (name === 'B' ? (effects[metric] ?? 1) : 1) * Math.exp(loudness * error),
      ])
    return {
      ...trialOf(plan, options, { mark: hasBusyCores ? 'shared-cores' : null }, prng),
      metrics: { [THROUGHPUT]: usualValue(THROUGHPUT, plan), ...Object.fromEntries(metrics) },
    }
  }
  const renew = (): Promise<void> => keepOnly([])
  return { kind, run, running: () => [...running.keys()], keepOnly, renew, problems: [], [Symbol.asyncDispose]: renew }
}

function usualValue(metric: string, { load }: RunPlan): number {
  if (metricKind(metric) !== 'throughput') return 1_000
  return load.kind === 'open' ? load.ratePerSecond : 30_000
}

export async function meanWrong(scenarios: readonly Scenario[], runs: number): Promise<number> {
  let wrong = 0
  for (const scenario of scenarios) wrong += (await simulate(scenario, runs)).wrong
  return wrong / scenarios.length
}
