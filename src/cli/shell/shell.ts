import type { Readable, Writable } from 'node:stream'

import type { Caller } from '../../library/call/caller.ts'
import type { Progress } from './progress.ts'
import type { Terminal } from './terminal.ts'

/** The command line as a caller of the library. Ctrl-C and similar signals abort its signal. */
export interface Shell extends Caller {
  /** The terminal or pipe at stdout, for which results are formatted. */
  readonly terminal: Terminal
  /** Writes to stdout, unchanged. Only for results. */
  print(text: string): void
  /** stdin and stdout, for a command that exchanges messages with another process. */
  readonly streams: () => { readonly input: Readable; readonly output: Writable }
  /** Progress and notes on stderr. */
  readonly progress: Progress
}
