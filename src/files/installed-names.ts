/** The names of the files in a stage. A draft such as `zoo.cfg.new` gets the name that the server reads, so that it replaces that file. */
import { basename, dirname, join, relative, sep } from 'node:path'

import type { DeployedServer, Deployment } from '../config/deployment/deployment.ts'
import { TEMPLATE_ENDING } from '../config/formats/template.ts'
import type { StageServer } from '../advice/rollout/change-plan.ts'
import { identityOf } from './user-files.ts'

const SCRIPT = /java\.env|zookeeper-env\.sh|environment|hbase-env(?:-zookeeper|-master)?\.sh|jvm\.config/
const COMPOSE_FILE = /^(docker-)?compose\.ya?ml/
/** The rest of a name after these endings marks a draft or a backup. */
const UP_TO_ENDING = /^.*\.(properties|conf|service|env|xml|ya?ml|j2|erb)\b/

export type Deployments = Readonly<Record<StageServer['side'], Deployment>>

/** The file that names all others. */
export function mainFileOf({ container, unit, file }: DeployedServer): string {
  return container?.file ?? unit?.file ?? file
}

/** @returns the paths by their names, the main file first. The files keep their places beside each other. */
export function installedNames(
  { source, side }: StageServer,
  deployments: Deployments,
  paths: readonly string[],
): ReadonlyMap<string, string> {
  const main = identityOf(mainFileOf(source))
  let folder = dirname(main)
  while (paths.some((path) => relative(folder, path).startsWith(`..${sep}`))) folder = dirname(folder)
  const names = new Map<string, string>()
  const add = (path: string, name: string): void => {
    const inStage = relative(folder, join(dirname(path), name)).replaceAll(sep, '/')
    if (!names.has(inStage) && ![...names.values()].includes(path)) names.set(inStage, path)
  }
  add(main, mainName(source, deployments))
  const named = identityOf(deployments[side].name)
  const script = [deployments[side], deployments.before]
    .map(({ name }) => SCRIPT.exec(basename(name))?.[0])
    .find(Boolean)
  if (paths.includes(named) && script !== undefined && !TEMPLATE_ENDING.test(named)) add(named, script)
  for (const path of paths) add(path, basename(path))
  return names
}

function mainName(source: DeployedServer, { before, after }: Deployments): string {
  const own = basename(mainFileOf(source))
  const [today = own, next = own] = [before, after].map(({ servers }) => {
    const same = servers.find((server) => kindOf(server) === kindOf(source))
    return same && basename(mainFileOf(same))
  })
  const found = (pattern: RegExp): string | undefined => (pattern.exec(today) ?? pattern.exec(next))?.[0]
  switch (kindOf(source)) {
    case 'kubernetes':
      // kubectl applies a manifest of any name.
      return own
    case 'compose':
      return found(COMPOSE_FILE) ?? UP_TO_ENDING.exec(own)?.[0] ?? own
    case 'configuration':
      return found(/\.cfg\b/) === undefined
        ? (found(/^zookeeper\.(properties|conf)\b/) ?? found(UP_TO_ENDING) ?? 'zoo.cfg')
        : 'zoo.cfg'
    case 'unit':
    case 'generated':
      return found(/^hbase-site\.xml/) ?? found(UP_TO_ENDING) ?? today
  }
}

function kindOf({
  container,
  unit,
  made,
}: DeployedServer): 'kubernetes' | 'compose' | 'unit' | 'configuration' | 'generated' {
  if (container !== undefined) return container.platform
  if (unit !== undefined) return 'unit'
  return made === undefined || made.writer === 'Solr' ? 'configuration' : 'generated'
}
