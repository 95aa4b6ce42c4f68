import type { ClientRequest } from '../../../protocol/client/client-request.ts'
import type { ByteReader, ByteWriter } from '../../../base/kernel/bytes.ts'
import type { OperationKind } from '../../../plan/model/plan.ts'
import type { Acl } from '../../../protocol/wire/acl.ts'
import { CreateMode } from '../../../protocol/wire/create-mode.ts'
import { writeCreateRequest } from '../../../protocol/wire/create.ts'
import { writeDeleteRequest } from '../../../protocol/wire/delete.ts'
import { writeExistsRequest } from '../../../protocol/wire/exists.ts'
import { writeGetChildrenRequest } from '../../../protocol/wire/get-children.ts'
import { writeGetDataRequest } from '../../../protocol/wire/get-data.ts'
import { writeMultiRequest, type MultiOperation } from '../../../protocol/wire/multi.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { writeSetDataRequest } from '../../../protocol/wire/set-data.ts'
import { writeSyncRequest } from '../../../protocol/wire/sync.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { TracedKind, TracedPart } from '../trace/trace-format.ts'
import { multiError, type RequestOwner, type SentRequest } from '../load-request.ts'
import type { SendingPool } from '../open-loop.ts'
import type { LoadedTrace, ReplayedRequest } from './loaded-trace.ts'
import type { ReplaySession } from './replay-session.ts'
import { ReplayTally, type RecordedReplay } from './replay-tally.ts'

const ANY_VERSION = -1
/** No znode has it, so the server answers BADVERSION. */
const WRONG_VERSION = 2 ** 31 - 1

const OP_CODES: Readonly<Record<TracedKind, number>> = {
  get: OpCode.getData,
  exists: OpCode.exists,
  children: OpCode.getChildren,
  sync: OpCode.sync,
  set: OpCode.setData,
  create: OpCode.create,
  ephemeral: OpCode.create,
  sequential: OpCode.create,
  delete: OpCode.delete,
  multi: OpCode.multi,
  connect: 0,
  close: 0,
}

/** Answers that depend on the state of the tree. The server has done its work. */
const ABOUT_THE_TREE: readonly number[] = [
  WireError.noNode,
  WireError.nodeExists,
  WireError.notEmpty,
  WireError.badVersion,
  WireError.noChildrenForEphemerals,
  WireError.runtimeInconsistency,
]

interface ReplaySource {
  readonly trace: LoadedTrace
  readonly root: string
  readonly acl: readonly Acl[]
  readonly nowMs: () => number
  readonly sessionOf: (session: number) => ReplaySession
  /** @returns random bytes */
  readonly valueOf: (sizeBytes: number) => Buffer
}

/** The requests of a trace in their order. */
export class ReplayPool implements SendingPool {
  readonly source: ReplaySource
  readonly #startMs: number
  readonly #speed: number
  readonly #free: ReplayRequest[] = []
  readonly #recorded = new ReplayTally()
  readonly #sent = new ReplayTally()
  readonly #next: ReplayedRequest = emptyRequest()
  #index = 0
  otherAnswerCount = 0

  constructor(source: ReplaySource, startMs: number, speed: number) {
    this.source = source
    this.#startMs = startMs
    this.#speed = speed
  }

  take(): SentRequest {
    return this.#free.pop() ?? new ReplayRequest(this)
  }

  release(request: SentRequest): void {
    if (request instanceof ReplayRequest) this.#free.push(request)
  }

  /** Reads the next request of the trace. */
  next(into: ReplayedRequest, nowMs: number): void {
    this.#count(into)
    this.#sent.add(into.op, writtenBytes(into), nowMs - this.#startMs)
  }

