/** Druid's jvm.config is a list of JVM options. Its start script splits the file into words with xargs, which removes quotes. */
import type { FormatFault, ShellFile } from './shell-file.ts'
import { BLANK, tracedValue, type TracedText } from './traced-text.ts'

interface JvmConfig {
  readonly words: TracedText
  readonly faults: readonly FormatFault[]
}

/** A file with a byte order mark or CRLF gives the options that its author means, and a fault for lint. */
export function readJvmConfig({ file, text, mark }: ShellFile & { readonly file: string }): JvmConfig {
  const faults: FormatFault[] = mark === undefined ? [] : [{ file, line: 1, cause: mark }]
  const words = [...text.matchAll(/([^\r\n]*)(?:\r\n|\n|\r|$)/g)].flatMap(({ 1: content = '', index: start }, at) => {
    const line = at + 1
    // Only some installations remove comments before they start Java, so zktune neither reads nor reports them.
    if (/^\s*(#|$)/.test(content)) return []
    if (text[start + content.length] === '\r' && !faults.some(({ cause }) => cause === 'line-ends'))
      faults.push({ file, line, cause: 'line-ends' })
    const parts = [...content.matchAll(/[ \t]+|"([^"]*)"|'([^']*)'|[^ \t"']+/g)]
    const pieces = parts.flatMap(({ 0: part, 1: double, 2: single, index }) => {
      const quoted = double ?? single
      const quote = quoted === undefined ? '' : part.charAt(0)
      return tracedValue(quoted ?? part, { file, line, offset: start + index + quote.length, quote, variable: null })
    })
    return [...pieces, BLANK]
  })
  return { words, faults }
}
