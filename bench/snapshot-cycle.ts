/**
 * Checks zktune's latency over a snapshot cycle. The reference is the generator in C on plain Apache servers, over whole cycles. It also
 * prints the costs of each `snapCount`: the bytes that a server writes, and the time of a restart.
 *
 *   ZOOKEEPER_HOME=… npm run bench -- snapshot-cycle [--case ZNODES:RATE:SNAP_COUNT[:WRITE_PERCENT] …] [--cycles 2] [--runs 1]
 *     [--only plain|zktune]
 */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { costsOf } from '../src/harness/measure/result/metric.ts'
import { benchRun } from './bench-run.ts'
import { writeTree } from './field/programs/service.ts'
import type { Server } from './field/site/server.ts'
import { Site } from './field/site/site.ts'
import { buildLean, runLean } from './lean-generator/lean.ts'

interface Case {
  readonly znodes: number
  readonly ratePerSecond: number
  readonly snapCount: number
  readonly writePercent: number
}

const IDS = [1, 2, 3]
const VALUE_BYTES = 200
const HEAP_MIB = 2_048
const LOAD = { sessions: 16, inFlight: 64, valueBytes: VALUE_BYTES, keys: 1_000, warmupSeconds: 1 }
const WARMUP_SECONDS = 30
const SETTLING_SECONDS = 15
/** A server draws its limit from the upper half of snapCount. */
const WRITES_PER_SNAP_COUNT = 0.75
const CASES = ['300000:500:20000', '300000:3000:100000', '1000000:500:20000', '1000000:3000:100000']

const { values } = parseArgs({
  options: {
    case: { type: 'string', multiple: true, default: CASES },
    cycles: { type: 'string', default: '2' },
    only: { type: 'string' },
    runs: { type: 'string', default: '1' },
  },
})
const home = process.env['ZOOKEEPER_HOME'] ?? ''
if (home === '') throw new Error('Set ZOOKEEPER_HOME.')
const folder = mkdtempSync(join(tmpdir(), 'zktune-cycle-'))
const ms = (us: number | null | undefined): number | string => (us ? Number((us / 1_000).toPrecision(3)) : '-')

try {
  const program = buildLean(folder)
  for (const text of values.case) {
    const [znodes = 0, ratePerSecond = 0, snapCount = 0, writePercent = 50] = text.split(':').map(Number)
    const each = { znodes, ratePerSecond, snapCount, writePercent }
    console.log(
      `${znodes} znodes, ${ratePerSecond} requests/s, ${writePercent} % writes, snapCount=${snapCount}; in ms:`,
    )
    if (values.only !== 'zktune') await printReference(program, each)
    if (values.only !== 'plain') printZktune(each)
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}

async function printReference(program: string, each: Case): Promise<void> {
  const { znodes, ratePerSecond, snapCount, writePercent } = each
  const tree = join(folder, `tree-${znodes}`)
  if (!existsSync(tree)) await writeTree(home, { znodes, valueBytes: VALUE_BYTES }, tree)
  await using site = await Site.open(home, join(folder, 'logs'))
  const files = { 'zoo.cfg': site.zooCfg(IDS, [`snapCount=${snapCount}`]), 'java.env': `ZK_SERVER_HEAP=${HEAP_MIB}` }
  await site.start(IDS, files, (data) => Promise.resolve(cpSync(tree, data, { recursive: true })))
  const load = { ...LOAD, get: 100 - writePercent, set: writePercent }
  await runLean(program, site.addresses, { ...load, seconds: WARMUP_SECONDS, ratePerSecond: null })
  // The full load leaves snapshots running, and files in the page cache.
  await runLean(program, site.addresses, { ...load, seconds: SETTLING_SECONDS, ratePerSecond })
  execFileSync('sync', ['--file-system', folder])
  const cycleSeconds = (WRITES_PER_SNAP_COUNT * snapCount) / ((ratePerSecond * writePercent) / 100)
  const seconds = Math.ceil(Number(values.cycles) * cycleSeconds)
  const snapshotsMs = (): readonly (readonly string[])[] =>
    site.running.map((server) => server.read('server.log').match(/(?<=Snapshot taken in )\d+/g) ?? [])
  const writtenBytes = (): number => site.running.reduce((sum, server) => sum + bytesStoredBy(server), 0) / IDS.length
  for (let run = 0; run < Number(values.runs); run++) {
    const before = { snapshots: snapshotsMs(), bytes: writtenBytes() }
    const { p50, p99 } = (await runLean(program, site.addresses, { ...load, seconds, ratePerSecond })).latencyUs
    const taken = snapshotsMs().flatMap((all, at) => all.slice(before.snapshots[at]?.length))
    const gibPerDay = Math.round((((writtenBytes() - before.bytes) / seconds) * 86_400) / 2 ** 30)
    console.log(`  plain servers, ${seconds} s: p50 ${ms(p50)}, p99 ${ms(p99)}; snapshots of ${taken.join(', ')}`)
    console.log(`  the files of each server grow by ${gibPerDay} GiB a day`)
  }
  await printRestart(site)
}

/** A log file has a preallocated hole at its end, so only its blocks count. */
function bytesStoredBy({ dataFolder }: Server): number {
  return readdirSync(dataFolder).reduce((sum, name) => sum + 512 * statSync(join(dataFolder, name)).blocks, 0)
}

async function printRestart(site: Site): Promise<void> {
  const leader = await site.requiredLeader()
  for (const [at, follower] of site.running.filter((server) => server !== leader).entries()) {
    await follower.stop('SIGKILL')
    if (at > 0) rmSync(follower.dataFolder, { recursive: true })
    const startMs = performance.now()
    follower.start()
    await site.serving([follower])
    const replay = follower.read('server.log').match(/\d+ txns loaded in \d+ ms/g)
    console.log(
      `  restart of a follower: ${Math.round(performance.now() - startMs)}; ${at > 0 ? 'without its data' : replay?.at(-1)}`,
    )
  }
}

function printZktune({ znodes, ratePerSecond, snapCount, writePercent }: Case): void {
  const servers = ['--profile', 'small-cluster', '--engine', 'apache', '--zookeeper-home', home]
  const settings = ['--heap', `${HEAP_MIB}MiB`, '--set', `snapCount=${snapCount}`]
  const data = ['--tree', `${znodes}x${VALUE_BYTES}B`, '--size', `${VALUE_BYTES}B`]
  const workload = `extends=mixed\n[workload]\nmix.get=${100 - writePercent}\nmix.set=${writePercent}`
  const flags = [...servers, ...settings, ...data, '--rate', String(ratePerSecond)]
  const result = benchRun({ flags, profiles: { workload } })
  const [p50, p99] = ['cycle.p50', 'cycle.p99'].map((name) => costsOf(result).find(({ metric }) => metric === name))
  const kind = p99?.cycle?.isEstimate === true ? 'estimated' : 'measured'
  const between = `p99 between snapshots ${ms(p99?.cycle?.betweenP99Us)}`
  console.log(`  zktune, ${kind}: p50 ${ms(p50?.value)}, p99 ${ms(p99?.value)}; ${between}`)
}
