/** Measurements that the parent of a server process asks for, over Node's IPC channel. */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/**
 * - `live-heap`: bytes in use after a full collection
 * - `snapshot`: writes one; its duration in milliseconds
 * - `age-heap`: gives a new JVM the heap of one that has run for long; 0. Only for Apache ZooKeeper
 */
export type ProbeKind = 'live-heap' | 'snapshot' | 'age-heap'

/** Includes buffers, which hold large values and the recent log outside the JavaScript heap. */
export function liveHeapBytes(): number {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  collect()
  // The memory of dead buffers is counted until the next collection begins.
  collect()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}
