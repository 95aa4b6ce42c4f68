import { plainShape } from '../../../src/plan/workload/workload-shape.ts'
import { expect, test } from 'vitest'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { LoadGenerator, type GeneratorWorld, type LoadSession } from '../../../src/harness/load/generate.ts'
import type {
  FromGenerator,
  GeneratorTask,
  PhaseTask,
  RecordedPhase,
} from '../../../src/harness/load/generator-message.ts'
import { MachineClock } from '../../../src/harness/load/machine-clock.ts'
import type { ClientRequest } from '../../../src/protocol/client/client-request.ts'
import { ByteReader, ByteWriter } from '../../../src/base/kernel/bytes.ts'
import { LatencyHistogram } from '../../../src/base/stats/latency-histogram.ts'

const NOTHING = new ByteReader(Buffer.alloc(0))

/** Answers everything with success in the next turn of the event loop, or nothing at all. */
class PromptSession implements LoadSession {
  readonly tls = null

  get client(): never {
    throw new Error('unexpected recipe')
  }

  isClosed = false
  askedCount = 0
  readonly #connecting: Promise<void>
  readonly #isDeaf: () => boolean

  constructor(connecting: Promise<void>, isDeaf: () => boolean) {
    this.#connecting = connecting
    this.#isDeaf = isDeaf
  }

  connected(): Promise<void> {
    return this.#connecting
  }

  submit(request: ClientRequest): void {
    this.askedCount++
    request.writeTo(new ByteWriter(4096))
    if (!this.#isDeaf()) setImmediate(() => request.onReply(0, 1, NOTHING))
  }

  close(): Promise<void> {
    this.isClosed = true
    return Promise.resolve()
  }
}

class World implements GeneratorWorld {
  readonly sessions: PromptSession[] = []
  readonly messages: FromGenerator[] = []
  readonly costs = {
    start: () => undefined,
    stop: () => ({ pid: 7, cpuSeconds: 0.5, eventLoopDelayMs: { p50: 1, p99: 2, max: 3 } }),
  }
  readonly clock = new MachineClock()
  connecting: Promise<void> = Promise.resolve()
  isDeaf = false
  onMessage: (message: FromGenerator) => void = () => undefined

  openSession(): LoadSession {
    const session = new PromptSession(this.connecting, () => this.isDeaf)
    this.sessions.push(session)
    return session
  }

