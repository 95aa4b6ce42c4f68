/** MD5 without Node's crypto module, because the ZooKeeper client has no Node built-ins. Source: RFC 1321. */

const BLOCK_SIZE_BYTES = 64
const LENGTH_SIZE_BYTES = 8
/** Left rotations, four for each of the four rounds. */
const ROTATIONS = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21]
const CONSTANTS = Int32Array.from({ length: 64 }, (_, step) => Math.floor(Math.abs(Math.sin(step + 1)) * 2 ** 32))

/** @returns 16 bytes */
export function md5(message: Uint8Array): Uint8Array {
  const paddedSize = Math.ceil((message.length + 1 + LENGTH_SIZE_BYTES) / BLOCK_SIZE_BYTES) * BLOCK_SIZE_BYTES
  const padded = new Uint8Array(paddedSize)
  padded.set(message)
  padded[message.length] = 0x80
  const view = new DataView(padded.buffer)
  view.setUint32(paddedSize - 8, message.length << 3, true)
  view.setUint32(paddedSize - 4, Math.floor(message.length / 2 ** 29), true)
  const state = Int32Array.of(0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476)
  for (let start = 0; start < paddedSize; start += BLOCK_SIZE_BYTES) addBlock(state, view, start)
  const digest = new DataView(new ArrayBuffer(16))
  state.forEach((word, index) => digest.setInt32(index * 4, word, true))
  return new Uint8Array(digest.buffer)
}

function addBlock(state: Int32Array, view: DataView, start: number): void {
  let [a = 0, b = 0, c = 0, d = 0] = state
  for (let step = 0; step < 64; step++) {
    const round = step >> 4
    const word = view.getInt32(start + 4 * wordOf(round, step), true)
    const sum = (a + mix(round, b, c, d) + word + (CONSTANTS[step] ?? 0)) | 0
    const rotation = ROTATIONS[round * 4 + (step & 3)] ?? 0
    a = d
    d = c
    c = b
    b = (b + ((sum << rotation) | (sum >>> (32 - rotation)))) | 0
  }
  state.set([a, b, c, d].map((word, index) => word + (state[index] ?? 0)))
}

function mix(round: number, b: number, c: number, d: number): number {
  if (round === 0) return (b & c) | (~b & d)
  if (round === 1) return (b & d) | (c & ~d)
  return round === 2 ? b ^ c ^ d : c ^ (b | ~d)
}

function wordOf(round: number, step: number): number {
  if (round === 0) return step
  if (round === 1) return (5 * step + 1) & 15
  return (round === 2 ? 3 * step + 5 : 7 * step) & 15
}
