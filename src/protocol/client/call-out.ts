/**
 * Calls a callback of the library's user. An exception from it surfaces as an uncaught exception in a later microtask,
 * so that it cannot interrupt the client in the middle of a frame.
 */
export function callOut<T>(callback: (value: T) => void, value: T): void {
  try {
    callback(value)
  } catch (error) {
    queueMicrotask(() => {
      throw error
    })
  }
}
