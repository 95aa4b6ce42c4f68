/** Data folders that keep their path and get their first persistent volume. Their files would end with the old container. */
import { RELEASE_ASSUMED } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { innermost, isPersistent } from '../../config/deployment/volumes.ts'
import type { Stage, StageServer } from './change-plan.ts'
import { withId } from './ensemble.ts'

/** The folders that a checklist copies out of the old container. */
export function foldersToCopy(old: DeployedServer, next: DeployedServer): readonly string[] {
  const { container } = old
  if (container === undefined || container.platform !== next.container?.platform) return []
  if (container.name !== next.container.name) return []
  const before = new ServerView(old, RELEASE_ASSUMED)
  const after = new ServerView(next, RELEASE_ASSUMED)
  const folders = dataFolders(before)
  if (folders.join() !== dataFolders(after).join()) return []
  // In Compose, such a mount can be a tmpfs, which is empty after the stop.
  const endsWithStop = (folder: string): boolean =>
    container.platform === 'compose' && innermost(container.volumes, folder)?.isPersistent === false
  return folders
    .filter((folder) => isPersistent(before, folder) === false && isPersistent(after, folder) === true)
    .filter((folder) => !endsWithStop(folder) && !/[<#\p{Cc}]/u.test(folder))
}

/** @param earlier the servers before the stage */
export function copiesIn({ servers }: Stage, earlier: readonly StageServer[], id: number): readonly string[] {
  const old = withId(earlier, id)
  const next = withId(servers, id)
  return old === undefined || next === undefined ? [] : foldersToCopy(old.source, next.source)
}

/** The manifest of the pod that receives the files, within the folder of a stage. @param id can be a variable of the shell */
export function copyPodFile(id: number | string): string {
  return `copy/server-${id}.yaml`
}

export function copyPodName(set: string, id: number | string): string {
  return `${set}-copy-${id}`
}

function dataFolders(view: ServerView): readonly string[] {
  return [...new Set(['dataDir', 'dataLogDir'].flatMap((key) => view.written(key) ?? []))]
}
