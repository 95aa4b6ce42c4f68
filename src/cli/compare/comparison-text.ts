import { compareDocument, compareText } from '../../report/compare/compare-document.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'
import type { CompareFlags } from '../../library/call/options.ts'
import { recordsText } from '../shell/output-form.ts'
import { hasApache } from '../../library/plan/installed-apache.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import { comparisonRecords } from '../shell/plain-records.ts'
import type { Shell } from '../shell/shell.ts'
import { markdownText } from '../../report/document/markdown.ts'
import { htmlText } from '../../report/document/html.ts'

export const COMPARISON_ENDINGS = ['.json', '.md', '.html'] as const

/** The text of a comparison by file extension. */
export function comparisonForms(
  result: CompareResult,
): Readonly<Record<(typeof COMPARISON_ENDINGS)[number], () => string>> {
  return {
    '.json': () => `${JSON.stringify(result, null, 2)}\n`,
    '.md': () => markdownText(compareDocument(result), 2),
    '.html': () => htmlText(compareDocument(result), pageAssets()),
  }
}

/** In the format that the flags of `compare` or `report` select. */
export function comparisonText(
  result: CompareResult,
  { json, markdown, html, plain, verbose }: Pick<CompareFlags, 'json' | 'markdown' | 'html' | 'plain' | 'verbose'>,
  shell: Shell,
): string {
  const forms = comparisonForms(result)
  if (json === true) return forms['.json']()
  if (html === true) return forms['.html']()
  if (plain === true) return recordsText(comparisonRecords(result))
  return markdown === true ? forms['.md']() : compareText(result, shell.terminal, hasApache(shell), verbose)
}
