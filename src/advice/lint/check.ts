import type { RuleId } from './rule-texts.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import type { Site } from '../../config/deployment/site.ts'

/** Yields each place in one server's files where the rule applies. */
export type Check = (server: ServerView) => Iterable<Site>

export type Checks = Partial<Record<RuleId, Check>>

/** A site in the files of one of the servers. */
export interface EnsembleSite {
  readonly server: ServerView
  readonly site: Site
}

/** Checks of all servers of an ensemble. `neighbours` are servers of other ensembles. */
export type EnsembleChecks = Partial<
  Record<RuleId, (servers: readonly ServerView[], neighbours: readonly ServerView[]) => Iterable<EnsembleSite>>
>

/** A message with a fix text that names the line to write. */
export type Advised = Required<Pick<Site, 'what' | 'mend'>>

/** @param look returns the message, or null if the rule does not apply */
export function onKey(key: string, look: (server: ServerView) => string | Advised | null): Check {
  return function* (server) {
    const found = look(server)
    if (typeof found === 'string') yield server.at(key, found)
    else if (found !== null) yield server.at(key, found.what, { mend: found.mend })
  }
}

/**
 * Checks the effective number of a key that is set.
 *
 * @param than appended to the message
 */
export function onNumber(key: string, isBad: (value: number, server: ServerView) => boolean, than = ''): Check {
  return onKey(key, (server) => {
    const value = server.written(key) === null ? null : server.number(key)
    if (value === null || !isBad(value, server)) return null
    return `${key} is ${value}${than === '' ? '' : `, ${than}`}`
  })
}

/** Reports a key that has one of these values, in any case. */
export function onWord(key: string, words: readonly string[], what = ''): Check {
  return onKey(key, (server) => {
    const value = server.written(key)
    if (value === null || !words.includes(value.toLowerCase())) return null
    return `${key} is ${value}${what === '' ? '' : `, ${what}`}`
  })
}

/** Checks the text of a key that is set. */
export function onText(key: string, look: (value: string) => string | null): Check {
  return onKey(key, (server) => {
    const value = server.written(key)
    return value === null ? null : look(value)
  })
}

/** Checks a switch that works only together with another one. */
export function onSwitchWithout(key: string, needed: string): Check {
  return onKey(key, (server) =>
    server.isTrue(key) && !server.isTrue(needed) ? `${key} is true, but ${needed} is not` : null,
  )
}

/** The place of a finding that is not about a line of zoo.cfg. */
export function inFile(file: string, at: NonNullable<Site['at']>): Omit<Site, 'what'> & { readonly file: string } {
  return { entry: null, key: null, file, at }
}
