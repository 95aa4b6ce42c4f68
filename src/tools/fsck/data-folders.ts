import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { commandLine } from '../../base/text/command-line.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { everyServer, isConfigurationName } from '../../files/server-files.ts'
import { UserFiles } from '../../files/user-files.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import { namesIn } from './apache-files.ts'

/** Where the data of one server is. */
export interface DataFolders {
  readonly format: 'apache' | 'builtin'
  /** The folder with myid. */
  readonly dataDir: string
  /** The folder with the snapshots. */
  readonly folder: string
  readonly logFolder: string
  /** The server takes `folder` and `logFolder` for two folders. It compares their names only. */
  readonly isLogApart: boolean
  /** Null: no configuration was read. */
  readonly server: DeployedServer | null
  /** Whether the server belongs to an ensemble; null: unknown, because no zoo.cfg was read. */
  readonly isMember: boolean | null
}

const STATE_FOLDERS = { 'version-2': 'apache', 'zktune-1': 'builtin' } as const
type StateFolder = keyof typeof STATE_FOLDERS

/** Not `snapshot.d.ts`, of which Node projects are full. */
const STATE_FILE = /^(log|snapshot)\.[0-9a-f]+(-|\.(gz|snappy)$|$)|^(accepted|current)Epoch$|^watermark$/
const BUILTIN_FILE = /^log\.[0-9a-f]+-[0-9]+-[0-9a-f]{8}$|^watermark$/
const DATA_DIR_FILES = ['myid', 'initialize', 'zktune.pid', 'zookeeper_server.pid']
const CONFIGURATION = 'zoo.cfg'
/** `zktune up --data FOLDER` keeps the data of its servers two levels below. */
const DEPTH_MAX = 3

/**
 * Finds the data that a path stands for.
 *
 * @param path dataDir, its subfolder with the data, a configuration, one of the data files, or a folder with several servers
 * @param dataLogDir null: as in zoo.cfg, otherwise the same folder
 * @param server the settings for the data; null: those in `path`, if any
 * @throws ZktuneError DiskFailed when there is none
 */
export function findData(
  path: string,
  dataLogDir: string | null,
  server: DeployedServer | null = null,
): readonly DataFolders[] {
  const file = existsSync(path) ? path : path.replace(/#[^#/]+$/, '')
  if (!existsSync(file)) throw notFound(path, 'file or folder not found', 'Check the path.')
  const own = statSync(file).isDirectory() ? inFolder(file, DEPTH_MAX) : ofFile(path)
  const found = server === null ? own : own.map((each) => withServer(each, server, dataLogDir !== null))
  if (found.length === 0) {
    const what = 'there is no ZooKeeper data in this folder (version-2 or zktune-1)'
    throw notFound(path, what, 'Specify the dataDir of the server, or its zoo.cfg.')
  }
  if (dataLogDir === null) return found
  const [only, ...others] = found
  if (only === undefined || others.length > 0)
    throw notFound(path, `the folder has the data of ${found.length} servers`, 'Specify the dataDir of one server.')
  const logFolder = logFolderIn(dataLogDir, only.format)
  return [
    isSameFolder(logFolder, only.folder)
      ? { ...only, logFolder: only.folder, isLogApart: false }
      : { ...only, logFolder, isLogApart: true },
  ]
}

function ofFile(file: string): readonly DataFolders[] {
  const folder = dirname(resolve(file))
  const name = basename(file)
  if (STATE_FILE.test(name) || basename(folder) in STATE_FOLDERS) return [stateFolder(folder)]
  return DATA_DIR_FILES.includes(name) ? inFolder(folder, 1) : ofConfiguration(file)
}

function inFolder(folder: string, depth: number): readonly DataFolders[] {
  const names = readdirSync(folder)
  if (basename(resolve(folder)) in STATE_FOLDERS || names.some((name) => STATE_FILE.test(name)))
    return [stateFolder(resolve(folder))]
  const own = Object.keys(STATE_FOLDERS).filter((name) => names.includes(name))
  if (own.length > 0) return own.map((name) => stateFolder(resolve(folder, name)))
  const configured = names.includes(CONFIGURATION) ? ofConfiguration(join(folder, CONFIGURATION)) : []
  if (configured.length > 0) return configured
  if (depth === 1) return []
  return names
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory() === true)
    .flatMap((name) => inFolder(join(folder, name), depth - 1))
}

/** @param folder the folder with the data files itself */
function stateFolder(folder: string): DataFolders {
  const name = basename(folder)
  const isBuiltin = readdirSync(folder).some((file) => BUILTIN_FILE.test(file))
  const byContent = isBuiltin ? 'builtin' : 'apache'
  const format = name in STATE_FOLDERS ? STATE_FOLDERS[name as StateFolder] : byContent
  return {
    format,
    dataDir: dirname(folder),
    folder,
    logFolder: folder,
    isLogApart: false,
    server: null,
    isMember: null,
  }
}

