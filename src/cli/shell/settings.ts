/**
 * Defaults for flags. They come from, in this order: ZKTUNE_* variables, zktune.ini in the working directory, zktune.ini
 * in the XDG configuration folder. Every flag can be set there under its long name, except `commandLineOnly` ones. A value
 * that the selected engine does not support is skipped; on the command line it would be an error.
 */
import { join } from 'node:path'
import type { Command, Option } from 'commander'
import { parse } from 'ini'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { CONFIGURATION_BYTES_MAX, FileTooLarge, readInputFile } from '../../base/io/input-file.ts'
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { truthOf } from '../../base/kernel/quantity.ts'
import { isRecord } from '../../base/kernel/shape.ts'
import { isFlagFor } from '../../plan/profiles/engine-flags.ts'
import { ENGINES } from '../../plan/model/engine.ts'
import type { EngineKind } from '../../plan/model/engine.ts'
import type { AppliedSetting, Environment } from '../../library/call/caller.ts'
import { hasSetting } from './declared-option.ts'
import { FORMATS } from './output-form.ts'

/** A value in one file or variable. */
interface Given {
  readonly option: Option
  readonly values: readonly string[]
  readonly origin: string
}

interface SettingsFile {
  readonly path: string
  readonly text: string
}

const SETTINGS_FILE = 'zktune.ini'
const VARIABLE = /^ZKTUNE_([A-Z0-9_]+)$/

/** Flags that exclude each other. If one is set, those of lower sources are skipped. */
const GROUPS: readonly (readonly string[])[] = [
  ['rate', 'closed', 'findRate', 'sweep'],
  ['requests', 'duration'],
  ['pairs', 'untilConclusive'],
  ['pairs', 'maxTime'],
  ['format', 'quiet', ...FORMATS],
]

/**
 * Sets the options that the command line leaves open.
 *
 * @param program all commands, to distinguish unknown names from flags of other commands
 * @throws InvalidInput with all errors, each with its file and line or variable
 */
export function applySettings(
  program: Command,
  command: Command,
  { environment, folder }: { readonly environment: Environment; readonly folder: string },
): readonly AppliedSetting[] {
  const problems: Problem[] = []
  const layers = [
    fromEnvironment(command, environment),
    ...filesOf(environment, folder).map((file) => fromFile(program, command, file, problems)),
  ]
  throwProblems(problems)
  const applied: AppliedSetting[] = []
  const isSet = (name: string): boolean => command.getOptionValueSource(name) !== undefined
  const engine = engineOf(command, layers)
  for (const layer of layers) {
    const before = new Set(command.options.map((option) => option.attributeName()).filter(isSet))
    for (const { option, values, origin } of layer) {
      const name = option.attributeName()
      const group = [name, ...GROUPS.filter((each) => each.includes(name)).flat()]
      if (group.some((each) => before.has(each))) continue
      if (engine !== null && !isFlagFor(engine, option.long ?? '')) continue
      const value = valueOf(option, values)
      if (value === undefined) problems.push(badValue(option, values, origin))
      else {
        command.setOptionValueWithSource(name, value, 'config')
        applied.push({ flag: option.long ?? name, value: values.join(', '), origin })
      }
    }
  }
  throwProblems(problems)
  return applied
}

/** The engine of the run; null: the command has no --engine, or the name is unknown. */
function engineOf(command: Command, layers: readonly (readonly Given[])[]): EngineKind | null {
  const option = optionOf(command, 'engine')
  if (option === undefined) return null
  const below = layers.flat().find((given) => given.option === option)?.values[0]
  const isRehearsal = ['changeTo', 'changeToHome', 'changeToVersion'].some(
    (flag) => command.getOptionValue(flag) !== undefined,
  )
  const name: unknown = command.getOptionValue(option.attributeName()) ?? below ?? (isRehearsal ? 'apache' : 'builtin')
  return ENGINES.find((known) => known === name) ?? null
}

/** `ZKTUNE_IN_FLIGHT` sets `--in-flight`. Unknown names are skipped, because other programs may use the same prefix. */
function fromEnvironment(command: Command, environment: Environment): Given[] {
  return Object.entries(environment).flatMap(([variable, value]) => {
    const name = VARIABLE.exec(variable)?.[1]?.toLowerCase().replaceAll('_', '-')
    const option = name === undefined ? undefined : optionOf(command, name)
    return option === undefined || !hasSetting(option) || value === undefined || value === ''
      ? []
      : [{ option, values: [value], origin: variable }]
  })
}

/** The existing files; the working directory first. */
function filesOf(environment: Environment, folder: string): SettingsFile[] {
  const user = configurationFolder(environment)
  const paths: readonly (readonly [string, string])[] = [
    [join(folder, SETTINGS_FILE), SETTINGS_FILE],
    ...(user === null ? [] : [[join(user, 'zktune', SETTINGS_FILE), join(user, 'zktune', SETTINGS_FILE)] as const]),
  ]
  return paths.flatMap(([path, shown]) => {
    try {
      return [{ path: shown, text: readInputFile(path, CONFIGURATION_BYTES_MAX).toString() }]
    } catch (error) {
      if (error instanceof FileTooLarge)
        throw new ZktuneError('BadConfigValue', {
          where: shown,
          what: error.message,
          mend: 'Correct or remove the file.',
        })
      return [] // no such file
    }
  })
}

