/** The text that a reader sees in each form. */

/** Without the syntax that the renderer writes. Fails when the rest still has a meaning in Markdown. */
export function readMarkdown(markdown: string): string {
  const token =
    /\\([!-/:-@[-`{-~])|(?<!`)(`+)(?!`)(.*?[^`])\2(?!`)|(&lt;)|\*\*|[*`~<$]|\]\(|&#?\w+;|(?<![a-z\d])_|_(?![a-z\d])/gi
  return markdown.replaceAll(token, (all, escaped?: string, _?: string, code?: string, less?: string) => {
    if (code !== undefined) return code.trim() === '' ? code : code.replace(/^ (.*) $/, '$1')
    if (escaped !== undefined || less !== undefined || all === '**') return escaped ?? (all === '**' ? '' : '<')
    throw new Error(`${all} is not escaped in ${markdown}`)
  })
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }

export function readHtml(html: string): string {
  return html
    .slice(html.indexOf('<main>'), html.indexOf('</main>'))
    .replaceAll(/<\/?(?:code|strong|span)\b[^>]*>/g, '')
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/&(#?\w+);/g, (_, name: string) => ENTITIES[name] ?? '')
}

export function squeezed(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim()
}

export const ASSETS = { script: '', style: '', scriptHash: '', styleHash: '' }
export const STYLE = { hasColour: false, hasUnicode: true, columns: 80 }
