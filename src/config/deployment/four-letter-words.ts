import type { ServerView } from './server-view.ts'

export const WORDS_KEY = '4lw.commands.whitelist'
/** Their answers grow with the connections, sessions or watches, until they exceed the buffers of a socket. */
const LONG_ANSWERS = ['cons', 'dump', 'stat', 'wchc', 'wchp']

/** The allowed commands whose answers can be long. @param whitelist null: unknown or not set */
export function wordsWithLongAnswers(whitelist: string | null): readonly string[] {
  const allowed = (whitelist ?? '').split(',').map((word) => word.trim())
  return LONG_ANSWERS.filter((word) => allowed.includes(word) || allowed.includes('*'))
}

/**
 * The whitelist of a server with one more word. A list that changes also gets `mntr`, which shows the disks to `--can-stop`.
 *
 * @returns null if the list is unknown. A line in zoo.cfg would override a JVM option that zktune has not seen.
 */
export function whitelistWith(word: string, view: ServerView): string | null {
  const { kind } = view.setting(WORDS_KEY)
  if (kind === 'unknown' || (kind === 'default' && view.jvm === null)) return null
  const list = view.written(WORDS_KEY) || 'srvr'
  const allows = (wanted: string): boolean => list.split(',').some((each) => [wanted, '*'].includes(each.trim()))
  return allows(word) ? list : [list, word, ...(allows('mntr') ? [] : ['mntr'])].join()
}
