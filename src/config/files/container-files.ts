/** The ZooKeeper servers in Compose files, Kubernetes manifests and files of variables. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'

import { ZK_SERVER } from '../formats/start-script.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { ErrorFacts } from '../../base/kernel/errors.ts'
import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { composeContainers } from '../formats/compose.ts'
import { decodedText } from '../formats/configuration-format.ts'
import { serverOf } from '../formats/container-server.ts'
import type { ContainerServer } from '../formats/container-server.ts'
import { containerFiles, isOfAnotherImage, isSettingVariable } from '../formats/container.ts'
import type { Variable } from '../formats/container.ts'
import type { DescribedContainer, EmbeddedText, FilesBeside } from '../formats/described-container.ts'
import { readEnvFile } from '../formats/env-file.ts'
import { isManifest, Manifests } from '../formats/kubernetes.ts'
import { jvmOptionsOf, shellFor } from '../deployment/jvm-options.ts'
import type { DeployedServer } from '../deployment/deployment.ts'
import { findEntry, readProperties } from '../zoocfg/properties.ts'
import { YamlNode } from '../formats/yaml-node.ts'
import { STDIN } from './profile-files.ts'

/** A server and its name for `FILE#NAME`; null: it has none. */
export interface NamedServer {
  readonly name: string | null
  readonly files: DeployedServer
}

