/**
 * Checks zktune's latency over a snapshot cycle. The reference is the generator in C on plain Apache servers, over whole cycles.
 *
 *   ZOOKEEPER_HOME=… npm run bench -- snapshot-cycle [--znodes 300000,1000000] [--rate 1000,3000] [--snap-count 100000] [--runs 2]
 *     [--only plain|zktune]
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { costsOf, readMetric } from '../src/harness/measure/result/metric.ts'
import { benchRun } from './bench-run.ts'
import { writeTree } from './field/programs/service.ts'
import { Site } from './field/site/site.ts'
import { buildLean, runLean } from './lean-generator/lean.ts'

const IDS = [1, 2, 3]
const VALUE_BYTES = 200
const HEAP_MIB = 2_048
const LOAD = { sessions: 16, inFlight: 64, get: 50, set: 50, valueBytes: VALUE_BYTES, keys: 1_000, warmupSeconds: 1 }
const WARMUP_SECONDS = 30
const CYCLES = 2
/** A server draws its limit from the upper half of snapCount, and half of the requests write. */
const REQUESTS_PER_SNAP_COUNT = 0.75 * 2

const { values } = parseArgs({
  options: {
    znodes: { type: 'string', default: '300000,1000000' },
    rate: { type: 'string', default: '1000,3000' },
    'snap-count': { type: 'string', default: '100000' },
    only: { type: 'string' },
    runs: { type: 'string', default: '2' },
  },
})
const home = process.env['ZOOKEEPER_HOME'] ?? ''
if (home === '') throw new Error('Set ZOOKEEPER_HOME.')
const snapCount = Number(values['snap-count'])
const folder = mkdtempSync(join(tmpdir(), 'zktune-cycle-'))
const ms = (us: number | null | undefined): string => (us ? (us / 1_000).toPrecision(3) : '-')

try {
  const program = buildLean(folder)
  for (const znodes of values.znodes.split(',').map(Number)) {
    for (const rate of values.rate.split(',').map(Number)) {
      console.log(`${znodes} znodes, ${rate} requests/s, snapCount=${snapCount}; in ms:`)
      if (values.only !== 'zktune') await printReference(program, znodes, rate)
      if (values.only !== 'plain') printZktune(znodes, rate)
    }
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}

async function printReference(program: string, znodes: number, ratePerSecond: number): Promise<void> {
  await using site = await Site.open(home, join(folder, 'logs'))
  const files = { 'zoo.cfg': site.zooCfg(IDS, [`snapCount=${snapCount}`]), 'java.env': `ZK_SERVER_HEAP=${HEAP_MIB}` }
  await site.start(IDS, files, (data) => writeTree(home, { znodes, valueBytes: VALUE_BYTES }, data))
  await runLean(program, site.addresses, { ...LOAD, seconds: WARMUP_SECONDS, ratePerSecond: null })
  const seconds = Math.ceil((CYCLES * REQUESTS_PER_SNAP_COUNT * snapCount) / ratePerSecond)
  const snapshotsMs = (): readonly (readonly string[])[] =>
    site.running.map((server) => server.read('server.log').match(/(?<=Snapshot taken in )\d+/g) ?? [])
  for (let run = 0; run < Number(values.runs); run++) {
    const before = snapshotsMs()
    const { p50, p99 } = (await runLean(program, site.addresses, { ...LOAD, seconds, ratePerSecond })).latencyUs
    const taken = snapshotsMs().flatMap((all, at) => all.slice(before[at]?.length))
    console.log(`  plain servers, ${seconds} s: p50 ${ms(p50)}, p99 ${ms(p99)}; snapshots of ${taken.join(', ')}`)
  }
}

function printZktune(znodes: number, rate: number): void {
  const servers = [
    '--profile',
    'small-cluster',
    '--engine',
    'apache',
    '--zookeeper-home',
    home,
    '--heap',
    `${HEAP_MIB}MiB`,
  ]
  const load = ['--tree', `${znodes}x${VALUE_BYTES}B`, '--size', `${VALUE_BYTES}B`, '--rate', String(rate)]
  const flags = [...servers, ...load, '--set', `snapCount=${snapCount}`]
  const result = benchRun({ flags })
  const [p50, p99] = ['cycle.p50', 'cycle.p99'].map((name) => costsOf(result).find(({ metric }) => metric === name))
  const own = readMetric({ subject: 'all', figure: 'p50' }, result).value
  console.log(
    `  zktune: p50 ${ms(own)}, cycle p50 ${ms(p50?.value)}, cycle p99 ${ms(p99?.value)}, p99 between snapshots ${ms(p99?.cycle?.betweenP99Us)}`,
  )
}
