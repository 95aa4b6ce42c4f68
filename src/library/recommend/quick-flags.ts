/** The flags of `zktune recommend --quick`. */
import { gather, type Problem } from '../../base/kernel/problems.ts'
import { parseCount, parseSizeBytes } from '../../base/kernel/quantity.ts'
import { sizeText } from '../../base/text/numbers.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { MIB } from '../../config/sizing/memory.ts'
import { membersOf, viewOf, type StatedSizes } from '../../tools/sizing/provision-of.ts'
import { withoutDefaults, type Caller } from '../call/caller.ts'
import type { RecommendFlags, RecommendRunFlags } from '../call/options.ts'
import { dashed, givenNames } from './recommendation-folder.ts'

/** In a settings file or a variable, these describe test servers and not production. */
const ONLY_TYPED = ['heap', 'servers', 'sessions', 'engine']
const OF_PRODUCTION = ['config', 'zookeeperVersion', 'from', 'grow', 'tree', 'watches', 'idleSessions', 'averageWrites']
const OF_SIZING = ['quick', 'accept', 'tolerate', 'memory', 'volume']
const OF_ACCESS = [
  'adminPort',
  'metricsPort',
  'tls',
  'tlsCa',
  'tlsCert',
  'tlsKey',
  'tlsPassphraseFile',
  'tlsVerifyHost',
]
const OF_OUTPUT = ['output', 'json', 'markdown', 'html', 'export']
const OF_A_CALCULATION = [...ONLY_TYPED, ...OF_PRODUCTION, ...OF_SIZING, ...OF_ACCESS, ...OF_OUTPUT]
const SIZE_LIMITS = { min: 16 * MIB, max: 2 ** 50 }

/** Without the settings of a search from files and variables. Such a flag on the command line is a problem. */
export function calculationFlags(given: RecommendRunFlags, caller: Caller, problems: Problem[]): RecommendRunFlags {
  const typed = givenNames(withoutDefaults(given, caller.settings))
  const refuse = (where: string, what: string, mend: string): void =>
    void problems.push({ code: 'UsageConflict', where, what, mend })
  for (const name of typed.filter((each) => !OF_A_CALCULATION.includes(each))) {
    if (name === 'results' && given.results === false) continue
    const mend = name === 'connect' ? `Use --from ${given.connect}.` : 'Remove it, or remove --quick.'
    refuse(`--${dashed(name)}`, 'this flag is for a measurement, and --quick only calculates', mend)
  }
  if (typed.includes('engine') && given.engine !== 'apache')
    refuse(
      '--engine',
      '--quick calculates the sizes of Apache ZooKeeper',
      'Remove it. For running servers, use --from host:port.',
    )
  if (typed.includes('sessions') && typed.includes('idleSessions'))
    refuse('--sessions', 'with --quick, it means the same as --idle-sessions', 'Give the number of all clients once.')
  const isKept = (name: string): boolean =>
    OF_A_CALCULATION.includes(name) && (typed.includes(name) || !ONLY_TYPED.includes(name))
  const { sessions, ...kept }: RecommendRunFlags = Object.fromEntries(
    Object.entries(given).filter(([name]) => isKept(name)),
  )
  return sessions === undefined ? kept : { ...kept, idleSessions: sessions }
}

type SizeFlags = Pick<RecommendFlags, 'servers' | 'heap' | 'memory' | 'volume' | 'tolerate'>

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
      mend: `Remove ${where}, or name the files that your servers use.`,
    })
  }
  compare('--servers', stated.voters, membersOf(viewOf(server))?.voters ?? null, String)
  compare('--heap', stated.heapBytes, heap?.kind === 'known' ? heap.bytes : null, sizeText)
  compare('--memory', stated.memoryBytes, server.host?.memoryBytes ?? null, sizeText)
  return stated
}
