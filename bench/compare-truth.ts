/**
 * Checks `zktune compare` on real ensembles with known answers: identical configurations, and the cost of a sync.
 *
 *   npm run bench -- compare-truth [--only same|planted|force-sync|batched-sync] [--runs 10] [--pairs N] [--duration TIME] [--warmup TIME]
 *                                  [--cluster small-cluster] [--folder DIR] [--json FILE]
 *
 * - `same`: durable against durable, `--runs` times. At least 90 % must find no difference.
 * - `planted`: the same with `--closed`, but the servers of one side are stopped for 15 % of the time. It must be found to be worse.
 * - `force-sync`: with and without syncs, one request at a time. Each write waits for one sync of the leader and of a quorum in parallel,
 *   so without syncs it must be faster by at least the mean sync time from the disk probe. If that is less than the minimum effect, the only
 *   expectation is that it is not slower: without a sync no thread has to be woken either, and the disk probe does not measure that gain.
 * - `batched-sync`: a sync waits up to flushDelay for more writes. With a single session there are none, so each write is slower by about
 *   that delay.
 *
 * There are no pauses between the writes, because waking from a pause takes a machine longer than a sync, and no probe measures it.
 */
import { writeFileSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { parseArgs } from 'node:util'
import { readArms } from '../src/library/compare/arm-source.ts'
import type { CompareFlags } from '../src/library/call/options.ts'
import { throwProblems, type Problem } from '../src/base/kernel/problems.ts'
import { probeFolder } from '../src/harness/measure/machine/disk-probe.ts'
import type { PairedVerdict } from '../src/base/stats/paired-verdict.ts'
import { comparedMetric } from '../src/tools/compare/compared-metric.ts'
import type { ComparedFigure, CompareResult } from '../src/tools/compare/compare-result.ts'
import { runCompare } from '../src/tools/compare/run-compare.ts'
import { prepareEngines } from './engines.ts'
import { withPlantedLoss, type Stops } from './planted-loss.ts'

const MIN_EFFECT = 0.05
const PLANTED_LOSS = 0.15
const QUESTIONS = ['same', 'planted', 'force-sync', 'batched-sync'] as const
/** One write at a time, so that the throughput gives the duration of a write. */
const LONE_WRITES = { workload: 'write-heavy', sessions: '1', inFlight: '1', metric: ['throughput'] }

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    runs: { type: 'string', default: '10' },
    pairs: { type: 'string' },
    duration: { type: 'string' },
    warmup: { type: 'string' },
    cluster: { type: 'string', default: 'small-cluster' },
    folder: { type: 'string', default: tmpdir() },
    json: { type: 'string' },
  },
})

/** A comparison with its expected verdicts. */
interface CheckedComparison {
  readonly question: string
  readonly loadAverage: number
  readonly expected: readonly PairedVerdict[]
  /** Reason for the expectation. */
  readonly because: string
  readonly figures: readonly ComparedFigure[]
  readonly isTrue: boolean
}

prepareEngines(['builtin'])
const comparisons: CheckedComparison[] = []
for (const question of QUESTIONS) {
  if (values.only !== undefined && values.only !== question) continue
  if (question === 'same') for (let run = 1; run <= Number(values.runs); run++) keep(await askSame(run))
  else if (question === 'planted') for (let run = 1; run <= Number(values.runs); run++) keep(await askPlanted(run))
  else if (question === 'force-sync') keep(await askForceSync())
  else keep(await askBatchedSync())
}
const right = comparisons.filter(({ isTrue }) => isTrue).length
console.log(`${right} of ${comparisons.length} comparisons gave the expected verdict`)
if (right < comparisons.length * 0.9) process.exitCode = 1

async function askSame(run: number): Promise<CheckedComparison> {
  const loadAverage = loadavg()[0] ?? NaN
  const { figures } = await ask(['durable', 'durable'], { seed: String(run) })
  return judged('same', loadAverage, ['no-difference', 'inconclusive'], 'the configurations are identical', figures)
}

async function askPlanted(run: number): Promise<CheckedComparison> {
  const loadAverage = loadavg()[0] ?? NaN
  const stops = { plannedShare: PLANTED_LOSS, stoppedMs: 0, sliceMs: 0 }
  const { figures } = await ask(
    ['durable', 'durable'],
    { seed: String(run), closed: true, metric: ['throughput'] },
    stops,
  )
  const because = `its servers were stopped for ${((100 * stops.stoppedMs) / stops.sliceMs).toFixed(1)} % of the time`
  return judged('planted', loadAverage, ['worse'], because, figures)
}

