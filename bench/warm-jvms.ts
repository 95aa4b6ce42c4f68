/**
 * Apache ZooKeeper, restarted inside warm JVMs. Flags after `--` go to zktune, such as `--zookeeper-home` or `--profile`.
 *
 * - `trials`: counts the trials of a search of ten minutes from `gains/zoo.cfg`. The target is 50.
 * - `agreement`: compares that file with itself and with three known differences, in warm JVMs and in new ones. `--only` selects among them.
 * - `compare -- A B`: one comparison in new JVMs, for use under `slow-disk`.
 */
import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { median } from 'simple-statistics'
import { changeRange, changeText, seconds } from '../src/base/text/numbers.ts'
import type { CompareResult } from '../src/tools/compare/compare-result.ts'
import { JOURNAL_FILE } from '../src/tools/recommend/trials/journal.ts'
import { trialsIn } from '../src/tools/recommend/trials/saved-rounds.ts'
import { temporaryFolder } from '../test/support/temporary-folder.ts'

const MAIN = fileURLToPath(new URL('../zktune.mjs', import.meta.url))
const START = fileURLToPath(new URL('gains/zoo.cfg', import.meta.url))
const TRIALS_TARGET = 50
/** Apache reads the first two once for each class, and the third at each start. */
const DIFFERENCES: Readonly<Record<string, string>> = {
  same: '',
  'maxBatchSize=1': 'maxBatchSize=1',
  'flushDelay=100': 'flushDelay=100',
  'globalOutstandingLimit=2': 'globalOutstandingLimit=2',
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    output: { type: 'string' },
    jvms: { type: 'string', default: 'warm,new' },
    only: { type: 'string', default: '' },
  },
})
const [part, ...flags] = positionals
const folder = temporaryFolder('warm-jvms')
try {
  if (part === 'trials') countTrials()
  else if (part === 'agreement') for (const jvms of values.jvms.split(',')) compareKnown(jvms)
  else if (part === 'compare') zktune(['compare', '--fresh-jvm', '--no-results'], 'inherit')
  else throw new Error('Name a part: trials, agreement or compare.')
} finally {
  rmSync(folder, { recursive: true })
}

function countTrials(): void {
  const output = values.output ?? join(folder, 'advice')
  const startMs = performance.now()
  zktune(
    ['recommend', '--config', START, '--objective', 'throughput', '--budget', '10m', '--output', output],
    'inherit',
  )
  const lines = readFileSync(join(output, JOURNAL_FILE), 'utf8').trim().split('\n')
  const trials = trialsIn(lines.map((line): unknown => JSON.parse(line)))
  const whole = trials.filter(({ fraction, outcome }) => fraction === 1 && outcome.kind === 'measured')
  console.log(
    `${whole.length} complete trials (target: ${TRIALS_TARGET}) and ${trials.length - whole.length} others ` +
      `in ${seconds(performance.now() - startMs)} s; the first took ${seconds(trials[0]?.tookMs ?? 0)} s, ` +
      `the median ${seconds(median(whole.map(({ tookMs }) => tookMs)))} s`,
  )
  process.exitCode = whole.length >= TRIALS_TARGET ? 0 : 1
}

function compareKnown(jvms: string): void {
  const chosen = Object.entries(DIFFERENCES).filter(([name]) => name.includes(values.only))
  const files = chosen.map(([, line], index) => {
    const file = join(folder, `${index}.cfg`)
    writeFileSync(file, `${readFileSync(START, 'utf8')}${line}\n`)
    return file
  })
  const own = ['--closed', '--json', '--no-results', ...(jvms === 'new' ? ['--fresh-jvm'] : [])]
  const { comparisons, tookMs } = JSON.parse(zktune(['compare', START, ...files, ...own], 'pipe')) as CompareResult
  console.log(`${jvms} JVMs, ${seconds(tookMs)} s`)
  for (const [index, [name]] of chosen.entries()) {
    const { ratio = null, low = null, high = null, verdict = 'failed' } = comparisons[index]?.figures[0] ?? {}
    const range = low === null || high === null ? '' : ` (${changeRange({ low, high })})`
    console.log(`  ${name.padEnd(26)}${verdict.padEnd(14)}${ratio === null ? '' : changeText(ratio)}${range}`)
  }
}

function zktune(words: readonly string[], stdout: 'inherit' | 'pipe'): string {
  const ended = spawnSync(process.execPath, [MAIN, ...words, '--engine', 'apache', ...flags], {
    stdio: ['ignore', stdout, 'inherit'],
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  if (ended.status !== 0) throw new Error(`zktune ended with exit code ${ended.status}`)
  return ended.stdout
}
