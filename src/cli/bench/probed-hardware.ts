import { exactCores, usableMemoryBytes } from '../../base/io/machine-room.ts'
import { counted, sizeText } from '../../base/text/numbers.ts'
import { probeFolder, type DiskFigures } from '../../harness/measure/machine/disk-probe.ts'
import type { HardwareValue, MeasuredHardware } from '../../report/config/hardware-profile.ts'

/** Large enough that the time of a sync hardly counts. */
const LARGE_BYTES = 8 * 2 ** 20

/** `disk --save-hardware`: this machine, with the disk of one folder. Measures its bandwidth too. */
export async function probeHardware(
  disk: DiskFigures,
  durationMs: number,
  signal: AbortSignal,
): Promise<MeasuredHardware> {
  const { alone: large } = await probeFolder(disk.folder, { bytes: LARGE_BYTES, inFlight: 1 }, durationMs, signal)
  const { writeBytes, syncUs } = disk.alone
  const { count, p50, p99, mean } = syncUs
  const measured = (value: number, how: string): HardwareValue => ({ kind: 'measured', value, how })
  const missing = (how: string): HardwareValue => ({ kind: 'not measured', how })
  const machine = 'of this machine, or of the container that zktune ran in.'
  return {
    source: `the machine that ran zktune disk, with the log in ${disk.folder} (${disk.fileSystem ?? 'unknown file system'})`,
    values: {
      sync: measured(
        (p50 ?? mean ?? 0) / 1_000,
        `the ${p50 === null ? 'mean' : 'median'} of ${counted(count, 'sync')} of ${sizeText(writeBytes)}.`,
      ),
      'sync.p99':
        p99 === null ? missing('too few syncs. Use a longer --duration.') : measured(p99 / 1_000, 'of the same syncs.'),
      syncsPerSecond: missing('one sync at a time does not reach a limit. Take it from the description of the disk.'),
      bytesPerSecond: measured(
        large.syncsPerSecond * LARGE_BYTES,
        `with syncs of ${sizeText(LARGE_BYTES)}. A cloud disk can be slower after a burst.`,
      ),
      roundTrip: missing('take it from ping between two servers.'),
      cores: measured(exactCores(), machine),
      memory: measured(usableMemoryBytes(), machine),
      heap: missing('take it from -Xmx of Apache ZooKeeper.'),
    },
  }
}
