import { FIX_LABEL, ZktuneError } from '../../../base/kernel/errors.ts'
import type { Clock, Entropy } from '../../../base/kernel/ports.ts'
import type { Slot } from '../../paxos/entry.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { encodeOpening, ensembleIdText, OPENING_NUMBER_BYTES } from '../../tree/lineage.ts'
import { CONFIG_PATH } from '../../tree/node-store.ts'
import type { HistorySummary } from '../peers/peer-message.ts'
import { conflictFacts, conflictOf, forkAtEnd, type HistoryConflict, type ServerHistory } from './history-conflict.ts'

/** A refused server connects again every second. */
const REPORT_EVERY_MS = 60_000

export const LOST_WRITES = 'the other servers lost committed writes that this server has'

interface EnsembleIdentityOptions {
  readonly self: number
  readonly voters: readonly number[]
  /** The folder of this server's data, for errors. */
  readonly folder: string
  readonly clock: Clock
  readonly entropy: Entropy
  readonly tree: () => DataTree
  readonly isLeading: () => boolean
  readonly cut: (peer: number, reason: string) => void
  readonly onNote: (note: string) => void
  readonly onFatal: (error: Error) => void
}

/**
 * Gives an ensemble its id, and keeps servers with another id or another history out of its elections. Such servers get
 * no link to each other, and both report it. A server stops when it meets the leader of the other side, because that
 * side has a quorum.
 */
export class EnsembleIdentity {
  readonly #options: EnsembleIdentityOptions
  /** The id in the hello of each connected peer; null for an earlier release. */
  readonly #peerIds = new Map<number, number | null>()
  /** The last report about each refused peer. */
  readonly #reported = new Map<number, { readonly atMs: number; readonly hadLeader: boolean }>()
  #notedId = 0

  constructor(options: EnsembleIdentityOptions) {
    this.#options = options
  }

  get summary(): HistorySummary {
    const tree = this.#options.tree()
    const { mzxid: configZxid = 0, mtime: configMs = 0 } = tree.getNode(CONFIG_PATH) ?? {}
    return { ...tree.lineage.summary, configZxid, configMs, isLeading: this.#options.isLeading() }
  }

  /** Whether the last hello of this peer was refused. */
  isRefused(peer: number): boolean {
    return this.#reported.has(peer)
  }

  /** @param history from the peer's hello; null for an earlier release, which is trusted */
  admits(peer: number, history: HistorySummary | null): boolean {
    if (history === null) return true
    const [own, other] = this.#both(peer, history)
    const conflict = conflictOf(own, other)
    if (conflict === null) return true
    if (other.isLeading && !own.isLeading) this.#options.onFatal(this.#error(conflict, own, other))
    else this.#report(conflict, own, other)
    return false
  }

  conflictsWith(peer: number, history: HistorySummary): boolean {
    return conflictOf(...this.#both(peer, history)) !== null
  }

  /** For a server that must stop because it has committed entries that the peer lacks. */
  errorAbout(peer: number, history: HistorySummary): Error {
    const [own, other] = this.#both(peer, history)
    return this.#error(forkAtEnd(own, other), own, other)
  }

  /** The same, seen from the peer. */
  reportAbout(peer: number, history: HistorySummary): void {
    const [own, other] = this.#both(peer, history)
    this.#report(forkAtEnd(own, other), own, other)
  }

  onPeerUp(peer: number, history: HistorySummary | null): void {
    this.#peerIds.set(peer, history?.ensembleId ?? null)
    this.#reported.delete(peer)
  }

  onPeerDown(peer: number): void {
    this.#peerIds.delete(peer)
  }

  /** Call it after an opening entry or a snapshot, which may have brought the id. */
  onLineageChanged(): void {
    const { tree, cut, onNote } = this.#options
    const { ensembleId } = tree().lineage
    if (ensembleId === this.#notedId || ensembleId === 0) return
    this.#notedId = ensembleId
    onNote(`the data belongs to ensemble ${ensembleIdText(ensembleId)}`)
    for (const [peer, id] of this.#peerIds) {
      if (id !== null && id !== 0 && id !== ensembleId) cut(peer, 'it belongs to another ensemble')
    }
  }

  /** The content of this server's opening entry as a new leader. The first entry of a log names the ensemble. */
  opening(slot: Slot): Buffer {
    const isNew = slot === 1 && ![...this.#peerIds.values()].includes(null)
    return encodeOpening(this.#draw(), isNew ? this.#draw() : this.#options.tree().lineage.ensembleId)
  }

  /**
   * An ensemble of an earlier release gets its id when all voters run this release. An earlier one would forget the id
   * with its next snapshot, and could later help to choose another.
   *
   * @returns the content of an additional opening entry for the leader to propose; null if none is due
   */
  naming(): Buffer | null {
    const { self, voters, tree } = this.#options
    if (tree().lineage.ensembleId !== 0) return null
    const ids = voters.map((voter) => (voter === self ? 0 : (this.#peerIds.get(voter) ?? null)))
    if (ids.includes(null)) return null
    return encodeOpening(this.#draw(), ids.find((id) => id !== 0) ?? this.#draw())
  }

  /** @returns a random number other than 0 */
  #draw(): number {
    const bytes = Buffer.alloc(OPENING_NUMBER_BYTES)
    this.#options.entropy.fill(bytes)
    return Math.max(1, bytes.readUIntBE(0, OPENING_NUMBER_BYTES))
  }

  #both(peer: number, history: HistorySummary): [own: ServerHistory, other: ServerHistory] {
    const { self, voters } = this.#options
    return [
      { ...this.summary, id: self, isVoter: voters.includes(self) },
      { ...history, id: peer, isVoter: voters.includes(peer) },
    ]
  }

  #report(conflict: HistoryConflict, own: ServerHistory, other: ServerHistory): void {
    const { clock, onNote } = this.#options
    const last = this.#reported.get(other.id)
    // The peer of a leader stops, so this may be the last chance.
    if (last?.hadLeader === own.isLeading && clock.nowMs() - last.atMs < REPORT_EVERY_MS) return
    this.#reported.set(other.id, { atMs: clock.nowMs(), hadLeader: own.isLeading })
    const { what, mend } = conflictFacts(conflict, own, other)
    const problem = conflict.kind === 'foreign' ? 'the data of another ensemble' : 'another history of committed writes'
    onNote(`refused server ${other.id}, which has ${problem}: ${what}. ${FIX_LABEL} ${mend}`)
  }

  #error(conflict: HistoryConflict, own: ServerHistory, other: ServerHistory): Error {
    const { what, mend } = conflictFacts(conflict, own, other)
    const where = this.#options.folder
    return conflict.kind === 'foreign'
      ? new ZktuneError('ForeignData', { where, what: `the folder has the data of another ensemble: ${what}`, mend })
      : new ZktuneError('DamagedFile', { where, what: `${LOST_WRITES}: ${what}`, mend })
  }
}
