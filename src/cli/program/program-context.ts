import type { Command } from 'commander'

import type { ExitCode } from '../shell/failure.ts'
import type { Shell } from '../shell/shell.ts'

export interface ProgramOptions {
  readonly shell: Shell
  readonly version: string
  /** Gets the exit code of the command that ran. */
  readonly onDone: (code: ExitCode) => void
}

export interface ProgramContext extends Omit<ProgramOptions, 'version'> {
  readonly program: Command
}
