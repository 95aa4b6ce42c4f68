import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const COMMAND = fileURLToPath(new URL('../../zktune.mjs', import.meta.url))

/** Runs the built command in `folder`, and keeps its output there as NAME.out and NAME.err. @returns its exit code */
export async function zktune(folder: string, name: string, words: readonly string[]): Promise<number | null> {
  const files = ['out', 'err'].map((ending) => openSync(join(folder, `${name}.${ending}`), 'w'))
  const env = { ...process.env, XDG_STATE_HOME: join(folder, 'state') }
  const line = ['--pdeathsig', 'TERM', process.execPath, COMMAND, ...words]
  const child = spawn('setpriv', line, { cwd: folder, env, stdio: ['ignore', ...files] })
  files.forEach((file) => closeSync(file))
  await once(child, 'exit')
  return child.exitCode
}

/** @returns the standard output @throws unless the exit code is one of `codes` */
export async function outputOf(folder: string, name: string, words: readonly string[], codes = [0]): Promise<string> {
  const code = await zktune(folder, name, words)
  const read = (ending: string): string => readFileSync(join(folder, `${name}.${ending}`), 'utf8')
  if (code !== null && codes.includes(code)) return read('out')
  throw new Error(
    `zktune ${words.join(' ')} ended with ${code}:\n${read('out').slice(-1_000)}${read('err').slice(-1_000)}`,
  )
}