  /** Also counts the requests that were due until then, but never sent. */
  result(endMs: number): RecordedReplay {
    const { trace } = this.source
    while (this.#startMs + trace.atMs(this.#index) / this.#speed < endMs) this.#count(this.#next)
    return {
      recorded: this.#recorded.counts(),
      sent: this.#sent.counts(),
      otherAnswerCount: this.otherAnswerCount,
    }
  }

  #count(into: ReplayedRequest): void {
    const { trace } = this.source
    const atMs = trace.atMs(this.#index) / this.#speed
    trace.read(this.#index++, into)
    this.#recorded.add(into.op, writtenBytes(into), atMs)
  }
}

/** Sends one request of the trace after the other, with random values. */
class ReplayRequest implements ClientRequest, SentRequest {
  type = 0
  kind: OperationKind = 'get'
  dueMs = 0
  sentMs = 0
  readonly pool: ReplayPool
  readonly #traced: ReplayedRequest = emptyRequest()
  #owner: RequestOwner | null = null

  constructor(pool: ReplayPool) {
    this.pool = pool
  }

  send(owner: RequestOwner, dueMs: number, nowMs: number): void {
    const traced = this.#traced
    this.pool.next(traced, nowMs)
    this.#owner = owner
    this.dueMs = dueMs
    this.sentMs = nowMs
    this.kind = traced.op
    this.type = OP_CODES[traced.op]
    const session = this.pool.source.sessionOf(traced.session)
    const onDone = (error: number): void => owner.onAnswered(this, error, this.pool.source.nowMs())
    if (traced.op === 'connect') session.open(onDone)
    else if (traced.op === 'close') session.close(onDone)
    else session.client.submit(this)
  }

  writeTo(out: ByteWriter): void {
    const { root, acl, valueOf } = this.pool.source
    const { op, setsWatch: watch, isEphemeral, valueBytes, error, parts } = this.#traced
    const path = pathBelow(root, this.#traced.path)
    const version = error === WireError.badVersion ? WRONG_VERSION : ANY_VERSION
    switch (op) {
      case 'get':
        return writeGetDataRequest(out, { path, watch })
      case 'exists':
        return writeExistsRequest(out, { path, watch })
      case 'children':
        return writeGetChildrenRequest(out, { path, watch })
      case 'sync':
        return writeSyncRequest(out, { path })
      case 'set':
        return writeSetDataRequest(out, { path, data: valueOf(valueBytes), version })
      case 'create':
      case 'ephemeral':
      case 'sequential':
        return writeCreateRequest(out, { path, data: valueOf(valueBytes), acl, flags: flagsOf(op, isEphemeral) })
      case 'delete':
        return writeDeleteRequest(out, { path, version })
      case 'multi':
        return writeMultiRequest(
          out,
          parts.map((part) => operationOf(part, this.pool.source, version)),
        )
      case 'connect':
      case 'close':
      // Never sent as a single request.
    }
  }

  onReply(error: number, _zxid: number, from: ByteReader): void {
    const nowMs = this.pool.source.nowMs()
    const answer = this.#traced.op === 'multi' && error === WireError.ok ? multiError(from) : error
    const isAsRecorded = answer === this.#traced.error
    const isAboutTree = ABOUT_THE_TREE.includes(answer)
    if (!isAsRecorded && (isAboutTree || answer === WireError.ok)) this.pool.otherAnswerCount++
    this.#owner?.onAnswered(this, isAsRecorded || isAboutTree ? WireError.ok : answer, nowMs)
  }
}

function emptyRequest(): ReplayedRequest {
  return {
    session: 0,
    op: 'get',
    path: '',
    valueBytes: 0,
    setsWatch: false,
    isEphemeral: false,
    error: 0,
    parts: [],
  }
}

function writtenBytes({ op, valueBytes, parts }: ReplayedRequest): number {
  if (op === 'multi') return parts.reduce((sum, { bytes = 0 }) => sum + bytes, 0)
  return op === 'get' ? 0 : valueBytes
}

/** The root of the recording is the root znode of the run. */
export function pathBelow(root: string, path: string): string {
  return path === '/' || path === '' ? root : root + path
}

/** A sequential znode gets the name of the recording, because later requests refer to it. */
function flagsOf(op: TracedPart['op'], isEphemeral: boolean): number {
  return op === 'ephemeral' || isEphemeral ? CreateMode.ephemeral : CreateMode.persistent
}

function operationOf(
  { op, path: traced, bytes = 0, ephemeral }: TracedPart,
  { root, acl, valueOf }: ReplaySource,
  version: number,
): MultiOperation {
  const path = pathBelow(root, traced)
  switch (op) {
    case 'set':
      return { kind: 'setData', request: { path, data: valueOf(bytes), version } }
    case 'delete':
      return { kind: 'delete', request: { path, version } }
    case 'check':
      return { kind: 'check', request: { path, version } }
    default:
      return { kind: 'create', request: { path, data: valueOf(bytes), acl, flags: flagsOf(op, ephemeral === true) } }
  }
}
