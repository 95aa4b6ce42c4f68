/**
 * Measures the gains of `recommend` for six ordinary ensembles: `npm run bench -- ordinary`, with ZOOKEEPER_HOME set to a release of the line 3.9.
 *
 * An ensemble passes if a change or an offer improves a metric by 30 %, or the throughput by 10 %. A comparison in new JVMs must confirm a
 * gain in time or throughput. The target is five of six. A shorter syncLimit fits all six, so each line also says whether the ensemble passes
 * without it.
 *
 * `--only idle,busy` selects ensembles, and `--no-compare` leaves out the comparisons, which take about five minutes each. `--output DIR`
 * keeps the files; a later run with the same folder compares the recommendations that it finds there. Flags after `--` go to `recommend`.
 */
import { spawnSync, type SpawnSyncOptions } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

import { insteadOf } from '../../src/base/text/numbers.ts'
import type { ValueChange } from '../../src/config/deployment/fix.ts'
import { findCost } from '../../src/harness/measure/metric.ts'
import type { RecommendDocument } from '../../src/report/recommend/published/published-result.ts'
import type { CompareResult } from '../../src/tools/compare/compare-result.ts'
import { priceText } from '../../src/tools/recommend/known/known-result.ts'
import { effectText, valueText } from '../../src/tools/recommend/known/metric-effect.ts'
import { ENSEMBLES, ZOO_CFG, type OrdinaryEnsemble } from './ensembles.ts'

interface Gain {
  readonly name: string
  readonly text: string
  readonly changes: readonly ValueChange[]
  /** Null: calculated. */
  readonly metric: string | null
  /** After divided by before. */
  readonly ratio: number
}

interface Comparison {
  readonly isBetter: boolean
  readonly text: string
}

const MAIN = fileURLToPath(new URL('../../zktune.mjs', import.meta.url))
const THROUGHPUT = 'all.opsPerSecond'
const TARGET = { throughput: 1.1, others: 0.7, ensembles: 5 } as const

const { values, positionals } = parseArgs({
  args: process.argv.slice(2),
  allowPositionals: true,
  options: {
    only: { type: 'string', default: Object.keys(ENSEMBLES).join(',') },
    budget: { type: 'string', default: '10m' },
    output: { type: 'string' },
    'no-compare': { type: 'boolean', default: false },
  },
})
const names = values.only.split(',')
const parent = values.output === undefined ? mkdtempSync(join(tmpdir(), 'ordinary-')) : resolve(values.output)
try {
  const passed = names.filter((name) => {
    const ensemble = ENSEMBLES[name]
    if (ensemble === undefined)
      throw new Error(`unknown ensemble "${name}". Known: ${Object.keys(ENSEMBLES).join(', ')}`)
    return passes(name, ensemble)
  })
  const target = Math.min(TARGET.ensembles, names.length)
  const unconfirmed = values['no-compare'] ? ', without the comparisons' : ''
  console.log(`\n${passed.length} of ${names.length} ensembles pass${unconfirmed} (target: ${target})`)
  process.exitCode = passed.length >= target ? 0 : 1
} finally {
  if (values.output === undefined) rmSync(parent, { recursive: true })
}

function passes(name: string, { facts, heap, profiles = [] }: OrdinaryEnsemble): boolean {
  const folder = join(parent, name)
  writeServer(join(folder, 'conf'), heap, [])
  writeFileSync(
    join(folder, 'production.json'),
    JSON.stringify({ zktuneProduction: 1, facts: { voters: 3, ...facts } }),
  )
  const flags = ['--engine', 'apache', '--from', 'production.json', ...profiles.flatMap((each) => ['--profile', each])]
  const resultPath = join(folder, 'advice/result.json')
  const own = ['--budget', values.budget, '--output', 'advice', ...positionals]
  if (!existsSync(resultPath)) zktune(folder, ['recommend', 'conf/zoo.cfg', ...flags, ...own])
  const result = JSON.parse(readFileSync(resultPath, 'utf8')) as RecommendDocument
  console.log(`\n${name}: ${result.ending?.kind} after ${result.trials} trials`)
  const confirmed = gainsOf(result).filter((gain) => {
    const { metric, ratio } = gain
    const isLarge = metric === THROUGHPUT ? ratio >= TARGET.throughput : ratio <= TARGET.others
    const isSize = metric === null || findCost(metric)?.isSize === true
    const verdict = isSize || !isLarge || values['no-compare'] ? null : compared(folder, heap, gain, metric, flags)
    console.log(`  ${gain.name}: ${gain.text}${verdict === null ? '' : `; in new JVMs: ${verdict.text}`}`)
    return isLarge && (isSize || values['no-compare'] || verdict?.isBetter === true)
  })
  const isOwn = confirmed.some((gain) => gain.name !== 'faster-failover')
  console.log(`  ${confirmed.length > 0 ? 'PASS' : 'FAIL'}; without faster-failover: ${isOwn ? 'PASS' : 'FAIL'}`)
  return confirmed.length > 0
}

