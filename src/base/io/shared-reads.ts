import type { Socket } from 'node:net'

/** Size of libuv's reads. */
const READ_SIZE_BYTES = 64 * 1024

/**
 * Read buffer of all sockets in this process, allocated by the first one. A single buffer is enough, because each read
 * is processed before the next one starts.
 */
let shared: Buffer | null = null

/** Undocumented part of a node:net socket: the handle of its libuv stream. */
interface StreamHandle {
  useUserBuffer?(buffer: Uint8Array): void
}

/**
 * Makes a socket read into one buffer that all such sockets share, and call back with the received bytes.
 *
 * With `data` events, each read allocates 64 KiB and passes through the queue of a stream. That costs 1 to 6 µs more
 * per read, and work for the garbage collector (docs/contributing.md). For outgoing connections, node:net has the option
 * `onread`. No documented option exists for accepted sockets, so this function sets the same internal properties as
 * `onread` for both.
 * @param onBytes receives a view that is valid only during the call
 * @returns false, without changing the socket, when it has already read data or this version of Node has other
 * internals
 */
export function shareReads(socket: Socket, onBytes: (bytes: Buffer) => void): boolean {
  const handle = (socket as { readonly _handle?: StreamHandle | null })._handle
  const [bufferKey, callbackKey] = ['kBuffer', 'kBufferCb'].map((name) => symbolOf(socket, name))
  if (bufferKey === undefined || callbackKey === undefined || socket.readableLength > 0) return false
  if (typeof handle?.useUserBuffer !== 'function') return false

  const buffer = (shared ??= Buffer.allocUnsafeSlow(READ_SIZE_BYTES))
  handle.useUserBuffer(buffer)
  Object.assign(socket, {
    [bufferKey]: buffer,
    [callbackKey]: (size: number): true => {
      onBytes(buffer.subarray(0, size))
      return true // True continues reading, unless the socket was paused in the meantime.
    },
  })
  return true
}

function symbolOf(socket: Socket, description: string): symbol | undefined {
  return Object.getOwnPropertySymbols(socket).find((symbol) => symbol.description === description)
}
