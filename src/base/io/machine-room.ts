import { existsSync, readFileSync, statfsSync } from 'node:fs'
import os from 'node:os'
import { cgroupCores, cgroupMemoryBytes } from './cgroup.ts'

/** Memory that a process may use: the smaller of the machine's and the cgroup's. */
export function usableMemoryBytes(): number {
  return Math.min(os.totalmem(), cgroupMemoryBytes() ?? Infinity)
}

/** The smaller of the CPU count and the cgroup quota, rounded up. */
export function usableCores(): number {
  return Math.min(os.availableParallelism(), Math.ceil(cgroupCores() ?? Infinity))
}

/** Free space on the device of the first of these folders that exists; null if none does. */
export function freeBytesAt(folders: readonly string[]): number | null {
  const folder = folders.find((each) => existsSync(each))
  if (folder === undefined) return null
  const { bavail, bsize } = statfsSync(folder)
  return bavail * bsize
}

/** Limit of this process and its children; null if unknown. Source: proc_pid_limits(5), `Max open files  soft  hard`. */
export function openFilesLimit(): number | null {
  try {
    const soft = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1]
    return soft === undefined ? null : Number(soft)
  } catch {
    return null
  }
}
