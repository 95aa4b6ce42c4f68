/** Decides where the server in a container gets its zoo.cfg from. */
import { readImage } from './container-image.ts'
import type { ContainerImage } from './container-image.ts'
import { isOfAnotherImage, isSettingVariable } from './container.ts'
import type { Place } from './container.ts'
import type { DescribedContainer, EmbeddedText } from './described-container.ts'
import type { Release } from '../catalogue/release.ts'

export type ContainerServer =
  /** The start script of the official image writes the file from the variables. */
  | { readonly kind: 'variables'; readonly release: Release | null; readonly isIdKnown: boolean }
  | { readonly kind: 'file'; readonly release: Release | null; readonly path: string; readonly place: Place }
  | { readonly kind: 'text'; readonly release: Release | null; readonly text: EmbeddedText }
  /** `what` is a clause, `copy` the path of the file in the container if it is known. */
  | {
      readonly kind: 'unreadable'
      readonly what: string
      readonly copy: string | null
      readonly place: Place
      /** It starts a program of its own, which may be no server. */
      readonly isDoubtful?: boolean
    }

const STARTS_SERVER = /zkServer|QuorumPeerMain|ZooKeeperServerMain|zookeeper-server-start/
const START_SCRIPT = /docker-entrypoint\.sh/
const CLIENT =
  /\b(zkCli|zkCleanup|zkTxnLogToolkit|zkSnapShotToolkit|zkSnapshotComparer|zkSnapshotRecursiveSummaryToolkit)\b/
const WAITING = /^(sh |bash |\/bin\/(ba)?sh )?(-c )?\W*(sleep|tail|nc|echo|true|curl|wget|until|while)\b/
const CONF_FOLDER = '/conf'

/** @returns null if the container runs no ZooKeeper server */
export function serverOf(container: DescribedContainer): ContainerServer | null {
  const { image, variables, missing, entrypoint, command, place } = container
  const read = image === null ? null : readImage(image)
  const names = variables.map(({ name }) => name)
  const program = [entrypoint, command].filter((part) => part !== null).join(' ')
  const isStarting = STARTS_SERVER.test(program) || START_SCRIPT.test(program)
  if (!isStarting && (CLIENT.test(program) || WAITING.test(program))) return null
  const isOther = read?.kind === 'other-zookeeper'
  // An image of one's own, made from the official one, takes its variables.
  const isDerived =
    !isOfAnotherImage(names) && names.some(isSettingVariable) && !(isOther && read.configuration !== null)
  if (isOther && !isDerived) return otherServer(read, container)
  const isOfficial = read?.kind === 'official' || isDerived
  if (!isOfficial) return null
  const release = read?.kind === 'official' ? read.release : null
  const unreadable = (what: string, at = place): ContainerServer => ({
    kind: 'unreadable',
    what,
    copy: path,
    place: at,
  })

  const [, folder = variables.findLast(({ name }) => name === 'ZOO_CONF_DIR')?.value ?? CONF_FOLDER] =
    /--config\s+(\/\S+)/.exec(program) ?? []
  const [, path = `${folder}/zoo.cfg`] = /start(?:-foreground)?\s+(\/[^\s;&"']+)/.exec(program) ?? []
  const isScript = program.includes('\n') || /[;&|>]/.test(program)
  if (isScript && /zoo[\w.-]*\.cfg/.test(program.replaceAll(`start-foreground ${path}`, ''))) {
    return unreadable(`its ${programName(container)} writes zoo.cfg, instead of the start script of the image`)
  }
  const runsScript = entrypoint === null || START_SCRIPT.test(entrypoint)
  if (program !== '' && !isStarting) {
    const what = runsScript ? 'starts another program' : 'replaces the start script of the image'
    return { kind: 'unreadable', what: `its ${programName(container)} ${what}`, copy: path, place, isDoubtful: true }
  }
  const mounted = mountedServer(container, path, release)
  if (mounted !== null) return mounted
  if (!runsScript) return unreadable(`its ${programName(container)} replaces the start script of the image`)
  if (path !== `${folder}/zoo.cfg`) return unreadable(`it reads ${path}, which is in the image`)

  const assigned = [...program.matchAll(/\b(ZOO_\w+)=/g)].map(([, name = '']) => name)
  const computed = assigned.find((name) => name !== 'ZOO_MY_ID' && isSettingVariable(name))
  if (computed !== undefined) return unreadable(`its ${programName(container)} sets ${computed}`)
  const unknown = missing.find(({ name }) => name === null || (name !== 'ZOO_MY_ID' && isSettingVariable(name)))
  if (unknown !== undefined) return unreadable(`some of its variables are not known: ${unknown.why}`, unknown.place)
  const isIdKnown = !assigned.includes('ZOO_MY_ID') && !missing.some(({ name }) => name === 'ZOO_MY_ID')
  return { kind: 'variables', release, isIdKnown }
}

/** Null if the server finds nothing at `path` but what the image has there. */
function mountedServer(container: DescribedContainer, path: string, release: Release | null): ContainerServer | null {
  const mounted = container.mountedAt(path)
  switch (mounted?.kind) {
    case undefined:
      return null
    case 'file':
      return { kind: 'file', release, path: mounted.path, place: mounted.place }
    case 'text':
      return { kind: 'text', release, text: mounted.text }
    case 'missing':
      return {
        kind: 'unreadable',
        what: `it reads ${path}, which is mounted, and ${mounted.why}`,
        copy: path,
        place: mounted.place,
      }
  }
}

function otherServer(
  { name, configuration: path, keepsMounted }: Extract<ContainerImage, { kind: 'other-zookeeper' }>,
  container: DescribedContainer,
): ContainerServer {
  const { variables, place, entrypoint, command } = container
  // The image of the Kubernetes tutorial.
  const [, folder] = /--conf_dir=([^\s"']+)/.exec(`${entrypoint ?? ''} ${command ?? ''}`) ?? []
  const copy = path ?? (folder === undefined ? null : `${folder}/zoo.cfg`)
  const mounted = keepsMounted ? mountedServer(container, path ?? `${CONF_FOLDER}/zoo.cfg`, null) : null
  if (mounted !== null) return mounted
  const has = variables.some((each) => each.name.startsWith('ZOO')) ? ', whose variables have other meanings' : ''
  const writes = path === null ? 'which makes its zoo.cfg in a way that zktune does not know' : `which writes ${path}`
  return { kind: 'unreadable', what: `it runs ${name}${has}, ${has === '' ? '' : 'and '}${writes}`, copy, place }
}

/** As the file calls it. */
function programName({ platform, entrypoint }: DescribedContainer): string {
  if (platform === 'compose') return entrypoint === null ? '`command`' : '`entrypoint`'
  return entrypoint === null ? '`args`' : '`command`'
}
