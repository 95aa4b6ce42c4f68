/** Creates the folders of an ensemble, and starts it on ports that are free. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { ensembleForm } from './ensemble-form.ts'
import { openNetwork, type EnsembleNetwork } from './ensemble-network.ts'
import type { EnsembleOptions, EnsemblePart } from './ensemble-options.ts'
import { markCopy } from './kept-copy.ts'
import { builtinEngine, type LocalEngine } from './local-engine.ts'
import type { LocalEnsemble } from './local-ensemble.ts'
import { copyTree, type StartingTree } from './prepared-tree.ts'
import { RunFolders } from './run-folders.ts'
import type { ConfigLine } from './server-config.ts'
import { startServers } from './start-servers.ts'
import { LateMinority } from './all-serving.ts'

/** Another program may take a port after it was released and before the server listens on it. */
const PORT_ATTEMPTS = 5
const SERVERS_MAX = 254

/** @param voters number of voting servers; 1 without observers starts a standalone server */
export async function startLocalEnsemble(
  voters: number,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  engine: LocalEngine = builtinEngine(),
  part: EnsemblePart | null = null,
): Promise<LocalEnsemble> {
  const observers = options.observers ?? 0
  const replicas = voters + observers
  const isNumber = Number.isInteger(voters) && Number.isInteger(observers) && voters >= 1 && observers >= 0
  if (!isNumber || replicas > SERVERS_MAX) {
    throw new ZktuneError('BadConfigValue', {
      where: 'replicas',
      what: `an ensemble cannot have ${voters} voters and ${observers} observers`,
      mend: `Use 1 to ${SERVERS_MAX} servers, typically 3 or 5 voters.`,
    })
  }
  const folders = await RunFolders.make({
    ...options,
    replicas,
    ids: part?.ids,
    form: ensembleForm(voters, settings),
    isKept: options.keep ?? false,
    dataFolder: engine.dataFolder,
  })
  const isKept = options.keep === true || !folders.isTemporary
  let firstClientPort = options.firstClientPort ?? null
  for (let attempt = 1; ; attempt++) {
    let network: EnsembleNetwork | undefined
    try {
      if (attempt === 1) await giveTree(folders, options.tree ?? null, engine)
      network = await openNetwork(folders, voters, settings, { ...options, firstClientPort }, part)
      return await startServers(folders, network, settings, options, engine, isKept)
    } catch (error) {
      network?.relays.close()
      const isPortTaken = error instanceof ZktuneError && error.code === 'PortInUse'
      if (isPortTaken && firstClientPort !== null && options.onOtherPorts !== undefined) {
        options.onOtherPorts(error.where)
        firstClientPort = null
      }
      const canUseOtherPorts = firstClientPort === null && part === null
      if (isPortTaken && canUseOtherPorts && attempt < PORT_ATTEMPTS) continue
      // With a tree, the limits of the configuration can keep a server out.
      const isEmptyTest = !isKept && (options.tree ?? null) === null
      if (error instanceof LateMinority && canUseOtherPorts && isEmptyTest && attempt === 1) continue
      await engine.close()
      if (!isKept) folders.removeNow()
      throw error
    }
  }
}

/** @throws ZktuneError ForeignData when the servers have data already */
async function giveTree(folders: RunFolders, tree: StartingTree | null, { dataFolder }: LocalEngine): Promise<void> {
  if (tree === null) return
  if (!folders.isFresh) {
    throw new ZktuneError('ForeignData', {
      where: folders.run,
      what: 'the folder has the data of an earlier start, so the servers cannot start with another tree',
      mend: 'Remove --from and --tree to continue with that data, or use an empty folder.',
    })
  }
  if (tree.login !== null && !folders.isTemporary) markCopy(folders.run)
  await copyTree(tree, folders.servers, dataFolder)
}