  readonly report = (message: FromGenerator): void => {
    this.messages.push(message)
    this.onMessage(message)
  }
}

const task: GeneratorTask = {
  hosts: 'nowhere:1',
  workload: {
    name: 'test',
    mix: { get: 1, set: 1 },
    sessions: 3,
    inFlight: 2,
    valueSizeBytes: 16,
    keyCount: 20,
    shape: plainShape(16),
  },
  firstSession: 0,
  sessionCount: 3,
  root: '/run',
  makesZnodes: true,
  seed: 1,
  sessionTimeoutMs: 1_000,
  tls: null,
  digest: null,
  urls: [],
}

const never = new AbortController().signal

const phaseOf = (changes: Partial<PhaseTask>): PhaseTask => {
  return { name: 'capacity', load: { kind: 'closed' }, startMs: 0, durationMs: 450, intervalMs: 50, ...changes }
}

function countOf({ intervals }: RecordedPhase): number {
  return intervals
    .flatMap(({ operations }) => operations)
    .reduce((sum, { response }) => sum + LatencyHistogram.ofSparse(response).count, 0)
}

test('connects, creates the znodes, measures each phase, and closes its sessions', async () => {
  const world = new World()
  {
    await using generator = new LoadGenerator(task, world)
    await generator.open(never)
    expect(world.messages.at(-1)).toEqual({ kind: 'ready', tls: null })
    const closed = await generator.runPhase(phaseOf({}), never)
    expect(closed).toMatchObject({ name: 'capacity', intervalCount: 9, unansweredCount: 0, sending: null })
    expect(closed.costs).toMatchObject({ pid: 7, cpuSeconds: 0.5 })
    expect(closed.seconds).toBeGreaterThanOrEqual(0.44)
    const kinds = new Set(closed.intervals.flatMap(({ operations }) => operations.map(({ kind }) => kind)))
    expect([...kinds].toSorted()).toEqual(['get', 'set'])
    const open = await generator.runPhase(
      phaseOf({ name: 'open', load: { kind: 'open', ratePerSecond: 200, arrivals: 'constant', offset: 0 } }),
      never,
    )
    expect(open.sending).toMatchObject({ sentCount: 90, unsentCount: 0, heldBackCount: 0 })
    expect(countOf(open)).toBe(90)
  }
  expect(world.sessions.map(({ isClosed }) => isClosed)).toEqual([true, true, true])
  for (const session of world.sessions) expect(session.askedCount).toBeGreaterThan(10)
  const progress = world.messages.filter((message) => message.kind === 'progress' && message.phase === 'capacity')
  expect(progress.length).toBeGreaterThanOrEqual(1)
  expect(progress[0]).toMatchObject({ errors: 0 })
  expect(progress[0]?.kind === 'progress' ? progress[0].opsPerSecond : null).toBeGreaterThan(0)
})

test('creates the znodes only if the task says so', async () => {
  const world = new World()
  await using generator = new LoadGenerator({ ...task, makesZnodes: false, firstSession: 3 }, world)
  await generator.open(never)
  expect(world.sessions.map(({ askedCount }) => askedCount)).toEqual([0, 0, 0])
})

test('returns the measurements so far when a phase ends early', async () => {
  const world = new World()
  const cutting = new AbortController()
  world.onMessage = (message) => {
    if (message.kind === 'progress' && message.phase === 'capacity') cutting.abort()
  }
  await using generator = new LoadGenerator(task, world)
  await generator.open(never)
  const recorded = await generator.runPhase(phaseOf({ durationMs: 600_000, intervalMs: 1_000 }), cutting.signal)
  expect(recorded.seconds).toBeLessThan(60)
  expect(countOf(recorded)).toBeGreaterThan(0)
})

test('does not wait for its sessions after an abort', async () => {
  const world = new World()
  world.connecting = new Promise(() => undefined)
  const stopping = new AbortController()
  world.onMessage = () => stopping.abort()
  {
    await using generator = new LoadGenerator(task, world)
    await generator.open(stopping.signal)
  }
  expect(world.sessions.every(({ isClosed }) => isClosed)).toBe(true)
})

test('ends the phase when the ensemble stops answering', { timeout: 20_000 }, async () => {
  const world = new World()
  await using generator = new LoadGenerator(task, world)
  await generator.open(never)
  world.isDeaf = true
  const recorded = await generator.runPhase(phaseOf({ durationMs: 50 }), never)
  expect(recorded).toMatchObject({ intervals: [], unansweredCount: 6 })
})

test('rejects with the connection error when the ensemble is not reachable', async () => {
  const world = new World()
  const refused = new ZktuneError('CannotConnect', { where: 'nowhere:1', what: 'refused', mend: 'Start it.' })
  world.connecting = Promise.reject(refused)
  {
    await using generator = new LoadGenerator(task, world)
    await expect(generator.open(never)).rejects.toBe(refused)
  }
  expect(world.sessions.every(({ isClosed }) => isClosed)).toBe(true)
})

const open = { kind: 'open', ratePerSecond: 200, arrivals: 'constant', offset: 0 } as const

test('reports progress once a second in an open loop, because a report delays requests', async () => {
  const world = new World()
  await using generator = new LoadGenerator(task, world)
  await generator.open(never)
  world.messages.length = 0
  await generator.runPhase(phaseOf({ load: open, durationMs: 900 }), never)
  expect(world.messages.filter(({ kind }) => kind === 'progress')).toHaveLength(1)
})

test('sets up an open loop before its first request is due', async () => {
  const world = new World()
  await using generator = new LoadGenerator(task, world)
  await generator.open(never)
  const beforeMs = world.clock.nowMs()
  const recorded = await generator.runPhase(phaseOf({ load: open, durationMs: 100 }), never)
  expect(recorded.startMs).toBeGreaterThanOrEqual(beforeMs + 5)
  expect(countOf(recorded)).toBeGreaterThanOrEqual(19)
})