function gainsOf({ known, offers = [], verdict, objective, differences, ending }: RecommendDocument): readonly Gain[] {
  if (ending?.kind !== 'improved') return []
  const measured = (known?.results ?? []).flatMap((result) => {
    const { change, outcome, benefit } = result
    if (benefit === null || (outcome !== 'made' && !offers.some(({ name }) => name === change.name))) return []
    const text = `${outcome}, ${effectText(benefit)}; the price: ${priceText(result)}`
    return { ...change, text, metric: benefit.metric, ratio: benefit.after / benefit.before }
  })
  const calculated = offers.flatMap(({ name, basis, gain, changes }) => {
    const ratio = Number(changes[0]?.to) / Number(changes[0]?.from)
    return basis === 'calculated' ? { name, text: `offered, calculated. ${gain}`, changes, metric: null, ratio } : []
  })
  if (verdict.kind !== 'better' || objective.direction !== 'raise') return [...measured, ...calculated]
  const changes = differences.filter(({ source }) => source === 'search')
  const text = `${changes.map(({ key, to }) => `${key}=${to}`).join(', ')}: throughput x ${verdict.gain.ratio.toFixed(2)}`
  return [...measured, ...calculated, { name: 'search', text, changes, metric: THROUGHPUT, ratio: verdict.gain.ratio }]
}

function compared(folder: string, heap: string, gain: Gain, metric: string, flags: readonly string[]): Comparison {
  writeServer(join(folder, gain.name), heap, gain.changes)
  const load = metric === THROUGHPUT ? ['--closed'] : []
  const words = ['compare', 'conf/zoo.cfg', `${gain.name}/zoo.cfg`, ...flags, ...load, '--java-env', '--fresh-jvm']
  // A timeout decides the outage, so its trials need no warm JVM.
  const lengths =
    metric === 'outage.hang' ? ['--warmup', '2s', '--duration', '2s'] : ['--warmup', '20s', '--duration', '5s']
  const output = zktune(folder, [...words, ...lengths, '--metric', metric, '--pairs', '7', '--json'])
  const figure = (JSON.parse(output) as CompareResult).comparisons[0]?.figures[0]
  if (figure === undefined) return { isBetter: false, text: 'failed' }
  const { verdict, baseline, value } = figure
  const values = insteadOf(valueText(metric, value ?? Number.NaN), valueText(metric, baseline ?? Number.NaN))
  return { isBetter: verdict === 'better', text: `${verdict}, ${values}` }
}

function writeServer(folder: string, heap: string, changes: readonly ValueChange[]): void {
  const collector = changes.find(({ key }) => key === 'jvm.collector')?.to ?? 'G1'
  const lines = changes.filter(({ key }) => !key.startsWith('jvm.')).map(({ key, to }) => `${key}=${to}\n`)
  const kept = ZOO_CFG.replaceAll(/^(.*)=.*\n/gm, (line, key) => (changes.some((each) => each.key === key) ? '' : line))
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'zoo.cfg'), kept + lines.join(''))
  writeFileSync(join(folder, 'java.env'), `SERVER_JVMFLAGS="-Xmx${heap} -XX:+Use${collector}GC"\n`)
}

function zktune(cwd: string, words: readonly string[]): string {
  const stdio = ['ignore', 'pipe', 'inherit'] as const
  const options = { cwd, encoding: 'utf8', stdio: [...stdio], maxBuffer: 2 ** 28 } satisfies SpawnSyncOptions
  const { status, stdout } = spawnSync(process.execPath, [MAIN, ...words, '--no-results'], options)
  writeFileSync(join(cwd, `${words[0]}.txt`), stdout, { flag: 'a' })
  if (stdout === '') throw new Error(`zktune ${words.join(' ')} exited with ${status}`)
  return stdout
}
