/** Facts about the machine of a server: folders and limits that the configuration depends on. */
import type { CpuPlacement } from '../formats/cpu-placement.ts'

export interface FolderFacts {
  /** Device number, to detect folders on the same device. */
  readonly device: number
  /** Such as `ext4`; null if unknown. */
  readonly fileSystem: string | null
  /** If the folder does not exist: of its nearest existing parent. */
  readonly isWritable: boolean
  readonly exists: boolean
  /** Without symbolic links; undefined: the folder does not exist. */
  readonly realPath?: string
  /** Files in its `version-2` subfolder; null if that does not exist. */
  readonly dataFiles: readonly string[] | null
  /** Size of the newest snapshot; null if there is none. */
  readonly snapshotSizeBytes: number | null
  /** Reads the newest transaction log of Apache; null: there is none, or it cannot be read. */
  readonly largestRecordBytes?: () => number | null
  /** Reads the newest snapshot of Apache; false also if it is compressed or cannot be read. */
  readonly hasHardQuota?: () => boolean
}

/** Null fields are unknown; rules that need them report nothing. */
export interface HostFacts extends CpuPlacement {
  /** The user has stated these facts, and zktune has not read them on this machine. */
  readonly isStated?: true
  readonly dataDir: FolderFacts | null
  readonly dataLogDir: FolderFacts | null
  /** The smaller of the machine's memory and the cgroup limit. */
  readonly memoryBytes: number | null
  readonly cores: number | null
  /** Soft limit of open files. */
  readonly openFiles: number | null
  readonly somaxconn: number | null
  /** The program that listens on a port, unless it may be ZooKeeper; null: none is known. `address` null: any address. */
  readonly programAt?: (port: number, address: string | null) => string | null
}
