import { ownVersion } from '../base/io/own-version.ts'
import { ZktuneError } from '../base/kernel/errors.ts'
import type { Environment } from '../library/call/caller.ts'
import { EXIT } from './shell/failure.ts'
import { Interrupt, onlyReads } from './shell/interrupt.ts'
import { watchNpmParent } from './shell/npm-parent.ts'
import type { Progress } from './shell/progress.ts'
import { reportFailure, runCli } from './run.ts'
import type { Shell } from './shell/shell.ts'
import { terminalOf } from './shell/terminal.ts'

interface ProcessContext {
  /** The words after `zktune`. */
  readonly words: readonly string[]
  readonly environment: Environment
  readonly progress: Progress
}

/** The only place that prints and exits. Commands reach the process only through the Shell that is made here. */
export async function runProcess({ words, environment, progress }: ProcessContext): Promise<void> {
  const complain = (text: string): void => {
    process.stderr.write(text)
  }

  const interrupt = new Interrupt({
    onFirst: (cause) => {
      const again = cause === 'SIGINT' ? '. Press Ctrl-C again to exit immediately.' : ''
      progress.note(`${cause}: stopping${again}`)
    },
    // Exit handlers end the child processes and remove the folders.
    onSecond: () => process.exit(EXIT.interrupted),
  })

  const shell: Omit<Shell, 'settings'> = {
    terminal: terminalOf(process.stdout, environment),
    print: (text) => {
      process.stdout.write(text)
    },
    streams: () => ({ input: process.stdin, output: process.stdout }),
    environment,
    version: ownVersion(),
    progress,
    signal: interrupt.signal,
  }

  if (!onlyReads(words)) interrupt.listenTo(process)
  watchNpmParent(process.env, () => interrupt.end('npm, the parent process, has ended'))

  // A closed pipe (`zktune profiles | head -1`) is no error, but without a reader there is nothing left to do.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    onPipeError(error, () => interrupt.end('the output pipe is closed')),
  )
  process.stderr.on('error', (error: NodeJS.ErrnoException) => onPipeError(error, () => undefined))
  process.on('uncaughtException', (error) => {
    reportFailure(error, { words, shell, complain })
    process.exit(EXIT.failed)
  })

  const code = await runCli({ words, shell, complain })
  progress.end()
  // Waits until stdout is flushed or has reported an error, then exits even if a library left a handle open.
  process.stdout.write('', () => setImmediate(() => process.exit(code)))
}

function onPipeError(error: NodeJS.ErrnoException, onClosed: () => void): void {
  if (error.code === 'EPIPE') return onClosed()
  throw new ZktuneError('DiskFailed', {
    where: 'output',
    what: `writing failed: ${error.message}`,
    mend: 'Check the free space of the target device.',
    cause: error,
  })
}
