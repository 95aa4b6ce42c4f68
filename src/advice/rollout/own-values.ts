/**
 * One side can have the files of each server, and the other side those of only one. That server then shows the change. All that it keeps,
 * the others keep too, with their own values and volumes.
 */
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { changedKeys, textOf, withId, type ConfiguredEnsemble, type Server, type Sides } from './ensemble.ts'

export function withOwnValues({ before, after }: Sides): Sides {
  return { before: completed(before, after), after: completed(after, before) }
}

function completed(side: ConfiguredEnsemble, other: ConfiguredEnsemble): ConfiguredEnsemble {
  const complete = (server: Server): Server => {
    const own = withId(other.servers, server.id)
    if (server.isStandIn !== true || own === undefined || own.isStandIn === true) return server
    const model = counterpartOf(server, side, other)
    if (model === undefined) return server
    const isKept = (key: string): boolean => model.values.get(key)?.whole === server.values.get(key)?.whole
    const values = new Map([
      ...[...own.values].filter(([key]) => isKept(key)),
      ...[...server.values].filter(([key]) => !isKept(key)),
    ])
    return { ...server, values, mounts: withOwnVolumes(server.source, model.source, own.source) }
  }
  const [first, ...rest] = side.servers
  return { ...side, servers: [complete(first), ...rest.map(complete)] }
}

/** The server whose files stand in, as the other side has it. */
function counterpartOf(standIn: Server, side: ConfiguredEnsemble, other: ConfiguredEnsemble): Server | undefined {
  const owner = side.servers.find(({ source, isStandIn }) => source === standIn.source && isStandIn !== true)
  if (owner !== undefined) return withId(other.servers, owner.id)
  const distance = (server: Server): number => changedKeys(server, standIn).length
  return other.servers
    .filter((server) => textOf(server, 'dataDir') === textOf(standIn, 'dataDir'))
    .toSorted((one, another) => distance(one) - distance(another))[0]
}

function withOwnVolumes(standIn: DeployedServer, model: DeployedServer, own: DeployedServer): DeployedServer {
  const { container } = standIn
  if (container === undefined) return standIn
  const volumes = container.volumes.map((volume) => {
    const kept = model.container?.volumes.find(
      ({ source, storage }) => source === volume.source && storage === volume.storage,
    )
    const ownVolume = own.container?.volumes.find(({ path }) => path === kept?.path)
    return ownVolume === undefined ? volume : { ...ownVolume, path: volume.path }
  })
  return { ...standIn, container: { ...container, volumes } }
}
