/**
 * `npm run soak` keeps three servers under a mixed load, kills the leader every minute and checks that memory, open
 * files, disk space and latency stay flat, and that requests fail only around a kill.
 *
 * npm run soak -- --duration 5m is the short version; use 2h or more before a release
 */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { LocalEnsemble, LocalRunningServer } from '../../../src/harness/ensemble/local-ensemble.ts'
import { startEnsemble } from '../../../src/index.ts'
import { parseDurationMs } from '../../../src/base/kernel/quantity.ts'
import { MixedLoad } from './mixed-load.ts'
import { failuresIn, growthIn, type Sample } from './steadiness.ts'

const USAGE = `npm run soak -- [options]
  --duration TIME    default 5m
  --kill-every TIME  time between two kills of the leader; default 1m
  --seed N           of the load; default 1`

const SAMPLE_MS = 5_000
const DURATION_MS_MAX = 7 * 24 * 3_600_000
const START_LIMIT_MS = 60_000
const WIDTHS = [7, 8, 6, 10, 7, 8, 8, 8]

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      duration: { type: 'string', default: '5m' },
      'kill-every': { type: 'string', default: '1m' },
      seed: { type: 'string', default: '1' },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) return console.log(USAGE)
  const durationMs = parseDurationMs(values.duration, { where: '--duration', min: 10_000, max: DURATION_MS_MAX })
  const killEveryMs = parseDurationMs(values['kill-every'], {
    where: '--kill-every',
    min: 10_000,
    max: DURATION_MS_MAX,
  })
  const samples = await soak(durationMs, killEveryMs, Number(values.seed))
  const problems = [...growthIn(samples), ...failuresIn(samples)]
  console.log(problems.length === 0 ? 'steady' : problems.join('\n'))
  if (problems.length > 0) process.exitCode = 1
}

async function soak(durationMs: number, killEveryMs: number, seed: number): Promise<readonly Sample[]> {
  // Many snapshots, so that log files are deleted all the time.
  const ended = new Set<number>()
  await using ensemble = await startEnsemble({
    replicas: 3,
    settings: { snapCount: '5000', preAllocSize: '1024' },
    onServerExit: (id) => ended.add(id),
  })
  await using load = await MixedLoad.start(ensemble.hosts, seed)
  const startMs = performance.now()
  const samples: Sample[] = []
  let wasKill = false
  let killAtMs = startMs + killEveryMs
  console.log('seconds  requests  p99 ms  memory MiB  handles  disk MiB  sessions  failures')
  while (performance.now() < startMs + durationMs) {
    await new Promise((resolve) => setTimeout(resolve, SAMPLE_MS))
    const isKill = performance.now() >= killAtMs
    if (isKill) {
      killAtMs += killEveryMs
      await replaceLeader(ensemble, ended)
    }
    const latencies = [...load.takeLatencies()].sort((a, b) => a - b)
    const sample = {
      seconds: Math.round((performance.now() - startMs) / 1_000),
      requests: latencies.length,
      failures: load.takeFailures(),
      p99Ms: latencies[Math.floor(latencies.length * 0.99)] ?? Infinity,
      // The interval after a kill still contains the end of the recovery.
      isDisturbed: isKill || wasKill,
      ...sumOf(await ensemble.servers()),
    }
    wasKill = isKill
    samples.push(sample)
    print(sample, load)
  }
  return samples
}

/** Kills the leader and starts it again on its data. @param ended ids of servers whose process has ended */
async function replaceLeader(ensemble: LocalEnsemble, ended: Set<number>): Promise<void> {
  const leader = (await ensemble.servers()).find(({ role }) => role === 'leader')
  if (leader === undefined) throw new Error('there is no leader')
  process.kill(leader.pid, 'SIGKILL')
  const deadlineMs = performance.now() + START_LIMIT_MS
  while (!ended.delete(leader.id)) {
    if (performance.now() > deadlineMs) throw new Error(`process ${leader.pid} did not end`)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
  await ensemble.control.start(leader.id, { timeoutMs: START_LIMIT_MS })
}

/** Figures of the operating system for the server processes. Linux only. */
function sumOf(servers: readonly LocalRunningServer[]): Pick<Sample, 'memoryBytes' | 'handles' | 'diskBytes'> {
  const sum = { memoryBytes: 0, handles: 0, diskBytes: 0 }
  for (const { pid, dataDir } of servers) {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1')
    sum.memoryBytes += Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1]) * 1_024
    sum.handles += readdirSync(`/proc/${pid}/fd`).length
    sum.diskBytes += sizeOf(join(dataDir, 'zktune-1'))
  }
  return sum
}

function sizeOf(folder: string): number {
  // A server may delete a file between the two calls.
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0)
  return sizes.reduce((sum, size) => sum + size, 0)
}

function print(
  { seconds, requests, p99Ms, memoryBytes, handles, diskBytes, failures, isDisturbed }: Sample,
  load: MixedLoad,
): void {
  const cells = [seconds, requests, Math.round(p99Ms), Math.round(memoryBytes / 2 ** 20), handles]
  const columns = [...cells, Math.round(diskBytes / 2 ** 20), load.sessions, failures]
  console.log(
    columns.map((cell, index) => String(cell).padStart(WIDTHS[index] ?? 8)).join('  ') + (isDisturbed ? '  kill' : ''),
  )
}

await main()
