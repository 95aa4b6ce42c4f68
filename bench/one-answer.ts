/**
 * Checks that `bench`, `compare` and `recommend` report the same capacity for a file, and that the load generator in C confirms it.
 *
 *   npm run bench -- one-answer [--engine apache] [--files plain,high-limit] [--tools bench,c] [--rounds 3] [--log FILE]
 *
 * The tools take turns, because the speed of a machine drifts. `compare` gets two files at a time.
 * `recommend` stops after its baseline. With `--log`, several shorter calls add up to one table.
 *
 * PASS when the medians of the three commands are within 15 % of each other, and the generator in C gets at most 25 % more than any.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { median } from 'simple-statistics'
import { changeText, rounded } from '../src/base/text/numbers.ts'
import { fullLoadThroughput, throughputClaim } from '../src/harness/measure/calibration/throughput-claim.ts'
import { openRequestsOf } from '../src/plan/workload/full-load.ts'
import type { CompareResult } from '../src/tools/compare/compare-result.ts'
import { JOURNAL_FILE } from '../src/tools/recommend/trials/journal.ts'
import { trialsIn } from '../src/tools/recommend/trials/saved-rounds.ts'
import { valuesOf } from '../src/tools/recommend/trials/logged-trial.ts'
import { benchRun, MAIN } from './bench-run.ts'
import { ENGINES, type Engine } from './engines.ts'
import { buildLean, runLean } from './lean-generator/lean.ts'
import { MIXED, withServers } from './running-servers.ts'
import { temporaryFolder } from '../test/support/temporary-folder.ts'

interface Reading {
  readonly engine: Engine
  readonly file: string
  readonly tool: string
  readonly opsPerSecond: number
  readonly remark: string
}

type Measured = Omit<Reading, 'engine' | 'tool'>

const SPREAD_MAX = 1.15
const EXCESS_MAX = 1.25
const COMMANDS = ['bench', 'compare', 'recommend']
const DEPTHS: readonly number[] = [64, 256]
const WARMUP_SECONDS = { builtin: 3, apache: 45 }
const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')
const PLAIN = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/srv/zk\nclientPort=2181\nautopurge.purgeInterval=1\n${SERVERS}`
const FILES: Readonly<Record<string, string>> = {
  plain: '',
  'high-limit': 'globalOutstandingLimit=10000',
  'small-batches': 'maxBatchSize=10',
  'flush-delay': 'flushDelay=5',
}

const { values } = parseArgs({
  options: {
    engine: { type: 'string' },
    files: { type: 'string', default: Object.keys(FILES).join() },
    tools: { type: 'string', default: [...COMMANDS, 'c'].join() },
    rounds: { type: 'string', default: '3' },
    log: { type: 'string' },
  },
})
const files = values.files.split(',')
const folder = temporaryFolder('zktune-one-answer')
const log = values.log ?? join(folder, 'readings.ndjson')
const pathOf = (file: string): string => join(folder, `${file}.cfg`)

const TOOLS: Readonly<Record<string, (engine: Engine) => Promise<readonly Measured[]> | readonly Measured[]>> = {
  bench: (engine) => files.map((file) => byBench(file, engine)),
  compare: (engine) =>
    files.flatMap((file, at) => (at % 2 === 0 ? byCompare(file, files[at + 1] ?? file, engine) : [])),
  recommend: (engine) => inTurn((file) => byRecommend(file, engine)),
  c: (engine) => inTurn((file) => byGenerator(file, engine)),
}

try {
  for (const [file, lines] of Object.entries(FILES)) writeFileSync(pathOf(file), `${PLAIN}${lines}\n`)
  for (const engine of ENGINES.filter((each) => (values.engine ?? each) === each))
    for (let round = 0; round < Number(values.rounds); round++)
      for (const tool of values.tools.split(',')) await measure(engine, tool)
  process.exitCode = printTable() ? 0 : 1
} finally {
  rmSync(folder, { recursive: true, force: true })
}

async function measure(engine: Engine, tool: string): Promise<void> {
  const run = TOOLS[tool]
  if (run === undefined) throw new RangeError(`unknown tool "${tool}"`)
  for (const measured of await run(engine)) {
    appendFileSync(log, `${JSON.stringify({ engine, tool, ...measured })}\n`)
    console.log(`${engine}, ${measured.file}, ${tool}: ${rounded(measured.opsPerSecond)} ops/s, ${measured.remark}`)
  }
}

async function inTurn(work: (file: string) => Promise<Measured>): Promise<readonly Measured[]> {
  const all: Measured[] = []
  for (const file of files) all.push(await work(file))
  return all
}

function byBench(file: string, engine: Engine): Measured {
  const result = benchRun({ flags: ['--config', pathOf(file), '--engine', engine, '--no-results'] })
  const { kind, openRequests } = throughputClaim(result)
  return { file, opsPerSecond: fullLoadThroughput(result), remark: `${openRequests} in flight, ${kind}` }
}

function byCompare(one: string, other: string, engine: Engine): readonly Measured[] {
  const words = ['compare', pathOf(one), pathOf(other), '--engine', engine, '--no-results', '--json']
  const output = execFileSync(process.execPath, [MAIN, ...words], {
    encoding: 'utf8',
    stdio: 'pipe',
    maxBuffer: Infinity,
  })
  const { arms, comparisons, tookMs } = JSON.parse(output) as CompareResult
  const { baseline, value, verdict, ratio, pairs } = comparisons[0]?.figures[0] ?? {}
  const outcome = `${changeText(ratio ?? 1)}, ${verdict} after ${pairs} pairs and ${Math.round(tookMs / 1_000)} s`
  return arms.map(({ plan }, side) => ({
    file: side === 0 ? one : other,
    opsPerSecond: (side === 0 ? baseline : value) ?? 0,
    remark: `${openRequestsOf(plan)} in flight, ${outcome}`,
  }))
}

async function byRecommend(file: string, engine: Engine): Promise<Measured> {
  const output = join(mkdtempSync(join(folder, 'search-')), 'advice')
  const words = ['recommend', pathOf(file), '--engine', engine, '--output', output]
  const search = spawn(process.execPath, [MAIN, ...words], { stdio: 'ignore' })
  const ended = once(search, 'exit')
  try {
    while (search.exitCode === null) {
      await sleep(500)
      const trials = trialsIn(linesOf(join(output, JOURNAL_FILE)))
      const [opsPerSecond] = valuesOf(trials, 'all.opsPerSecond')
      const outcome = trials[0]?.outcome
      if (opsPerSecond !== undefined && outcome?.kind === 'measured')
        return { file, opsPerSecond, remark: `bottleneck ${JSON.stringify(outcome.bottleneck)}` }
    }
    throw new Error(`recommend has ended without a baseline for ${file}`)
  } finally {
    search.kill('SIGINT')
    await ended
  }
}

function byGenerator(file: string, engine: Engine): Promise<Measured> {
  const program = buildLean(folder)
  return withServers(['--config', pathOf(file), '--engine', engine], async (hosts) => {
    const rateAt = async (inFlight: number, seconds: number): Promise<number> =>
      (await runLean(program, hosts, { ...MIXED, inFlight, seconds, warmupSeconds: 0.5 })).opsPerSecond
    await rateAt(64, WARMUP_SECONDS[engine])
    const rates: number[] = []
    for (const inFlight of DEPTHS) rates.push(await rateAt(inFlight, 3))
    const remark = DEPTHS.map((inFlight, at) => `${rounded(rates[at] ?? 0)} with ${MIXED.sessions * inFlight}`).join(
      ', ',
    )
    return { file, opsPerSecond: Math.max(...rates), remark }
  })
}

/** Without a last line that is still being written. */
function linesOf(file: string): readonly unknown[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : []
  return lines.map((line) => JSON.parse(line) as unknown)
}

