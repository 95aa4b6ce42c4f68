import { DecodeError } from '../../../base/kernel/bytes.ts'

const LENGTH_SIZE = 4

/**
 * Splits chunks of any size into length-prefixed records. A record within one chunk is not copied; `serialiseTree`
 * never splits a record between chunks.
 *
 * @returns views, valid until the next record is requested
 * @throws DecodeError for a negative length, or when the chunks end within a record
 */
export function* chunkRecords(chunks: Iterable<Buffer>): IterableIterator<Buffer> {
  /** Remaining bytes: one buffer, or several that are joined once they contain a whole record. */
  let held: Buffer[] = []
  let heldSize = 0
  let needed = LENGTH_SIZE
  for (const chunk of chunks) {
    held.push(chunk)
    heldSize += chunk.length
    if (heldSize < needed) continue
    let rest = held.length === 1 ? chunk : Buffer.concat(held, heldSize)
    for (;;) {
      needed = LENGTH_SIZE
      if (rest.length < needed) break
      const length = rest.readInt32BE(0)
      if (length < 0) throw new DecodeError(`a record has the invalid length ${length}`)
      needed = LENGTH_SIZE + length
      if (rest.length < needed) break
      yield rest.subarray(LENGTH_SIZE, needed)
      rest = rest.subarray(needed)
    }
    held = rest.length === 0 ? [] : [rest]
    heldSize = rest.length
  }
  if (heldSize > 0) throw new DecodeError(`a record needs ${needed} bytes but ${heldSize} are left`)
}
