import { ZktuneError } from '../../base/kernel/errors.ts'
import { layoutIn } from '../../plan/model/plan-layout.ts'
import { hasUserData } from '../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { newCopyLogin } from './closed-copy.ts'
import type { EnsembleOptions, RunOptions, EnsemblePart } from './ensemble-options.ts'
import { holdsCopy } from './kept-copy.ts'
import type { LocalEnsemble } from './local-ensemble.ts'
import { optionWarnings } from './option-warnings.ts'
import { electLastVoter } from './planned-leader.ts'
import { configLinesOf, readyTimeoutOf, withTreeCause, optionsOf, engineFor } from './planned-start.ts'
import { preparedTree } from './prepared-tree.ts'
import { hasQuorumSasl } from './run-users.ts'
import type { ConfigLine } from './server-config.ts'
import { startLocalEnsemble } from './start-local-ensemble.ts'

/**
 * Settings of ZooKeeper's sample file, with all four-letter words allowed, because the servers listen only on
 * 127.0.0.1.
 */
const DEFAULT_SETTINGS: readonly ConfigLine[] = [
  { key: 'tickTime', value: '2000' },
  { key: 'initLimit', value: '10' },
  { key: 'syncLimit', value: '5' },
  { key: '4lw.commands.whitelist', value: '*' },
]

/**
 * Starts an ensemble on this machine: one process per server, listening on 127.0.0.1.
 *
 *     await using ensemble = await startEnsemble({ servers: 3 })
 *     await using client = await connect(ensemble.hosts)
 *
 * @throws ZktuneError PortInUse, ServerFailed, Timeout, Interrupted or DiskFailed, or the error with which a server
 * refused to start
 */
export async function startEnsemble(options: EnsembleOptions = {}): Promise<LocalEnsemble> {
  for (const warning of optionWarnings(options)) process.emitWarning(warning, 'ZktuneWarning')
  const clientAuth = options.tls === 'server' ? { 'ssl.clientAuth': 'none' } : {}
  const given = Object.entries({ ...clientAuth, ...options.settings }).map(([key, value]) => ({ key, value }))
  const settings = [...DEFAULT_SETTINGS.filter(({ key }) => !given.some((setting) => setting.key === key)), ...given]
  // A missing installation is reported before any folder is created.
  const engine = await engineFor(options)
  return await startLocalEnsemble(options.replicas ?? options.servers ?? 3, settings, options, engine)
}

/**
 * Starts the ensemble of a plan.
 * @param part the servers to start; absent: all
 * @throws ZktuneError see `startEnsemble`
 */
export async function startPlannedEnsemble(
  plan: RunPlan,
  options: RunOptions = {},
  part: EnsemblePart | null = null,
): Promise<LocalEnsemble> {
  const own = { readyTimeoutMs: readyTimeoutOf(plan), ...options, ...optionsOf(plan) }
  const engine = await engineFor(own)
  const prepared =
    part === null ? await preparedTree(plan, options.signal, options.keepsAcls ? 'whole' : undefined) : null
  const tree = part?.tree ?? prepared
  const access = tree ?? { login: holdsCopy(options.folder ?? null) ? newCopyLogin() : null, keepsAcls: true }
  const withTree: EnsembleOptions = {
    ...own,
    tree,
    hasUserData: hasUserData(plan) || access.login !== null,
    copyLogin: access.login,
    saslUse: hasQuorumSasl(plan.settings) ? 'servers' : 'peers',
    orphanRemoves: prepared?.folders ?? [],
  }
  try {
    const ensemble = await startLocalEnsemble(plan.voters, configLinesOf(plan, access), withTree, engine, part)
    if (layoutIn(plan) !== null)
      await electLastVoter(ensemble, plan.voters, { timeoutMs: own.readyTimeoutMs, signal: own.signal })
    return ensemble
  } catch (error) {
    if (!(error instanceof ZktuneError) || tree === null) throw error
    throw withTreeCause(error, plan, tree)
  }
}
