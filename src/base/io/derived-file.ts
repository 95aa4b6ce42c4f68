import {
  chmodSync,
  chownSync,
  existsSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  type Stats,
} from 'node:fs'

const PRIVATE = 0o600

/**
 * Writes a file that is made from files of the user and may hold their secrets. The file is replaced atomically, so that a
 * full disk cannot destroy it.
 *
 * @param sources the file gets only the permissions that all of them have; without a regular file among them it is private
 */
export function writeDerivedFile(file: string, content: Uint8Array, sources: readonly string[]): void {
  const facts = sources
    .flatMap((source) => statSync(source, { throwIfNoEntry: false }) ?? [])
    .filter((each) => each.isFile())
  const target = existsSync(file) ? realpathSync(file) : file
  const draft = `${target}.${process.pid}.draft`
  try {
    writeFileSync(draft, content, { mode: PRIVATE, flag: 'wx' })
    const [first] = facts
    if (first !== undefined) {
      const mode = facts.reduce((common, each) => common & each.mode, 0o777)
      // The permissions of one group must not pass to another one.
      const hasGroup = hasTakenOwner(draft, first) && facts.every(({ gid }) => gid === first.gid)
      chmodSync(draft, hasGroup ? mode : (mode & 0o707) | ((mode & 0o007) << 3))
    }
    renameSync(draft, target)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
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
