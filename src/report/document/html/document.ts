/** The frame of every report page: one file without any request to a server. */
import { dataBlock, markup, NOTHING, type Markup } from './markup.ts'

/** Script and styles, the same for every page; made by build.mjs. */
export interface PageAssets {
  readonly script: string
  readonly style: string
  /** For the content security policy: `sha256-…`. */
  readonly scriptHash: string
  readonly styleHash: string
}

interface ReportPage {
  /** The command and its subject, above the title. */
  readonly subject: string
  /** The answer in a sentence. */
  readonly title: string
  readonly sections: readonly Markup[]
  /** Data of the interactive charts; null: none. */
  readonly data: unknown
  readonly version: string | null
}

/** A table of the page. The first column has the row names. */
export interface PageTable {
  readonly head: readonly string[]
  readonly rows: readonly (readonly (string | Markup)[])[]
  /** Columns with numbers, aligned right. */
  readonly numeric?: readonly number[]
}

export function documentText({ subject, title, sections, data, version }: ReportPage, assets: PageAssets): string {
  const { script, style, scriptHash, styleHash } = assets
  const policy = `default-src 'none'; script-src '${scriptHash}'; style-src '${styleHash}'; base-uri 'none'; form-action 'none'`
  const head = markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="generator" content="zktune">
<title>${title} – ${subject}</title>
<style>${{ markup: style }}</style>
</head>
<body>
<main>
<header>
<p class="subject">${subject}</p>
<h1>${title}</h1>
</header>
${sections}
</main>
<footer>Made by zktune${version === null ? '' : ` ${version}`}. This page works offline.</footer>
${data === null ? NOTHING : dataBlock('data', data)}
<script>${{ markup: script }}</script>
</body>
</html>
`
  return head.markup
}

/** @param intro what the section answers; '' for none */
export function section(title: string, parts: readonly Markup[]): Markup {
  const body = parts.filter((part) => part.markup !== '')
  return body.length === 0 ? NOTHING : markup`<section>\n<h2>${title}</h2>\n${body}\n</section>\n`
}

/**
 * A chart with its finding as the title.
 *
 * @param how what the axes show, with units
 * @param table the same numbers, folded away; null without one
 */
export function figure(finding: string, how: string, chart: Markup, table: PageTable | null = null): Markup {
  const numbers = table === null ? NOTHING : markup`<details><summary>Numbers</summary>${tableMarkup(table)}</details>`
  return markup`<figure>
<figcaption><h3>${finding}</h3><p>${how}</p></figcaption>
${chart}
${numbers}
</figure>
`
}

export function tableMarkup({ head, rows, numeric = [] }: PageTable): Markup {
  const kind = (column: number): string => (numeric.includes(column) ? 'number' : 'text')
  const heads = head.map((text, column) => markup`<th scope="col" class="${kind(column)}">${text}</th>`)
  const body = rows.map((cells) => {
    const shown = cells.map((cell, column) =>
      column === 0
        ? markup`<th scope="row" class="${kind(column)}">${cell}</th>`
        : markup`<td class="${kind(column)}">${cell}</td>`,
    )
    return markup`<tr>${shown}</tr>\n`
  })
  return markup`<div class="scroll" tabindex="0"><table><thead><tr>${heads}</tr></thead><tbody>\n${body}</tbody></table></div>`
}

/** Labels with their texts; nothing without rows. */
export function factList(rows: readonly (readonly [label: string, text: string | Markup])[]): Markup {
  if (rows.length === 0) return NOTHING
  return markup`<dl class="facts">${rows.map(([label, text]) => markup`<div><dt>${label}</dt><dd>${text}</dd></div>\n`)}</dl>\n`
}

/** Sentences that limit the results; nothing without any. */
export function warningList(texts: readonly string[]): Markup {
  if (texts.length === 0) return NOTHING
  return markup`<ul class="warnings">${texts.map((text) => markup`<li><strong>Warning:</strong> ${text}</li>\n`)}</ul>\n`
}

/** A command to copy. */
export function commandMarkup(command: string): Markup {
  return markup`<pre class="command" tabindex="0"><code>${command}</code></pre>`
}
