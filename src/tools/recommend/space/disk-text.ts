import type { DiskFigures } from '../../../harness/measure/machine/disk-probe.ts'
import { syncMsOf } from './disk-bounds.ts'
import { counted, rounded, significant } from '../../../base/text/numbers.ts'

/** The result of a disk probe, as a clause. */
export function diskText(disk: DiskFigures): string {
  const { folder, fileSystem, grouped, writesPerSecondMax } = disk
  return (
    `${folder}${fileSystem === null ? '' : ` (${fileSystem})`}: a sync takes ${significant(syncMsOf(disk), 2)} ms; ` +
    `up to ${rounded(writesPerSecondMax)} writes per second with ${counted(grouped.writes, 'write')} per sync`
  )
}
