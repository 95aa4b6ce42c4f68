import { timingSafeEqual } from 'node:crypto'
import { ByteWriter } from '../../../base/kernel/bytes.ts'
import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { CommandOwner } from '../../tree/command.ts'
import { CommandHeader, encodeCommand, NO_IDS, patchCommandGrant, patchCommandTime } from '../../tree/command.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { membersIn } from '../../tree/ensemble-config.ts'
import { CONFIG_PATH } from '../../tree/node-store.ts'
import type { Outcome } from '../../tree/outcome.ts'
import type { TreeSettings } from '../../../config/zoocfg/settings/tree-settings.ts'
import { ContainerReaper } from './container-reaper.ts'
import type { ReplicationCounters } from '../admin/replication-counters.ts'
import type { LeasedSession } from './leader-sessions.ts'
import { LeaderSessions } from './leader-sessions.ts'
import type { AttachedSession, AttachRequest, Refusal } from './replicated-service.ts'

const NOTHING = Buffer.alloc(0)
const NO_SESSION = { high: 0, low: 0 }

export interface LeaderDutiesOptions {
  readonly self: number
  readonly ballot: Ballot
  readonly tickTimeMs: number
  readonly treeSettings: TreeSettings
  /** The text for `/zookeeper/config` while this leader leads, without the version. */
  readonly membersText: string
  readonly clock: Clock
  readonly tree: () => DataTree
  /** When a quorum last confirmed this leader; monotonic milliseconds. */
  readonly provenMs: () => number
  readonly counters: ReplicationCounters
  readonly propose: (command: Buffer) => void
  readonly onNote: (note: string) => void
  readonly refuse: (origin: number, requestNumber: number, refusal: Refusal) => void
}

/**
 * A leader's tasks besides consensus, for one ballot:
 *
 * It accepts writes only from the connection that owns the session, and adds the time to them. It updates
 * `/zookeeper/config`, expires sessions, and deletes unused containers and expired TTL znodes.
 *
 * Requests that arrive before the opening command is applied must wait, because the leader does not know all sessions
 * until then.
 */
export class LeaderDuties {
  readonly ballot: Ballot
  /** When this server started to lead; monotonic milliseconds. */
  readonly sinceMs: number
  readonly #options: LeaderDutiesOptions
  readonly #header = new CommandHeader()
  readonly #reaper: ContainerReaper
  #sessions: LeaderSessions | null = null
  #early: (() => void)[] = []
  #timer: Timer | null = null
  #lastTimeMs = 0
  #lastSize = -1
  #minSize = -1
  #maxSize = -1

