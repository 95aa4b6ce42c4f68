import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { Run } from '../../command-line.ts'

export interface RehearsedChange {
  readonly run: Run
  /** Has the folders `old` and `new`, and the temporary files of the run. */
  readonly folder: string
}

/** Starts a rehearsal. `FOLDER` in a text is the folder of the test. @param javaEnv of the new deployment */
export function rehearseChange(
  { before, after, javaEnv }: { readonly before: string; readonly after: string; readonly javaEnv?: string },
  ...words: readonly string[]
): RehearsedChange {
  const folder = mkdtempSync(join(tmpdir(), 'rehearsal-'))
  const write = (side: string, name: string, text: string): string => {
    mkdirSync(join(folder, side), { recursive: true })
    writeFileSync(join(folder, side, name), text.replaceAll('FOLDER', folder))
    return join(folder, side, name)
  }
  if (javaEnv !== undefined) write('new', 'java.env', javaEnv)
  const files = ['--config', write('old', 'zoo.cfg', before), '--change-to', write('new', 'zoo.cfg', after)]
  const run = new Run(['verify', ...files, ...words], folder)
  onTestFinished(async () => {
    run.child.kill('SIGINT')
    await run.ended
    rmSync(folder, { recursive: true })
  })
  return { run, folder }
}
