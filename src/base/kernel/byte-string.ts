/**
 * Bytes stored as a string with one character per byte (ISO 8859-1), for small values that stay in memory for long. V8
 * stores such a string in one heap object with 16 bytes of overhead. A Buffer needs a view, an ArrayBuffer, a backing
 * store and C heap memory: 300 bytes of overhead and 1.5 µs to create. With strings, a million znodes of 100 bytes need
 * a third less memory.
 */
declare const brand: unique symbol
type ByteString = string & { readonly [brand]: true }

/** Immutable bytes in the form that needs the least memory. */
export type CompactBytes = ByteString | Uint8Array

/** Longer values stay bytes: a string is copied when it is created and moved by the garbage collector. */
const TEXT_SIZE_MAX = 4096

/** @returns a copy of `bytes[start, end)` that references no other memory */
export function compactBytes(bytes: Uint8Array, start = 0, end = bytes.length): CompactBytes {
  if (end - start > TEXT_SIZE_MAX) return ownCopy(bytes.subarray(start, end))
  return viewOf(bytes).toString('latin1', start, end) as ByteString
}

/** @returns a view, or a copy when the bytes are stored as a string */
export function bytesOf(compact: CompactBytes): Buffer {
  return typeof compact === 'string' ? Buffer.from(compact, 'latin1') : viewOf(compact)
}

function ownCopy(bytes: Uint8Array): Buffer {
  const own = Buffer.allocUnsafeSlow(bytes.length)
  own.set(bytes)
  return own
}

function viewOf(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}
