import { describe, expect, test } from 'vitest'
import { ClosedLoop } from '../../../src/harness/load/closed-loop.ts'
import { PhaseRecorder, type RecordedOperation } from '../../../src/harness/load/phase-recorder.ts'
import type { Workload } from '../../../src/plan/model/plan.ts'
import { WireError } from '../../../src/protocol/wire/wire-error.ts'
import { LatencyHistogram } from '../../../src/base/stats/latency-histogram.ts'
import { lanesTo, workloadOf } from './fake-load.ts'
import { ScriptedConnection } from './scripted-connection.ts'

class Bench {
  nowMs = 1_000
  readonly connections: readonly ScriptedConnection[]
  readonly loop: ClosedLoop
  readonly recorder = new PhaseRecorder({ startMs: 1_000, intervalMs: 1e9, intervalCount: 1, isOpen: false })
  readonly paused: (() => void)[] = []

  constructor(mix: Workload['mix'], { sessions = 1, inFlight = 1 } = {}) {
    this.connections = Array.from({ length: sessions }, () => new ScriptedConnection())
    this.loop = new ClosedLoop({
      pools: lanesTo(this.connections, workloadOf({ mix, sessions, inFlight }), { nowMs: () => this.nowMs }),
      inFlight,
      recorder: this.recorder,
      nowMs: () => this.nowMs,
      later: (_, callback) => this.paused.push(callback),
    })
    this.loop.start(this.nowMs)
  }

  get connection(): ScriptedConnection {
    return this.connections[0] as ScriptedConnection
  }

  recorded(): readonly RecordedOperation[] {
    return this.recorder.close().flatMap(({ operations }) => operations)
  }
}

describe('a closed loop', () => {
  test('keeps the configured number of requests in flight on each session', () => {
    const { recorder, connections } = new Bench({ get: 1 }, { sessions: 3, inFlight: 4 })
    for (let round = 0; round < 50; round++) {
      expect(connections.map((connection) => connection.asked.length)).toEqual([4, 4, 4])
      connections[round % 3]?.answer()
    }
    expect(recorder.operations).toBe(50)
  })

  test('sends all kinds of operations in the shares of the workload', () => {
    const bench = new Bench({ get: 4, set: 2, exists: 2, children: 1, create: 1 })
    for (let count = 0; count < 5_000; count++) bench.connection.answer()
    const counts = new Map(bench.recorded().map(({ kind, response }) => [kind, countOf(response)]))
    expect([...counts.keys()]).toEqual(['get', 'set', 'exists', 'children', 'create', 'delete'])
    expect(counts.get('get')).toBeGreaterThan(1_800)
    expect(counts.get('get')).toBeLessThan(2_200)
    expect(Math.abs((counts.get('create') ?? 0) - (counts.get('delete') ?? 0))).toBeLessThanOrEqual(1)
  })

  test('measures latency from sending a request to its reply', () => {
    const bench = new Bench({ get: 1 })
    for (const tookMs of [2, 0.25, 70]) {
      bench.nowMs += tookMs
      bench.connection.answer()
    }
    const [get] = bench.recorded()
    expect(get).toMatchObject({ kind: 'get', service: null })
    expect(get?.response).toMatchObject({ minUs: 250, maxUs: 70_000, sumUs: 72_250 })
  })

  test('alternates between creating and deleting its own znode', () => {
    const { connection } = new Bench({ create: 5, delete: 1 }, { inFlight: 2 })
    for (let count = 0; count < 6; count++) connection.answer()
    expect(connection.log).toEqual([
      'create /run/own/c0-0',
      'create /run/own/c0-1',
      'delete /run/own/c0-0',
      'delete /run/own/c0-1',
      'create /run/own/c0-0',
      'create /run/own/c0-1',
      'delete /run/own/c0-0',
      'delete /run/own/c0-1',
    ])
  })

  test('recovers when a lost connection hides the result of a create or delete', () => {
    const bench = new Bench({ create: 1 })
    const { connection } = bench
    connection.answer(WireError.connectionLoss) // the znode was created despite the error
    connection.answer(WireError.nodeExists)
    connection.answer(WireError.connectionLoss) // the znode was deleted despite the error
    connection.answer(WireError.noNode)
    connection.answer()
    expect(connection.log.map((line) => line.split(' ')[0])).toEqual([
      'create',
      'create',
      'delete',
      'delete',
      'create',
      'delete',
    ])
    expect(bench.recorded().map(({ kind, errors }) => [kind, errors])).toEqual([
      ['create', { CONNECTIONLOSS: 1, NODEEXISTS: 1 }],
      ['delete', { CONNECTIONLOSS: 1, NONODE: 1 }],
    ])
  })

  test('counts errors by name, excludes them from latencies, and continues', () => {
    const bench = new Bench({ get: 1 })
    const { recorder, connection } = bench
    connection.answer(WireError.connectionLoss)
    connection.answer()
    connection.answer(WireError.noAuth)
    expect([recorder.operations, recorder.errors]).toEqual([1, 2])
    expect(bench.recorded()).toMatchObject([{ errors: { CONNECTIONLOSS: 1, NOAUTH: 1 } }])
    expect(connection.asked).toHaveLength(1)
  })

  test('waits before it retries on a session that refuses immediately', () => {
    const { connection, paused } = new Bench({ get: 1 })
    connection.answer(WireError.sessionExpired)
    expect(connection.asked).toHaveLength(0)
    expect(paused).toHaveLength(1)
    paused[0]?.()
    expect(connection.asked).toHaveLength(1)
  })

  test('ignores replies after the phase was abandoned', () => {
    const { loop, connection, recorder } = new Bench({ get: 1 }, { inFlight: 2 })
    connection.answer()
    loop.stop(0, () => undefined)
    expect(loop.unansweredCount).toBe(2)
    loop.abandon()
    connection.answer()
    expect(recorder.operations).toBe(1)
  })

  test('stops after the last reply and sends no more requests', () => {
    const { loop, connection, paused } = new Bench({ get: 1 }, { inFlight: 3 })
    let idleCount = 0
    connection.answer(WireError.throttledOp)
    loop.stop(0, () => idleCount++)
    connection.answer()
    connection.answer()
    expect(idleCount).toBe(0)
    paused[0]?.()
    expect(idleCount).toBe(1)
    expect(connection.asked).toHaveLength(0)
  })

  test('writes different values of the configured size, determined by the seed', () => {
    const { connection } = new Bench({ set: 1 })
    const values = new Set(Array.from({ length: 20 }, () => connection.answer().data?.toString('hex')))
    expect(values.size).toBeGreaterThan(10)
    for (const value of values) expect(value).toHaveLength(16)
  })
})

function countOf(response: RecordedOperation['response']): number {
  return LatencyHistogram.ofSparse(response).count
}
