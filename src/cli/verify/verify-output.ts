import type { VerifyFlags } from '../../library/call/options.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import type { Document } from '../../report/document/document.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import { writeExports } from '../shell/export-files.ts'
import { printResult } from '../shell/print-result.ts'
import type { Shell } from '../shell/shell.ts'

/** Prints a result of `verify`, and writes the files of `--export`. */
export function showResult(result: object, document: () => Document, flags: VerifyFlags, shell: Shell): void {
  printResult(result, document, flags, shell)
  writeExports(flags.export ?? [], {
    '.json': () => `${JSON.stringify(result, null, 2)}\n`,
    '.md': () => markdownText(document(), 2),
    '.html': () => htmlText(document(), pageAssets()),
  })
}
