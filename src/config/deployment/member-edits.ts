/** Writes a server list into the variable from which an image makes it. */
import type { Members } from '../zoocfg/members.ts'
import { serverLineText, type ServerLine } from '../zoocfg/server-line.ts'
import type { ServerView } from './server-view.ts'
import { impossible, variableEdit, type Edit, type EditedFiles } from './variable-edits.ts'

/** @returns null if the server has this list already */
export function nextMemberEdit(view: ServerView, { servers }: Members, files: EditedFiles): Edit | null {
  const lineOf = (line: ServerLine): string => `server.${line.id}=${serverLineText(line)}`
  const wanted = servers.map(lineOf).join(' ')
  if (view.members.servers.map(lineOf).join(' ') === wanted) return null
  const { made, environment } = view.files
  const list = made?.image?.lists.find(({ family }) => family === 'server.')
  if (list === undefined) return impossible('zktune does not write a server list into this kind of file')
  const valueOf = (name: string): string =>
    environment?.reveal().variables.findLast((each) => each.name === name)?.value ?? ''
  // The forms of the official image, of Bitnami's and of Confluent's.
  const value = [
    wanted,
    servers.map((line) => `${serverLineText({ ...line, client: null })}::${line.id}`).join(' '),
    servers.map(serverLineText).join(';'),
  ].find((text) => list.lines(text, valueOf).join(' ') === wanted)
  return value === undefined
    ? impossible(`${list.variable} cannot express this list`)
    : variableEdit(view.files, list.variable, { value }, files)
}
