/** The data files of a server between two of its configurations. */
import { RELEASE_ASSUMED } from '../../config/catalogue/release.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { isPersistent, storageOf, volumeOf, type Container } from '../../config/deployment/volumes.ts'
import type { FileMove, Hazard } from './change-plan.ts'
import { serversText, withId, type Server, type Value } from './ensemble.ts'
import { foldersToCopy } from './new-volumes.ts'
import { unknownPlaces } from './own-places.ts'

const OFFICIAL_IMAGE = /^((docker\.io\/)?(library\/)?)zookeeper([:@]|$)/
/** The `VOLUME`s of that image. */
const OFFICIAL_VOLUMES = /^\/(data|datalog)(\/|$)/

function folderOf({ values }: Server, files: FileMove['files']): Value | undefined {
  return (files === 'logs' ? values.get('dataLogDir') : undefined) ?? values.get('dataDir')
}

function shownFolder(server: Server, files: FileMove['files'], age: 'present' | 'new'): string {
  const key = files === 'logs' && server.values.has('dataLogDir') ? 'dataLogDir' : 'dataDir'
  return unknownPlaces(server).has(key) ? `<its ${age} ${key}>` : (folderOf(server, files)?.shown ?? '<dataDir>')
}

/** The same volume at another path needs no move, and another volume at the same path does. */
export function movesBetween(old: Server, next: Server): readonly FileMove[] {
  return (['logs', 'snapshots'] as const).flatMap((files) => {
    const [was, is] = [old, next].map((server) =>
      storageOf({ files: server.mounts ?? server.source }, folderOf(server, files)?.whole ?? '', null),
    )
    const from = shownFolder(old, files, 'present')
    const to = shownFolder(next, files, 'new')
    const looksSame = from === to && folderOf(old, files)?.whole !== folderOf(next, files)?.whole
    return was === is ? [] : [{ id: next.id, files, from, to: looksSame ? to.replace('<comment', '<new comment') : to }]
  })
}

/**
 * @param restarted as they are before the stage
 * @param running as they are after it
 * @param keepsQuorum whether a quorum serves all the time, from which an empty server can copy the tree
 */
export function volumeHazards(
  restarted: readonly Server[],
  running: readonly Server[],
  keepsQuorum: boolean,
): readonly Hazard[] {
  const lacking = restarted.filter((server) => passingFolders(server).length > 0)
  const ids = lacking.map(({ id }) => id)
  if (ids.length === 0) return []
  if (lacking.every((old) => keepsAnonymousVolumes(old, withId(running, old.id) ?? old))) {
    const text = `The data of ${serversText(ids)} is on anonymous volumes. Compose keeps them when it recreates a container, but after docker compose down or rm the server starts without its data.`
    return [{ kind: 'caution', key: null, text }]
  }
  if (lacking.every((old) => isCopiedWhole(old, withId(running, old.id) ?? old))) {
    const isPod = lacking[0]?.source.container?.platform === 'kubernetes'
    const clients = isPod && !keepsQuorum ? ' All clients must stop before the copy.' : ''
    const text = `A new volume is empty. Copy the files of ${serversText(ids)} to it before the old container is deleted, as the checklist does.${clients}`
    return [{ kind: 'caution', key: null, text }]
  }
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

/** The data folders without a persistent volume. */
function passingFolders(server: Server): readonly string[] {
  if (server.source.container === undefined) return []
  const view = new ServerView(server.source, RELEASE_ASSUMED)
  return (['logs', 'snapshots'] as const)
    .flatMap((files) => folderOf(server, files)?.shown ?? [])
    .filter((folder) => isPersistent(view, folder) === false)
}

function isCopiedWhole(old: Server, next: Server): boolean {
  const copied = foldersToCopy(old.source, next.source)
  return passingFolders(old).every((folder) => copied.includes(folder))
}

function keepsAnonymousVolumes(old: Server, next: Server): boolean {
  const hasThem = ({ source: { container, knowledge } }: Server): boolean =>
    knowledge.platform.kind === 'known' &&
    container?.platform === 'compose' &&
    container.name === old.source.container?.name &&
    passingFolders(old).every((folder) => isOnVolumeOfImage(container, folder))
  return hasThem(old) && hasThem(next) && movesBetween(old, next).length === 0
}

function isOnVolumeOfImage(container: Container, folder: string): boolean {
  const volume = volumeOf(container, folder)
  if (volume !== null) return !container.volumes.includes(volume)
  return OFFICIAL_IMAGE.test(container.image ?? '') && OFFICIAL_VOLUMES.test(folder)
}