async function askForceSync(): Promise<CheckedComparison> {
  const loadAverage = loadavg()[0] ?? NaN
  const syncUs = await syncTimeUs()
  const { figures } = await ask(['durable', 'volatile'], LONE_WRITES)
  const durableUs = operationUs(figures)
  const share = syncUs / durableUs
  const because = `a sync in ${values.folder} takes ${Math.round(syncUs)} µs of the ${Math.round(durableUs)} µs of an operation: ${(share * 100).toFixed(1)} %`
  return judged(
    'force-sync',
    loadAverage,
    share > MIN_EFFECT ? ['better'] : ['better', 'no-difference', 'inconclusive'],
    because,
    figures,
  )
}

async function askBatchedSync(): Promise<CheckedComparison> {
  const loadAverage = loadavg()[0] ?? NaN
  const { figures, delayMs } = await ask(['durable', 'batched-sync'], LONE_WRITES)
  const durableUs = operationUs(figures)
  const because = `flushDelay is ${delayMs} ms, and an operation without it takes ${Math.round(durableUs)} µs`
  const isFelt = (delayMs * 1_000) / durableUs > MIN_EFFECT
  return judged('batched-sync', loadAverage, isFelt ? ['worse'] : ['no-difference', 'inconclusive'], because, figures)
}

/** Duration of an operation with the first configuration, from its throughput with one request at a time. */
function operationUs(figures: readonly ComparedFigure[]): number {
  return 1e6 / (figures[0]?.baseline ?? NaN)
}

/** Mean duration of a sync; the mean, because the throughput also depends on the mean. */
async function syncTimeUs(): Promise<number> {
  const { alone } = await probeFolder(values.folder, { bytes: 1_024, inFlight: 1 }, 2_000)
  return 1e6 / alone.syncsPerSecond
}

async function ask(
  names: readonly string[],
  flags: CompareFlags,
  stops?: Stops,
): Promise<{ readonly figures: CompareResult['comparisons'][number]['figures']; readonly delayMs: number }> {
  const problems: Problem[] = []
  const { duration, warmup, cluster, folder } = values
  const arms = readArms(
    names,
    { ...flags, ...(duration && { duration }), ...(warmup && { warmup }), dataDir: folder, profile: [cluster] },
    problems,
  )
  throwProblems(problems)
  const delay = arms[1]?.plan.settings.find(({ key }) => key === 'flushDelay')?.value
  const { comparisons } = await runCompare(
    {
      arms,
      metrics: (flags.metric ?? ['throughput', 'all.p50', 'all.p99']).map((name) => comparedMetric(name, name)),
      length: { kind: values.pairs === undefined ? 'decided' : 'pairs', pairs: Number(values.pairs ?? 10) },
      minEffect: MIN_EFFECT,
      failover: false,
      acrossDurability: true,
    },
    { onBlock: (block) => process.stderr.write(`pair ${block}\n`) },
    await withPlantedLoss(({ workload }) => workload === arms[1]?.plan.workload, stops),
  )
  return { figures: comparisons[0]?.figures ?? [], delayMs: Number(delay ?? 0) }
}

function judged(
  question: string,
  loadAverage: number,
  expected: readonly PairedVerdict[],
  because: string,
  figures: readonly ComparedFigure[],
): CheckedComparison {
  const isTrue = figures.length > 0 && figures.every(({ verdict }) => expected.includes(verdict))
  return { question, loadAverage, expected, because, figures, isTrue }
}

/** Writes the results after each comparison, so that an interrupted run keeps them. */
function keep(one: CheckedComparison): void {
  comparisons.push(one)
  const verdicts = one.figures.map(({ metric, ratio, low, high, verdict, pairs }) => {
    return `${metric} ${ratio?.toFixed(3) ?? '-'} (${low?.toFixed(3) ?? '-'} to ${high?.toFixed(3) ?? '-'}) ${verdict} in ${pairs} pairs`
  })
  console.log(
    `${one.isTrue ? 'PASS' : 'FAIL'} ${one.question}, load ${one.loadAverage.toFixed(1)}: ${verdicts.join('; ')}`,
  )
  console.log(`      expected ${one.expected.join(' or ')}: ${one.because}`)
  if (values.json !== undefined) writeFileSync(values.json, `${JSON.stringify(comparisons, null, 2)}\n`)
}
