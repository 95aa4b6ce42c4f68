import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { commandLine } from '../../base/text/command-line.ts'
import type { DataFolders } from './data-folders.ts'
import type { FsckFinding } from './data-report.ts'

const OTHERS_READ = 0o004
const GROUP_READ = 0o040

/** Files of another user than the folder's. They appear when somebody has started the server as root once. */
export function judgeOwners({ folder, logFolder }: DataFolders): FsckFinding[] {
  return [...new Set([folder, logFolder])].filter((each) => existsSync(each)).flatMap(judgeFolder)
}

function judgeFolder(folder: string): FsckFinding[] {
  const owner = statSync(folder)
  const foreign = readdirSync(folder).flatMap((name) => {
    const facts = statSync(join(folder, name), { throwIfNoEntry: false })
    return facts === undefined || facts.uid === owner.uid ? [] : [{ name, facts }]
  })
  const [first] = foreign
  if (first === undefined) return []
  const unreadable = foreign.find(({ facts }) => {
    const isReadable = (facts.mode & OTHERS_READ) !== 0 || (facts.gid === owner.gid && (facts.mode & GROUP_READ) !== 0)
    return owner.uid !== 0 && !isReadable
  })
  const names = `${foreign.length === 1 ? 'the file belongs' : `${foreign.length} files belong`} to ${userName(first.facts.uid)}, but the folder to ${userName(owner.uid)}`
  const consequence = unreadable === undefined ? '' : `. ${userName(owner.uid)} cannot read ${unreadable.name}`
  return [
    {
      rule: 'foreign-owner',
      severity: unreadable === undefined ? 'warning' : 'error',
      where: foreign.length === 1 ? join(folder, first.name) : folder,
      what: names + consequence,
      mend: `Run \`${commandLine('chown -R USER', [folder])}\` with the user that runs the server.`,
      effect: unreadable === undefined ? 'none' : 'refusal',
    },
  ]
}

function userName(uid: number): string {
  try {
    const line = readFileSync('/etc/passwd', 'utf8')
      .split('\n')
      .find((each) => each.split(':')[2] === String(uid))
    return line?.split(':')[0] ?? `user ${uid}`
  } catch {
    return `user ${uid}`
  }
}