const ZOO_CFG_NAME = /^zoo[\w.-]*\.cfg$|^zookeeper\.(properties|conf|cfg)$/i
/** A line of a shell script that appends to a zoo.cfg or replaces text in it. */
const CHANGES_ZOO_CFG = /(?:>>|\btee\s+-a|\bsed\s.*-i|\benvsubst\b).*zoo[\w.-]*\.cfg/
const MERGE = 'Name the merged file: docker compose config > merged.yml.'
const MANIFESTS_MAX = 200
const MANIFEST_BYTES_MAX = 1024 * 1024
const HELM = /\{\{-?\s*(?:\.Values|\.Release|\.Chart|include|template|if|range|with|define|toYaml|printf|default)\b/

/** The server that the official image runs with the variables of a file. @throws ZktuneError BadConfigValue if there are none */
export function variableServers(file: string, text: string): readonly NamedServer[] {
  const variables = readEnvFile(text)
  const names = variables.map(({ name }) => name)
  if (names.some(isSettingVariable) && !isOfAnotherImage(names)) {
    const place = { line: 1, column: 1 }
    return [{ name: null, files: madeFiles(file, { name: null, variables, place, memoryBytes: null }, true) }]
  }
  const isOther = isOfAnotherImage(names)
  throw new ZktuneError('BadConfigValue', {
    where: file,
    what: isOther
      ? 'its variables belong to another image than the official one of ZooKeeper'
      : 'it has no ZOO_… variables of the official ZooKeeper image',
    mend: 'Name the zoo.cfg that the server reads.',
  })
}

/**
 * The servers in a Compose file or a Kubernetes manifest.
 *
 * @param only the name of a container, or of a text in a ConfigMap; null: all containers
 * @param readFile reads a zoo.cfg that is mounted into a container
 * @throws InvalidInput when a server's configuration is missing
 */
export function yamlServers(
  file: string,
  text: string,
  only: string | null,
  readFile: (path: string) => DeployedServer,
): readonly NamedServer[] {
  const documents = YamlNode.documents(text)
  if (HELM.test(text)) throw helmTemplate(file)
  if ('what' in documents) {
    throw new ZktuneError('BadConfigValue', {
      where: `${file}:${documents.line}:${documents.column}`,
      what: `invalid YAML: ${documents.what}`,
      mend: 'Correct the syntax, or name a zoo.cfg.',
    })
  }
  const beside = filesBeside(file)
  const manifests = new Manifests(documents.filter(isManifest), beside)
  const texts = manifests.texts(ZOO_CFG_NAME)
  const containers = [
    ...manifests.containers(),
    ...documents.filter((document) => !isManifest(document)).flatMap((document) => composeContainers(document, beside)),
  ]
  const found = containers.flatMap((container) => {
    const server = serverOf(container)
    return server === null ? [] : [{ container, server }]
  })
  // Next to servers, a container with a program of its own prepares something for them.
  const certain = found.filter(({ server }) => server.kind !== 'unreadable' || server.isDoubtful !== true)
  const servers = certain.length > 0 ? certain : found
  const chosen = servers.filter(({ container }) => only === null || container.name === only)
  const chosenTexts =
    only === null && servers.length > 0 ? [] : texts.filter(({ name }) => only === null || name === only)
  if (only === null && chosen.length === 0) for (const each of chosenTexts) checkIsComplete(file, each)
  if (chosen.length === 0 && chosenTexts.length === 0) {
    if (only === null) throw noServer(file, documents, containers)
    const names = [...servers.map(({ container }) => container.name), ...texts.map(({ name }) => name)]
    throw unknownName(file, only, names)
  }
  throwProblems(problemsOf(file, chosen, texts))
  const unread = unreadPart(file, documents)
  return [
    ...chosen.map(({ container, server }) => ({
      name: container.name,
      files: { ...filesOf(file, container, server, readFile), ...(unread === null ? {} : { unread }) },
    })),
    ...(chosen.length > 0 ? [] : chosenTexts.map((each) => ({ name: each.name, files: embeddedFiles(file, each) }))),
  ]
}

/** Other files of a Compose project, which can change the settings of its servers. */
function unreadPart(file: string, documents: readonly YamlNode[]): ErrorFacts | null {
  const [, name] = /^((?:docker-)?compose)\.ya?ml$/i.exec(basename(file)) ?? []
  const overrides = name === undefined ? [] : ['yml', 'yaml'].map((ending) => `${name}.override.${ending}`)
  const override = overrides.find((each) => existsSync(besidePath(file, each)))
  const include = documents.map((document) => document.at('include')).find((node) => !node.isAbsent)
  if (override === undefined && include === undefined) return null
  return {
    where: include === undefined ? file : `${file}:${include.place.line}`,
    what:
      include === undefined ? `${override} is not read, and may change these settings` : 'included files are not read',
    mend: MERGE,
  }
}

export function unknownName(file: string, name: string, names: readonly (string | null)[]): ZktuneError {
  const known = [...new Set(names.flatMap((each) => each ?? []))]
  return new ZktuneError('BadConfigValue', {
    where: `${file}#${name}`,
    what: `there is no ZooKeeper server "${name}" in this file`,
    mend:
      known.length === 0
        ? `Name the file alone: ${file}.`
        : `Select one: ${known.map((each) => `${file}#${each}`).join(', ')}.`,
  })
}

interface FoundServer {
  readonly container: DescribedContainer
  readonly server: ContainerServer
}

/** Containers with the same reason share one problem. */
function problemsOf(file: string, servers: readonly FoundServer[], texts: readonly EmbeddedText[]): readonly Problem[] {
  const problems = new Map<string, { readonly problem: Problem; readonly names: string[] }>()
  for (const { container, server } of servers) {
    if (server.kind !== 'unreadable') continue
    const { what, copy, place } = server
    const name = container.name ?? 'the container'
    const known = problems.get(what)
    if (known !== undefined) {
      known.names.push(name)
      continue
    }
    const [text] = texts
    const alternative = text === undefined ? '' : ` The one in the ConfigMap is ${file}#${text.name}.`
    const mend = `${copyText(container, copy)}${alternative}`
    problems.set(what, {
      names: [name],
      problem: { code: 'BadConfigValue', where: `${file}:${place.line}`, what, mend },
    })
  }
  return [...problems.values()].map(({ problem, names }) => {
    return { ...problem, what: `zktune cannot read the configuration of ${names.join(', ')}: ${problem.what}` }
  })
}

/** How to get the file out of the container. */
function copyText({ platform, name }: DescribedContainer, path: string | null): string {
  if (path === null) return 'Name the zoo.cfg that the server reads.'
  const command =
    platform === 'compose'
      ? `docker compose cp ${name ?? 'SERVICE'}:${path} zoo.cfg`
      : `kubectl exec POD -- cat ${path} > zoo.cfg`
  return `Copy the file that the server reads, and name it: ${command}.`
}

function filesOf(
  file: string,
  container: DescribedContainer,
  server: ContainerServer,
  readFile: (path: string) => DeployedServer,
): DeployedServer {
  if (server.kind === 'unreadable') throw new TypeError('unreadable servers are problems')
  const release = server.release === null ? {} : { release: server.release }
  const { memoryBytes, variables } = container
  switch (server.kind) {
    case 'variables':
      return { ...madeFiles(file, container, server.isIdKnown), ...release }
    case 'text':
      return {
        ...embeddedFiles(file, server.text),
        ...{ host: hostOf(memoryBytes), jvm: jvmOf(file, variables) },
        ...unusedNote(file, container),
        ...release,
      }
    case 'file': {
      const { file: name, text, dynamic } = readFile(besidePath(file, server.path))
      return {
        ...{ file: name, text, host: hostOf(memoryBytes), jvm: jvmOf(file, variables) },
        ...(dynamic === undefined ? {} : { dynamic }),
        ...unusedNote(file, container),
        ...release,
      }
    }
  }
}

/** The start script does not change a zoo.cfg that is there. */
function unusedNote(file: string, { name, variables }: DescribedContainer): Pick<DeployedServer, 'note'> {
  const unused = variables.filter((each) => each.name !== 'ZOO_MY_ID' && isSettingVariable(each.name))
  if (unused.length === 0) return {}
  const names = [...new Set(unused.map((each) => each.name))].join(', ')
  const verb = names.includes(',') ? 'have' : 'has'
  return { note: `${file}: ${name ?? 'the container'} reads a mounted zoo.cfg, so ${names} ${verb} no effect.` }
}

/** The files that the start script writes. */
function madeFiles(
  file: string,
  container: Pick<DescribedContainer, 'name' | 'variables' | 'place' | 'memoryBytes'>,
  isIdKnown: boolean,
): DeployedServer {
  const { name, variables, place, memoryBytes } = container
  const { lines, myid } = containerFiles(variables, place)
  return {
    file,
    text: `${lines.map(({ text }) => text).join('\n')}\n`,
    ...(isIdKnown ? { myid: { file, text: myid } } : {}),
    jvm: jvmOf(file, variables),
    host: hostOf(memoryBytes),
    made: { writer: 'container image', lines, place, name, variables },
  }
}

/** A zoo.cfg that stands in a manifest. */
function embeddedFiles(file: string, { name, text, placeOfLine, others }: EmbeddedText): DeployedServer {
  const lines = text.split(/\r\n|\n|\r/).map((line, index) => ({ text: line, place: placeOfLine(index) }))
  const bytes = Buffer.from(text).toString('latin1')
  const dynamic = findEntry(readProperties(bytes), 'dynamicConfigFile')?.value.trim()
  const members = dynamic === undefined ? undefined : others.get(basename(dynamic))
  return {
    file,
    text: bytes,
    ...(dynamic === undefined ? {} : { dynamic: members === undefined ? null : { file, text: members } }),
    made: { writer: null, lines, place: placeOfLine(0), name, variables: [] },
  }
}

/** @throws ZktuneError BadConfigValue when a script beside the zoo.cfg adds lines to it before the server starts */
function checkIsComplete(file: string, { name, placeOfLine, others }: EmbeddedText): void {
  const script = [...others].find(([, text]) => CHANGES_ZOO_CFG.test(text))?.[0]
  if (script === undefined) return
  throw new ZktuneError('BadConfigValue', {
    where: `${file}:${placeOfLine(0).line}`,
    what: `${script} in the same ConfigMap changes this zoo.cfg before the server starts`,
    mend: `Copy the file that the server reads, and name it: kubectl exec POD -- cat /conf/zoo.cfg > zoo.cfg. To read the unchanged text: ${file}#${name}.`,
  })
}

function hostOf(memoryBytes: number | null): NonNullable<DeployedServer['host']> {
  return { dataDir: null, dataLogDir: null, cores: null, openFiles: null, somaxconn: null, memoryBytes }
}

function jvmOf(file: string, variables: readonly Variable[]): NonNullable<DeployedServer['jvm']> {
  const shell = shellFor(ZK_SERVER)
  for (const { name, value, place } of variables) {
    const origin = { file, line: place.line, offset: null, quote: '', variable: name }
    shell.values.set(name, [{ text: value, origin, doubt: null }])
  }
  const options = jvmOptionsOf(file, ZK_SERVER, shell)
  return { ...options, heapMaxBytes: options.heap.kind === 'known' ? options.heap.bytes : null }
}

function filesBeside(file: string): FilesBeside {
  const folder = file === STDIN ? '.' : dirname(file)
  return {
    read: (path) => textAt(besidePath(file, path)),
    isFolder: (path) => statSync(besidePath(file, path), { throwIfNoEntry: false })?.isDirectory() === true,
    manifests: () =>
      readdirSync(folder)
        .filter((name) => /\.ya?ml$/i.test(name) && resolve(folder, name) !== resolve(file))
        .slice(0, MANIFESTS_MAX)
        .flatMap((name) => textAt(join(folder, name)) ?? []),
  }
}

function besidePath(file: string, path: string): string {
  return isAbsolute(path) ? path : join(file === STDIN ? '.' : dirname(file), path)
}

function textAt(path: string): string | null {
  try {
    const facts = statSync(path)
    return facts.isFile() && facts.size <= MANIFEST_BYTES_MAX ? decodedText(readFileSync(path, 'latin1')) : null
  } catch {
    return null
  }
}

function helmTemplate(file: string): ZktuneError {
  return new ZktuneError('BadConfigValue', {
    where: file,
    what: 'this is a template of a Helm chart, not a manifest',
    mend: 'Render it, and name the result: helm template CHART > manifests.yaml.',
  })
}

function noServer(
  file: string,
  documents: readonly YamlNode[],
  containers: readonly DescribedContainer[],
): ZktuneError {
  const kinds = [...new Set(documents.flatMap((document) => document.at('kind').text ?? []))]
  const strimzi = documents.find((document) => !document.at('spec', 'zookeeper').isAbsent)
  if (strimzi !== undefined && kinds.includes('Kafka')) {
    return new ZktuneError('BadConfigValue', {
      where: `${file}:${strimzi.at('spec', 'zookeeper').place.line}`,
      what: 'Strimzi makes the configuration of its ZooKeeper servers from this resource, and zktune does not',
      mend: 'Copy the file that a server reads, and name it: kubectl exec POD -- cat /tmp/zookeeper.properties > zoo.cfg.',
    })
  }
  if (kinds.includes('ZookeeperCluster')) {
    return new ZktuneError('BadConfigValue', {
      where: file,
      what: 'an operator makes the configuration of its ZooKeeper servers from this resource, and zktune does not',
      mend: 'Copy the zoo.cfg that a server reads out of its pod, and name it.',
    })
  }
  const unread = unreadPart(file, documents)
  if (unread !== null) {
    const what = `there is no ZooKeeper server in this file, and ${unread.what}`
    throw new ZktuneError('BadConfigValue', { ...unread, what })
  }
  const images = [...new Set(containers.flatMap(({ image }) => image ?? []))]
  const content =
    images.length > 0
      ? `its containers run ${images.slice(0, 5).join(', ')}`
      : kinds.length > 0
        ? `it describes ${kinds.slice(0, 5).join(', ')}`
        : 'it is neither a Compose file nor a Kubernetes manifest with containers'
  return new ZktuneError('BadConfigValue', {
    where: file,
    what: `there is no ZooKeeper server in this file: ${content}`,
    mend: 'Name the zoo.cfg that the server reads.',
  })
}