/** @returns whether all complete rows have passed */
function printTable(): boolean {
  const readings = linesOf(log) as readonly Reading[]
  console.log('\n| engine | file | bench | compare | recommend | C | spread | |\n|---|---|---|---|---|---|---|---|')
  const verdicts = ENGINES.flatMap((engine) =>
    Object.keys(FILES).flatMap((file) => {
      const own = readings.filter((each) => each.engine === engine && each.file === file)
      if (own.length === 0) return []
      const rates = [...COMMANDS, 'c'].map((tool) =>
        own.flatMap((each) => (each.tool === tool ? each.opsPerSecond : [])),
      )
      const cells = rates.map((all) => (all.length === 0 ? '-' : `${rounded(median(all))} (${all.length})`))
      const medians = rates.map((all) => (all.length === 0 ? NaN : median(all)))
      const least = Math.min(...medians.slice(0, -1))
      const spread = Math.max(...medians.slice(0, -1)) / least
      const hasPassed = spread <= SPREAD_MAX && (medians.at(-1) ?? NaN) <= EXCESS_MAX * least
      const ofComplete = hasPassed ? 'PASS' : 'FAIL'
      const verdict = medians.some(Number.isNaN) ? 'incomplete' : ofComplete
      console.log(
        `| ${[engine, file, ...cells, Number.isNaN(spread) ? '-' : changeText(spread), verdict].join(' | ')} |`,
      )
      return verdict
    }),
  )
  return !verdicts.includes('FAIL')
}
