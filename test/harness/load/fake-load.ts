import { plainShape } from '../../../src/plan/workload/workload-shape.ts'
import type { LoadClient } from '../../../src/harness/load/watching-session.ts'
import type { ClientRequest } from '../../../src/protocol/client/client-request.ts'
import { ByteReader, ByteWriter } from '../../../src/base/kernel/bytes.ts'
import type { Timer } from '../../../src/base/kernel/ports.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import type { Schedule } from '../../../src/harness/load/arrivals.ts'
import type { FollowedSchedule } from '../../../src/harness/load/due-waker.ts'
import { KeySet } from '../../../src/harness/load/key-set.ts'
import { RequestPool } from '../../../src/harness/load/load-request.ts'
import type { LoadSource } from '../../../src/harness/load/load-source.ts'
import type { SendClock } from '../../../src/harness/load/open-loop.ts'
import { RecipeBook } from '../../../src/harness/load/recipes/recipe-book.ts'
import { ShortSessions } from '../../../src/harness/load/short-session.ts'
import { OperationMix } from '../../../src/harness/load/operation-mix.ts'
import type { Workload } from '../../../src/plan/model/plan.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { AnswerTally } from '../../../src/plan/workload/load/answer-counts.ts'

const NOTHING = new ByteReader(Buffer.alloc(0))

/** Adds the wake-up of an open loop to the clock. */
export class ScheduleClock extends ManualClock implements SendClock {
  constructor() {
    super(1_000)
  }

  follow(schedule: Schedule, onDue: () => void): FollowedSchedule {
    let timer: Timer | null = null
    let isCancelled = false
    const arm = (): void => {
      timer?.cancel()
      timer = isCancelled ? null : this.at(Math.max(schedule.dueMs, this.nowMs()), onDue)
    }
    arm()
    return {
      get dueMs() {
        return schedule.dueMs
      },
      advance: () => {
        schedule.advance()
        arm()
      },
      cancel: () => {
        isCancelled = true
        arm()
      },
    }
  }
}

/**
 * A simulated server. Each request takes as long as the test specifies. During a stall it answers nothing, and
 * afterwards everything at once.
 */
export class FakeServer implements LoadClient {
  readonly #clock: ManualClock
  readonly #delayMs: (request: number) => number
  readonly #stall: { readonly fromMs: number; readonly toMs: number }
  askedCount = 0

  constructor(
    clock: ManualClock,
    delayMs: (request: number) => number,
    stall: { readonly fromMs: number; readonly toMs: number } = { fromMs: 0, toMs: 0 },
  ) {
    this.#clock = clock
    this.#delayMs = delayMs
    this.#stall = stall
  }

  submit(request: ClientRequest): void {
    request.writeTo(new ByteWriter())
    const readyMs = this.#clock.nowMs() + this.#delayMs(this.askedCount++)
    const { fromMs, toMs } = this.#stall
    const isStalled = readyMs > fromMs && this.#clock.nowMs() < toMs
    this.#clock.at(isStalled ? Math.max(readyMs, toMs) : readyMs, () => request.onReply(0, 1, NOTHING))
  }
}

export function workloadOf(changes: Partial<Workload> = {}): Workload {
  return {
    name: 'test',
    mix: { get: 1 },
    sessions: 1,
    inFlight: 1,
    valueSizeBytes: 8,
    keyCount: 40,
    shape: plainShape(8),
    ...changes,
  }
}

interface LanesOptions {
  readonly nowMs: () => number
  readonly setTimer?: LoadSource['setTimer']
  readonly answers?: AnswerTally
  readonly visits?: ShortSessions
}

/** For tests without recipes. */
const NO_WORLD: ConstructorParameters<typeof RecipeBook>[1] = {
  root: '/run/own',
  acl: [],
  sessions: [],
  openSession: () => {
    throw new Error('unexpected session')
  },
  prng: new Prng(3),
  nowMs: () => 0,
  setTimer: () => ({ cancel: () => undefined }),
}

/** Request pools for these connections, as in a generator. */
export function lanesTo(
  connections: readonly LoadClient[],
  workload: Workload,
  options: LanesOptions,
): readonly RequestPool[] {
  const pools: RequestPool[] = []
  const source: LoadSource = {
    answers: new AnswerTally(),
    mix: new OperationMix(workload.mix),
    keys: new KeySet('/run', workload, new Prng(1)),
    prng: new Prng(2),
    setTimer: () => ({ cancel: () => undefined }),
    visits: new ShortSessions(() => {
      throw new Error('unexpected session')
    }),
    watchers: workload.shape.watchers,
    pools,
    recipes: new RecipeBook('0', NO_WORLD, workload.shape),
    ...options,
  }
  pools.push(...connections.map((connection, session) => new RequestPool(connection, session, source)))
  return pools
}
