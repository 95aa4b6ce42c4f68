/** With `--from k8s://…`, the objects in the cluster stand in for `--config`. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { isClusterAddress } from '../../config/formats/cluster-address.ts'
import { clusterFiles } from '../../tools/inputs/cluster-files.ts'
import type { RecommendFacts } from '../../tools/recommend/facts/recommend-facts.ts'
import type { Caller } from '../call/caller.ts'
import { CLUSTER_FOLDER, clusterAt, saveCopies } from '../plan/cluster-source.ts'
import { askAhead, connectStringOf } from '../plan/production-source.ts'
import { readFacts } from './read-facts.ts'
import type { RecommendRequest } from './recommend-request.ts'
import { splitProfiles } from './profile-plan.ts'

function needsClusterFiles({ method, flags, resumed }: RecommendRequest): boolean {
  const profiles = method === 'quick' ? splitProfiles(flags).others : (flags.profile ?? [])
  return (
    (flags.from ?? []).some(isClusterAddress) && resumed === null && flags.config === undefined && profiles.length === 0
  )
}

/** @throws ZktuneError UsageConflict */
export function refuseUnsavedCluster(request: RecommendRequest): void {
  if (!needsClusterFiles(request)) return
  throw new ZktuneError('UsageConflict', {
    where: '--print-config',
    what: 'this flag needs the manifest as a file',
    mend: `Add --config. With --quick, recommend saves the manifest in the folder ${CLUSTER_FOLDER} of its output.`,
  })
}

/** @param asked its folder is claimed */
export async function requestAndFacts(
  asked: RecommendRequest,
  caller: Caller,
): Promise<{ readonly request: RecommendRequest; readonly facts: RecommendFacts }> {
  const { flags, method } = asked
  const connect = connectStringOf(flags.from ?? [])
  if (!needsClusterFiles(asked)) return { request: asked, facts: await readFacts(asked, caller) }
  // A search may be resumed from another working directory.
  const folder = join(method === 'trials' ? asked.folder : asked.output, CLUSTER_FOLDER)
  // This reads the pods and the answers at the same time. Each takes several seconds.
  if (method === 'quick') await askAhead(flags, caller, { command: 'recommend', isCalculation: true })
  const { deployment, files, notes } = clusterFiles(await clusterAt(connect, caller), folder)
  for (const note of notes) caller.progress.note(note)
  const request = { ...asked, flags: { ...flags, ...(deployment && { config: deployment.name }) } }
  try {
    saveCopies(files)
    const facts = await readFacts(request, caller)
    return { request, facts: { ...facts, clusterNotes: [...notes, ...(facts.clusterNotes ?? [])] } }
  } catch (error) {
    // The next attempt needs an empty folder.
    rmSync(folder, { recursive: true, force: true })
    throw error
  }
}
