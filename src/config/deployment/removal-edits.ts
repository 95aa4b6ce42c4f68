/** Removes a line, a variable or a JVM property from the file that has it. Each function returns null if it is gone. */
import { removed, withoutLines } from '../formats/yaml-edits.ts'
import { withoutProperty } from '../zoocfg/properties.ts'
import type { DeployedServer } from './deployment.ts'
import { withLineEdit } from './line-edit.ts'
import { replacingEdit } from './option-edits.ts'
import type { ServerView } from './server-view.ts'
import { impossible, variableEdit, type Edit, type EditedFiles } from './variable-edits.ts'

const NOT_HERE = impossible('zktune does not remove settings from this kind of file')

export function nextLineRemoval(view: ServerView, key: string, files: EditedFiles): Edit | null {
  const { file, made } = view.files
  const line = view.line(key)
  // The image writes a line without a variable itself.
  if (line === null || line.variable === null) return null
  if (made === undefined) return { kind: 'bytes', file, text: withoutProperty(view.properties.reveal(), key) }
  const { variable, whole, entry } = line
  if (variable !== undefined) {
    return variable === made.image?.extra?.name
      ? variableEdit(view.files, variable, { word: '', old: `${key}=${whole.reveal()}` }, files)
      : (nextVariableRemoval(view.files, variable, files) ?? NOT_HERE)
  }
  return embeddedLineRemoval(view.files, entry.line, files)
}

export function nextDuplicateRemoval(view: ServerView, key: string, files: EditedFiles): Edit | null {
  const { file, made } = view.files
  const [first, second] = view.lines.filter((line) => line.key === key)
  if (first === undefined || second === undefined) return null
  if (made !== undefined) return embeddedLineRemoval(view.files, first.entry.line, files)
  return { kind: 'bytes', file, text: withLineEdit(view.files.text.reveal(), first.entry, { kind: 'delete' }) }
}

function embeddedLineRemoval({ file, made }: DeployedServer, line: number, files: EditedFiles): Edit {
  const text = files.textOf(file) ?? ''
  const edit = withoutLines(text, line)
  const written = text.slice(edit.start, edit.end).trim()
  const isPlainLine = made?.lines.reveal().some((each) => each.place.line === line && each.text.trim() === written)
  return isPlainLine === true ? { kind: 'text', file, ...edit } : NOT_HERE
}

export function nextVariableRemoval(server: DeployedServer, name: string, files: EditedFiles): Edit | null {
  const { file = server.file, variables = [] } = server.environment?.reveal() ?? {}
  const variable = variables.findLast((each) => each.name === name)
  if (variable === undefined) return null
  const text = files.textOf(file) ?? ''
  // A command or a probe can read it.
  if (['$', '${', '$('].some((start) => text.includes(start + name))) return impossible(`the file refers to ${name}`)
  const edit = variable.slot?.file === null && server.container !== undefined ? removed(text, variable.place) : null
  return edit === null ? NOT_HERE : { kind: 'text', file, ...edit }
}

export function nextOptionRemoval(server: DeployedServer, property: string, files: EditedFiles): Edit | null {
  const option = server.jvm?.sources.get(property)
  return option === undefined ? null : (replacingEdit(server, option, '', files) ?? NOT_HERE)
}
