/** Facts about the machine of a server: folders and limits that the configuration depends on. */

export interface FolderFacts {
  /** Device number, to detect folders on the same device. */
  readonly device: number
  /** Such as `ext4`; null if unknown. */
  readonly fileSystem: string | null
  /** If the folder does not exist: of its nearest existing parent. */
  readonly isWritable: boolean
  readonly exists: boolean
  /** Files in its `version-2` subfolder; null if that does not exist. */
  readonly dataFiles: readonly string[] | null
  /** Size of the newest snapshot; null if there is none. */
  readonly snapshotSizeBytes: number | null
}

/** Null fields are unknown; rules that need them report nothing. */
export interface HostFacts {
  readonly dataDir: FolderFacts | null
  readonly dataLogDir: FolderFacts | null
  /** The smaller of the machine's memory and the cgroup limit. */
  readonly memoryBytes: number | null
  readonly cores: number | null
  /** Soft limit of open files. */
  readonly openFiles: number | null
  readonly somaxconn: number | null
}
