/** Replaces words that are no setting, such as a misspelled option of Java or the mode of a start script. */
import { fileNameOf, type FileWords } from './change-keys.ts'
import type { DeployedServer } from './deployment.ts'
import type { Edit, EditedFiles } from './variable-edits.ts'

export interface WordsChange extends FileWords {
  readonly kind: 'words'
  readonly replacement: string
}

/** @returns null if the words stand in no line but comments */
export function nextWordsEdit(server: DeployedServer, change: WordsChange, files: EditedFiles): Edit | null {
  const { jvm, dynamic, unit, wrongMode, environment } = server
  const sources = [server, dynamic, unit, wrongMode, jvm?.refused, jvm?.options, environment?.reveal().dropped].flat()
  const file = sources.map((source) => source?.file ?? '').find((path) => fileNameOf(path) === change.file)
  if (file === undefined) return null
  const words = change.words.replaceAll(/[^\w ]/g, '\\$&').replaceAll(' ', '[ \\t]+')
  const found = new RegExp(`^(?![ \\t]*#)(.*?)(?<![\\w-])${words}(?![\\w.-])`, 'm').exec(files.textOf(file) ?? '')
  if (found === null) return null
  const { index, 0: whole, 1: before = '' } = found
  return { kind: 'text', file, start: index + before.length, end: index + whole.length, text: change.replacement }
}
