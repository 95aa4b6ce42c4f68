import { writeUint64, readUint64 } from '../../base/kernel/big-endian.ts'

/**
 * A segment is one file of the log, named `log.<first mark>-<sequence>-<salt>`, mark and salt in hexadecimal:
 *
 *   log.0-1-5f0c93aa   log.1a2-2-5f0c93aa   log.3f00-3-77e1b204
 *
 *   ┌───────┬──────────┬─────────┬┬─────────┬─────────┬┬─────────┬─ ─ ─ ─ ─ ─ ─ ─ ─
 *   │ start │ preamble │ records ││ records │ records ││ records │ 0 0 0 0 0 0 0 0 …
 *   └───────┴──────────┴─────────┴┴─────────┴─────────┴┴─────────┴─ ─ ─ ─ ─ ─ ─ ─ ─
 *    group n                       n + 1                n + 2      preallocated
 *
 * The start record states where the previous group ended, so a segment fits only the exact end of its predecessor. A
 * start record alone in a group marks the place where recovery cut a torn tail.
 */
export interface Segment {
  readonly path: string
  /** From 1 without gaps. A purge removes the lowest numbers. */
  readonly sequence: number
  readonly salt: number
  /** The highest mark of its records. */
  maxMark: number
}

export interface StartRecord {
  /** The last kept group before this one; 0 for none. */
  readonly previousGroup: number
  /** End of the kept data: an offset in the previous segment, or in this segment for a cut. */
  readonly previousEnd: number
  /** Number of preamble records after this one, as passed to `roll`. */
  readonly preambleCount: number
}

/**
 * Increases with each layout change. Segments with a later version are rejected. Version 1 did not allow overtaking.
 */
export const LAYOUT_VERSION = 2
const LAYOUTS_READ: readonly number[] = [1, 2]

const START_SIZE = 24

const NAME = /^log\.([0-9a-f]+)-([0-9]+)-([0-9a-f]{8})$/

export function segmentName(firstMark: number, sequence: number, salt: number): string {
  return `log.${firstMark.toString(16)}-${sequence}-${salt.toString(16).padStart(8, '0')}`
}

/** @returns the segments among the file names, in order; other files are ignored */
export function segmentsIn(folder: string, names: readonly string[]): Segment[] {
  const segments: Segment[] = []
  for (const name of names) {
    const match = NAME.exec(name)
    if (match === null) continue
    const [, , sequence, salt] = match
    segments.push({
      path: `${folder}/${name}`,
      sequence: Number(sequence),
      salt: Number.parseInt(salt ?? '', 16),
      maxMark: 0,
    })
  }
  return segments.sort((one, other) => one.sequence - other.sequence)
}

export function encodeStart(start: StartRecord): Buffer {
  const bytes = Buffer.alloc(START_SIZE)
  bytes.writeUInt32BE(LAYOUT_VERSION, 0)
  bytes.writeUInt32BE(start.preambleCount, 4)
  writeUint64(bytes, 8, start.previousGroup)
  writeUint64(bytes, 16, start.previousEnd)
  return bytes
}

/** @returns null when the record has another layout version */
export function decodeStart(payload: Buffer): StartRecord | null {
  if (payload.length !== START_SIZE || !LAYOUTS_READ.includes(payload.readUInt32BE(0))) return null
  return {
    preambleCount: payload.readUInt32BE(4),
    previousGroup: readUint64(payload, 8),
    previousEnd: readUint64(payload, 16),
  }
}
