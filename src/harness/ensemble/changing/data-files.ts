import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withFolders, type RunFolders, type ServerPaths } from '../run-folders.ts'
import type { ServerSetup } from './server-setup.ts'

/** `snapshots` stands for all files but the logs. */
type FileKind = 'logs' | 'snapshots'

const LOG_FILE = /^log\./

/** The data folders of stopped servers, and the work of an operator on them. */
export class DataFiles {
  readonly #folders: RunFolders
  readonly #dataFolder: string

  /** @param dataFolder the subfolder for the data of the engine */
  constructor(folders: RunFolders, dataFolder: string) {
    this.#folders = folders
    this.#dataFolder = dataFolder
  }

  /** Creates the folders that are missing. */
  pathsOf({ id, dataDir, dataLogDir }: ServerSetup): ServerPaths {
    const paths = this.#folders.servers.find((each) => each.id === id)
    if (paths === undefined) throw new RangeError(`there is no server ${id}`)
    return withFolders(paths, dataDir, dataLogDir)
  }

  has(kind: FileKind, setup: ServerSetup): boolean {
    return this.#namesOf(kind, setup).length > 0
  }

  move(kind: FileKind, from: ServerSetup, to: ServerSetup): void {
    this.#transfer(kind, from, to, renameSync)
  }

  copy(from: ServerSetup, to: ServerSetup): void {
    this.erase(to)
    for (const kind of ['logs', 'snapshots'] as const)
      this.#transfer(kind, from, to, (source, target) => cpSync(source, target, { recursive: true }))
  }

  erase(setup: ServerSetup): void {
    for (const kind of ['logs', 'snapshots'] as const)
      rmSync(this.#folderOf(kind, setup), { recursive: true, force: true })
  }

  /** Allows a server without data to vote. Apache looks for the file beside its log (FileTxnSnapLog.restore). */
  initialize(setup: ServerSetup): void {
    const { dataDir, dataLogDir } = this.pathsOf(setup)
    writeFileSync(join((setup.plan.apache === null ? null : dataLogDir) ?? dataDir, 'initialize'), '')
  }

  #transfer(kind: FileKind, from: ServerSetup, to: ServerSetup, act: (source: string, target: string) => void): void {
    const source = this.#folderOf(kind, from)
    const target = this.#folderOf(kind, to)
    mkdirSync(target, { recursive: true, mode: 0o700 })
    for (const name of this.#namesOf(kind, from)) act(join(source, name), join(target, name))
  }

  #namesOf(kind: FileKind, setup: ServerSetup): readonly string[] {
    const folder = this.#folderOf(kind, setup)
    return existsSync(folder) ? readdirSync(folder).filter((name) => LOG_FILE.test(name) === (kind === 'logs')) : []
  }

  #folderOf(kind: FileKind, setup: ServerSetup): string {
    const { dataDir, dataLogDir } = this.pathsOf(setup)
    return join((kind === 'logs' ? dataLogDir : null) ?? dataDir, this.#dataFolder)
  }
}
