/** Enough for the header of a request or reply, and for the session id in a connect request. */
const HEAD_BYTES = 28

/**
 * Finds ZooKeeper's frames in a stream without keeping their bodies.
 *
 * @param onFrame gets the start of each frame, with its length field; valid only during the call
 */
export function frameReader(onFrame: (head: Buffer, sizeBytes: number) => void): (chunk: Buffer) => void {
  const head = Buffer.alloc(HEAD_BYTES)
  let seenBytes = 0
  const sizeBytes = (): number => 4 + (seenBytes < 4 ? 0 : head.readUInt32BE(0))
  return (chunk) => {
    for (let at = 0; at < chunk.length;) {
      const count = Math.min(chunk.length - at, sizeBytes() - seenBytes)
      if (seenBytes < HEAD_BYTES) chunk.copy(head, seenBytes, at, at + count)
      seenBytes += count
      at += count
      if (seenBytes < sizeBytes()) continue
      onFrame(head, seenBytes)
      seenBytes = 0
    }
  }
}
