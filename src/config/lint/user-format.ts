/** Words a fix for the file that the user has: a variable of the image, a JVM option, a property of HBase. */
import { findKnob } from '../catalogue/catalogue.ts'
import { propertyOf } from '../catalogue/jvm-property.ts'
import type { ServerView } from '../deployment/server-view.ts'
import { hbasePropertyFor } from '../formats/hbase-site.ts'
import { variableFor } from '../formats/image-table.ts'
import type { ImageTable } from '../formats/image-table.ts'

/** A key, and its value if it has one. Neither takes the punctuation after it. */
const MENTION = /(?<![\w.=/-])(\w[\w.-]*\w)(=\S*[^\s,.;:)"])?/g
/** Before a key that the reader is to change. Other keys without a value only explain. */
const ACTION = /\b(?:[Ss]et|[Aa]dd|[Dd]elete|[Rr]aise|[Ll]ower|needs?)(?: both| (?:(?![.;] ).)* and)? $/

/** Where the user's file has a setting. */
type Spelling =
  /** The name stands for the key. `note` is a sentence. */
  | { readonly kind: 'name'; readonly name: string; readonly after?: string; readonly note?: string }
  /** The key stays, as a part of the value of a variable. */
  | { readonly kind: 'part'; readonly variable: string }
  | { readonly kind: 'none'; readonly note: string }

/** The fix for a rule about something that a container or a unit sets in its own way; null: the rule's own fix fits. */
export function ownFix(rule: string, { files: { made, container, environment } }: ServerView): string | null {
  const image = made?.image
  if (rule.startsWith('myid-') && image !== undefined) {
    const kept = image.keepsMounted
      ? ' The image keeps a myid file that its volume has already: correct that file too.'
      : ''
    return `Set ${image.id.variable} to the number of this server in ${image.lists[0]?.variable ?? 'the list'}.${kept}`
  }
  if (rule !== 'descriptors-too-few' || environment === undefined) return null
  return container === undefined
    ? 'Set LimitNOFILE=65536 or more in the unit.'
    : 'Set ulimits.nofile of the service to 65536 or more.'
}

/** @param key the setting that the finding is about; null: none, or the text is only one step of a fix */
export function inUserFormat(mend: string, key: string | null, view: ServerView): string {
  const notes = new Set<string>()
  const parts = new Map<string, Set<string>>()
  const spelled = (name: string, value: string): string => {
    const spelling = spellingOf(name, view)
    if (spelling?.kind === 'part')
      parts.set(spelling.variable, new Set([...(parts.get(spelling.variable) ?? []), name]))
    else if (spelling?.note !== undefined) notes.add(spelling.note)
    return spelling?.kind === 'name' ? spelling.name + value + (spelling.after ?? '') : name + value
  }
  const text = mend.replaceAll(MENTION, (whole, name: string, value: string | undefined, at: number) => {
    // Keys such as `version` are ordinary words too.
    const isAction = value !== undefined || (/[A-Z.]/.test(name) && ACTION.test(mend.slice(0, at)))
    return isAction && findKnob(name) !== null ? spelled(name, value ?? '') : whole
  })
  const isUnchanged = text === mend && parts.size + notes.size === 0
  const own = isUnchanged && key !== null && findKnob(key) !== null ? spelled(key, '') : key
  const places = [...parts].map(([variable, keys]) => `The container takes ${[...keys].join(', ')} from ${variable}.`)
  for (const row of view.files.made?.image?.rows ?? []) {
    if (row.otherwise !== null && row.variable !== null && text.includes(`elete ${row.variable}`))
      notes.add(`Without ${row.variable}, the image still writes ${row.key}=${row.otherwise}.`)
  }
  if (own === key || own === null) return [text, ...places, ...notes].join(' ')
  const direct = text.replace(/\b([Dd]elete) the line\b/, (_, verb: string) => `${verb} ${own}`)
  return [direct === text ? `${text} The value comes from ${own}.` : direct, ...notes].join(' ')
}

/** @returns null for a line of a zoo.cfg */
function spellingOf(key: string, view: ServerView): Spelling | null {
  const { made } = view.files
  // The wording is no premise of the finding.
  const option = view.detail(() => view.jvmSetting(key))
  if (option !== null) return asOption(option.property, view.jvm?.sources.get(option.property)?.variable ?? null)
  if (made?.writer === 'HBase' && !key.startsWith('server.')) return { kind: 'name', name: hbasePropertyFor(key) }
  if (made?.writer === 'HBase')
    return { kind: 'none', note: `HBase makes the server list from ${hbasePropertyFor(key)}.` }
  return made?.image === undefined ? null : inImage(made.image, key, view)
}

function inImage(image: ImageTable, key: string, view: ServerView): Spelling {
  const given = view.lines.findLast((line) => line.key === key)?.variable ?? null
  if (image.extra?.kind === 'words' && given === image.extra.name) return { kind: 'part', variable: given }
  // Such a variable overrides the one that the image has for the key.
  if (image.extra?.kind === 'prefix' && given?.startsWith(image.extra.name) === true)
    return { kind: 'name', name: given }
  const variable = findKnob(key)?.inZooCfg === false ? null : variableFor(image, key)
  const property = propertyOf(key)
  if (variable === null) {
    const note = `T${image.name.slice(1)} has no variable for ${key}.`
    return property === null ? { kind: 'none', note } : asOption(property, view.jvm?.script.optionVariable ?? null)
  }
  const { kind, name, when } = variable
  if (kind !== 'value') return { kind: 'part', variable: name }
  const isOff = when !== undefined && !view.lines.some((line) => line.variable === when)
  return { kind: 'name', name, ...(isOff ? { note: `The image also needs ${when}=true.` } : {}) }
}

function asOption(property: string, variable: string | null): Spelling {
  return { kind: 'name', name: `-D${property}`, after: variable === null ? '' : ` in ${variable}` }
}
