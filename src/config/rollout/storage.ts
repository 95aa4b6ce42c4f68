/** The data files of a server between two of its configurations. */
import { RELEASE_ASSUMED } from '../catalogue/release.ts'
import { ServerView } from '../deployment/server-view.ts'
import { isPersistent, storageOf } from '../deployment/volumes.ts'
import type { FileMove, Hazard } from './change-plan.ts'
import { serversText, type Server, type Value } from './ensemble.ts'

function folderOf({ values }: Server, files: FileMove['files']): Value | undefined {
  return (files === 'logs' ? values.get('dataLogDir') : undefined) ?? values.get('dataDir')
}

/** The same volume at another path needs no move, and another volume at the same path does. */
export function movesBetween(old: Server, next: Server): readonly FileMove[] {
  return (['logs', 'snapshots'] as const).flatMap((files) => {
    const [was, is] = [old, next].map((server) =>
      storageOf({ files: server.source }, folderOf(server, files)?.whole ?? '', null),
    )
    const [from = '', to = ''] = [old, next].map((server) => folderOf(server, files)?.shown ?? '<dataDir>')
    const looksSame = from === to && folderOf(old, files)?.whole !== folderOf(next, files)?.whole
    return was === is ? [] : [{ id: next.id, files, from, to: looksSame ? to.replace('<comment', '<new comment') : to }]
  })
}

/**
 * @param restarted as they are before the stage
 * @param keepsQuorum whether a quorum serves all the time, from which an empty server can copy the tree
 */
export function volumeHazards(restarted: readonly Server[], keepsQuorum: boolean): readonly Hazard[] {
  const ids = restarted.filter(lacksVolume).map(({ id }) => id)
  if (ids.length === 0) return []
  const fact = `The data of ${serversText(ids)} is not all on a persistent volume, and a new container starts without it.`
  return [
    keepsQuorum
      ? {
          kind: 'caution',
          key: null,
          text: `${fact} The server then copies the tree from the leader. Never stop two at once.`,
        }
      : {
          kind: 'data-loss',
          key: null,
          text: `${fact} This restart can erase all znodes. First copy the data to a volume, as zktune lint describes.`,
        },
  ]
}

function lacksVolume(server: Server): boolean {
  if (server.source.container === undefined) return false
  const view = new ServerView(server.source, RELEASE_ASSUMED)
  return (['logs', 'snapshots'] as const).some(
    (files) => isPersistent(view, folderOf(server, files)?.shown ?? null) === false,
  )
}
