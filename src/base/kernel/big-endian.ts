/**
 * Big-endian numbers without bounds checks, for code that runs once per request. V8 inlines these functions. The
 * equivalent Buffer methods are on a prototype that V8 stores as a dictionary, so each call needs a lookup. Reading a
 * command header this way takes a fifth of the time.
 */

export function readInt32(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)
  )
}

export function readUint32(bytes: Uint8Array, at: number): number {
  return readInt32(bytes, at) >>> 0
}

export function readUint16(bytes: Uint8Array, at: number): number {
  return ((bytes[at] as number) << 8) | (bytes[at + 1] as number)
}

export function readFloat64(bytes: Uint8Array, at: number): number {
  eight.setInt32(0, readInt32(bytes, at))
  eight.setInt32(4, readInt32(bytes, at + 4))
  return eight.getFloat64(0)
}

/** @param value an int32 or a uint32; only the lowest 32 bits of other numbers are written */
export function writeInt32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value >>> 24
  bytes[at + 1] = value >>> 16
  bytes[at + 2] = value >>> 8
  bytes[at + 3] = value
}

export function writeUint16(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value >>> 8
  bytes[at + 1] = value
}

export function writeFloat64(bytes: Uint8Array, at: number, value: number): void {
  eight.setFloat64(0, value)
  writeInt32(bytes, at, eight.getInt32(0))
  writeInt32(bytes, at + 4, eight.getInt32(4))
}

const eight = new DataView(new ArrayBuffer(8))

/** Exact up to 2^53. Unlike the functions above, these two check the bounds. */
export function readUint64(bytes: Buffer, at: number): number {
  return bytes.readUInt32BE(at) * 2 ** 32 + bytes.readUInt32BE(at + 4)
}

export function writeUint64(bytes: Buffer, at: number, value: number): void {
  bytes.writeUInt32BE(Math.floor(value / 2 ** 32), at)
  bytes.writeUInt32BE(value >>> 0, at + 4)
}
