import type { Disk, OpenFile } from '../../../src/base/kernel/ports.ts'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'

/** Thrown by every call while the power is off. */
export class PowerLoss extends Error {
  override readonly name = 'PowerLoss'
}

type Edit = { readonly bytes: Buffer; readonly position: number } | { readonly sizeBytes: number }

/** A change that is not synced yet. */
interface Change {
  readonly edit: Edit
  /** The call that made the change has finished, so later syncs cover it. */
  isFinished: boolean
}

/**
 * One file: `seen` is the content for the running system, `durable` survives a power loss, `unsynced` holds the changes
 * in between.
 */
class Contents {
  seen: Buffer = Buffer.alloc(0)
  durable: Buffer = Buffer.alloc(0)
  unsynced: Change[] = []
  openCount = 0

  change(edit: Edit, isFinished: boolean): Change {
    const change = { edit, isFinished }
    this.seen = changed(this.seen, edit)
    this.unsynced.push(change)
    return change
  }

  get finished(): readonly Change[] {
    return this.unsynced.filter(({ isFinished }) => isFinished)
  }

  sync(covered: readonly Change[]): void {
    for (const change of this.unsynced) {
      if (covered.includes(change)) this.durable = changed(this.durable, change.edit)
    }
    this.unsynced = this.unsynced.filter((change) => !covered.includes(change))
  }

  /** As on Linux: the changes are lost, and later syncs do not retry them. */
  failSync(): void {
    this.unsynced = []
  }
}

interface Work {
  readonly run: () => void
  readonly fail: () => void
  readonly done: (error: Error | null) => void
}

/**
 * An in-memory disk for tests of single steps. Calls stay pending until `step` finishes them. A sync covers its own
 * write and the changes that had finished when it was requested. A power loss keeps everything that was synced. Of the
 * rest it keeps a random selection: whole changes, prefixes or pieces, in any combination. New, renamed and removed
 * names survive when their folder was synced, otherwise at random.
 */
export class FaultDisk implements Disk {
  readonly #names = new Map<string, Contents>()
  #durableNames = new Map<string, Contents>()
  #unsyncedNames: { readonly path: string; readonly apply: (names: Map<string, Contents>) => void }[] = []
  #queue: Work[] = []
  #callsLeft = Number.POSITIVE_INFINITY
  /** Number of calls to the disk so far. */
  calls = 0
  folderSyncs = 0
  /** Makes the next write or sync fail when it finishes. */
  failNext = false
  isOff = false

  /** Turns the power off during the `count`th call from now. That call and all later ones have no effect. */
  failPowerAfter(count: number): void {
    this.#callsLeft = count
  }

  get underWay(): number {
    return this.#queue.length
  }

  /** Finishes a pending call, by default the oldest. @returns false when there is none */
  step(index = 0): boolean {
    const [work] = this.#queue.splice(index, 1)
    if (work === undefined) return false
    if (this.failNext) {
      this.failNext = false
      work.fail()
      work.done(diskFailed('/simulated'))
      return true
    }
    work.run()
    work.done(null)
    return true
  }

  settle(): void {
    while (this.step());
  }

  /**
   * The process ends but the machine keeps running. Written data is kept; pending calls may have taken effect in part.
   */
  kill(): void {
    this.#queue = []
    this.#restart()
  }

