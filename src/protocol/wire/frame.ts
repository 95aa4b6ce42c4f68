import { ByteWriter } from '../../base/kernel/bytes.ts'

/** A frame, in both directions: `length: int · payload[length]`. The length excludes its own four bytes. */
export const FRAME_HEADER_SIZE_BYTES = 4

/** Reserves space for the length. @returns the frame's offset, for `endFrame` */
export function beginFrame(out: ByteWriter): number {
  return out.reserve(FRAME_HEADER_SIZE_BYTES)
}

/** @param offset from `beginFrame`; `take()` must not be called in between */
export function endFrame(out: ByteWriter, offset: number): void {
  out.patchInt32(offset, out.size - offset - FRAME_HEADER_SIZE_BYTES)
}

/** Allocates a new buffer for the frame, so use it only for rare requests. */
export function frameOf(...parts: readonly ((out: ByteWriter) => unknown)[]): Buffer {
  const out = new ByteWriter(256)
  const offset = beginFrame(out)
  for (const write of parts) write(out)
  endFrame(out, offset)
  return Buffer.from(out.take())
}
