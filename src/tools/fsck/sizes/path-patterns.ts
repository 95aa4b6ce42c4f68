import { Trend } from '../../../advice/sizing/trend.ts'
import { SLASH } from './znode-table.ts'

/** Further names below one parent count as ids. */
const NAMES_MAX = 100
/** From half of this number on, a parent gets fewer names. Further paths count for their nearest known ancestor. */
const PATTERNS_MAX = 20_000
const LATE_NAMES_MAX = 4
const ID_DIGITS_MIN = 3

/** The writes to all paths that differ only in their ids. */
export class PathPattern {
  readonly id: number
  /** Empty for the root. */
  readonly path: string
  /** By the hash of the name. */
  readonly named = new Map<number, PathPattern>()
  folded: PathPattern | null = null
  writtenBytes = 0
  /** Created less deleted. */
  addedZnodes = 0
  trend: Trend | null = null

  constructor(id: number, path: string) {
    this.id = id
    this.path = path
  }

  addZnodes(atMs: number, count: number): void {
    this.addedZnodes += count
    this.trend ??= new Trend()
    this.trend.add(atMs, count)
  }
}

/** Replaces each id in a path with a star. `17`, `job-4` and `a3f09c` are ids, and `v2` and `k8s` are names. */
export class PathPatterns {
  /** By id. */
  readonly all = [new PathPattern(0, '')]

  /** @param parent the pattern of the path before `start` */
  of(bytes: Buffer, start: number, end: number, parent = this.all[0] as PathPattern): PathPattern {
    let pattern = parent
    for (let at = start + 1; at < end; at++) {
      const nameStart = at
      let hash = 0
      let digits = 0
      for (let before = SLASH; at < end && bytes[at] !== SLASH; at++) {
        if (digits >= ID_DIGITS_MIN) continue
        const byte = bytes[at] as number
        if (isDigit(byte)) digits += isDigit(before) || isLetter(before) ? 1 : ID_DIGITS_MIN
        hash = Math.imul(hash ^ byte, 0x01000193)
        before = byte
      }
      const named = digits < ID_DIGITS_MIN ? pattern.named.get(hash) : undefined
      const isId = digits >= ID_DIGITS_MIN || (named === undefined && this.#isFull(pattern))
      let child = (isId ? pattern.folded : named) ?? null
      if (child === null) {
        if (this.all.length === PATTERNS_MAX) return pattern
        child = new PathPattern(
          this.all.length,
          `${pattern.path}/${isId ? '*' : bytes.toString('utf8', nameStart, at)}`,
        )
        this.all.push(child)
        if (isId) pattern.folded = child
        else pattern.named.set(hash, child)
      }
      pattern = child
    }
    return pattern
  }

  #isFull({ path, named }: PathPattern): boolean {
    const isLate = 2 * this.all.length >= PATTERNS_MAX && path.lastIndexOf('/') > 0
    return named.size >= (isLate ? LATE_NAMES_MAX : NAMES_MAX)
  }
}

function isDigit(byte: number): boolean {
  return byte >= 0x30 && byte <= 0x39
}

function isLetter(byte: number): boolean {
  return (byte | 0x20) >= 0x61 && (byte | 0x20) <= 0x7a
}
