/** Fill byte. It is negative when read as a length. */
const WRITTEN_OVER = 0xdd

/**
 * Calls `use` with a copy of the bytes and overwrites the copy afterwards. A real connection reuses its read buffer in
 * the same way, so code that keeps a reference fails in the simulator.
 */
export function withTemporaryCopy<Result>(bytes: Uint8Array, use: (copy: Buffer) => Result): Result {
  const copy = Buffer.from(bytes)
  try {
    return use(copy)
  } finally {
    copy.fill(WRITTEN_OVER)
  }
}
