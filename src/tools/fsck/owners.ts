import { existsSync, readdirSync, statSync, type Stats } from 'node:fs'
import { basename, join } from 'node:path'
import { fileTextSync } from '../../base/io/file-text.ts'
import { commandLine } from '../../base/text/command-line.ts'
import type { DataFolders } from './data-folders.ts'
import type { FsckFinding } from './data-report.ts'

const READ = 0o4
const WRITE = 0o2

interface Access {
  readonly finding: Omit<FsckFinding, 'severity' | 'effect'>
  /** The files that the server may not read, or the folder in which it may not write. */
  readonly closed: readonly string[]
}

/**
 * Takes the owner of a data folder for the user of the server. Files of another user appear when somebody has started
 * the server as root once.
 */
export function judgeOwners({ folder, logFolder }: DataFolders): readonly Access[] {
  return [...new Set([folder, logFolder])].filter((each) => existsSync(each)).flatMap(judgeFolder)
}

function judgeFolder(folder: string): Access[] {
  const owner = statSync(folder)
  const user = userName(owner.uid)
  const may = ({ uid, gid, mode }: Stats, right: number): boolean => {
    if (owner.uid === 0) return true
    const groupShift = gid === owner.gid ? 3 : 0
    return (mode & (right << (uid === owner.uid ? 6 : groupShift))) !== 0
  }
  const files = readdirSync(folder).flatMap((name) => {
    const facts = statSync(join(folder, name), { throwIfNoEntry: false })
    return facts === undefined || name.startsWith('aside-') ? [] : [{ path: join(folder, name), facts }]
  })
  const unreadable = (some: typeof files): string[] =>
    some.filter(({ facts }) => !may(facts, READ)).map(({ path }) => path)
  const foreign = files.filter(({ facts }) => facts.uid !== owner.uid)
  const found: Access[] = []
  const [first] = foreign
  if (first !== undefined) {
    const closed = unreadable(foreign)
    const names = `${foreign.length === 1 ? 'the file belongs' : `${foreign.length} files belong`} to ${userName(first.facts.uid)}, but the folder to ${user}`
    const what = closed[0] === undefined ? names : `${names}. ${user} cannot read ${basename(closed[0])}`
    const fix =
      owner.uid === 0
        ? { mend: `Run \`${commandLine('chown -R USER', [folder])}\` with the user that runs the server.` }
        : {
            mend: `Give the files to ${user}, if that user runs the server.`,
            commands: [commandLine(`chown -R ${owner.uid}`, [folder])],
          }
    const where = foreign.length === 1 ? first.path : folder
    found.push({ finding: { rule: 'foreign-owner', where, what, ...fix }, closed })
  }
  const closed = [
    ...(may(owner, WRITE) ? [] : [folder]),
    ...unreadable(files.filter((file) => !foreign.includes(file))),
  ]
  const [where] = closed
  if (where === undefined) return found
  const what = `its owner ${user} may not ${where === folder ? 'write in the folder' : 'read the file'}`
  const fix = { mend: 'Give the owner access.', commands: [commandLine('chmod -R u+rwX', [folder])] }
  return [...found, { finding: { rule: 'no-access', where, what, ...fix }, closed }]
}

function userName(uid: number): string {
  const users = fileTextSync('/etc/passwd').split('\n')
  return users.find((line) => line.split(':')[2] === String(uid))?.split(':')[0] ?? `user ${uid}`
}
