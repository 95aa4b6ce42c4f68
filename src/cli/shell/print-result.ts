import type { Document } from '../../report/document/document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import type { Shell } from './shell.ts'

/** Prints a result as JSON with `--json`, and otherwise its document. */
export function printResult(
  result: object,
  document: () => Document,
  { json }: { readonly json?: boolean },
  shell: Shell,
): void {
  shell.print(json === true ? `${JSON.stringify(result, null, 2)}\n` : terminalText(document(), shell.terminal))
}
