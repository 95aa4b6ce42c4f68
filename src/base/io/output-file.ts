/** Files that commands write for the user. A full disk or a crash leaves the earlier file, and never half of a new one. */
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  copyFileSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  type Stats,
} from 'node:fs'
import { dirname, resolve, isAbsolute } from 'node:path'

import { ZktuneError } from '../kernel/errors.ts'
import { makeFolders } from './make-folders.ts'
import { errnoOf, explainSystemError } from './system-error.ts'

const PRIVATE = 0o600
const USUAL = 0o666

/** A large content comes in parts. */
type Content = string | Uint8Array | Iterable<string>

export interface OutputOptions {
  /** Names the file in an error. Default: its path. */
  readonly where?: string
  /** Default: the fix for the error of the operating system. */
  readonly mend?: string
  /** Refuse an existing file. */
  readonly isNew?: boolean
  /** Create missing parent folders. */
  readonly makesFolders?: boolean
  /**
   * The files from which the content is made, and which may hold secrets. The file gets only the permissions that all of
   * them have. Without a regular file among them it is private. Default: the permissions of the replaced file.
   */
  readonly sources?: readonly string[]
}

/**
 * Call it before the work begins, so that a wrong path costs no result.
 *
 * @throws ZktuneError DiskFailed
 */
export function checkOutputFile(file: string, options: OutputOptions = {}): void {
  explaining(file, options, () => {
    const existing = existingFile(file, options)
    if (existing !== undefined) accessSync(file, constants.W_OK)
    if (existing?.isFile() === false) return
    const folder = dirname(targetOf(file))
    tryFileIn(options.makesFolders === true ? nearestFolder(folder) : folder)
  })
}

/**
 * The same for a folder that gets several files. It is not created.
 *
 * @returns the names in it; none if it does not exist
 * @throws ZktuneError DiskFailed
 */
export function checkOutputFolder(folder: string, where: string): readonly string[] {
  return explainingFolder(where, () => {
    const nearest = nearestFolder(folder)
    const names = nearest === resolve(folder) ? readdirSync(folder) : []
    if (names.length === 0) tryFileIn(nearest)
    return names
  })
}

/** Turns an error of the operating system into ZktuneError DiskFailed. */
export function explainingFolder<Result>(where: string, work: () => Result): Result {
  try {
    return work()
  } catch (error) {
    if (error instanceof ZktuneError) throw error
    const { what, mend } = explainSystemError(error)
    throw new ZktuneError('DiskFailed', { where, what: `the folder cannot be written: ${what}`, mend, cause: error })
  }
}

/**
 * Creates or replaces a file atomically. A symbolic link stays, and its target is replaced.
 *
 * @throws ZktuneError DiskFailed
 */
export function writeOutputFile(file: string, content: Content, options: OutputOptions = {}): void {
  explaining(file, options, () => {
    if (options.makesFolders === true) makeFolders(dirname(file))
    const existing = existingFile(file, options)
    // A pipe or a device, such as /dev/stdout, cannot be replaced.
    if (existing?.isFile() === false) return write(openSync(file, 'w'), content)
    const target = targetOf(file)
    const draft = draftIn(dirname(target))
    const models = options.sources?.flatMap(regularFile) ?? (existing === undefined ? null : [existing])
    try {
      write(openSync(draft, 'wx', models === null ? USUAL : PRIVATE), content)
      if (models !== null) takePermissions(draft, models)
      replace(draft, target)
    } finally {
      rmSync(draft, { force: true })
    }
  })
}

function explaining(file: string, { where = file, mend }: OutputOptions, work: () => void): void {
  try {
    work()
  } catch (error) {
    if (error instanceof ZktuneError || errnoOf(error) === null) throw error
    const explained = explainSystemError(error)
    const what = `the file cannot be written: ${explained.what}`
    const usual = errnoOf(error) === 'ENOENT' ? 'Specify a file in an existing, writable folder.' : explained.mend
    throw new ZktuneError('DiskFailed', { where, what, mend: mend ?? usual, cause: error })
  }
}

function existingFile(file: string, { where = file, isNew = false }: OutputOptions): Stats | undefined {
  const refusal = (what: string, mend: string): ZktuneError => new ZktuneError('DiskFailed', { where, what, mend })
  const existing = statSync(file, { throwIfNoEntry: false })
  if (existing?.isDirectory() === true || file.endsWith('/') || file === '')
    throw refusal('the file cannot be written: it is a folder', 'Name a file.')
  if (isNew && existing !== undefined) throw refusal('the file exists', 'Choose another name, or delete the file.')
  return existing
}

/** Follows symbolic links, also to a file that does not exist yet. A loop has failed in `existingFile`. */
function targetOf(file: string): string {
  if (lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return file
  const link = readlinkSync(file)
  // Not `resolve`: the operating system must follow the links before each `..`.
  return targetOf(isAbsolute(link) ? link : `${dirname(file)}/${link}`)
}

function nearestFolder(folder: string): string {
  const path = resolve(folder)
  const exists = lstatSync(path, { throwIfNoEntry: false }) !== undefined
  return exists || dirname(path) === path ? path : nearestFolder(dirname(path))
}

/** Permissions say nothing about root, or about a folder such as /proc. */
export function tryFileIn(folder: string): void {
  const draft = draftIn(folder)
  closeSync(openSync(draft, 'wx', PRIVATE))
  rmSync(draft)
}

/** Not made from the name of the file, which may have the greatest length already. */
function draftIn(folder: string): string {
  return `${folder}/.zktune-${process.pid}-${process.hrtime.bigint().toString(36)}.draft`
}

function write(descriptor: number, content: Content): void {
  try {
    const parts = typeof content === 'string' || content instanceof Uint8Array ? [content] : content
    for (const part of parts) writeFileSync(descriptor, part)
  } finally {
    closeSync(descriptor)
  }
}

function replace(draft: string, target: string): void {
  try {
    renameSync(draft, target)
  } catch (error) {
    // A single file that is mounted into a container can only be overwritten.
    if (errnoOf(error) !== 'EBUSY') throw error
    copyFileSync(draft, target)
  }
}

function regularFile(path: string): readonly Stats[] {
  const facts = statSync(path, { throwIfNoEntry: false })
  return facts?.isFile() === true ? [facts] : []
}

function takePermissions(file: string, models: readonly Stats[]): void {
  const [first] = models
  if (first === undefined) return
  const mode = models.reduce((common, each) => common & each.mode, 0o777)
  // The permissions of one group must not pass to another one.
  const hasGroup = hasTakenOwner(file, first) && models.every(({ gid }) => gid === first.gid)
  chmodSync(file, hasGroup ? mode : (mode & 0o707) | ((mode & 0o007) << 3))
}

/** A server must be able to read a file that root has corrected. @returns whether the file has the group of the source */
function hasTakenOwner(file: string, { uid, gid }: Stats): boolean {
  try {
    chownSync(file, process.getuid?.() === 0 ? uid : -1, gid)
    return true
  } catch {
    return false
  }
}
