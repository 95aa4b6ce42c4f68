/** The folder of a stage as the input of another plan: its rollback. */
import { readdirSync } from 'node:fs'
import { basename, join, resolve, sep } from 'node:path'
import { isFolder } from './optional-file.ts'

const STAGE = /^stage-(\d+)$/
/** A file of an earlier kind names those of the later ones. */
const MAIN_FILES = [
  /^(docker-)?compose\.ya?ml$/,
  /\.(ya?ml|json)$/,
  /\.service$/,
  /\.(cfg|properties|conf)$/,
  /^(?!myid$)/,
]

/** @returns the main file of each server, or the one that all share; none if the path is no folder of a stage */
export function stageFilesAt(path: string): readonly { readonly file: string; readonly id: number | null }[] {
  if (!STAGE.test(basename(resolve(path))) || !isFolder(path)) return []
  const servers = readdirSync(path).filter((name) => /^server-\d+$/.test(name) && isFolder(join(path, name)))
  return (servers.length === 0 ? [''] : servers).flatMap((server) => {
    const folder = join(path, server)
    const names = readdirSync(folder).filter((name) => !isFolder(join(folder, name)))
    const [main] = MAIN_FILES.flatMap((kind) => names.filter((name) => kind.test(name)))
    return main === undefined
      ? []
      : { file: join(folder, main), id: server === '' ? null : Number(server.slice('server-'.length)) }
  })
}

/** Whether both paths are in stages of one plan, the second in the earlier one. */
export function leadsToEarlierStage(from: string, to: string): boolean {
  const [one = [], other = []] = [from, to].map((path) => resolve(path).split(sep))
  const index = one.findIndex((name, at) => name !== other[at])
  const numberOf = (name = ''): number => Number(STAGE.exec(name)?.[1])
  return numberOf(other[index]) < numberOf(one[index])
}
