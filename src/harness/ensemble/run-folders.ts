import { existsSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { mkdtemp } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { makeFolders } from '../../base/io/make-folders.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { formInConfig } from './ensemble-form.ts'
import { processMarkOf, newOwner, writeOwner, type RunOwner } from '../../base/io/run-owner.ts'
import { scratchFolder } from '../../base/io/own-folders.ts'

/** Subfolders of dataDir in which the two engines store their data. */
const DATA_FOLDERS = ['zktune-1', 'version-2']
const SERVER_FOLDER = /^server-(\d+)$/

/** Files and folders of one server of a local ensemble. */
export interface ServerPaths {
  readonly id: number
  /** Its zoo.cfg, and the file with its output. */
  readonly config: string
  readonly output: string
  readonly dataDir: string
  /** Null when the transaction log is in dataDir. */
  readonly dataLogDir: string | null
  /** Folders that contain only files of this server. */
  readonly ownFolders: readonly string[]
}

interface RunFoldersOptions {
  readonly replicas: number
  /** The servers that run on this machine. Absent: all, from 1 to `replicas`. */
  readonly ids?: readonly number[] | undefined
  /** Existing folders in which the run creates subfolders for data and logs; null: next to the configurations. */
  readonly dataParent?: string | null
  readonly logParent?: string | null
  /** Store the transaction log in a folder of its own. Always the case with `logParent`. */
  readonly splitsLog?: boolean
  /** A permanent folder that may contain the data of an earlier run; null: a new temporary folder. */
  readonly folder?: string | null
  /** Keep temporary folders: `zktune clean` does not remove them. Default false. */
  readonly isKept?: boolean
  /** Voters and quorum rules, as returned by `ensembleForm`. They must match an existing permanent folder. */
  readonly form?: string
  /** Subfolder of dataDir with the engine's data. If it exists, the server has run here before. */
  readonly dataFolder?: string
}

/**
 * The folders of one run:
 *
 *     <run>/server-1/zoo.cfg  server.out  data/  (log/)
 *     <dataParent>/zktune-…/server-1/data        with dataParent; likewise log with logParent
 */
export class RunFolders {
  /** Folder with the zoo.cfg and the output of each server. */
  readonly run: string
  readonly servers: readonly ServerPaths[]
  /** `run`, and those for data and logs in other places. */
  readonly roots: readonly string[]
  /** True when no server had used these folders before this run. */
  readonly isFresh: boolean
  readonly #isForApache: boolean
  /** True when the folders were created for this run. */
  readonly isTemporary: boolean
  /** Null for permanent folders. */
  #owner: RunOwner | null

  private constructor(
    roots: { readonly run: string; readonly dataRoot: string | null; readonly logRoot: string | null },
    { replicas, ids, splitsLog = false, dataFolder = 'zktune-1', isKept = false }: RunFoldersOptions,
    isTemporary: boolean,
  ) {
    const servers: ServerPaths[] = []
    for (const id of ids ?? Array.from({ length: replicas }, (_, index) => index + 1)) {
      const name = `server-${id}`
      const own = join(roots.run, name)
      const ofData = roots.dataRoot === null ? own : join(roots.dataRoot, name)
      const besideData = splitsLog ? ofData : null
      const ofLog = roots.logRoot === null ? besideData : join(roots.logRoot, name)
      const paths: ServerPaths = {
        id,
        config: join(own, 'zoo.cfg'),
        output: join(own, 'server.out'),
        dataDir: join(ofData, 'data'),
        dataLogDir: ofLog === null ? null : join(ofLog, 'log'),
        ownFolders: [...new Set([own, ofData, ...(ofLog === null ? [] : [ofLog])])],
      }
      makeFolders(own)
      makeFolders(paths.dataDir)
      if (paths.dataLogDir !== null) makeFolders(paths.dataLogDir)
      servers.push(paths)
    }
    for (const { dataDir } of servers) refuseOtherEngine(dataDir, dataFolder)
    this.run = roots.run
    this.servers = servers
    this.roots = [roots.run, roots.dataRoot, roots.logRoot].filter((root) => root !== null)
    this.isFresh = !servers.some((paths) => existsSync(join(paths.dataDir, dataFolder)))
    this.#isForApache = dataFolder === 'version-2'
    this.isTemporary = isTemporary
    this.#owner = isTemporary ? newOwner(this.roots, isKept) : null
    if (this.#owner !== null) writeOwner(this.#owner)
  }

  /**
   * @throws ZktuneError DiskFailed, or ForeignData when `folder` contains an ensemble with other members or another
   * engine's data
   */
  static async make(options: RunFoldersOptions): Promise<RunFolders> {
    const { folder = null, dataParent = null, logParent = null } = options
    if (folder !== null) {
      const run = resolve(folder)
      refuseFile(run)
      refuseOtherSize(run, options.replicas)
      if (options.form !== undefined) refuseOtherForm(run, options.form)
      return new RunFolders({ run, dataRoot: null, logRoot: null }, options, false)
    }
    const run = await freshFolder(scratchFolder())
    const roots: string[] = [run]
    try {
      const rootIn = async (parent: string | null): Promise<string | null> => {
        if (parent === null) return null
        const root = await freshFolder(resolve(parent))
        roots.push(root)
        return root
      }
      const dataRoot = await rootIn(dataParent)
      const logRoot = await rootIn(logParent)
      return new RunFolders({ run, dataRoot, logRoot }, options, true)
    } catch (error) {
      for (const root of roots) rmSync(root, { recursive: true, force: true })
      throw error
    }
  }

  /**
   * Writes zoo.cfg and myid of each server. For a new ensemble it also writes the file `initialize`, which allows a
   * server without data to vote. A server that has lost its data in an existing ensemble gets no such file, because its
   * empty vote could discard acknowledged writes.
   * @param configText returns the zoo.cfg of one server
   */
  write(configText: (paths: ServerPaths) => string): void {
    for (const paths of this.servers) {
      writeServerFiles(paths, configText(paths))
      // Apache looks for the file in the folder of its transaction log (FileTxnSnapLog.restore).
      const folder = (this.#isForApache ? paths.dataLogDir : null) ?? paths.dataDir
      if (this.isFresh) writeFileSync(join(folder, 'initialize'), '')
    }
  }

  /** Records the server processes in the owner file, so that `zktune clean` finds them after a crash. */
  noteServers(pids: readonly number[]): void {
    if (this.#owner === null) return
    this.#owner = { ...this.#owner, servers: pids.map(processMarkOf) }
    writeOwner(this.#owner)
  }

  /** Removes temporary folders. Synchronous, because it also runs while the process exits. */
  removeNow(): void {
    if (!this.isTemporary) return
    for (const root of this.roots) rmSync(root, { recursive: true, force: true, maxRetries: 3 })
  }
}

/** Writes zoo.cfg and myid. */
export function writeServerFiles(paths: ServerPaths, configText: string): void {
  // The file may contain passwords.
  writeFileSync(paths.config, configText, { mode: 0o600 })
  writeFileSync(join(paths.dataDir, 'myid'), `${paths.id}\n`)
}

/** The paths of a server with data folders of these names, beside its dataDir. Creates those that are missing. */
export function withFolders(paths: ServerPaths, dataName: string, logName: string | null): ServerPaths {
  const made = (name: string): string => {
    const folder = join(dirname(paths.dataDir), name)
    makeFolders(folder)
    return folder
  }
  return { ...paths, dataDir: made(dataName), dataLogDir: logName === null ? null : made(logName) }
}

async function freshFolder(parent: string): Promise<string> {
  try {
    return await mkdtemp(join(parent, 'zktune-'))
  } catch (error) {
    throw new ZktuneError('DiskFailed', {
      where: parent,
      what: `cannot create a folder here: ${error instanceof Error ? error.message : String(error)}`,
      mend: 'Use an existing folder with write permission.',
      cause: error,
    })
  }
}

function refuseFile(folder: string): void {
  if (!existsSync(folder) || statSync(folder).isDirectory()) return
  throw new ZktuneError('DiskFailed', {
    where: folder,
    what: 'expected a folder, found a file',
    mend: 'Use another path.',
  })
}

function refuseOtherSize(folder: string, replicas: number): void {
  const ids = existsSync(folder)
    ? readdirSync(folder).flatMap((name) => {
        const digits = SERVER_FOLDER.exec(name)?.[1]
        return digits === undefined ? [] : [Number(digits)]
      })
    : []
  if (ids.length === 0 || (ids.length === replicas && Math.max(...ids) === replicas)) return
  throw new ZktuneError('ForeignData', {
    where: folder,
    what: `the folder contains an ensemble of size ${ids.length}, but the requested size is ${replicas}`,
    mend: `Start ${ids.length} server${ids.length === 1 ? '' : 's'}, or use another folder.`,
  })
}

/** With other voters or quorum rules, a quorum may consist of servers that do not know all acknowledged writes. */
function refuseOtherForm(folder: string, form: string): void {
  const file = join(folder, 'server-1', 'zoo.cfg')
  if (!existsSync(file)) return
  const found = formInConfig(readFileSync(file, 'latin1'))
  if (found === form) return
  throw new ZktuneError('ForeignData', {
    where: folder,
    what: `the folder was created with "${found}"; starting with "${form}" could lose acknowledged writes`,
    mend: 'Use the same voters and quorum rules, or another folder.',
  })
}

/** Otherwise the engine would ignore the other engine's data and start empty. */
function refuseOtherEngine(dataDir: string, dataFolder: string): void {
  const other = DATA_FOLDERS.find((name) => name !== dataFolder && existsSync(join(dataDir, name)))
  if (other === undefined) return
  throw new ZktuneError('ForeignData', {
    where: join(dataDir, other),
    what: `the folder contains data of ${other === 'version-2' ? 'Apache ZooKeeper' : 'the built-in engine'}`,
    mend: `Use --engine ${other === 'version-2' ? 'apache' : 'builtin'}, or another folder.`,
  })
}
