/** A value of `--from` that names a history: `http://prometheus:9090{job="zk"}[7d]`, or a saved answer with the same endings. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { parseDurationMs } from '../../base/kernel/quantity.ts'
import { DAY_MS } from '../../base/kernel/units.ts'

export interface Matcher {
  readonly label: string
  readonly operator: '=' | '!=' | '=~' | '!~'
  readonly value: string
}

export interface HistoryInput {
  /** A file, or a URL, which can have a password. */
  readonly location: string
  readonly matchers: readonly Matcher[]
  /** Null: not given. */
  readonly periodMs: number | null
}

const ENDINGS = /^(.+?)(?:\{(\s*(?:\w+\s*[=!].*|[^{}@/]*))\})?(?:\[([\w. ]*)\])?$/s
/** A shell removes the quotes of a value unless the whole input is quoted. */
const MATCHER = /\s*(\w+)\s*(=~|!~|!=|=)\s*(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^\s,"'=~]+))\s*(?:,\s*|$)/gy
const PERIOD_MS = { min: 10_000, max: 400 * DAY_MS }

export function isUrl(input: string): boolean {
  return /^https?:\/\//i.test(input)
}

/** The input without its selector and its period. */
export function locationOf(input: string): string {
  return ENDINGS.exec(input)?.[1] ?? input
}

/** @throws ZktuneError BadConfigValue */
export function parseHistoryInput(input: string): HistoryInput {
  const [, location = input, selector = '', period] = ENDINGS.exec(input) ?? []
  const inDays = period?.replace(/^(\d+)w$/, (_, weeks: string) => `${7 * Number(weeks)}d`)
  return {
    location,
    matchers: parseSelector(selector.trim()),
    periodMs: inDays === undefined ? null : parseDurationMs(inDays, { where: '--from', ...PERIOD_MS }),
  }
}

function parseSelector(text: string): readonly Matcher[] {
  const found = [...text.matchAll(MATCHER)]
  const matchers = found.map(([, label = '', operator, escaped, quoted, bare = '']) => ({
    label,
    operator: operator as Matcher['operator'],
    value: escaped?.replaceAll(/\\(["\\])/g, '$1') ?? quoted ?? bare,
  }))
  if (found.map(([whole]) => whole).join('') === text && matchers.every(isValid)) return matchers
  const mend = 'Write it as in PromQL, such as {job="zookeeper",pod=~"zk-.*"}, and quote the whole value for the shell.'
  // The text before an @ can be a part of a password.
  const what = `{${text.includes('@') ? '…' : text}} is not a valid selector`
  throw new ZktuneError('BadConfigValue', { where: '--from', what, mend })
}

function isValid(matcher: Matcher): boolean {
  try {
    matches({}, [matcher])
    return true
  } catch {
    return false
  }
}

export function matches(labels: Readonly<Record<string, string>>, matchers: readonly Matcher[]): boolean {
  return matchers.every(({ label, operator, value }) => {
    const own = labels[label] ?? ''
    const isEqual = operator.endsWith('~') ? new RegExp(`^(?:${value})$`).test(own) : own === value
    return isEqual === operator.startsWith('=')
  })
}

export function anyValue(label: string, values: readonly string[]): Matcher {
  const all = [...new Set(values)].sort()
  if (all.length === 1) return { label, operator: '=', value: all.join() }
  return { label, operator: '=~', value: all.map((each) => each.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|') }
}

export function selectorText(matchers: readonly Matcher[]): string {
  return `{${matchers.map(({ label, operator, value }) => `${label}${operator}${JSON.stringify(value)}`).join(',')}}`
}
