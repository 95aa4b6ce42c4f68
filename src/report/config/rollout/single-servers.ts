/** Servers that the operator stops and starts one by one: with zkServer.sh, systemd or Compose. */
import { shellWord } from '../../../base/text/command-line.ts'
import type { StageServer } from '../../../config/rollout/change-plan.ts'
import { serversText, withId } from '../../../config/rollout/ensemble.ts'
import { moveSentences } from '../../../config/rollout/short-steps.ts'
import { allServers } from '../../../config/rollout/stateful-set.ts'
import { moveCommand } from './move-command.ts'
import { quoted, runnerOf, serviceOf } from './runner.ts'
import { emptyFolders, movesOf, type Platform, type StageContext } from './stage-steps.ts'

export function singleServers(context: StageContext): Platform {
  const { plan, stage, earlier, folders } = context
  const services = (servers: readonly StageServer[]): number =>
    new Set(servers.map(({ source }) => serviceOf(source))).size
  const losesService = services(allServers(plan)) > services(plan.stages.at(-1)?.servers ?? [])
  const runner = (servers: readonly StageServer[], id: number, label: string): ReturnType<typeof runnerOf> => {
    const source = withId(servers, id)?.source
    if (source === undefined) throw new TypeError(`server ${id} is not in the stage`)
    const isForeign = source.container !== undefined && services(servers) < servers.length && label !== '$ID'
    const isNamed = !isForeign && (label !== '$ID' || (services(servers) === 1 && source.container === undefined))
    return runnerOf(source, isNamed ? shellWord(serviceOf(source) ?? '') : '"$SERVICE"', losesService)
  }
  const stop = (id: number, label = String(id)): string => `Stop server ${label}${runner(earlier, id, label).stop}`
  const start = (id: number, label = String(id)): string =>
    `Start server ${label}${runner(stage.servers, id, label).start}`
  const install = (id: number, label = String(id)): string => {
    const folder = folders.find(({ ids }) => ids.includes(id))
    if (folder?.kind !== 'files')
      return `Make the edits of this stage in the files of server ${label}.${withId(earlier, id) === undefined ? ' Begin with those of a running server, and give it its own id.' : ''}`
    return `Install the files of ${quoted(folder.name.replace(/(?<=server-).*/, () => label))} on server ${label}.`
  }
  const upgrade = (id: number, label = String(id)): string | null => {
    const edit = stage.edits.find(({ key, ids }) => key === 'release' && (ids?.includes(id) ?? true))
    return edit === undefined || stage.keys.includes('container.image')
      ? null
      : `Switch server ${label} to ZooKeeper ${edit.value}.`
  }
  const move = (id: number, label = String(id)): string | null => {
    const moves = movesOf(context).filter((each) => each.id === id)
    const old = withId(earlier, id)
    const next = withId(stage.servers, id)
    if (moves.length === 0 || old === undefined || next === undefined) return null
    const command = moveCommand(moves, old, next)
    const how =
      command === null ? `. ${moveSentences(moves, 1).join(' ')}` : runner(stage.servers, id, label).onData(command)
    return `Move the files of server ${label}${how}`
  }
  return {
    prepare: [],
    stop: (ids) => ids.map((id) => stop(id)),
    start: (action) =>
      action.ids.flatMap((id) => [
        ...emptyFolders(action, id),
        ...[upgrade, install, move, start].flatMap((step) => step(id) ?? []),
      ]),
    restart: ({ ids }) => [stop, upgrade, install, move, start].flatMap((step) => forEach(ids, step)),
    handOver: (id, wait) => [stop(id), wait, `Start server ${id}${runner(earlier, id, String(id)).resume}`],
  }
}

/** One step for all servers of a round, or one for each group of servers whose words differ. */
function forEach(ids: readonly number[], step: (id: number, label: string) => string | null): readonly string[] {
  const texts = ids.map((id) => step(id, ids.length === 1 ? String(id) : '$ID'))
  return [...new Set(texts)].flatMap((text) => {
    const own = ids.filter((_, index) => texts[index] === text)
    if (text === null) return []
    return own.length === ids.length ? text : `Only for ${serversText(own)}: ${text}`
  })
}
