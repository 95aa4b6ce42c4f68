import type { VerifyFlags } from '../../library/call/options.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import type { Document } from '../../report/document/document.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { writeExports } from '../shell/export-files.ts'
import type { Shell } from '../shell/shell.ts'

/** Prints a result of `verify`, and writes the files of `--export`. */
export function showResult(result: object, document: () => Document, flags: VerifyFlags, shell: Shell): void {
  const json = (): string => `${JSON.stringify(result, null, 2)}\n`
  shell.print(flags.json === true ? json() : terminalText(document(), shell.terminal))
  writeExports(flags.export ?? [], {
    '.json': json,
    '.md': () => markdownText(document(), 2),
    '.html': () => htmlText(document(), pageAssets()),
  })
}
