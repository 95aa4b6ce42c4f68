/** Keys of the JVM options that a plan can set. */
export const JVM_KEYS = ['jvm.collector', 'jvm.heapMiB', 'jvm.gcThreads'] as const

export type JvmKey = (typeof JVM_KEYS)[number]

/** Options that a plan sets; the JVM chooses the others. The heap is `PlannedApache.heapBytes`. */
export interface PlannedJvm extends Readonly<Partial<Record<Exclude<JvmKey, 'jvm.heapMiB'>, string>>> {
  /** The cores that the JVM sees. See `runningJvm`. */
  readonly processors?: number
  /** Further arguments of `java`, for which `isHarmlessOption` holds. They win over the heap and the other options. */
  readonly options?: readonly string[]
  /** Java also gets an initial heap above the maximum, so that a rehearsal shows the failed start. */
  readonly keepsInitialHeap?: true
}
