import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { runPaced, type Pacing } from '../../../../../src/harness/measure/pacing/paced-phase.ts'
import { Turns } from '../../../../../src/harness/measure/pacing/turns.ts'
import { cpuSecondsOf } from '../../../../../src/base/io/process-totals.ts'
import { has } from '../../../../support/machine.ts'

const isStopped = (pid: number) => /\) T /.test(readFileSync(`/proc/${pid}/stat`, 'latin1'))

/** A busy process as the server. @param onLoad runs in place of the load */
function paced(pacing: Pacing, onLoad: (pid: number) => Promise<void>, limitCores: number | null = null) {
  const server = spawn('/bin/sh', ['-c', 'while :; do :; done'], { stdio: 'ignore' })
  onTestFinished(() => void server.kill('SIGKILL'))
  const pid = server.pid ?? 0
  const costs = { pid: 1, cpuSeconds: 0, eventLoopDelayMs: { p50: 0, p99: 0, max: 0 } }
  const recorded = { seconds: 0.3, startMs: 0, intervalMs: 50, intervalCount: 6, intervals: [], sending: null, costs }
  const run = {
    pool: { run: (phase: object) => onLoad(pid).then(() => [{ ...phase, ...recorded, unansweredCount: 0 }]) },
    ensemble: { usage: () => Promise.resolve(new Map([[1, { pid }]])) },
    pacing,
    limitCores,
    onAway: () => Promise.resolve(() => undefined),
  }
  const phase = { name: 'test', load: { kind: 'closed' }, durationMs: 500 } as const
  return { pid, done: runPaced(phase, run as unknown as Parameters<typeof runPaced>[1]) }
}

test.runIf(has('Linux'))('the servers of one side are stopped during the slices of the other', async () => {
  const turns = new Turns()
  const sides = [turns.join(), turns.join()].map((turn, side) =>
    paced({ slices: { turn, lengthMs: 250 } }, async (own) => {
      await expect.poll(() => [isStopped(own), isStopped(sides[1 - side]?.pid ?? 0)]).toEqual([false, true])
    }),
  )
  await Promise.all(sides.map(({ done }) => done))
  await expect.poll(() => sides.map(({ pid }) => isStopped(pid))).toEqual([false, false])
})

test.runIf(has('Linux'))('a server that has used its share is stopped', async () => {
  const { done } = paced({ cpuShare: 0.02 }, async (pid) => {
    await expect.poll(() => isStopped(pid), { interval: 3, timeout: 5_000 }).toBe(true)
    await sleep(100)
  })
  expect((await done).throttled.get(1)?.limitCores).toBe(0.02)
})

test.each([
  [0, 0],
  [100, 0.99],
])('slices at a fixed rate that leave %i requests open have a backlog of %f', async (unansweredCount, backlog) => {
  const costs = { pid: 1, cpuSeconds: 0, eventLoopDelayMs: { p50: 0, p99: 0, max: 0 } }
  const recorded = { seconds: 0.3, startMs: 0, intervalCount: 6, intervals: [], sending: null, costs, unansweredCount }
  const run = {
    pool: { run: (phase: object) => Promise.resolve([{ ...phase, ...recorded }]) },
    ensemble: { usage: () => Promise.resolve(new Map()) },
    pacing: { slices: { turn: new Turns().join(), lengthMs: 250 } },
    limitCores: null,
    onAway: () => Promise.resolve(() => undefined),
  }
  const phase = {
    name: 'test',
    load: { kind: 'open', ratePerSecond: 200, arrivals: 'constant' },
    durationMs: 500,
  } as const
  expect((await runPaced(phase, run as unknown as Parameters<typeof runPaced>[1])).backlog).toBe(backlog)
})

test.runIf(has('CPU groups'))('the kernel applies a CPU limit, and its group is gone afterwards', async () => {
  const groupOf = (pid: number) => /:cpu(?:,cpuacct)?:(.*)/.exec(readFileSync(`/proc/${pid}/cgroup`, 'utf8'))?.[1]
  let group = ''
  const onLoad = async (own: number): Promise<void> => {
    group = `/sys/fs/cgroup/cpu${groupOf(own)}`
    const before = cpuSecondsOf(own) ?? NaN
    await sleep(2_000)
    expect((cpuSecondsOf(own) ?? NaN) - before).toBeLessThan(0.3)
    expect(readFileSync(`${group}/cpu.cfs_quota_us`, 'utf8')).toBe('10000\n')
  }
  const { pid, done } = paced({}, onLoad, 0.1)
  const throttled = (await done).throttled.get(1)
  expect(throttled?.share).toBeGreaterThan(0.8)
  expect([groupOf(pid), existsSync(group)]).toEqual([groupOf(process.pid), false])
})
