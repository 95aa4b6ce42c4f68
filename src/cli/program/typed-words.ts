/** Other ways to write a command line. They are rewritten before parsing, so that each command knows only one. */
import { existsSync } from 'node:fs'
import type { Command, Option } from 'commander'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { resemblesProfile } from '../../files/profile-files.ts'
import { FORMATS } from '../shell/output-form.ts'

/** The flag that an operand stands for, in commands that have no operands and no `--config`. */
const OPERAND_FLAGS: Readonly<Record<string, string>> = {
  inspect: '--connect',
  record: '--connect',
  workload: '--from',
}

/** Commands whose operands are configuration files, which other commands take with `--config`. */
const FILE_COMMANDS = ['compare', 'diff', 'doctor', 'explain', 'fsck', 'lint', 'server']

/** Each stands for the first of its flags that the command has. */
const SHORT_FLAGS = { '-p': ['--profile'], '-d': ['--duration'], '-o': ['--output', '--export'] }

const RELEASE_FLAG = '--zookeeper-version'

/** After a flag whose value is optional, an address or a path is an operand. */
const PLAIN_WORD = /^[a-z]+$/i
const TAKES_PATH = /<(file|folder|path|name|trace|run|source)>/
const HAS_UNIT = /<(time|size|budget|percent)>/
const UNIT = /^(%|[kmgt]i?b?|b|bytes?|ms|s|secs?|seconds?|mins?|minutes?|h|hours?|d|days?|trials?)$/i

/** `zktune version`, `zktune -v` and `--help-all` as the flags that the parser knows. */
export function withUsualQuestions(words: readonly string[]): readonly string[] {
  return words.map((word, index) => {
    if (index === 0 && ['version', '-v', '-version'].includes(word)) return '--version'
    return word === '--help-all' || word === '-help' ? '--help' : word
  })
}

/** The long flag for each short one of the command. */
export function shortFlagsOf(command: Command): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(SHORT_FLAGS).flatMap(([short, flags]) => {
      const long = flags.find((flag) => optionOf(command, flag) !== undefined)
      return long === undefined ? [] : [[short, long] as const]
    }),
  )
}

/** Such as `[zoo.cfg]`, for the usage line; null if no operand stands for a flag. */
export function operandOf(command: Command): string | null {
  const flag = operandFlag(command)
  return flag === '--config' ? '[zoo.cfg]' : (optionOf(command, flag ?? '')?.flags.replace(/.*<(.*)>/, '[$1]') ?? null)
}

/**
 * `bench zoo.cfg` becomes `bench --config zoo.cfg`, `lint --config zoo.cfg` becomes `lint zoo.cfg`, and `--heap 1 GB` one value.
 *
 * @throws ZktuneError UsageConflict for two configurations where one is expected
 */
export function withUsualOperands(words: readonly string[], program: Command): readonly string[] {
  const start = words.findIndex((word) => !word.startsWith('-'))
  const command = program.commands.find((each) => each.name() === words[start])
  if (command === undefined) return words
  const takesFiles = FILE_COMMANDS.includes(command.name()) && optionOf(command, '--config') === undefined
  const flag = operandFlag(command)
  const rest = words.slice(start + 1)
  const usual = words.slice(0, start + 1)
  const given: string[] = []
  const operands: string[] = []
  let hasOtherFlag = false
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--' && flag === null) return [...usual, word, ...rest]
    word = inLongForm(word, rest[0], command)
    const [, typed = '', attached] = /^(--[^=]+)(?:=(.*))?$/s.exec(word) ?? []
    const name = namesRelease(command, typed, attached ?? rest[0]) ? RELEASE_FLAG : typed
    const option = optionOf(command, name)
    if (word === '--') operands.push(...rest.splice(0))
    else if (name === '--config' && takesFiles) usual.push(...(attached === undefined ? [] : [attached]))
    else if (option?.required === true && (attached !== undefined || rest.length > 0)) {
      const value = withUnit(option, attached ?? rest.shift() ?? '', rest)
      if (name === flag) given.push(value)
      usual.push(name, value)
    } else if (option?.optional === true && attached === undefined && PLAIN_WORD.test(rest[0] ?? '')) {
      usual.push(name, ...rest.splice(0, 1))
    } else if (flag === null || /^-./.test(word)) {
      hasOtherFlag ||= ((option?.optional ? option : optionOf(command, word)) ?? optionOf(program, word)) === undefined
      usual.push(word)
    } else operands.push(word)
  }
  // The value of an unknown flag looks like an operand. The parser reports the flag.
  if (flag === null || hasOtherFlag) return usual
  const profiles = flag === '--config' ? operands.filter(isProfile) : []
  const values = operands.filter((operand) => !profiles.includes(operand))
  const added = [...profiles.flatMap((name) => ['--profile', name]), ...flagWords(command, flag, given, values)]
  return usual.toSpliced(start + 1, 0, ...added)
}

