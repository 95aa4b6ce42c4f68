/** The flags that state what the servers of production have today. */
import { gather, type Problem } from '../../base/kernel/problems.ts'
import { parseCount, parseSizeBytes } from '../../base/kernel/quantity.ts'
import { MIB } from '../../base/kernel/units.ts'
import { sizeText } from '../../base/text/numbers.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { membersOf, type StatedSizes } from '../../advice/sizing/provision-of.ts'
import { ownView } from '../../config/deployment/server-view.ts'

const SIZE_LIMITS = { min: 16 * MIB, max: 2 ** 50 }

type SizeFlags = { readonly [Name in 'servers' | 'heap' | 'memory' | 'volume' | 'tolerate']?: string | undefined }

/** A value that contradicts the user's files is a problem, because the changes are made in those. */
export function statedSizes(flags: SizeFlags, deployment: Deployment | null, problems: Problem[]): StatedSizes {
  const size = (where: string, text: string | undefined): number | null =>
    text === undefined ? null : gather(problems, () => parseSizeBytes(text, { where, ...SIZE_LIMITS }))
  const count = (where: string, text: string | undefined, min: number, max: number): number | null =>
    text === undefined ? null : gather(problems, () => parseCount(text, { where, min, max }))
  const stated = {
    voters: count('--servers', flags.servers, 1, 255),
    heapBytes: size('--heap', flags.heap),
    memoryBytes: size('--memory', flags.memory),
    volumeBytes: size('--volume', flags.volume),
    tolerate: count('--tolerate', flags.tolerate, 0, 127),
  }
  const [server] = deployment?.servers ?? []
  if (server === undefined) return stated
  const heap = server.jvm?.heap
  const compare = (
    where: string,
    value: number | null,
    written: number | null,
    text: (value: number) => string,
  ): void => {
    if (value === null || written === null || value === written) return
    const what = `${deployment?.name} has ${text(written)}, not ${text(value)}`
    problems.push({
      code: 'UsageConflict',
      where,
      what,
      mend: `Remove ${where}, or specify the files that your servers use.`,
    })
  }
  compare('--servers', stated.voters, membersOf(ownView(server))?.voters ?? null, String)
  compare('--heap', stated.heapBytes, heap?.kind === 'known' ? heap.bytes : null, sizeText)
  compare('--memory', stated.memoryBytes, server.host?.memoryBytes ?? null, sizeText)
  return stated
}
