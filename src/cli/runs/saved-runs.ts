/** Finds a saved run by what the user has typed. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { RESULT_FILE } from '../../harness/measure/result/run-record.ts'
import { resultsParent } from '../../library/call/results-place.ts'
import type { Shell } from '../shell/shell.ts'

/** Places from the end, among the runs with a result. */
const FROM_END = new Map(Object.entries({ latest: 1, last: 1, previous: 2 }))
const NAMES_SHOWN = 3

/**
 * @param typed a path, `latest`, `previous`, the name that `history` prints, or a part of only one name
 * @param results the value of `--results`
 * @returns a path
 * @throws ZktuneError UnknownName
 */
export function findRun(typed: string, results: string | false | undefined, { environment }: Shell): string {
  if (existsSync(typed)) return typed
  const given = results === false ? undefined : results
  const parent = resultsParent(given, environment)
  const names = namesIn(parent)
  const found = matching(typed, names, parent)
  const [name] = found
  if (name !== undefined && found.length === 1) return join(parent, name)
  const history = commandLine('zktune history', [], { '--results': given })
  const isEmpty = names.length === 0 && !typed.includes('/')
  const unknown = (what: string, mend: string): ZktuneError =>
    new ZktuneError('UnknownName', { where: typed, what, mend })
  if (found.length > 1)
    throw unknown(
      `${found.length} saved runs have such a name`,
      `Specify one, such as ${found.slice(-NAMES_SHOWN).join(' or ')}.`,
    )
  if (isEmpty)
    throw unknown(
      `there are no saved runs in ${parent}`,
      'Run zktune bench first, or name their folder with --results.',
    )
  throw unknown('no such saved run', `Use latest, a path, or a name from: ${history}`)
}

function matching(typed: string, names: readonly string[], parent: string): readonly string[] {
  const place = FROM_END.get(typed.toLowerCase())
  if (place !== undefined) {
    return [names.filter((name) => existsSync(join(parent, name, RESULT_FILE))).at(-place) ?? []].flat()
  }
  // Names have dashes where a time has colons.
  const part = typed.replaceAll(':', '-').replace(/\/$/, '')
  const ways = [
    (name: string) => name === part,
    (name: string) => name.startsWith(part),
    (name: string) => name.includes(part),
  ]
  return part === '' ? [] : (ways.map((way) => names.filter(way)).find((found) => found.length > 0) ?? [])
}

/** Oldest first, because a name starts with its time. */
function namesIn(parent: string): readonly string[] {
  if (!existsSync(parent)) return []
  return readdirSync(parent, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
    .toSorted()
}
