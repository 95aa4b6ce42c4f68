import type { Readable, Writable } from 'node:stream'

import type { Progress } from './progress.ts'
import type { AppliedSetting } from './settings.ts'
import type { Environment, Terminal } from './terminal.ts'

/** Everything outside its own code that a command may use: output, environment, interruption. */
export interface Shell {
  /** The terminal or pipe at stdout, for which results are formatted. */
  readonly terminal: Terminal
  readonly environment: Environment
  /** The version of zktune. */
  readonly version: string
  /** Writes to stdout, unchanged. Only for results. */
  print(text: string): void
  /** stdin and stdout, for a command that exchanges messages with another process. */
  readonly streams: () => { readonly input: Readable; readonly output: Writable }
  /** Progress and notes on stderr. */
  readonly progress: Progress
  /** Aborted by Ctrl-C and similar signals: the command then stops, prints partial results and cleans up. */
  readonly signal: AbortSignal
  /** Flag values from zktune.ini or the environment; filled before the command runs. */
  readonly settings: readonly AppliedSetting[]
}
