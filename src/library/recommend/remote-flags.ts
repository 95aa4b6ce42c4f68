/** The flags of `zktune recommend --engine remote`. */
import type { Problem } from '../../base/kernel/problems.ts'
import type { RecommendFlags } from '../call/options.ts'
import { connectStringOf } from '../plan/production-source.ts'
import { dashed } from './recommendation-folder.ts'

/** Flags that only a search uses. */
const OF_A_SEARCH: readonly (keyof RecommendFlags)[] = [
  'config',
  'servers',
  'knobs',
  'pin',
  'search',
  'allowUnsafe',
  'objective',
  'slo',
  'budget',
  'resume',
  'keep',
  'heap',
  'zookeeperHome',
  'linkDelay',
  'linkJitter',
  'linkLoss',
  'dataDir',
  'logDir',
  'hosts',
  'freshJvm',
]
/** Flags that only a measurement uses. */
const OF_A_MEASUREMENT: readonly (keyof RecommendFlags)[] = [
  'workload',
  'set',
  'profile',
  'duration',
  'warmup',
  'sessions',
  'inFlight',
  'size',
  'generators',
  'seed',
  'chroot',
  'replay',
  'speed',
  'printConfig',
]

export function remoteProblems(flags: RecommendFlags): Problem[] {
  const problems: Problem[] = []
  const problem = (where: string, what: string, mend: string): number =>
    problems.push({ code: 'UsageConflict', where, what, mend })
  const isGiven = (name: keyof RecommendFlags): boolean => flags[name] !== undefined && flags[name] !== false
  if ((flags.connect ?? '') === '' && flags.allowRemoteWrites === true)
    problem(
      '--allow-remote-writes',
      '--connect is required, because --from only reads',
      'Add --connect host:port,host:port.',
    )
  else if ((flags.connect || connectStringOf(flags.from ?? [])) === '')
    problem('--engine remote', '--from or --connect is required', 'Add --from host:port,host:port.')
  if (flags.connect !== undefined && connectStringOf(flags.from ?? []) !== '')
    problem('--from', '--connect already specifies the servers', 'Give their addresses only once.')
  for (const name of OF_A_SEARCH.filter(isGiven)) {
    const what = 'this flag is for a search, which needs to restart the servers with other settings'
    problem(`--${dashed(name)}`, what, 'Remove it, or use --engine apache or builtin.')
  }
  if (flags.allowRemoteWrites === true) return problems
  for (const name of OF_A_MEASUREMENT.filter(isGiven)) {
    const what = 'this flag is for a measurement, which writes test data to the ensemble and puts load on it'
    problem(`--${dashed(name)}`, what, 'Add --allow-remote-writes, or remove the flag to get advice from rules only.')
  }
  return problems
}
