import { bytesOf, type CompactBytes } from '../../base/kernel/byte-string.ts'
import type { Stat } from '../../protocol/wire/stat.ts'
import type { AclList } from './access/acl-list.ts'

/**
 * Kinds of znodes, encoded in the 64-bit owner field (two signed halves). Source: EphemeralType (Apache ZooKeeper 3.9).
 *
 *   persistent  0
 *   ephemeral   the session's id; its high byte is 1 to 254 and not 0x80, so it never equals the values below
 *   container   0x8000000000000000
 *   ttl         0xff in the high byte, then the TTL in milliseconds, 40 bits
 */
type ZnodeKind = 'persistent' | 'ephemeral' | 'container' | 'ttl'

export const CONTAINER_OWNER_HIGH = 0x80000000 | 0
const TTL_HIGH_BYTE = 0xff
const TWO_32 = 2 ** 32

export function ttlOwnerHigh(ttlMs: number): number {
  return (TTL_HIGH_BYTE << 24) | Math.floor(ttlMs / TWO_32)
}

export function ttlOwnerLow(ttlMs: number): number {
  return ttlMs | 0
}

/** The initial fields of a new znode. */
interface ZnodeOrigin {
  readonly path: string
  /** Null only for the root. */
  readonly parent: Znode | null
  readonly data: CompactBytes | null
  readonly acl: AclList
  readonly ownerHigh: number
  readonly ownerLow: number
  readonly zxid: number
  readonly timeMs: number
}

/**
 * One node of the tree. It also serves as its own Stat: getters compute the fields that differ from the stored ones.
 * Only `NodeStore` and transactions change it.
 */
export class Znode implements Stat {
  readonly path: string
  readonly parent: Znode | null
  data: CompactBytes | null
  acl: AclList
  /**
   * The children by name; null when there have never been any. A copy (see `copy`) has none, whatever `numChildren`
   * says.
   */
  children: Map<string, Znode> | null
  numChildren: number
  czxid: number
  mzxid: number
  pzxid: number
  ctime: number
  mtime: number
  version: number
  /** Number of children ever created, as a wrapping int32. It is the sequence counter and Apache's stored cversion. */
  childCreations: number
  aversion: number
  ownerHigh: number
  ownerLow: number
  /** The change that produced the current state of the fields above; 0 after loading a snapshot. */
  changedZxid: number

  constructor(origin: ZnodeOrigin) {
    this.path = origin.path
    this.parent = origin.parent
    this.data = origin.data
    this.acl = origin.acl
    this.children = null
    this.numChildren = 0
    this.czxid = origin.zxid
    this.mzxid = origin.zxid
    this.pzxid = origin.zxid
    this.ctime = origin.timeMs
    this.mtime = origin.timeMs
    this.version = 0
    this.childCreations = 0
    this.aversion = 0
    this.ownerHigh = origin.ownerHigh
    this.ownerLow = origin.ownerLow
    this.changedZxid = origin.zxid
  }

  get kind(): ZnodeKind {
    if (this.ownerHigh === 0 && this.ownerLow === 0) return 'persistent'
    if (this.ownerHigh === CONTAINER_OWNER_HIGH && this.ownerLow === 0) return 'container'
    return this.ownerHigh >>> 24 === TTL_HIGH_BYTE ? 'ttl' : 'ephemeral'
  }

  /** Valid only for a TTL znode. */
  get ttlMs(): number {
    return (this.ownerHigh & 0xff) * TWO_32 + (this.ownerLow >>> 0)
  }

  /** Child creations plus deletions: each deletion has decreased only `numChildren`. */
  get cversion(): number {
    return (2 * this.childCreations - this.numChildren) | 0
  }

  get ephemeralOwnerHigh(): number {
    return this.kind === 'ephemeral' ? this.ownerHigh : 0
  }

  get ephemeralOwnerLow(): number {
    return this.kind === 'ephemeral' ? this.ownerLow : 0
  }

  get dataLength(): number {
    return this.data === null ? 0 : this.data.length
  }

  /** A view or a copy; null when the data was stored as null. */
  get dataBytes(): Buffer | null {
    return this.data === null ? null : bytesOf(this.data)
  }

  /**
   * A copy of the current state without the children. Data and ACL are shared, because they are never changed in place.
   */
  copy(): Znode {
    const copy = new Znode({
      path: this.path,
      parent: this.parent,
      data: this.data,
      acl: this.acl,
      ownerHigh: this.ownerHigh,
      ownerLow: this.ownerLow,
      zxid: this.czxid,
      timeMs: this.ctime,
    })
    copy.numChildren = this.numChildren
    copy.mzxid = this.mzxid
    copy.pzxid = this.pzxid
    copy.mtime = this.mtime
    copy.version = this.version
    copy.childCreations = this.childCreations
    copy.aversion = this.aversion
    copy.changedZxid = this.changedZxid
    return copy
  }
}

/** The last element of a path. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

export function childPath(parentPath: string, name: string): string {
  return parentPath === '/' ? `/${name}` : `${parentPath}/${name}`
}