/** @returns the servers whose folders have data */
function ofConfiguration(file: string): readonly DataFolders[] {
  const servers = serversIn(file)
  const found = servers.flatMap((server) => foldersOf(server) ?? [])
  if (found.length === 0 && servers.some(({ container }) => container !== undefined)) {
    const mend = `Specify the folder of its volume, and add ${commandLine('--config', [file])}.`
    throw notFound(file, 'the data of the container is not in a folder that the file names', mend)
  }
  return found.filter(({ folder }, index) => found.findIndex((other) => other.folder === folder) === index)
}

function serversIn(file: string): readonly DeployedServer[] {
  const other = notFound(
    file,
    'this is neither a data file nor a zoo.cfg with a dataDir',
    'Specify the dataDir of the server.',
  )
  try {
    const servers = everyServer(file, new UserFiles())
    if (servers.some((server) => new ServerView(server, RELEASE_DEFAULT).written('dataDir'))) return servers
  } catch (error) {
    if (!(error instanceof ZktuneError)) throw error
    if (isConfigurationName(file)) throw notFound(error.where, error.what, error.mend)
  }
  throw other
}

/** @returns null when the folders in the configuration have no data, or are not on this machine */
function foldersOf(server: DeployedServer): DataFolders | null {
  const view = new ServerView(server, RELEASE_DEFAULT)
  const dataDir = hostPathOf(view.written('dataDir') ?? '', server)
  const dataLogDir = isLogApart(view) ? hostPathOf(view.written('dataLogDir') ?? '', server) : dataDir
  if (dataDir === null || dataLogDir === null) return null
  const name = (Object.keys(STATE_FOLDERS) as StateFolder[]).find((state) =>
    [dataDir, dataLogDir].some((each) => existsSync(join(each, state))),
  )
  if (name === undefined) return null
  const places = { dataDir, folder: join(dataDir, name), logFolder: join(dataLogDir, name) }
  return { format: STATE_FOLDERS[name], ...places, isLogApart: isLogApart(view), server, isMember: isMemberIn(view) }
}

/** The folders may be a copy, or a volume of a container; the paths in the configuration then mean nothing here. */
function withServer(folders: DataFolders, server: DeployedServer, hasLogFolder: boolean): DataFolders {
  const own = foldersOf(server)
  if (own !== null && isSameFolder(own.folder, folders.folder)) return own
  const view = new ServerView(server, RELEASE_DEFAULT)
  const hasLog = hasLogFolder || namesIn(folders.logFolder).some((name) => name.startsWith('log.'))
  if (isLogApart(view) && !hasLog) {
    const what = `the folder has no transaction log, and ${server.file} has a separate dataLogDir`
    throw notFound(folders.folder, what, 'Add --data-log-dir with the folder that has the log of this server.')
  }
  return { ...folders, server, isMember: isMemberIn(view) }
}

/** The folders here are then a guess, because the working folder of the server is unknown. */
export function hasRelativeFolder({ server }: DataFolders): boolean {
  const view = server && new ServerView(server, RELEASE_DEFAULT)
  return ['dataDir', 'dataLogDir'].some((key) => !isAbsolute(view?.written(key) || '/'))
}

/** java.io.File removes only repeated and final slashes. */
function isLogApart(view: ServerView): boolean {
  const [dataDir, dataLogDir] = ['dataDir', 'dataLogDir'].map((key) =>
    (view.written(key) ?? '').replace(/\/+(?=\/|$)/g, ''),
  )
  return dataLogDir !== '' && dataLogDir !== dataDir
}

function isMemberIn(view: ServerView): boolean | null {
  if (view.isDistributed || view.lacksDynamicFile) return true
  return view.whyListUnknown === null ? false : null
}

function isSameFolder(one: string, other: string): boolean {
  return existsSync(one) && existsSync(other) && realpathSync(one) === realpathSync(other)
}

/** @returns null for a folder of a container that is not mounted from this machine */
function hostPathOf(folder: string, { container, file }: DeployedServer): string | null {
  if (folder === '') return null
  if (container === undefined) return placeOf(folder, file)
  const [volume] = container.volumes
    .filter(({ path }) => `${folder}/`.startsWith(`${path.replace(/\/$/, '')}/`))
    .sort((one, other) => other.path.length - one.path.length)
  if (volume?.source === undefined || !/^[./]/.test(volume.source)) return null
  return join(resolve(dirname(container.file), volume.source), folder.slice(volume.path.length))
}

/** A server resolves a relative path in its working directory, which is often the parent of conf/. */
function placeOf(folder: string, configuration: string): string {
  const beside = dirname(resolve(configuration))
  const candidates = [resolve(folder), resolve(beside, folder), resolve(beside, '..', folder)]
  return isAbsolute(folder) ? folder : (candidates.find((candidate) => existsSync(candidate)) ?? resolve(folder))
}

function logFolderIn(dataLogDir: string, format: DataFolders['format']): string {
  const name = format === 'apache' ? 'version-2' : 'zktune-1'
  const inside = join(dataLogDir, name)
  if (existsSync(inside)) return resolve(inside)
  if (existsSync(dataLogDir) && readdirSync(dataLogDir).some((file) => STATE_FILE.test(file)))
    return resolve(dataLogDir)
  throw notFound(
    dataLogDir,
    `there is no folder ${name} with a transaction log`,
    'Specify the dataLogDir of the server.',
  )
}

function notFound(where: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('DiskFailed', { where, what, mend })
}
