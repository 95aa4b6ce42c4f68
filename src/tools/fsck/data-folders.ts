import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { readZooCfg } from '../../config/zoocfg/zoo-cfg.ts'

/** Where the data of one server is. */
export interface DataFolders {
  readonly format: 'apache' | 'builtin'
  /** The folder with myid. */
  readonly dataDir: string
  /** The folder with the snapshots. */
  readonly folder: string
  readonly logFolder: string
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
const TEXT_BYTES_MAX = 1024 * 1024

/**
 * Finds the data that a path stands for.
 *
 * @param path dataDir, its subfolder with the data, a zoo.cfg, one of the data files, or a folder with several servers
 * @param dataLogDir null: as in zoo.cfg, otherwise the same folder
 * @throws ZktuneError DiskFailed when there is none
 */
export function findData(path: string, dataLogDir: string | null): readonly DataFolders[] {
  if (!existsSync(path)) throw notFound(path, 'file or folder not found', 'Check the path.')
  const found = statSync(path).isDirectory() ? inFolder(path, DEPTH_MAX) : ofFile(path)
  if (found.length === 0) {
    const what = 'there is no ZooKeeper data in this folder (version-2 or zktune-1)'
    throw notFound(path, what, 'Name the dataDir of the server, or its zoo.cfg.')
  }
  if (dataLogDir === null) return found
  const [only, ...others] = found
  if (only === undefined || others.length > 0)
    throw notFound(path, `the folder has the data of ${found.length} servers`, 'Name the dataDir of one server.')
  return [{ ...only, logFolder: logFolderIn(dataLogDir, only.format) }]
}

function ofFile(file: string): readonly DataFolders[] {
  const folder = dirname(resolve(file))
  const name = basename(file)
  if (STATE_FILE.test(name)) return [stateFolder(folder)]
  return DATA_DIR_FILES.includes(name) ? inFolder(folder, 1) : [ofConfiguration(file)].flatMap((found) => found ?? [])
}

function inFolder(folder: string, depth: number): readonly DataFolders[] {
  const names = readdirSync(folder)
  if (basename(resolve(folder)) in STATE_FOLDERS || names.some((name) => STATE_FILE.test(name)))
    return [stateFolder(resolve(folder))]
  const own = Object.keys(STATE_FOLDERS).filter((name) => names.includes(name))
  if (own.length > 0) return own.map((name) => stateFolder(resolve(folder, name)))
  const configured = names.includes(CONFIGURATION) ? ofConfiguration(join(folder, CONFIGURATION)) : null
  if (configured !== null) return [configured]
  if (depth === 1) return []
  return names
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory() === true)
    .flatMap((name) => inFolder(join(folder, name), depth - 1))
}

/** @param folder the folder with the data files itself */
function stateFolder(folder: string): DataFolders {
  const name = basename(folder)
  const isBuiltin = readdirSync(folder).some((file) => BUILTIN_FILE.test(file))
  const format = name in STATE_FOLDERS ? STATE_FOLDERS[name as StateFolder] : isBuiltin ? 'builtin' : 'apache'
  return { format, dataDir: dirname(folder), folder, logFolder: folder, isMember: null }
}

/** @returns null when the folders in it have no data */
function ofConfiguration(file: string): DataFolders | null {
  const isText = statSync(file).size <= TEXT_BYTES_MAX
  const { settings } = readZooCfg(file, isText ? readFileSync(file, 'latin1') : '')
  const valueOf = (key: string): string | null => settings.get(key)?.value || null
  const dataDir = valueOf('dataDir')
  if (dataDir === null) {
    throw notFound(file, 'this is neither a data file nor a zoo.cfg with a dataDir', 'Name the dataDir of the server.')
  }
  const at = placeOf(dataDir, file)
  const name = Object.keys(STATE_FOLDERS).find((state) => existsSync(join(at, state)))
  if (name === undefined) return null
  const { format } = stateFolder(join(at, name))
  const dataLogDir = valueOf('dataLogDir')
  const serverCount = [...settings.keys()].filter((key) => /^server\.\d+$/.test(key)).length
  return {
    format,
    dataDir: at,
    folder: join(at, name),
    logFolder: dataLogDir === null ? join(at, name) : join(placeOf(dataLogDir, file), name),
    isMember: serverCount > 1 || valueOf('dynamicConfigFile') !== null,
  }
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
  throw notFound(dataLogDir, `there is no folder ${name} with a transaction log`, 'Name the dataLogDir of the server.')
}

function notFound(where: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('DiskFailed', { where, what, mend })
}
