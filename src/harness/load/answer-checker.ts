/** A few sessions beside a full load that check what clients see. One writes a znode, and all compare its versions. */
import type { ByteWriter } from '../../base/kernel/bytes.ts'
import type { Timer } from '../../base/kernel/ports.ts'
import { ANY_VERSION } from '../../protocol/client/client-options.ts'
import type { Acl } from '../../protocol/wire/acl.ts'
import { writeExistsRequest } from '../../protocol/wire/exists.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { writeSetDataRequest } from '../../protocol/wire/set-data.ts'
import { readStat } from '../../protocol/wire/stat.ts'
import { writeSyncRequest } from '../../protocol/wire/sync.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import type { AnswerCheck, AnswerTally } from '../../plan/workload/load/answer-counts.ts'
import type { CheckTask } from './generator-message.ts'
import type { GeneratorWorld, LoadSession } from './generator-world.ts'

interface CheckerWorld extends Required<Pick<GeneratorWorld, 'openChecking' | 'clock'>> {
  readonly path: string
  readonly tally: AnswerTally
}

const CONNECT_TIMEOUT_MS = 5_000
/** Rounds overlap, because a write at full load can take longer than their pause. */
const OPEN_WRITES_MAX = 32
/** A server can answer the syncs of a session one by one. A longer queue would outlast the load. */
const OPEN_READS_MAX = 16
/** The leader is checked in each round, because Apache's stale reads occur there. The other checks run in one of so many. */
const WHOLE_ROUND_EVERY = 3
/** The version of a znode that the server does not know yet. */
const MISSING = -1

export class AnswerChecker {
  readonly #task: CheckTask
  readonly #world: CheckerWorld
  readonly #writer: LoadSession
  readonly #readers: readonly SyncReader[]
  /** Null: there is no load. */
  #timer: Timer | null = null
  #roundCount = 0
  #openWrites = 0
  /** Operations of the load that no round has used yet. */
  #unusedOperations = 0

  private constructor(task: CheckTask, world: CheckerWorld) {
    this.#task = task
    this.#world = world
    this.#writer = world.openChecking(task.writer, () => undefined)
    this.#readers = task.readers.map((reader) => new SyncReader(reader, world))
  }

  /** @returns null if the servers refuse a session or the znode. The load then runs without checks */
  static async open(
    task: CheckTask,
    world: CheckerWorld,
    acl: readonly Acl[],
    signal: AbortSignal,
  ): Promise<AnswerChecker | null> {
    const checker = new AnswerChecker(task, world)
    try {
      await Promise.all(checker.#sessions.map((session) => session.connected(CONNECT_TIMEOUT_MS, signal)))
      await checker.#writer.client.create(world.path, null, { acl })
      return checker
    } catch {
      await checker.close()
      return null
    }
  }

  /** @param load counts the operations of this phase */
  start(load: { readonly operations: number }, endMs: number): void {
    const { clock } = this.#world
    const { pauseMs, operationsPerRound } = this.#task
    let counted = 0
    const tick = (): void => {
      if (clock.nowMs() >= endMs) return this.stop()
      this.#timer = clock.setTimer(pauseMs, tick)
      this.#unusedOperations += load.operations - counted
      counted = load.operations
      if (this.#unusedOperations < operationsPerRound || this.#openWrites >= OPEN_WRITES_MAX) return
      this.#unusedOperations -= operationsPerRound
      this.#round()
    }
    tick()
  }

  stop(): void {
    this.#timer?.cancel()
    this.#timer = null
  }

  async close(): Promise<void> {
    this.stop()
    await Promise.all(this.#sessions.map((session) => session.close()))
  }

  get #sessions(): readonly LoadSession[] {
    return [this.#writer, ...this.#readers.map(({ session }) => session)]
  }

  #round(): void {
    const { path, tally } = this.#world
    const isWhole = this.#roundCount++ % WHOLE_ROUND_EVERY === 0
    const write = (out: ByteWriter): void => writeSetDataRequest(out, { path, data: null, version: ANY_VERSION })
    let written: number | null = null
    this.#openWrites++
    askVersion(this.#writer, OpCode.setData, write, (version) => {
      this.#openWrites--
      if (version === null || version === MISSING || this.#timer === null) return
      written = version
      for (const reader of this.#readers) if (isWhole || reader.check === 'syncOnLeader') reader.expect(version)
    })
    if (!isWhole) return
    const read = (out: ByteWriter): void => writeExistsRequest(out, { path, watch: false })
    askVersion(this.#writer, OpCode.exists, read, (version) => {
      if (written !== null && version !== null) tally.add('ownWrite', version < written)
    })
  }
}

/** It never writes, because a server holds back the reads of a session until its writes are applied. */
class SyncReader {
  readonly session: LoadSession
  readonly check: AnswerCheck
  readonly #world: CheckerWorld
  /** The version at which the last read has set its watch; null: there is no such read. */
  #watched: number | null = null
  #isNotified = false
  #openReads = 0

  constructor({ server, check }: CheckTask['readers'][number], world: CheckerWorld) {
    this.check = check
    this.#world = world
    this.session = world.openChecking(server, (event) => {
      if (event === 'notified') this.#isNotified = true
      else this.#watched = null
    })
  }

  /** @param written the version of an acknowledged write */
  expect(written: number): void {
    const { path, tally } = this.#world
    if (this.#openReads >= OPEN_READS_MAX) return
    this.#openReads++
    let isSynced = false
    this.session.submit({
      type: OpCode.sync,
      writeTo: (out) => writeSyncRequest(out, { path }),
      onReply: (error) => (isSynced = error === WireError.ok),
    })
    const read = (out: ByteWriter): void => writeExistsRequest(out, { path, watch: true })
    askVersion(this.session, OpCode.exists, read, (version) => {
      this.#openReads--
      if (version !== null && isSynced) tally.add(this.check, version < written)
      const hasNewData = version !== null && this.#watched !== null && version > this.#watched
      if (hasNewData) tally.add('watchBeforeData', !this.#isNotified)
      this.#watched = version
      this.#isNotified = false
    })
  }
}

/** A promise would lose the order of replies and notifications. @param onVersion gets null for a failed request */
function askVersion(
  session: LoadSession,
  type: number,
  writeTo: (out: ByteWriter) => void,
  onVersion: (version: number | null) => void,
): void {
  session.submit({
    type,
    writeTo,
    onReply: (error, _zxid, from) => {
      if (error === WireError.ok) onVersion(readStat(from).version)
      else onVersion(error === WireError.noNode ? MISSING : null)
    },
  })
}
