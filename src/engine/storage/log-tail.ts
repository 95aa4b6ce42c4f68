import type { Disk, OpenFile } from '../../base/kernel/ports.ts'
import { LogGroup } from './log-group.ts'
import type { Segment } from './log-segment.ts'

/** The position where the writer continues. */
export interface LogTail {
  readonly file: OpenFile
  /** Offset of the next group. */
  readonly end: number
  /** Length of the file in bytes. */
  readonly allocatedBytes: number
}

interface TailFacts {
  /** Everything before this offset is known to be synced. */
  readonly provenEnd: number
  /** End of the kept data. */
  readonly end: number
  readonly sizeBytes: number
  /**
   * Set when a torn tail follows the kept data: truncate it and write a start record there. Null when nothing follows.
   */
  readonly marker: { readonly group: number; readonly keptGroup: number } | null
}

const CHUNK_BYTES = 1024 * 1024

/**
 * Makes the recovered data durable before the server relies on it. After a kill, the bytes may exist only in the
 * operating system's cache. They are written again instead of only synced, because a failed sync may have marked the
 * cached pages as clean (Rebello et al., *Can Applications Recover from fsync Failures?*, ATC 2020).
 */
export function openTail(disk: Disk, segment: Segment, facts: TailFacts): LogTail {
  const file = disk.open(segment.path)
  if (facts.marker !== null) file.resizeNow(facts.end)
  let at = facts.provenEnd
  do {
    const bytes = disk.read(segment.path, at, Math.min(CHUNK_BYTES, facts.end - at))
    file.writeAndSyncNow(bytes, at)
    at += bytes.length
  } while (at < facts.end)
  if (facts.marker === null) return { file, end: facts.end, allocatedBytes: facts.sizeBytes }

  const group = new LogGroup()
  group.reset(facts.marker.group, segment.salt, true)
  group.addStart({ previousGroup: facts.marker.keptGroup, previousEnd: facts.end, preambleCount: 0 })
  group.seal()
  file.writeAndSyncNow(group.bytes, facts.end)
  const end = facts.end + group.size
  return { file, end, allocatedBytes: end }
}
