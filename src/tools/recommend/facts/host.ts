import type { DiskFigures } from '../../../harness/measure/machine/disk-probe.ts'

/** The machine of the measurement. */
export interface RecommendingHost {
  /** The hosts of the servers with `--hosts`; the other values are those of the smallest one. Absent: this machine. */
  readonly names?: readonly string[]
  /** Usable cores: of the machine, or the CPU limit of the cgroup, rounded up. */
  readonly cores: number
  /** Usable memory: the smaller value of machine and cgroup. */
  readonly memoryBytes: number
  /** Free space in the dataDir of the starting file, or in the folder of the flags; null when the folder does not exist here. */
  readonly roomBytes: number | null
  /** Limits of the cgroup; null: no limit. */
  readonly cgroup: { readonly cores: number | null; readonly memoryBytes: number | null }
  /** The possible folders for the transaction log, measured before the first trial; empty when nothing was measured. */
  readonly disks: readonly DiskFigures[]
}
