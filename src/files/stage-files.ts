/** The user's own files as one server needs them in one stage. Nothing is written to disk. */
import { basename, dirname, sep } from 'node:path'

import { Secret } from '../base/kernel/secret.ts'
import { findKnob } from '../config/catalogue/catalogue.ts'
import type { DeployedServer, Deployment } from '../config/deployment/deployment.ts'
import type { Change } from '../config/deployment/edits.ts'
import { ownView, type ServerView } from '../config/deployment/server-view.ts'
import type { StageServer } from '../advice/rollout/change-plan.ts'
import { changedLines } from '../advice/rollout/ensemble.ts'
import type { StageFile } from '../advice/rollout/written-plan.ts'
import { readProperties, withoutProperty } from '../config/zoocfg/properties.ts'
import { withChanges } from './changed-files.ts'
import { installedNames, mainFileOf, type Deployments } from './installed-names.ts'
import { everyServer } from './server-files.ts'
import { identityOf, UserFiles } from './user-files.ts'

/**
 * Each edit is read back, so the files give the server exactly its settings.
 *
 * @param keepsList whether the server list stays the same in the whole plan
 * @returns a clause that says why there are no files
 */
export function stageFiles(
  server: StageServer,
  deployments: Deployments,
  keepsList: boolean,
): readonly [StageFile, ...StageFile[]] | string {
  const { source, overrides, members } = server
  const main = mainFileOf(source)
  const original = ownTexts(source, deployments[server.side])
  const texts = new Map(original)
  if (!texts.has(identityOf(main))) return 'the settings do not come from a file'
  const hasOtherList =
    !keepsList && (Boolean(source.dynamic) || changedLines(ownView(source).members, members).length > 0)
  if (overrides.size > 0 || hasOtherList) {
    if (source.made === undefined) texts.set(identityOf(source.file), configurationText(server))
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
  const holders = holdersOfSecrets(server, deployments.before)
  const [first, ...others] = [...installedNames(server, deployments, [...texts.keys()])].map(
    ([name, path]): StageFile => ({
      name,
      content: new Secret(texts.get(path) ?? ''),
      sources: [...(texts.get(path) === original.get(path) ? [] : holders), path],
    }),
  )
  if (first === undefined) throw new TypeError('a server has its main file')
  return [first, ...others]
}

/** A secret can stand under any unknown key. */
function maybeSecret(key: string): boolean {
  const knob = findKnob(key)
  return knob === null || knob.isSecret === true
}

/** A secret that the user keeps in an option of the JVM stays out of zoo.cfg. */
function configurationText({ source, overrides, files }: StageServer): string {
  const { optionKeys } = ownView(source)
  return [...optionKeys]
    .filter((key) => overrides.has(key) && maybeSecret(key))
    .reduce((text, key) => withoutProperty(readProperties(text), key), files.text.reveal())
}

/** The old files from which a stage takes a secret into the new ones. */
function holdersOfSecrets({ overrides }: StageServer, { texts }: Deployment): readonly string[] {
  const files = [...(texts?.reveal() ?? [])]
  return [...overrides].flatMap(([key, value]) => {
    if (value === null || !maybeSecret(key)) return []
    const holders = files.filter(([, text]) => text.includes(value.reveal()))
    // An escaped or encoded value can come from any of them.
    return (holders.length > 0 ? holders : files).map(([path]) => path)
  })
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
    (others.length === 0 || path.startsWith(dirname(main) + sep))
  return new Map([...(texts?.reveal() ?? [])].filter(([path]) => path === main || isPart(path)))
}
