/** Checks the options of a program, which may have no types, and turns them into flags. */
import { inspect } from 'node:util'

import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { hint, shownFacts, ZktuneError } from '../../base/kernel/errors.ts'
import { InvalidInput, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { valueNameOf } from '../../base/text/flag.ts'
import { STDIN } from '../../files/profile-files.ts'
import { isRecord, TEXTS, type OptionKind } from './option-kinds.ts'
import type { CallOptions } from './options.ts'

const UNITS = ['Ms', 'Bytes', 'Percent', 'Trials'] as const
const UNIT = new RegExp(`(${UNITS.join('|')})$`)

type FlagName<Name> = Name extends `${infer Start}${(typeof UNITS)[number]}` ? Start : Name

/** The type check refuses a table that lacks an option, and an option for which the command has no flag. */
export type OptionTable<Options, Flags> = {
  readonly [Name in Exclude<keyof Options, keyof CallOptions>]: FlagName<Name> extends keyof Flags ? OptionKind : never
}

export type OptionKinds = Readonly<Record<string, OptionKind>>

const OF_EVERY_CALL: OptionKinds = {
  signal: { expected: 'an AbortSignal', toFlag: (value) => (value instanceof AbortSignal ? undefined : null) },
  onProgress: { expected: 'a function', toFlag: (value) => (typeof value === 'function' ? undefined : null) },
}

/** An option that is undefined counts as absent. @throws InvalidInput with all unknown options and wrong types */
export function flagsOf(options: unknown, table: OptionKinds): object {
  if (!isRecord(options)) throw new InvalidInput([wrongType('options', 'an object', options)])
  const kinds = new Map(Object.entries({ ...table, ...OF_EVERY_CALL }))
  const problems: Problem[] = []
  const flags: Record<string, unknown> = {}
  for (const [name, value] of Object.entries(options)) {
    const kind = kinds.get(name)
    if (kind === undefined) problems.push(unknownOption(name, [...kinds.keys()]))
    if (kind === undefined || value === undefined) continue
    const flag = checked(name, value, kind, problems)
    if (flag === undefined) continue
    if (flagNameOf(name) in flags) {
      const what = `another option also sets the ${flagNameOf(name)}`
      problems.push({ code: 'UsageConflict', where: name, what, mend: 'Remove one of them.' })
    }
    flags[flagNameOf(name)] = flag
  }
  throwProblems(problems)
  return flags
}

/** @param name of the parameter @throws InvalidInput unless there is at least one string */
export function operandsOf(name: string, value: unknown): readonly string[] {
  const problems: Problem[] = []
  const operands = checked(name, value, TEXTS, problems)
  throwProblems(problems)
  if (typeof operands === 'object') return operands
  throw new InvalidInput([{ code: 'BadConfigValue', where: name, what: 'the array is empty', mend: 'Name a file.' }])
}

/** An error at `--duration` becomes one at `durationMs`. */
export function atOptions(error: unknown, names: readonly string[]): unknown {
  if (!(error instanceof ZktuneError)) return error
  const optionAt = (flag: string): string => names.find((name) => flagNameOf(name) === valueNameOf(flag)) ?? flag
  const placeOf = (where: string): string => where.replace(/^--[a-z-]+/, optionAt)
  const problems = error instanceof InvalidInput ? error.problems : [error]
  if (problems.every(({ where }) => placeOf(where) === where)) return error
  const [first = error, ...others] = problems.map((problem) => ({
    ...shownFacts(problem),
    code: problem.code,
    cause: problem.cause,
    where: placeOf(problem.where),
  }))
  return new InvalidInput([first, ...others])
}

function checked(
  where: string,
  value: unknown,
  kind: OptionKind,
  problems: Problem[],
): string | boolean | readonly string[] | undefined {
  const flag = kind.toFlag(value)
  const refuse = (what: string, mend: string): number => problems.push({ code: 'BadConfigValue', where, what, mend })
  if (flag === null) problems.push(wrongType(where, kind.expected, value))
  if ([flag].flat().includes('')) refuse('the string is empty', 'Give a value, or leave it out.')
  if ([flag].flat().includes(STDIN)) refuse('a function of the library does not read stdin', 'Name a file.')
  return flag ?? undefined
}

function flagNameOf(option: string): string {
  return option.replace(UNIT, '')
}

function unknownOption(name: string, names: readonly string[]): Problem {
  const withUnit = names.find((each) => flagNameOf(each) === name)
  const guess = withUnit === undefined ? didYouMean(name, names).trim() : `Did you mean "${withUnit}"?`
  const mend = guess === '' ? `The options are ${names.toSorted().join(', ')}.` : guess
  return { code: 'UnknownName', where: name, what: 'unknown option', ...hint(mend) }
}

function wrongType(where: string, expected: string, value: unknown): Problem {
  // An object could hold a key or a password.
  const got =
    typeof value === 'object' && value !== null
      ? `this ${Array.isArray(value) ? 'array' : 'object'}`
      : inspect(value, { maxStringLength: 40 })
  return { code: 'BadConfigValue', where, what: `${got} is not allowed here`, mend: `Use ${expected}.` }
}
