/** Markup in which every inserted text is escaped, so user text can never become an element or an attribute. */
import { visible } from '../text.ts'

export interface Markup {
  readonly markup: string
}

type Part = Markup | string | number | readonly Part[]

/** Tag of a template: `` markup`<p>${text}</p>` ``. Quote every attribute that has an inserted value. */
export function markup(texts: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return { markup: texts.map((text, index) => text + markupOf(parts[index] ?? '')).join('') }
}

/** A value for a data block: `<` would end the block, or begin a comment. */
export function dataBlock(id: string, value: unknown): Markup {
  const json = JSON.stringify(value).replaceAll('<', '\\u003c')
  return { markup: `<script type="application/json" id="${escaped(id)}">${json}</script>` }
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
}

function escaped(text: string): string {
  return visible(text).replaceAll(/[&<>"']/g, (character) => ENTITIES[character] ?? '')
}

function markupOf(part: Part): string {
  if (typeof part === 'string') return escaped(part)
  if (typeof part === 'number') return String(part)
  return 'markup' in part ? part.markup : part.map(markupOf).join('')
}
