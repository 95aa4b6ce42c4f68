import { closeSync } from 'node:fs'
import { isatty } from 'node:tty'
import { ownVersion } from '../base/io/own-version.ts'
import { ZktuneError } from '../base/kernel/errors.ts'
import type { Environment } from '../library/call/caller.ts'
import { EXIT } from './shell/failure.ts'
import { Interrupt, onlyReads, measures } from './shell/interrupt.ts'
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

  // Node resets the SIGHUP that nohup ignores, so only the redirected output shows nohup.
  if (!onlyReads(words)) interrupt.listenTo(process, measures(words) && !process.stdout.isTTY && !process.stderr.isTTY)
  watchNpmParent(process.env, () => interrupt.end({ kind: 'ended-parent' }))
  releaseClosedTerminal()

  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (stream.isTTY) interrupt.end({ kind: 'closed-terminal' })
      // A run must not be lost with its progress lines.
      else if (stream === process.stdout) onPipeError(error, () => interrupt.end({ kind: 'closed-pipe' }))
    })
  }
  process.on('uncaughtException', (error) => {
    reportFailure(error, { words, shell, complain })
    process.exit(EXIT.failed)
  })

  const code = await runCli({ words, shell, complain })
  progress.end()
  // Waits until stdout is flushed or has reported an error, then exits even if a library left a handle open.
  process.stdout.write('', () => setImmediate(() => process.exit(code)))
}

/** At its exit, Node restores the modes of each open terminal, and aborts if that fails. Source: nodejs/node, issue 51519. */
function releaseClosedTerminal(): void {
  const terminals = [0, 1, 2].filter((fd) => isatty(fd))
  process.on('exit', () => {
    for (const fd of terminals) if (!isatty(fd)) closeSync(fd)
  })
}

/** A closed pipe (`zktune profiles | head -1`) is no error, but without a reader there is nothing left to do. */
function onPipeError(error: NodeJS.ErrnoException, onClosed: () => void): void {
  if (error.code === 'EPIPE') return onClosed()
  throw new ZktuneError('DiskFailed', {
    where: 'output',
    what: `writing failed: ${error.message}`,
    mend: 'Check the free space of the target device.',
    cause: error,
  })
}
