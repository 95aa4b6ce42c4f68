import { assert } from '../../../base/kernel/assert.ts'
import { Ring } from '../../../base/kernel/ring.ts'
import type { Session } from '../session.ts'
import { nameOf, type Znode } from '../znode.ts'

/** An earlier state of a path. */
interface Past {
  /** A copy. The state was valid from its `changedZxid` … */
  readonly node: Znode
  /** … until this change. */
  readonly untilZxid: number
  older: Past | null
  newer: Past | null
}

/** Limits on the states that a window holds, independent of time. */
export interface WindowLimits {
  readonly versionsMax: number
  readonly bytesMax: number
}

/** Approximate memory per earlier state in bytes, without path and data. */
const PAST_SIZE_BYTES = 300

/**
 * Earlier states of the tree for pins and a window. A pin needs the state at one zxid, a window needs all states from
 * its floor on. Without either, nothing is kept and a change costs one comparison (`newestPin`).
 *
 *   now      /a changed at 9     the znode itself
 *   pasts    /a  [7, 9) → [3, 7)
 *   pins     5, 8                5 reads [3, 7), 8 reads [7, 9)
 *   window   from 4              reads both
 *
 * States are dropped in the order in which they ended: a pin or window that needs a state also needs all states that
 * ended later.
 */
export class History {
  /** The highest pinned zxid; -1 without pins, infinite with a window. No pin needs a state that began later. */
  newestPin = -1
  /** One entry per pin. */
  readonly #pins: number[] = []
  #window: WindowLimits | null = null
  /** The lowest zxid that the window can read. */
  #floor = 0
  readonly #pasts = new Map<string, Past>()
  /** The same states, ordered by their end. */
  readonly #byEnd = new Ring<Past>()
  #sizeBytes = 0
  /** By parent path: names that were removed but that a pin or window may still need. */
  readonly #removedNames = new Map<string, Set<string>>()
  #closedSessions: Session[] = []

  /** Number of earlier znode states held. */
  get size(): number {
    return this.#byEnd.length
  }

  /** The lowest zxid that the window can read; null without a window. */
  get windowFloor(): number | null {
    return this.#window === null ? null : this.#floor
  }

  addPin(zxid: number): void {
    this.#pins.push(zxid)
    this.newestPin = Math.max(this.newestPin, zxid)
  }

  releasePin(zxid: number): void {
    this.#pins.splice(this.#pins.indexOf(zxid), 1)
    this.#onFewerNeeds()
  }

  /** @param zxid the current one; earlier states are unknown */
  openWindow(zxid: number, limits: WindowLimits): void {
    assert(this.#window === null, 'only one window is open')
    this.#window = limits
    this.#floor = zxid
    this.newestPin = Infinity
  }

  /** Ends the window's access to states before `zxid`. */
  raiseFloor(zxid: number): void {
    if (this.#window === null || zxid <= this.#floor) return
    this.#floor = zxid
    this.#drop()
  }

  closeWindow(): void {
    this.#window = null
    this.#onFewerNeeds()
  }

  /** Call it before the change `zxid` modifies or removes `node`, if a pin or window needs the current state. */
  keep(node: Znode, zxid: number): void {
    if (node.changedZxid === zxid) return // the state began with this same change
    const older = this.#pasts.get(node.path) ?? null
    const past: Past = { node: node.copy(), untilZxid: zxid, older, newer: null }
    if (older !== null) older.newer = past
    this.#pasts.set(node.path, past)
    this.#byEnd.push(past)
    this.#sizeBytes += sizeOf(node)
    this.#enforceLimits()
  }

  /** Records that a child needed by a pin or window was removed from its parent. */
  keepRemovedName(parentPath: string, name: string): void {
    const names = this.#removedNames.get(parentPath)
    if (names === undefined) this.#removedNames.set(parentPath, new Set([name]))
    else names.add(name)
  }

  keepSession(session: Session): void {
    if (session.createdZxid <= this.newestPin) this.#closedSessions.push(session)
  }

  /** The earlier state of `path` at `zxid`; null when none is stored. */
  nodeAt(path: string, zxid: number): Znode | null {
    let past = this.#pasts.get(path) ?? null
    while (past !== null && past.node.changedZxid > zxid) past = past.older
    return past !== null && zxid < past.untilZxid ? past.node : null
  }

  /** Names that were removed from `parentPath` at some time. `nodeAt` tells whether a name existed at a zxid. */
  removedNames(parentPath: string): ReadonlySet<string> {
    return this.#removedNames.get(parentPath) ?? NO_NAMES
  }

  /** Sessions that were open at `zxid` and are closed now. */
  closedSessionsAt(zxid: number): Session[] {
    return this.#closedSessions.filter((session) => session.createdZxid <= zxid && zxid < session.closedZxid)
  }

  #onFewerNeeds(): void {
    this.newestPin = this.#window === null ? Math.max(-1, ...this.#pins) : Infinity
    this.#drop()
  }

  /** Raises the window's floor until its limits are met. States needed by pins stay. */
  #enforceLimits(): void {
    if (this.#window === null) return
    const { versionsMax, bytesMax } = this.#window
    while (this.#byEnd.length > versionsMax || this.#sizeBytes > bytesMax) {
      const oldest = this.#byEnd.at(0)
      if (oldest === undefined || oldest.untilZxid <= this.#floor) return
      this.#floor = oldest.untilZxid
      this.#drop()
    }
  }

  /** Drops every state that ended before the earliest remaining pin or window floor. */
  #drop(): void {
    const needed = Math.min(this.#window === null ? Infinity : this.#floor, ...this.#pins)
    for (let past = this.#byEnd.at(0); past !== undefined && past.untilZxid <= needed; past = this.#byEnd.at(0)) {
      this.#byEnd.shift()
      this.#sizeBytes -= sizeOf(past.node)
      this.#unlink(past)
    }
    const first = this.#closedSessions.findIndex((session) => session.closedZxid > needed)
    if (first !== 0) this.#closedSessions = first === -1 ? [] : this.#closedSessions.slice(first)
  }

  /** The state is the last of its path's chain, because it ended first. */
  #unlink(past: Past): void {
    const { path } = past.node
    if (past.newer !== null) {
      past.newer.older = null
      return
    }
    this.#pasts.delete(path)
    const parentPath = path.slice(0, path.lastIndexOf('/')) || '/'
    const names = this.#removedNames.get(parentPath)
    if (names === undefined) return
    names.delete(nameOf(path))
    if (names.size === 0) this.#removedNames.delete(parentPath)
  }
}

function sizeOf(node: Znode): number {
  return PAST_SIZE_BYTES + node.path.length + node.dataLength
}

const NO_NAMES: ReadonlySet<string> = new Set()