function configurationFolder({ HOME: home = '', XDG_CONFIG_HOME: folder = '' }: Environment): string | null {
  if (folder !== '') return folder
  return home === '' ? null : join(home, '.config')
}

/** Keys before the first section apply to all commands. Keys of a section named like a command override them. */
function fromFile(program: Command, command: Command, { path, text }: SettingsFile, problems: Problem[]): Given[] {
  const entries = Object.entries(parse(withLists(text, command)))
  const sections = entries.flatMap(([name, value]) => (isRecord(value) ? [[name, value] as const] : []))
  const top = Object.fromEntries(entries.filter(([, value]) => !isRecord(value)))
  const commands = program.commands
  const given: Given[] = []
  for (const [section, values] of [...sections, ['', top] as const]) {
    const own = section === '' ? null : commands.find((each) => each.name() === section)
    if (own === undefined) {
      const names = commands.map((each) => each.name())
      const mend = `Use the name of a command.${didYouMean(section, names)}`
      problems.push({
        code: 'UnknownName',
        where: placeOf(path, text, section, null),
        what: `unknown section "${section}"`,
        mend,
      })
      continue
    }
    for (const [key, value] of Object.entries(values)) {
      const where = placeOf(path, text, section, key)
      const owners = own === null ? commands : [own]
      const options = owners.flatMap((each) => optionOf(each, key) ?? [])
      const named = options.length > 0 ? options : commands.flatMap((each) => optionOf(each, key) ?? [])
      if (named.length > 0 && !named.some(hasSetting)) {
        const what = `--${key} works only on the command line`
        problems.push({ code: 'UsageConflict', where, what, mend: 'Delete this line.' })
      } else if (options.length === 0) {
        const names = owners.flatMap((each) => each.options.flatMap(({ long }) => long?.slice(2) ?? []))
        const mend = `Use the long name of a flag without dashes.${didYouMean(key, names)}`
        const of = own === null ? 'no command has a flag' : `zktune ${section} has no flag`
        problems.push({ code: 'UnknownName', where, what: `${of} "${key}"`, mend })
      } else {
        const option = own === null || own === command ? optionOf(command, key) : undefined
        const texts = (Array.isArray(value) ? value : [value]).map(String)
        if (option !== undefined && hasSetting(option)) given.push({ option, values: texts, origin: where })
      }
    }
  }
  // Sections come first, and the first value of an option is used.
  const seen = new Set<string>()
  return given.filter(({ option }) => !seen.has(option.attributeName()) && seen.add(option.attributeName()))
}

/** The ini package keeps only the last line of a key, unless the key ends with `[]`. */
function withLists(text: string, command: Command): string {
  return text.replaceAll(/^[ \t]*([\w-]+)(?=[ \t]*=)/gm, (line, key: string) =>
    optionOf(command, key)?.parseArg === undefined ? line : `${line}[]`,
  )
}

/** By long name. Negated options are left out: `results = no` stands for `--no-results`. */
function optionOf(command: Command, name: string): Option | undefined {
  return command.options.find(({ long, negate }) => long === `--${name}` && !negate)
}

/** @returns undefined for an invalid value */
function valueOf(option: Option, values: readonly string[]): unknown {
  const [first = ''] = values
  if (!option.required && !option.optional) return truthOf(first) ?? undefined
  if (option.parseArg !== undefined) {
    // Repeatable options collect their values.
    return values.reduce<unknown>((all, value) => option.parseArg?.(value, all), undefined)
  }
  if (values.length > 1) return undefined
  return option.long === '--results' && (first === 'no' || first === 'false') ? false : first
}

function badValue({ long, required, optional }: Option, values: readonly string[], where: string): Problem {
  const isSwitch = !required && !optional
  const what = isSwitch
    ? `${long} must be yes or no, got "${values.join(', ')}"`
    : `${long} is set ${values.length} times`
  const mend = isSwitch ? 'Write yes or no.' : 'Set it once.'
  return { code: 'BadConfigValue', where, what, mend }
}

/** `zktune.ini:3`. The ini package reports no line numbers, so they are searched here. @param key null: the section header */
function placeOf(path: string, text: string, section: string, key: string | null): string {
  let current = ''
  for (const [index, line] of text.split('\n').entries()) {
    const header = /^\s*\[([^\]]*)\]/.exec(line)?.[1]?.trim()
    if (header !== undefined) current = header
    const name = /^\s*([^=;#[\]]+?)\s*(?:\[\])?\s*(?:=|$)/.exec(line)?.[1]
    const isThere = key === null ? header === section : current === section && name === key
    if (isThere) return `${path}:${index + 1}`
  }
  return path
}
