/** The recordings of equal sides in noise/, and the noise that they show. */
import { readdirSync, readFileSync } from 'node:fs'
import { mean, sum } from 'simple-statistics'

import type { RecordedNoise } from '../../src/base/stats/paired-verdict.ts'
import type { CompareFlags } from '../../src/library/call/options.ts'
import type { RecordedFigures } from '../../src/tools/experiment/recorded-noise.ts'

/** By metric: for each ensemble, its value in each round. 0 stands for no value. */
export type RecordedRun = Readonly<Record<string, readonly (readonly number[])[]>>

/** Sides that kept their servers. `record.ts` writes it. */
export interface EnsembleRecording {
  readonly sides: readonly string[]
  readonly flags: CompareFlags
  readonly runs: readonly RecordedRun[]
}

/** By metric: the trials of two sides with new servers for each, in the order in which they ran. */
export type TrialRecording = Readonly<Record<string, readonly number[]>>

export const THROUGHPUT = 'all.opsPerSecond'
const MEDIANS = ['read.p50', 'write.p50']

export const RECORDINGS = new Map(
  filesIn<{ readonly metrics: TrialRecording }>('noise/').map(([name, { metrics }]) => [name, metrics]),
)
/** `RECORDED_NOISE` comes from these. */
export const CHOSEN = new Map(filesIn<EnsembleRecording>('noise/servers/'))
/** No constant comes from these. */
export const HELD_OUT = new Map(filesIn<EnsembleRecording>('noise/held-out/'))

function filesIn<Content>(path: string): readonly (readonly [string, Content])[] {
  const folder = new URL(path, import.meta.url)
  return readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .map((file) => [file.replace('.json', ''), JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as Content])
}

/**
 * For each ensemble, the logarithm of its value in each round, less that of the whole round. The mean of a round includes the ensemble
 * itself, and the factor makes up for that.
 */
export function residualsOf(run: RecordedRun, metric: string): readonly (readonly number[])[] {
  const all = run[metric] ?? []
  const factor = Math.sqrt(all.length / (all.length - 1))
  const logsIn = (round: number): readonly number[] => all.map((own) => Math.log(own[round] ?? 0))
  return all.map((own) => own.map((value, round) => factor * (Math.log(value) - mean([...logsIn(round)]))))
}

/** The throughput for each share of the cores that the servers could use, in the rounds that have it for all of them. */
export function withCorrection(run: RecordedRun): RecordedRun {
  const { [THROUGHPUT]: rates = [], freeShare = [] } = run
  const isKnown = (round: number): boolean => freeShare.length > 0 && freeShare.every((own) => (own[round] ?? 0) > 0)
  const corrected = rates.map((own, at) =>
    own.map((rate, round) => rate / (isKnown(round) ? (freeShare[at]?.[round] ?? 1) : 1)),
  )
  return { ...run, [THROUGHPUT]: corrected }
}

export function noiseOf(runs: readonly RecordedRun[], metrics: readonly string[]): RecordedNoise {
  const series = runs
    .flatMap((run) => metrics.flatMap((metric) => residualsOf(run, metric)))
    .filter((own) => own.every(Number.isFinite))
  const squares = series.map((own) => sum(own.map((value) => (value - mean([...own])) ** 2)))
  // A pair has the noise of two trials.
  const variance = (2 * sum(squares)) / sum(series.map(({ length }) => length - 1))
  const ofMeans = 2 * mean(series.map((own) => mean([...own]) ** 2))
  return {
    ofPair: Math.sqrt(variance),
    ofServers: Math.sqrt(Math.max(0, ofMeans - variance / (series[0]?.length ?? 1))),
  }
}

/** The values of `RECORDED_NOISE` for one recording. A fixed rate gives only the medians, and only a large tree needs the p99. */
export function constantsOf({ runs, flags }: EnsembleRecording): RecordedFigures {
  // A few ensembles cannot rule out an error of the size that the mean of their pairs has anyway.
  // Servers with a tree can run more pairs than the recording has, so both parts count for them.
  const combined = flags.tree === undefined ? Math.max : Math.hypot
  const rounds = runs[0]?.[THROUGHPUT]?.[0]?.length ?? 1
  const rounded = ({ ofPair, ofServers }: RecordedNoise): RecordedNoise => ({
    ofPair: Number(ofPair.toFixed(3)),
    ofServers: Number(combined(ofServers, ofPair / Math.sqrt(rounds)).toFixed(3)),
  })
  return {
    ...(flags.rate === undefined && { throughput: rounded(noiseOf(runs.map(withCorrection), [THROUGHPUT])) }),
    median: rounded(noiseOf(runs, MEDIANS)),
    ...(flags.rate === undefined && flags.tree !== undefined && { tail: rounded(noiseOf(runs, ['all.p99'])) }),
  }
}
