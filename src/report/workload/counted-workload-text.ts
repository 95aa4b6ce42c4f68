import { counted, significant } from '../../base/text/numbers.ts'
import { wrapped } from '../../base/text/wrap.ts'
import { list, type Document } from '../document/document.ts'

/** The load of the clients between two moments, according to the counters of running servers. */
export interface CountedWorkload {
  readonly seconds: number
  readonly readsPerSecond: number
  readonly writesPerSecond: number
  /** Entries of the section [workload]. */
  readonly profile: Readonly<Record<string, string | number>>
  /** Whether the servers count the bytes of reads. */
  readonly hasSizes: boolean
  readonly serverCount: number
  /** Servers without counters. */
  readonly silentServerCount: number
}

const COMMENT_COLUMNS = 98

/** The profile as an INI file. @param name must be the name of its file without `.ini` */
export function countedProfile(workload: CountedWorkload, name: string): string {
  const { seconds, profile } = workload
  const comments = [
    `Counters of ${counted(workload.serverCount, 'server')} over ${significant(seconds, 2)} s.`,
    ...countedLimits(workload),
  ]
  const lines = [
    ...comments.flatMap((comment) => wrapped(comment, COMMENT_COLUMNS).map((line) => `; ${line}`)),
    '',
    '[profile]',
    `name=${name}`,
    'concern=workload',
    'description=from the counters of running servers',
    'extends=mixed',
    '',
    '[workload]',
    ...Object.entries(profile).map(([key, value]) => `${key}=${value}`),
  ]
  return `${lines.join('\n')}\n`
}

/** The properties of a workload that counters do not show. */
function countedLimits({ hasSizes, silentServerCount }: CountedWorkload): readonly string[] {
  return [
    'Counters do not show the kind of a write, the spread of sizes, the requests in flight, or bursts. `zktune record` shows them.',
    ...(hasSizes ? [] : ['These servers do not count the bytes of reads, so each read has the mean size of a znode.']),
    ...(silentServerCount === 0
      ? []
      : [`${counted(silentServerCount, 'server')} did not report any counters, so requests to them are estimated.`]),
  ]
}

/** After the inspection. */
export function countedSummary(workload: CountedWorkload, file: string): Document {
  const { readsPerSecond, writesPerSecond } = workload
  const rates = `${significant(readsPerSecond, 2)} reads and ${significant(writesPerSecond, 2)} writes a second`
  const lines = [`${file}: a workload with ${rates}.`, ...countedLimits(workload)]
  return list(lines)
}