  constructor(options: LeaderDutiesOptions) {
    this.ballot = options.ballot
    this.sinceMs = options.clock.nowMs()
    this.#options = options
    this.#reaper = new ContainerReaper({
      settings: options.treeSettings,
      clock: options.clock,
      tree: options.tree,
      timeMs: () => this.#timeMs(),
      reap: (path) => this.#proposeOwn(OpCode.deleteContainer, NO_SESSION, new ByteWriter().string(path).take()),
    })
  }

  /** Sizes of the commands proposed in this ballot, in bytes; -1 before the first. */
  get proposalSizes(): { readonly last: number; readonly min: number; readonly max: number } {
    return { last: this.#lastSize, min: this.#minSize, max: this.#maxSize }
  }

  /** Sessions by expiry time; null before the opening command is applied. */
  expiries(): { readonly atMs: number; readonly sessions: readonly LeasedSession[] }[] | null {
    return this.#sessions?.expiries() ?? null
  }

  /** Call it when the opening command is applied. Every session gets its full timeout from now. */
  open(): void {
    const { clock, tickTimeMs, tree } = this.#options
    const nowMs = clock.nowMs()
    this.#sessions = new LeaderSessions({ tickTimeMs, openingZxid: tree().lastZxid, nowMs })
    this.#sessions.restart(tree().sessions, nowMs)
    this.#configure()
    this.#expireLater()
    this.#reaper.start()
    const early = this.#early
    this.#early = []
    for (const run of early) run()
  }

  stop(): void {
    this.#timer?.cancel()
    this.#reaper.stop()
    this.#early = []
  }

  /** @param command this object takes ownership of the buffer */
  write(command: Buffer): void {
    if (this.#sessions === null) {
      this.#early.push(() => this.write(command))
      return
    }
    const owner = this.#header.reset(command)
    const refusal = this.#refusalOf(owner, this.#sessions)
    if (refusal !== null) return this.#options.refuse(owner.origin, owner.requestNumber, refusal)
    if (owner.type !== OpCode.createSession) {
      patchCommandGrant(command, this.#sessions.grantOf(owner.sessionHigh, owner.sessionLow))
    }
    if (owner.type === OpCode.closeSession) this.#sessions.markClosing(owner.sessionHigh, owner.sessionLow)
    this.#propose(command)
  }

  /** @param onAnswer called before this method returns, or later if the opening command is not applied yet */
  attach(replica: number, request: AttachRequest, onAnswer: (grant: number | null) => void): void {
    if (this.#sessions === null) {
      this.#early.push(() => this.attach(replica, request, onAnswer))
      return
    }
    const { sessionHigh: high, sessionLow: low, password, timeoutMs, connection } = request
    const session = this.#options.tree().sessions.get(high, low)
    const isKnown = session !== null && isSamePassword(session.password, password)
    const owner = { replica, connection }
    onAnswer(isKnown ? this.#sessions.attach({ high, low, timeoutMs }, owner, this.#options.clock.nowMs()) : null)
  }

  report(replica: number, sessions: readonly AttachedSession[]): void {
    if (this.#sessions === null) this.#early.push(() => this.report(replica, sessions))
    else this.#sessions.report(replica, sessions, this.#options.clock.nowMs())
  }

  /** @param halves high and low halves of session ids, alternating */
  touch(halves: readonly number[]): void {
    const nowMs = this.#options.clock.nowMs()
    for (let index = 0; index + 1 < halves.length; index += 2) {
      this.#sessions?.touch(halves[index] as number, halves[index + 1] as number, nowMs)
    }
  }

  onApplied(outcome: Outcome): void {
    if (this.#sessions === null) return
    const { sessionHigh: high, sessionLow: low, origin, connection, zxid } = outcome
    if (outcome.type === OpCode.createSession && outcome.error === 0) {
      const timeoutMs = this.#options.tree().sessions.get(high, low)?.timeoutMs ?? 0
      this.#sessions.onCreated(
        { high, low, timeoutMs },
        { replica: origin, connection, zxid },
        this.#options.clock.nowMs(),
      )
    } else if (outcome.type === OpCode.closeSession) {
      this.#sessions.onClosed(high, low)
    } else if (outcome.type === OpCode.reconfig && outcome.error === WireError.unimplemented) {
      this.#options.onNote(
        'rejected a reconfig request: the built-in engine cannot change the members of a running ensemble',
      )
    }
  }

  #refusalOf(owner: CommandOwner, sessions: LeaderSessions): Refusal | null {
    // Only its own server knows a local session, and that server has checked it.
    if (owner.type === OpCode.createSession || owner.isLocalSession) return null
    switch (sessions.checkOwner(owner.sessionHigh, owner.sessionLow, owner.origin, owner.connection)) {
      case 'ok':
        return null
      case 'moved':
        return 'moved'
      case 'closing':
      case 'unknown':
        return 'closing'
    }
  }

  #propose(command: Buffer): void {
    patchCommandTime(command, this.#timeMs())
    this.#lastSize = command.length
    if (this.#minSize < 0 || command.length < this.#minSize) this.#minSize = command.length
    if (command.length > this.#maxSize) this.#maxSize = command.length
    this.#options.counters.proposals++
    this.#options.propose(command)
  }

  /** Proposed before any other command of this ballot, so the znode gets the first zxid of the epoch. */
  #configure(): void {
    const { tree, membersText } = this.#options
    if (membersIn(tree().getNode(CONFIG_PATH)) === membersText) return
    this.#proposeOwn(OpCode.configure, NO_SESSION, new ByteWriter().string(membersText).take())
  }

  #expireLater(): void {
    const { clock, tickTimeMs } = this.#options
    this.#timer = clock.setTimer(tickTimeMs, () => {
      this.#expireLater()
      this.#expire()
    })
  }

  #expire(): void {
    const { clock, provenMs } = this.#options
    for (const expired of this.#sessions?.tick(clock.nowMs(), provenMs()) ?? []) {
      this.#options.counters.expiredSessions++
      this.#proposeOwn(OpCode.closeSession, expired, NOTHING)
    }
  }

  /** Proposes a command of the leader itself. */
  #proposeOwn(type: number, session: { readonly high: number; readonly low: number }, record: Uint8Array): void {
    const fields = {
      flags: 0,
      origin: this.#options.self,
      type,
      requestNumber: 0,
      connection: 0,
      sessionHigh: session.high,
      sessionLow: session.low,
      cxid: 0,
      ids: NO_IDS,
    }
    this.#propose(encodeCommand(fields, record))
  }

  /** Timestamps in the tree never decrease under one leader, even if its wall clock does. */
  #timeMs(): number {
    this.#lastTimeMs = Math.max(this.#lastTimeMs, this.#options.clock.wallMs())
    return this.#lastTimeMs
  }
}

function isSamePassword(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && timingSafeEqual(a, b)
}