  losePower(prng: Prng): void {
    this.#queue = []
    for (const contents of this.#names.values()) tear(contents, prng)
    for (const contents of this.#durableNames.values()) tear(contents, prng)
    for (const { apply } of this.#unsyncedNames) if (prng.chance(0.5)) apply(this.#durableNames)
    this.#unsyncedNames = []
    this.#names.clear()
    for (const [path, contents] of this.#durableNames) this.#names.set(path, contents)
    this.#restart()
  }

  /** Changes stored bytes, both the visible and the durable content. */
  damage(path: string, change: (bytes: Buffer) => Buffer): void {
    const contents = this.#file(path)
    contents.seen = change(Buffer.from(contents.seen))
    contents.durable = Buffer.from(contents.seen)
    contents.unsynced = []
  }

  list(folder: string): string[] {
    this.#call()
    const names = [...this.#names.keys()].filter((path) => path.startsWith(`${folder}/`))
    return names.map((path) => path.slice(folder.length + 1)).sort()
  }

  exists(path: string): boolean {
    this.#call()
    return this.#names.has(path)
  }

  makeFolder(): void {
    this.#call()
  }

  sizeBytes(path: string): number {
    this.#call()
    return this.#file(path).seen.length
  }

  read(path: string, position = 0, length = Number.POSITIVE_INFINITY): Buffer {
    this.#call()
    return Buffer.from(this.#file(path).seen.subarray(position, position + length))
  }

  rename(from: string, to: string): void {
    this.#call()
    const contents = this.#file(from)
    this.#entry(from, (names) => {
      if (names.get(from) === contents) names.delete(from)
      names.set(to, contents)
    })
  }

  remove(path: string): void {
    this.#call()
    this.#file(path)
    this.#entry(path, (names) => names.delete(path))
  }

  syncFolder(folder: string): void {
    this.#call()
    this.folderSyncs++
    for (const change of this.#unsyncedNames) if (change.path.startsWith(`${folder}/`)) change.apply(this.#durableNames)
    this.#unsyncedNames = this.#unsyncedNames.filter((change) => !change.path.startsWith(`${folder}/`))
  }

  open(path: string): OpenFile {
    this.#call()
    let contents = this.#names.get(path)
    if (contents === undefined) {
      const made = new Contents()
      contents = made
      this.#entry(path, (names) => names.set(path, made))
    }
    return this.#openFile(contents)
  }

  /** Whether any handle to the file is open. */
  isOpen(path: string): boolean {
    return this.#file(path).openCount > 0
  }

  #openFile(contents: Contents): OpenFile {
    let isClosed = false
    contents.openCount++
    const call = (): void => {
      this.#call()
      if (isClosed) throw new Error('the file is closed')
    }
    const put = (bytes: Uint8Array, position: number, isFinished: boolean): readonly Change[] => {
      return bytes.length > 0 ? [contents.change({ bytes: Buffer.from(bytes), position }, isFinished)] : []
    }
    return {
      // Bytes count as changed from the start, because a power loss before the end of the call may keep any part of
      // them.
      write: (bytes, position, onDone) => {
        call()
        const made = put(bytes, position, false)
        const run = (): void => made.forEach((change) => (change.isFinished = true))
        this.#queue.push({ run, fail: nothing, done: onDone })
      },
      sync: (onDone) => {
        call()
        const covered = contents.finished
        this.#queue.push({ run: () => contents.sync(covered), fail: () => contents.failSync(), done: onDone })
      },
      writeAndSync: (bytes, position, onDone) => {
        call()
        const covered = [...contents.finished, ...put(bytes, position, false)]
        this.#queue.push({ run: () => contents.sync(covered), fail: () => contents.failSync(), done: onDone })
      },
      writeAndSyncNow: (bytes, position) => {
        call()
        put(bytes, position, true)
        call()
        contents.sync(contents.finished)
      },
      resizeNow: (sizeBytes) => {
        call()
        contents.change({ sizeBytes }, true)
      },
      closeNow: () => {
        call()
        isClosed = true
        contents.openCount--
      },
    }
  }

  #entry(path: string, apply: (names: Map<string, Contents>) => void): void {
    apply(this.#names)
    this.#unsyncedNames.push({ path, apply })
  }

  #file(path: string): Contents {
    const contents = this.#names.get(path)
    if (contents === undefined) throw diskFailed(path)
    return contents
  }

  #call(): void {
    if (--this.#callsLeft <= 0) this.isOff = true
    if (this.isOff) throw new PowerLoss('the power is off')
    this.calls++
  }

  #restart(): void {
    this.isOff = false
    this.#callsLeft = Number.POSITIVE_INFINITY
  }
}

const nothing = (): void => undefined

function diskFailed(path: string): ZktuneError {
  return new ZktuneError('DiskFailed', { where: path, what: 'simulated disk error', mend: 'None is needed.' })
}

function changed(bytes: Buffer, change: Edit): Buffer {
  const end = 'sizeBytes' in change ? change.sizeBytes : change.position + change.bytes.length
  const length = 'sizeBytes' in change ? end : Math.max(end, bytes.length)
  const copy = Buffer.alloc(length)
  bytes.copy(copy)
  if ('bytes' in change) change.bytes.copy(copy, change.position)
  return copy
}

function tear(contents: Contents, prng: Prng): void {
  const style = prng.below(4)
  const wholeCount = prng.below(contents.unsynced.length + 1)
  for (const [index, { edit: change }] of contents.unsynced.entries()) {
    const isWhole = style === 0 || (style === 1 ? index < wholeCount : prng.chance(0.5))
    if (style === 2) continue
    if (isWhole) contents.durable = changed(contents.durable, change)
    else if ('bytes' in change && style === 3) {
      for (let from = 0; from < change.bytes.length;) {
        const to = Math.min(change.bytes.length, from + 1 + prng.below(200))
        const piece = { bytes: change.bytes.subarray(from, to), position: change.position + from }
        if (prng.chance(0.5)) contents.durable = changed(contents.durable, piece)
        from = to
      }
    } else if ('bytes' in change && index === wholeCount) {
      const bytes = change.bytes.subarray(0, prng.below(change.bytes.length + 1))
      contents.durable = changed(contents.durable, { bytes, position: change.position })
    }
  }
  contents.unsynced = []
  contents.seen = Buffer.from(contents.durable)
}
