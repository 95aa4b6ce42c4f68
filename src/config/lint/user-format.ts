/** Words a fix for the file that the user has: a variable of the image, a JVM option, a property of HBase. */
import { findKnob } from '../catalogue/catalogue.ts'
import { propertyOf } from '../catalogue/jvm-property.ts'
import type { ServerView } from '../deployment/server-view.ts'
import { hbasePropertyFor } from '../formats/hbase-site.ts'
import { variableFor } from '../formats/image-table.ts'
import type { ImageTable } from '../formats/image-table.ts'

/** A key, and its value if it has one. Neither takes the punctuation after it. */
const MENTION = /(?<![\w.=/-])(\w[\w.-]*\w)(=\S*[^\s,.;:)"])?/g

/** @param key the setting that the finding is about */
export function inUserFormat(mend: string, key: string | null, view: ServerView): string {
  const notes = new Set<string>()
  let mentionCount = 0
  const text = mend.replaceAll(MENTION, (whole, name: string, value = '') => {
    // Keys such as `version` are ordinary words too.
    if (findKnob(name) === null || (value === '' && !/[A-Z.]/.test(name))) return whole
    mentionCount++
    return spelled(name, String(value), view, notes) ?? whole
  })
  const own = mentionCount === 0 && key !== null && findKnob(key) !== null ? spelled(key, '', view, notes) : null
  if (own !== null) notes.add(`${key} comes from ${own}.`)
  return [text, ...notes].join(' ')
}

/**
 * @param value with its `=`; empty: the text names only the key
 * @param notes gets sentences for the end of the fix
 * @returns null if the key stays as it is
 */
function spelled(key: string, value: string, view: ServerView, notes: Set<string>): string | null {
  const { made } = view.files
  const option = view.jvmSetting(key)
  if (option !== null) return asOption(option.property, value, view.jvm?.sources.get(option.property)?.variable ?? null)
  if (made?.writer === 'HBase') return hbasePropertyFor(key) + (key.startsWith('server.') ? '' : value)
  return made?.image === undefined ? null : inImage(made.image, key, value, view, notes)
}

function inImage(image: ImageTable, key: string, value: string, view: ServerView, notes: Set<string>): string | null {
  const extra = image.extra?.kind === 'words' && view.line(key)?.variable === image.extra.name ? image.extra.name : null
  const variable = findKnob(key)?.inZooCfg === false ? null : variableFor(image, key)
  const property = propertyOf(key)
  if (variable === null && property !== null) {
    const own = view.line(key)?.variable ?? null
    return value === '' && own !== null ? own : asOption(property, value, view.jvm?.script.optionVariable ?? null)
  }
  if (variable === null) notes.add(`T${image.name.slice(1)} has no variable for ${key}.`)
  else if (variable.kind === 'list') notes.add(`The list is in ${variable.name}.`)
  else if (variable.kind === 'word' || extra !== null) return `${key}${value} in ${extra ?? variable.name}`
  else {
    const isOff = variable.when !== undefined && !view.lines.some((line) => line.variable === variable.when)
    if (isOff && value !== '') notes.add(`The image also needs ${variable.when}=true.`)
    return variable.name + value
  }
  return null
}

function asOption(property: string, value: string, variable: string | null): string {
  return `-D${property}${value}${variable === null ? '' : ` in ${variable}`}`
}
