/** A document as one HTML file without any request to a server. */
import { blocksOf, type Block, type Document, type Table } from './document.ts'
import { drawingMarkup } from './html/drawing.ts'
import { markup, type Markup } from './html/markup.ts'
import { capitalised, plainText, spansOf, type Text } from './text.ts'

/** Script and styles, the same for every page; made by build.mjs. */
export interface PageAssets {
  readonly script: string
  readonly style: string
  /** For the content security policy: `sha256-…`. */
  readonly scriptHash: string
  readonly styleHash: string
}

export function htmlText(document: Document, assets: PageAssets): string {
  const blocks = blocksOf(document)
  const first = blocks.flatMap((block) => (block.kind === 'in-depth' ? block.blocks : block))
  const { subject = '', answer = '', version } = first.find((block) => block.kind === 'title') ?? {}
  const { script, style, scriptHash, styleHash } = assets
  const policy = `default-src 'none'; script-src '${scriptHash}'; style-src '${styleHash}'; base-uri 'none'; form-action 'none'`
  const page = markup`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="generator" content="zktune">
<title>${answer === '' ? '' : `${answer} – `}${subject}</title>
<style>${{ markup: style }}</style>
</head>
<body>
<main>
${blocksMarkup(blocks, answer)}
</main>
<footer>Made by zktune${version === undefined ? '' : ` ${version}`}. This page works offline.</footer>
<script>${{ markup: script }}</script>
</body>
</html>
`
  return page.markup
}

/** @param answer the headline: a fact with the same words is not repeated below it */
function blocksMarkup(blocks: readonly Block[], answer = ''): readonly Markup[] {
  return blocks.map((block) => markup`${blockMarkup(block, answer)}\n`)
}

function blockMarkup(block: Block, answer: string): Markup {
  switch (block.kind) {
    case 'title': {
      const subject = block.answer === undefined ? '' : markup`<p class="subject">${inline(block.subject)}</p>`
      return markup`<header>${subject}<h1>${inline(block.answer ?? block.subject)}</h1></header>`
    }
    case 'paragraph':
      return markup`<p>${inline(block.text)}</p>`
    case 'list':
      return markup`<ul class="list">${block.items.map((item) => markup`<li>${inline(item)}</li>\n`)}</ul>`
    case 'warnings':
      return markup`<ul class="warnings">${block.items.map((item) => markup`<li><strong>${block.label}</strong> ${inline(item)}</li>\n`)}</ul>`
    case 'facts': {
      const rows = block.rows.filter(([, text]) => answer === '' || capitalised(plainText(text)) !== answer)
      return markup`<dl class="facts">${rows.map(([label, text]) => markup`<div><dt>${inline(label)}</dt><dd>${inline(text)}</dd></div>\n`)}</dl>`
    }
    case 'table':
      return tableMarkup(block)
    case 'listing': {
      const text = block.lines.join('\n')
      if (block.language === 'command') return markup`<pre class="command" tabindex="0"><code>${text}</code></pre>`
      const parts = text
        .split(/^(#.*)/m)
        .map((part, at) => (at % 2 === 1 ? markup`<span class="comment">${part}</span>` : part))
      return markup`<pre class="file" tabindex="0"><samp>${parts}</samp></pre>`
    }
    case 'chart':
      return markup`<figure>
<figcaption><h3>${inline(block.finding)}</h3><p>${block.how} ${block.note ?? ''}</p></figcaption>
${drawingMarkup(block.drawing)}
${block.numbers === null ? '' : markup`<details><summary>Numbers</summary>${tableMarkup(block.numbers)}</details>`}
</figure>`
    case 'section':
      return markup`<section>\n<h2>${inline(block.title)}</h2>\n${blocksMarkup(block.blocks)}</section>`
    case 'folded':
      return markup`<details><summary>${inline(block.title)}</summary>${blocksMarkup(block.blocks)}</details>`
    case 'group':
      return markup`${block.title === '' ? '' : markup`<h3>${plainText(block.title)}</h3>\n`}${blocksMarkup(block.blocks)}`
    case 'in-depth':
      return markup`${blocksMarkup(block.blocks)}`
  }
}

/** The first column has the names of the rows. */
function tableMarkup({ columns, rows }: Table): Markup {
  const kind = (at: number): string => (columns[at]?.align === 'right' ? 'number' : 'text')
  const heads = columns.map(({ title }, at) => markup`<th scope="col" class="${kind(at)}">${inline(title)}</th>`)
  const body = rows.map((cells) => {
    const shown = cells.map((cell, at) =>
      at === 0
        ? markup`<th scope="row" class="${kind(at)}">${inline(cell)}</th>`
        : markup`<td class="${kind(at)}">${inline(cell)}</td>`,
    )
    return markup`<tr>${shown}</tr>\n`
  })
  return markup`<div class="scroll" tabindex="0"><table><thead><tr>${heads}</tr></thead><tbody>\n${body}</tbody></table></div>`
}

function inline(text: Text): readonly Markup[] {
  return spansOf(text).map(({ look, text: content }) => {
    if (look === 'plain' || look === 'unbroken') return markup`${content}`
    return look === 'code' || look === 'command'
      ? markup`<code>${content}</code>`
      : markup`<strong class="${look}">${content}</strong>`
  })
}
