import { DecodeError, type ByteReader, type ByteWriter } from '../../base/kernel/bytes.ts'

/** vector<ustring>: a count, then the strings. The count -1 means null. */
export function writeStringVector(out: ByteWriter, strings: readonly string[] | null): void {
  if (strings === null) {
    out.int32(-1)
    return
  }
  out.int32(strings.length)
  for (const text of strings) out.string(text)
}

/** @throws DecodeError also for a null vector or a null element */
export function readStringVector(from: ByteReader, field: string): string[] {
  const strings: string[] = []
  const count = from.count(field, 4)
  // No record uses a null vector, so it is malformed, like a null string.
  if (count === -1) throw new DecodeError(`${field} is null`)
  for (let index = 0; index < count; index++) strings.push(from.string(field))
  return strings
}
