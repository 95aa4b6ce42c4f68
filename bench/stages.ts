/**
 * Plants a delay below saturation, and checks that its own stages explain the time that it adds for the clients.
 *
 *   npm run bench -- stages [--engine apache]
 */
import { parseArgs } from 'node:util'
import { percent } from '../src/base/text/numbers.ts'
import type { Stage } from '../src/config/production/latency/breakdown.ts'
import type { BenchResult } from '../src/harness/measure/result/bench-result.ts'
import { benchRun, type BenchRun } from './bench-run.ts'
import { ENGINES, prepareEngines } from './engines.ts'

const EXPLAINED_MIN = 0.8
const LOAD = '--workload write-heavy --rate 200 --warmup 4s --duration 4s'.split(' ')
const FLUSH_DELAY = '[settings]\nflushDelay=30\nmaxWriteQueuePollTime=30'
const DELAYS: Readonly<Record<string, BenchRun & { readonly stages: readonly Stage[] }>> = {
  disk: { stages: ['logWait', 'sync'], flags: ['--profile', 'hard-disk'] },
  network: { stages: ['forwarding', 'quorum'], flags: ['--link-delay', '10ms'] },
  flush: { stages: ['logWait'], flags: [], profiles: { storage: FLUSH_DELAY } },
}

const { values } = parseArgs({ options: { engine: { type: 'string' }, built: { type: 'boolean', default: false } } })
const engines = ENGINES.filter((engine) => (values.engine ?? engine) === engine)
if (!values.built) prepareEngines(engines)

function clientMs({ phases }: BenchResult): number {
  return (phases[0]?.write?.serviceUs?.mean ?? NaN) / 1_000
}

function msIn({ breakdown }: BenchResult, stages: readonly Stage[]): number {
  return stages.reduce((sum, stage) => sum + (breakdown?.write?.stagesMs?.[stage] ?? NaN), 0)
}

for (const engine of engines) {
  const flags = ['--engine', engine, ...LOAD]
  const plain = benchRun({ flags })
  for (const [name, { stages, ...delay }] of Object.entries(DELAYS)) {
    const delayed = benchRun({ ...delay, flags: [...flags, ...delay.flags] })
    const addedMs = clientMs(delayed) - clientMs(plain)
    const share = (msIn(delayed, stages) - msIn(plain, stages)) / addedMs
    const isPassed = share >= EXPLAINED_MIN && share <= 1 / EXPLAINED_MIN
    const explained = `${percent(share, 'whole')} of ${addedMs.toFixed(1)} ms in ${stages.join(' and ')}`
    console.log(`${isPassed ? 'PASS' : 'FAIL'} ${engine}, ${name}: ${explained}`)
    if (!isPassed) process.exitCode = 1
  }
}
