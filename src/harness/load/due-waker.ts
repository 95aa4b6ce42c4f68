import { Worker } from 'node:worker_threads'
import type { Schedule } from './arrivals.ts'
import { SLEEP_CODE } from '../../base/io/exact-sleep.ts'

/** A schedule whose times wake this process until it is cancelled. */
export interface FollowedSchedule extends Schedule {
  cancel(): void
}

/** Indexes of the shared integers. */
const TURN = 0
const HEAD = 1
const POSTED = 2
const CONTROL_BYTES = 16
/** Number of times in the shared ring; a power of two. */
const RING_SIZE = 1_024
/**
 * The ring contains fewer future times than it has room for. The thread can therefore detect that the time it has just
 * read was replaced, because `HEAD` has moved on by then.
 */
const AHEAD = RING_SIZE / 2
/** Place behind the ring: how much earlier than the due time the thread posts, in milliseconds. */
const LEAD = RING_SIZE

/**
 * Upper limit of the lead. The thread wakes up late, and its message takes time to arrive. The lead makes up for both: it
 * grows with each late message and shrinks with each early one. The process waits actively until the request is due.
 */
const LEAD_MAX_MS = 0.25
const LEAD_SHRINK_MS = 0.005
/** Only one message in seven arrives early, because active waiting takes a core from servers on the same machine. */
const LEAD_GROW_MS = LEAD_SHRINK_MS / 6
/** A message can be this much earlier than the lead: the lead may have shrunk, and the clocks of the threads differ. */
const LEAD_TOLERANCE_MS = 0.03

/**
 * Waking up costs about 30 µs, so requests that are due within this time are sent together, unless a reply arrives
 * earlier.
 */
const WAKE_MIN_MS = 0.1

/**
 * Code of the thread that waits for the next time of the schedule and then posts a message. It reads the following times
 * itself, so it needs no signal for each request. `TURN` is odd while there is a schedule. `HEAD` is the number of the
 * next request; the thread posts nothing for a request that was sent in the meantime. Differences of the counters are
 * taken modulo 2^32. Plain JavaScript in a string, because worker threads cannot load TypeScript.
 */
const WAKER = `${SLEEP_CODE}
const { parentPort, workerData } = require('node:worker_threads')
const control = new Int32Array(workerData, 0, ${CONTROL_BYTES / 4})
const times = new Float64Array(workerData, ${CONTROL_BYTES})
const nowMs = () => Number(process.hrtime.bigint()) / 1e6
let turn = 0
let next = 0
let postedMs = 0
for (;;) {
  const current = Atomics.load(control, ${TURN})
  if (current !== turn) {
    turn = current
    next = 0
  }
  if (turn % 2 === 0) {
    Atomics.wait(control, ${TURN}, turn)
    continue
  }
  const head = Atomics.load(control, ${HEAD})
  if (((head - next) | 0) > 0) next = head
  const isBehind = ((next - head) | 0) >= ${AHEAD}
  const dueMs = times[next & ${RING_SIZE - 1}]
  if (Atomics.load(control, ${HEAD}) !== head) continue
  const now = nowMs()
  let waitMs = isBehind ? 1 : Math.max(dueMs - times[${LEAD}], postedMs + ${WAKE_MIN_MS}) - now
  // A pending message covers this request only if the process reads the clock after the due time.
  if (waitMs <= 0 && Atomics.load(control, ${POSTED}) === 1) waitMs = dueMs - now
  if (waitMs > 0) {
    sleep(control, ${TURN}, turn, waitMs)
    continue
  }
  next = (next + 1) | 0
  if (Atomics.exchange(control, ${POSTED}, 1) === 0) {
    postedMs = nowMs()
    parentPort.postMessage(0)
  }
}
`

/**
 * Wakes this process at the times of a schedule, with a precision of about 0.1 ms. Node's timers have a resolution of
 * 1 ms. Times are those of the machine's monotonic clock.
 */
export class DueWaker {
  readonly #shared = new SharedArrayBuffer(CONTROL_BYTES + (RING_SIZE + 1) * 8)
  readonly #control = new Int32Array(this.#shared, 0, CONTROL_BYTES / 4)
  readonly #times = new Float64Array(this.#shared, CONTROL_BYTES)
  readonly #thread = new Worker(WAKER, { eval: true, workerData: this.#shared, execArgv: [] })
  readonly #nowMs: () => number
  #followed: { readonly schedule: Schedule; readonly onDue: () => void } | null = null

  /** @param nowMs the machine's monotonic clock */
  constructor(nowMs: () => number) {
    this.#nowMs = nowMs
    this.#thread.unref()
    this.#thread.on('message', () => {
      // Cleared before the clock is read: a later time gets a message of its own.
      Atomics.store(this.#control, POSTED, 0)
      if (this.#followed !== null) this.#wake(this.#followed)
    })
  }

  /**
   * Calls `onDue` as soon as possible after each time of the schedule that has not been passed by then. Replaces the
   * schedule of an earlier call.
   *
   * @returns the schedule to use from now on
   */
  follow(schedule: Schedule, onDue: () => void): FollowedSchedule {
    this.#stop()
    const followed = new SharedSchedule(schedule, this.#control, this.#times, () => {
      if (this.#followed?.schedule === followed) this.#stop()
    })
    this.#next()
    this.#followed = { schedule: followed, onDue }
    return followed
  }

  end(): void {
    void this.#thread.terminate()
  }

  #wake({ schedule, onDue }: { readonly schedule: Schedule; readonly onDue: () => void }): void {
    const { dueMs } = schedule
    const nowMs = this.#nowMs()
    const leadMs = this.#times[LEAD] as number
    // The message was for a request that has been sent since then, or for the previous schedule.
    if (dueMs - nowMs > leadMs + LEAD_TOLERANCE_MS) return
    const stepMs = nowMs > dueMs ? LEAD_GROW_MS : -LEAD_SHRINK_MS
    this.#times[LEAD] = Math.min(LEAD_MAX_MS, Math.max(0, leadMs + stepMs))
    while (this.#nowMs() < dueMs);
    onDue()
  }

  #stop(): void {
    this.#followed = null
    if ((this.#control[TURN] as number) % 2 === 1) this.#next()
  }

  #next(): void {
    Atomics.add(this.#control, TURN, 1)
    Atomics.notify(this.#control, TURN)
  }
}

/** Keeps the coming times of a schedule in the ring. A class, so that compiled code stays valid from phase to phase. */
class SharedSchedule implements FollowedSchedule {
  dueMs: number
  readonly cancel: () => void
  readonly #source: Schedule
  readonly #control: Int32Array
  readonly #times: Float64Array
  #head = 0

  constructor(source: Schedule, control: Int32Array, times: Float64Array, cancel: () => void) {
    this.dueMs = source.dueMs
    this.cancel = cancel
    this.#source = source
    this.#control = control
    this.#times = times
    for (let index = 0; index < AHEAD; index++, source.advance()) times[index] = source.dueMs
    Atomics.store(control, HEAD, 0)
  }

  advance(): void {
    this.#times[(this.#head + AHEAD) & (RING_SIZE - 1)] = this.#source.dueMs
    this.#source.advance()
    this.#head = (this.#head + 1) | 0
    this.dueMs = this.#times[this.#head & (RING_SIZE - 1)] as number
    Atomics.store(this.#control, HEAD, this.#head)
  }
}
