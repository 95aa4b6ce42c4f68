import { median } from 'simple-statistics'
import { lastSlash, SLASH } from '../fsck/sizes/znode-table.ts'
import { SizeCounts } from './size-counts.ts'
import { hashOf } from './transaction.ts'
import { sumOf } from '../../base/kernel/amounts.ts'

const OWN_FOLDER = Buffer.from('/zookeeper')
const FOLDERS_MAX = 65_536
const HASHES = 2 ** 32
/** Spreads hashes evenly: 2^32 divided by the golden ratio. */
const SPREAD = 0x9e3779b1
/** Folders that together have fewer of the leaves are not typical. */
const SHARE_MIN = 0.05

interface Folder {
  children: number
  /** The key of the parent folder, derived from its path like the key of this folder; -1 for the root. */
  readonly parent: number
  /** Number of folders above its children, itself included. */
  readonly depth: number
}

/**
 * The shape of a tree: how many znodes have no children (leaves), and in which folders they are. Znodes that ZooKeeper
 * creates for itself do not count. With many folders it keeps a random part of them, so its memory is limited.
 */
export class TreeShape {
  readonly sizes = new SizeCounts()
  readonly #folders = new Map<number, Folder>()
  #limit = HASHES
  #count = 0

  /** @param start where the path begins in `bytes` */
  add(bytes: Uint8Array, start: number, end: number, valueBytes: number): void {
    if (isOwn(bytes, start, end)) return
    this.#count++
    this.sizes.add(valueBytes)
    const nameAt = lastSlash(bytes, start, end)
    const place = placeOf(bytes, start, nameAt)
    if (place >= this.#limit) return
    const folder = this.#folders.get(place)
    if (folder !== undefined) {
      folder.children++
      return
    }
    const parent = nameAt === start ? -1 : placeOf(bytes, start, lastSlash(bytes, start, nameAt))
    this.#folders.set(place, { children: 1, parent, depth: slashesIn(bytes, start, nameAt) })
    while (this.#folders.size > FOLDERS_MAX) this.#halve()
  }

  /** A znode that was added does not exist any more. */
  remove(bytes: Uint8Array, start: number, end: number): void {
    if (isOwn(bytes, start, end)) return
    this.#count--
    const place = placeOf(bytes, start, lastSlash(bytes, start, end))
    const folder = this.#folders.get(place)
    if (folder !== undefined && --folder.children <= 0) this.#folders.delete(place)
  }

  get znodeCount(): number {
    return this.#count
  }

  /** Znodes without children, at least 1. */
  get leafCount(): number {
    const folderCount = (this.#folders.size * HASHES) / this.#limit
    // The root is a folder, but is not counted itself.
    return Math.max(1, Math.round(this.#count - Math.max(0, folderCount - 1)))
  }

  /** Leaves of a typical folder. */
  get folderSize(): number {
    const sizes = this.#typicalFolders().map(({ leaves }) => leaves)
    return sizes.length === 0 ? 1 : Math.max(1, Math.round(median(sizes)))
  }

  /**
   * Folders between a typical leaf and the uppermost folder above it, at least 1. A run has its own znode in the place of
   * the latter.
   */
  get depth(): number {
    const folders = this.#typicalFolders().toSorted((one, other) => one.depth - other.depth)
    let left = sumOf(folders, ({ leaves }) => leaves) / 2
    return Math.max(1, (folders.find(({ leaves }) => (left -= leaves) <= 0)?.depth ?? 1) - 1)
  }

  /** Those with most leaves, which have almost all of them. */
  #typicalFolders(): readonly { readonly leaves: number; readonly depth: number }[] {
    const foldersIn = new Map<number, number>()
    for (const { parent } of this.#folders.values()) foldersIn.set(parent, (foldersIn.get(parent) ?? 0) + 1)
    const scale = HASHES / this.#limit
    const folders = [...this.#folders]
      .map(([place, { children, depth }]) => ({ leaves: children - scale * (foldersIn.get(place) ?? 0), depth }))
      .filter(({ leaves }) => leaves >= 1)
      .toSorted((one, other) => other.leaves - one.leaves)
    let left = (1 - SHARE_MIN) * sumOf(folders, ({ leaves }) => leaves)
    return folders.filter(({ leaves }) => {
      const isTypical = left > 0
      left -= leaves
      return isTypical
    })
  }

  #halve(): void {
    this.#limit /= 2
    for (const place of this.#folders.keys()) if (place >= this.#limit) this.#folders.delete(place)
  }
}

function placeOf(bytes: Uint8Array, start: number, end: number): number {
  return Math.imul(hashOf(bytes, start, end), SPREAD) >>> 0
}

/** Also counts the root. */
function slashesIn(bytes: Uint8Array, start: number, end: number): number {
  let count = 0
  for (let at = start; at < end; at++) if (bytes[at] === SLASH) count++
  return count
}

/** `/zookeeper` and what is below it. */
function isOwn(bytes: Uint8Array, start: number, end: number): boolean {
  const ownEnd = start + OWN_FOLDER.length
  if (end < ownEnd || OWN_FOLDER.compare(bytes, start, ownEnd) !== 0) return false
  return end === ownEnd || bytes[ownEnd] === SLASH
}
