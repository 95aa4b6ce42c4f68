import { readFileSync } from 'node:fs'
import type { Environment } from '../../library/call/caller.ts'
import { errnoOf } from '../../base/io/system-error.ts'

const POLL_MS = 500
const ANCESTORS_MAX = 6

interface Ancestor {
  readonly pid: number
  readonly parentPid: number
  readonly commandLine: string
}

/**
 * Calls back once when the npx (or `npm run`) that started this process has ended.
 *
 * npm starts a shell, and the shell starts zktune. SIGTERM to npm kills only the shell; SIGKILL and SIGHUP do not even
 * reach the shell. zktune gets no signal and no closed pipe. So the parent ids of the processes between npm and zktune
 * are compared with their initial values twice a second. This applies only below npm: `zktune up &` in a script keeps
 * running after the script ends, like any other program.
 */
export function watchNpmParent(environment: Environment, onEnded: () => void): void {
  if (environment['npm_execpath'] === undefined) return
  const watched = readLineage()
  if (watched === null) return
  const timer = setInterval(() => {
    if (watched()) return
    clearInterval(timer)
    onEnded()
  }, POLL_MS)
  timer.unref()
}

/** @returns a check whether the ancestors up to npm are still the same; null when npm is not among them */
function readLineage(): (() => boolean) | null {
  const parentPid = process.ppid
  if (process.platform !== 'linux') return () => process.ppid === parentPid && exists(parentPid)
  const lineage = lineageToNpm(process.pid, readAncestor)
  if (lineage === null) return null
  return () => lineage.every((each) => readAncestor(each.pid)?.parentPid === each.parentPid)
}

/** From `pid` up to the child of npm; null when npm is not among the nearest ancestors. */
export function lineageToNpm(pid: number, read: (pid: number) => Ancestor | null): Ancestor[] | null {
  const lineage: Ancestor[] = []
  let current = read(pid)
  while (current !== null && lineage.length < ANCESTORS_MAX) {
    // npm renames itself to `npm exec zktune …`; before that it is node with npm-cli.js or npx-cli.js.
    if (lineage.length > 0 && /^(npm|npx) |\/np[mx]-cli\.js/.test(current.commandLine)) return lineage
    lineage.push(current)
    current = read(current.parentPid)
  }
  return null
}

/** proc(5): `pid (comm) state ppid …`; comm may hold spaces and brackets. */
function readAncestor(pid: number): Ancestor | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1')
    const parentPid = Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1])
    const commandLine = readFileSync(`/proc/${pid}/cmdline`, 'latin1').replaceAll('\0', ' ')
    return { pid, parentPid, commandLine }
  } catch {
    return null // it has ended
  }
}

/** Windows keeps the id of a parent that has ended. */
function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return errnoOf(error) !== 'ESRCH'
  }
}
