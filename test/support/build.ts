import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const INPUTS = ['src', 'build.mjs', 'tsconfig.json', 'tsconfig.build.json', 'package.json', 'package-lock.json']
const STAMP = 'node_modules/.cache/zktune-built'

/** Compiles changed sources, for tests that run the compiled programs. A build takes seconds even without a change. */
export default function build(): void {
  buildIn('.')
}

export function buildIn(root: string): void {
  const stamp = join(root, STAMP)
  // Read before the build, so that an edit during the build counts as a change.
  const inputs = stateOf(root, INPUTS)
  const state = (): string => `${inputs} ${stateOf(root, ['dist'])}`
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return
  execFileSync(process.execPath, ['build.mjs', '--prepare'], { cwd: root, stdio: 'inherit' })
  mkdirSync(dirname(stamp), { recursive: true })
  writeFileSync(stamp, state())
}

/** @returns a hash of the name, the size and the time of each file */
function stateOf(root: string, names: readonly string[]): string {
  const hash = createHash('sha256')
  const add = (path: string): void => {
    const stat = statSync(path, { throwIfNoEntry: false })
    if (stat?.isDirectory() === true) for (const name of readdirSync(path)) add(join(path, name))
    else hash.update(`${path} ${stat?.size} ${stat?.ctimeMs}\n`)
  }
  for (const name of names) add(join(root, name))
  return hash.digest('hex')
}
