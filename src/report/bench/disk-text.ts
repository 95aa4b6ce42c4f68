/** The cost of a sync on a disk, in words and as a table. */
import type { DiskFigures, DiskResult, SyncFigures } from '../../harness/measure/machine/disk-probe.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { grouped, milliseconds, rounded } from '../../base/text/numbers.ts'
import { commandAfter, group, line, right, table, titled, warnings, type Document } from '../document/document.ts'
import { strong } from '../document/text.ts'

/** The result of `zktune disk`. */
interface ProbedFolders {
  readonly folders: readonly DiskFigures[]
  /** Null for a single one. */
  readonly sameDevice: boolean | null
}

/** For a run: the cost of a log sync, and the writes per second that it allows. */
export function diskText({ log, data, sameDevice }: DiskResult): string {
  const apart = sameDevice === true ? ', on the same device as the data' : ', on its own device'
  const ofData = data === null ? '' : `; data: ${syncText(data.alone)}`
  return `log${data === null ? '' : apart}: ${syncText(log.alone)}; ${ceilingText(log)}${ofData}`
}

/** `zktune disk`. @param saved the summary of a saved profile, with its own next step */
export function disksDocument({ folders, sameDevice }: ProbedFolders, saved: Document = null): Document {
  const row = (writes: number, { writeBytes, syncsPerSecond, syncUs }: SyncFigures): string[] => [
    grouped(writes),
    grouped(writeBytes),
    rounded(syncsPerSecond),
    milliseconds(syncUs.p50),
    milliseconds(syncUs.p99),
    milliseconds(syncUs.max),
  ]
  return [
    folders.map((disk) =>
      titled(
        strong(`${disk.folder} (${disk.fileSystem ?? 'unknown file system'})`),
        table(right('writes', 'bytes', 'syncs/s', 'p50', 'p99', 'max'), [
          row(1, disk.alone),
          row(disk.grouped.writes, disk.grouped),
        ]),
        line(ceilingText(disk)),
        warnings(isMemory(disk) ? ['this file system is in memory; a power failure loses all data.'] : []),
      ),
    ),
    sameDevice === null ? null : line(sameDevice ? SAME_DEVICE : 'The folders are on different devices.'),
    group(
      line('writes: writes per sync; p50, p99, max: write and sync in ms'),
      saved === null
        ? commandAfter('Next:', commandLine('zktune bench', [], { '--log-dir': fastestFolder(folders) }))
        : null,
    ),
    saved,
  ]
}

const SAME_DEVICE = 'The folders are on the same device: snapshots in one slow down the syncs in the other.'

/** A folder in memory is the fastest, but no place for a log. */
function fastestFolder(folders: readonly DiskFigures[]): string | undefined {
  const bySpeed = folders.toSorted((one, other) => other.writesPerSecondMax - one.writesPerSecondMax)
  return bySpeed.find((disk) => !isMemory(disk))?.folder
}

function isMemory({ fileSystem }: DiskFigures): boolean {
  return fileSystem === 'tmpfs' || fileSystem === 'ramfs'
}

function syncText({ writeBytes, syncUs: { p50, p99, max } }: SyncFigures): string {
  const tail = p99 === null ? `max ${milliseconds(max)}` : `p99 ${milliseconds(p99)}`
  return `sync of ${grouped(writeBytes)} bytes: p50 ${milliseconds(p50)} ms, ${tail} ms`
}

function ceilingText({ alone, grouped: { writes }, writesPerSecondMax }: DiskFigures): string {
  const lone = `up to ${rounded(alone.syncsPerSecond)} writes/s with one write per sync`
  return writes === 1 ? lone : `${lone}, ${rounded(writesPerSecondMax)} with ${writes}`
}
