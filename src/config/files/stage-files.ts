/** The user's own files as one server needs them in one stage. Nothing is written to disk. */
import { basename, dirname, relative, sep } from 'node:path'

import { Secret } from '../../base/kernel/secret.ts'
import { RELEASE_ASSUMED } from '../catalogue/release.ts'
import type { DeployedServer, Deployment } from '../deployment/deployment.ts'
import type { Change } from '../deployment/edits.ts'
import { ServerView } from '../deployment/server-view.ts'
import type { StageServer } from '../rollout/change-plan.ts'
import { changedLines } from '../rollout/ensemble.ts'
import type { StageFile } from '../rollout/written-plan.ts'
import { withChanges } from './changed-files.ts'
import { everyServer } from './server-files.ts'
import { identityOf, UserFiles } from './user-files.ts'

/** The file that names all others. */
export function mainFileOf({ container, unit, file }: DeployedServer): string {
  return container?.file ?? unit?.file ?? file
}

export function ownView(server: DeployedServer): ServerView {
  return new ServerView(server, server.release ?? RELEASE_ASSUMED)
}

/**
 * Each edit is read back, so the files give the server exactly its settings.
 *
 * @param keepsList whether the server list stays the same in the whole plan
 * @returns a clause that says why there are no files
 */
export function stageFiles(
  server: StageServer,
  deployment: Deployment,
  keepsList: boolean,
): readonly [StageFile, ...StageFile[]] | string {
  const { source, overrides, members } = server
  const main = mainFileOf(source)
  const texts = ownTexts(source, deployment)
  if (!texts.has(identityOf(main))) return 'the settings do not come from a file'
  const hasOtherList =
    !keepsList && (Boolean(source.dynamic) || changedLines(ownView(source).members, members).length > 0)
  if (overrides.size > 0 || hasOtherList) {
    if (source.made === undefined) texts.set(identityOf(source.file), server.files.text.reveal())
    const service = source.container?.name ?? null
    const name = service === null ? main : `${main}#${service}`
    const servers = everyServer(name, new UserFiles(texts))
    const changes = openChanges(server, ownView(servers[0] ?? source))
    if (typeof changes === 'string') return changes
    const list: readonly Change[] = hasOtherList ? [{ kind: 'members', members }] : []
    const { files, refused } = withChanges({ name, servers, texts: new Secret(texts) }, [...list, ...changes])
    if (refused[0] !== undefined) return refused[0].why
    for (const { file, after } of files) texts.set(identityOf(file), after)
  }
  return namedFiles(source, texts)
}

/** A setting without a line gets its default. */
function openChanges({ overrides }: StageServer, view: ServerView): readonly Change[] | string {
  const changes: Change[] = []
  for (const [key, wanted] of overrides) {
    if (wanted?.reveal() === view.whole(key)?.reveal()) continue
    const value = wanted?.reveal() ?? view.defaultOf(key)?.toString()
    if (value === undefined) return `zktune does not remove ${key} from this kind of file`
    changes.push({ kind: 'setting', key, value })
  }
  return changes
}

function ownTexts(source: DeployedServer, { servers, texts }: Deployment): Map<string, string> {
  const main = identityOf(mainFileOf(source))
  const others = servers.map((server) => identityOf(mainFileOf(server))).filter((path) => path !== main)
  const foreign = servers.map(({ file }) => identityOf(file)).filter((path) => path !== identityOf(source.file))
  // A reader also looks into the manifests beside a file, which mostly describe other programs.
  const isPart = (path: string): boolean =>
    !foreign.includes(path) &&
    basename(path) !== 'myid' &&
    !(source.container?.platform !== 'compose' && /\.ya?ml$/i.test(path)) &&
    (others.length === 0 || dirname(path) === dirname(main))
  return new Map([...(texts?.reveal() ?? [])].filter(([path]) => path === main || isPart(path)))
}

/** The files keep their places beside each other. A plain configuration gets the name that the server reads. */
function namedFiles(source: DeployedServer, texts: ReadonlyMap<string, string>): readonly [StageFile, ...StageFile[]] {
  const main = identityOf(mainFileOf(source))
  const paths = [...texts.keys()]
  let folder = dirname(main)
  while (paths.some((path) => relative(folder, path).startsWith(`..${sep}`))) folder = dirname(folder)
  const fileOf = (path: string): StageFile => ({
    name: path === main && path.endsWith('.cfg') ? 'zoo.cfg' : relative(folder, path).replaceAll(sep, '/'),
    content: new Secret(texts.get(path) ?? ''),
    source: path,
  })
  return [fileOf(main), ...paths.filter((path) => path !== main).map(fileOf)]
}