/** A shell leaves the `~` in `--config=~/zoo.cfg` and in quotes, and no shell reads zktune.ini. */
export function expandHome(command: Command, home: string | undefined): void {
  const flags = command.opts<Record<string, unknown>>()
  const expanded = (value: unknown): unknown =>
    typeof value === 'string' ? value.replace(/^~(?=\/|$)/, () => home ?? '~') : value
  for (const option of command.options) {
    const name = option.attributeName()
    const value = flags[name]
    // With --hosts, this folder is one of the hosts.
    const isRemote = name === 'zookeeperHome' && flags['hosts'] !== undefined
    if (value === undefined || isRemote || !TAKES_PATH.test(option.flags)) continue
    flags[name] = Array.isArray(value) ? value.map(expanded) : expanded(value)
  }
}

/** `-d 5s`, `-d5s` and `-d=5s`. As in other tools, `-o json` names a format and `-p 2181` a port. */
function inLongForm(word: string, next: string | undefined, command: Command): string {
  const [, short = '', attached] = /^(-[a-z])(?:(?:=|(?=\d))(.+))?$/s.exec(word) ?? []
  const value = attached ?? next ?? ''
  const isFormat = short === '-o' && ['text', ...FORMATS].includes(value)
  const isPort = short === '-p' && /^\d+$/.test(value)
  const byValue = (isFormat && optionOf(command, '--format')?.long) || (isPort && optionOf(command, '--port')?.long)
  const long = byValue || shortFlagsOf(command).get(short)
  if (long === undefined) return word
  return attached === undefined ? long : `${long}=${attached}`
}

/** `--version 3.8.0` after a command means the release of ZooKeeper, not the question for zktune's own. */
function namesRelease(command: Command, flag: string, value: string | undefined): boolean {
  return flag === '--version' && /^\d+\.\d+(\.\d+)?$/.test(value ?? '') && optionOf(command, RELEASE_FLAG) !== undefined
}

function flagWords(command: Command, flag: string, given: readonly string[], values: readonly string[]): string[] {
  const all = [...given, ...values]
  if (values.length === 0 || all.length === 1) return values.flatMap((value) => [flag, value])
  if (flag === '--connect' && given.length === 0) return [flag, values.join(',')]
  const areFiles = flag === '--config' && command.name() === 'bench'
  throw new ZktuneError('UsageConflict', {
    where: `zktune ${command.name()}`,
    what: `${flag} takes one value, got ${all.join(' and ')}`,
    mend: areFiles ? `Specify one, or compare them: ${commandLine('zktune compare', all)}` : 'Name only one.',
  })
}

function operandFlag(command: Command): string | null {
  if (command.registeredArguments.length > 0) return null
  return optionOf(command, '--config') === undefined ? (OPERAND_FLAGS[command.name()] ?? null) : '--config'
}

/** A profile file, or a name that no file has and that resembles a profile. */
function isProfile(operand: string): boolean {
  return /\.ini$/i.test(operand) || (/^\w[\w-]*$/.test(operand) && !existsSync(operand) && resemblesProfile(operand))
}

/** Takes the unit from `rest` if the shell has split it from its number. */
function withUnit({ flags }: Option, value: string, rest: string[]): string {
  const [next = ''] = rest
  const isSplit = HAS_UNIT.test(flags) && /^[\d.]+$/.test(value) && UNIT.test(next) && !existsSync(next)
  return isSplit ? `${value} ${rest.shift()}` : value
}

function optionOf({ options }: Command, name: string): Option | undefined {
  return options.find(({ long, short }) => long === name || short === name)
}
