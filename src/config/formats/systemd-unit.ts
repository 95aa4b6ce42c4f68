/** The `[Service]` section of a systemd unit. Source: systemd.exec(5), systemd.service(5) and systemd.syntax(7). */
import { lastEntries, lineAfter } from './container.ts'
import type {
  DroppedAssignment,
  Environment,
  MissingVariable,
  Place,
  Variable,
  WrittenLimit,
  WrittenLimits,
} from './container.ts'
import { readSystemdEnvFile, VARIABLE_NAME } from './systemd-env-file.ts'
import { KEPT_BLANK, PLACEHOLDER } from './traced-text.ts'
import { cpuPlacement, type CpuPlacement } from './cpu-placement.ts'

export interface SystemdUnit extends Environment {
  /** `ExecStart` without quotes, and with `KEPT_BLANK` for the blanks within a word; null: not set. */
  readonly command: Variable | null
  /** The hard limit, to which the JVM raises its soft limit. */
  readonly openFiles: number | null
  /** The lower one of `MemoryMax` and `MemoryHigh`. */
  readonly memoryBytes: number | null
  readonly limits: WrittenLimits
  readonly uncheckedLimits: readonly UncheckedLimit[]
  readonly cores: number | null
  readonly cpuPlacement: CpuPlacement
  readonly workingFolder: string | null
  /** The way in which the command must run the server, or systemd ends it; null: both work, or unknown. */
  readonly expects: 'foreground' | 'background' | null
}

/** A limit of which the unit does not tell whether a heap fits into it. */
export interface UncheckedLimit {
  /** `share`: a percentage of the memory of the machine. */
  readonly kind: 'share' | 'address-space'
  /** `MemoryMax=50%` */
  readonly line: string
}

/** A file as the unit names it, or relative to the unit. */
export interface UnitPart {
  readonly path: string
  readonly text: string
  /** The file starts with a byte order mark, which `text` lacks. */
  readonly hasMark?: boolean
}

interface Directive {
  readonly name: string
  readonly value: string
  /** Null: the unit itself. */
  readonly file: string | null
  /** The start of the value. */
  readonly offset: number
  readonly place: Place
}

const WORD = /(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\\.|[^\s"'\\])+/g
const ESCAPE = /\\(?:x(?!00)([\da-fA-F]{2})|(?!000)([0-3][0-7]{2})|([abfnrtvs\\"'])|([uU])|.?)/g
const ESCAPED: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
}
/** Those that systemd 252 replaces. It drops an assignment with any other letter or digit after a `%`. */
const SPECIFIERS = 'aAbBcCdEfgGhHiIjJlLmMnNopPqrRsStTuUvVwWyY'
const SIZE_PART = /(\d+(?:\.\d*)?)\s*([KMGTPEB]?)\s*/gy
const PINNING_COMMAND = /\b(?:taskset +(?:-a?c|--cpu-list)|numactl +(?:\S+ +)*?(?:-C|--physcpubind))[ =]*([\d,-]+)/
const SIZE_UNITS = 'BKMGTPE'

/** @param dropIns in the order of their names; @param read finds an `EnvironmentFile` */
export function readUnit(
  text: string,
  dropIns: readonly UnitPart[],
  read: (path: string) => UnitPart | null,
): SystemdUnit {
  const own = directivesIn(text, null)
  const all = [...own, ...dropIns.flatMap((part) => directivesIn(part.text, part.path))]
  // An empty value resets a list.
  const listOf = (name: string): readonly Directive[] => {
    const named = all.filter((each) => each.name === name)
    return named.slice(named.findLastIndex(({ value }) => value === '') + 1)
  }
  const valueOf = (name: string): string => listOf(name).at(-1)?.value ?? ''
  /** systemd ignores a value that it cannot parse. */
  const validOf = (name: string, valueOf: (text: string) => number | null): Directive | undefined =>
    listOf(name).findLast(({ value }) => valueOf(value) !== null || value.includes(PLACEHOLDER))
  const dropped: DroppedAssignment[] = []
  const inUnit = listOf('Environment').flatMap((directive) => variablesIn(directive, dropped))
  const fromFiles = listOf('EnvironmentFile').flatMap(({ value, place }): readonly (Variable | MissingVariable)[] => {
    const path = withoutSpecifiers(value.replace(/^-/, ''))
    const part = read(path)
    if (part === null) return [{ name: null, why: `${path.replaceAll(PLACEHOLDER, '…')} is not here`, place }]
    const found = readSystemdEnvFile(part.text, part.path, part.hasMark)
    dropped.push(...found.dropped)
    return found.entries.map((entry) => ({ ...entry, place }))
  })
  const unset = listOf('UnsetEnvironment').flatMap(({ value }) =>
    [...value.matchAll(WORD)].map(([word]) => unquoted(word)),
  )
  const given = [...inUnit, ...fromFiles]
  const unsetNames = lastEntries(given)
    .variables.filter((each, _, all) => all.findLast(({ name }) => name === each.name) === each)
    .flatMap(({ name, value }) => (unset.includes(`${name}=${value}`) ? name : []))
  const kept = given.filter(({ name }) => name === null || ![...unset, ...unsetNames].includes(name))
  // Above MemoryHigh, the kernel throttles the service and takes its pages away, so a heap must fit into both.
  const bytesOf = (directive: Directive | undefined): number => memoryIn(directive?.value ?? '') ?? Infinity
  const hard = validOf('MemoryMax', memoryIn) ?? validOf('MemoryLimit', memoryIn)
  const high = validOf('MemoryHigh', memoryIn)
  const [memory, higherMemory] = bytesOf(high) < bytesOf(hard) ? [high, hard] : [hard, high]
  const memoryLimitIn = (directive: Directive | undefined) => limitIn(directive, (value) => finite(memoryIn(value)))
  const quota = validOf('CPUQuota', coresIn)
  const openFiles = validOf('LimitNOFILE', hardLimitIn)
  const start = listOf('ExecStart').at(-1)
  const command = start === undefined ? null : commandIn(start)
  const inCommand = command === null ? [] : setBy(command)
  const last = own.findLast(({ name }) => name === 'Environment') ?? own.at(-1)
  const line = last === undefined ? null : lineAfter(text, last.offset + last.value.length)
  return {
    ...lastEntries([...kept, ...inCommand]),
    dropped,
    addition: line === null ? null : { ...line, before: `${line.before}Environment="`, between: '=', after: '"' },
    command,
    openFiles: finite(hardLimitIn(openFiles?.value ?? '')),
    memoryBytes: finite(memoryIn(memory?.value ?? '')),
    limits: {
      memory: [
        ...memoryLimitIn(memory),
        ...memoryLimitIn(higherMemory).map((limit) => ({ ...limit, role: 'at least' as const })),
      ],
      openFiles: limitIn(openFiles, (value) => Number(value) || null),
      cores: limitIn(quota, coresIn).map((limit) => ({ ...limit, quota: { perCore: 100, suffix: '%' } })),
    },
    uncheckedLimits: [...shareIn(hard), ...shareIn(high), ...addressSpaceIn(validOf('LimitAS', softBytesIn))],
    cores: coresIn(quota?.value ?? ''),
    cpuPlacement: cpuPlacement(
      [
        ...['CPUAffinity', 'AllowedCPUs'].map((name) =>
          listOf(name)
            .map(({ value }) => value)
            .join(' '),
        ),
        PINNING_COMMAND.exec(command?.value ?? '')?.[1] ?? '',
      ],
      periodMsIn(valueOf('CPUQuotaPeriodSec')),
    ),
    workingFolder: valueOf('WorkingDirectory').replace(/^-/, '') || null,
    expects: expectedBy(valueOf),
  }
}

function expectedBy(valueOf: (name: string) => string): SystemdUnit['expects'] {
  const type = valueOf('Type')
  const timeout = valueOf('TimeoutStartSec') || valueOf('TimeoutSec')
  if (type === 'forking') return /^(0|infinity)$/.test(timeout) ? null : 'background'
  const staysActive = !/^(no?|f(alse)?|off|0|)$/i.test(valueOf('RemainAfterExit'))
  const leavesProcesses = /^(process|none)$/.test(valueOf('KillMode')) && valueOf('ExecStop') === ''
  return /^(simple|exec|idle|oneshot|)$/.test(type) && !staysActive && !leavesProcesses ? 'foreground' : null
}

function finite(value: number | null): number | null {
  return value === Infinity ? null : value
}

/** `2G`, `1.5G` or `1G 512M`. @returns Infinity for no limit and for a share of the memory; null if it is invalid */
function memoryIn(text: string): number | null {
  if (/^(infinity|\d+(\.\d\d?)?%)$/.test(text)) return Infinity
  const parts = [...text.matchAll(SIZE_PART)]
  const powers = parts.map(([, , unit = '']) => Math.max(0, SIZE_UNITS.indexOf(unit)))
  const isDescending = powers.every((power, index) => power < (powers[index - 1] ?? Infinity))
  if (!isDescending || parts.map(([whole]) => whole).join('') !== text) return null
  return (
    parts.reduce((sum, [, number], index) => sum + Math.floor(Number(number) * 1024 ** (powers[index] ?? 0)), 0) || null
  )
}

function shareIn(directive: Directive | undefined): readonly UncheckedLimit[] {
  if (directive?.value.endsWith('%') !== true || Number.parseFloat(directive.value) >= 100) return []
  return [{ kind: 'share', line: lineOf(directive) }]
}

function addressSpaceIn(directive: Directive | undefined): readonly UncheckedLimit[] {
  if (directive === undefined || softBytesIn(directive.value) === Infinity) return []
  return [{ kind: 'address-space', line: lineOf(directive) }]
}

function lineOf({ name, value }: Directive): string {
  return `${name}=${value.replaceAll(PLACEHOLDER, '…')}`
}

/** `8G` or `SOFT:HARD`. The JVM does not raise this soft limit. @returns Infinity for no limit; null if it is invalid */
function softBytesIn(text: string): number | null {
  return text.includes('%') ? null : memoryIn(text.split(':')[0] ?? '')
}

/** `65536` or `SOFT:HARD`. @returns Infinity for no limit; null if it is invalid */
function hardLimitIn(text: string): number | null {
  if (!/^([1-9]\d*|infinity)(:([1-9]\d*|infinity))?$/.test(text)) return null
  const [soft = 0, hard = soft] = text.split(':').map((part) => (part === 'infinity' ? Infinity : Number(part)))
  return soft <= hard ? hard : null
}

/** A time without a unit is in seconds. */
function periodMsIn(text: string): number | null {
  const [, number, unit = 's'] = /^(\d+(?:\.\d+)?) *(us|ms|s)?(?:ec)?$/.exec(text) ?? []
  return number === undefined ? null : Number(number) * ({ us: 0.001, ms: 1 }[unit] ?? 1_000)
}

function coresIn(text: string): number | null {
  return /^\d+(\.\d\d?)?%$/.test(text) ? Number.parseFloat(text) / 100 || null : null
}

function limitIn(directive: Directive | undefined, valueOf: (text: string) => number | null): readonly WrittenLimit[] {
  const value = valueOf(directive?.value ?? '')
  if (directive === undefined || value === null) return []
  const { file, offset } = directive
  return [
    { role: 'limit', value, slot: { file, start: offset, end: offset + directive.value.length, needsQuotes: false } },
  ]
}

function directivesIn(text: string, file: string | null): readonly Directive[] {
  const found: Directive[] = []
  let section = ''
  let line = 1
  for (const { 0: whole, index } of text.matchAll(
    /[ \t]*[#;][^\r\n]*(?:\r\n|\n|\r|$)|(?:[^\r\n\\]|\\\\|\\(?:\r?\n(?:[ \t]*[#;].*\r?\n)*)?)*(?:\r\n|\n|\r|$)/g,
  )) {
    // Blanks of the same length keep the offsets.
    const flat = whole
      .replaceAll(/\\\\|\\\r?\n(?:[ \t]*[#;].*\r?\n)*/g, (gap) => (gap === '\\\\' ? gap : ' '.repeat(gap.length)))
      .trimEnd()
    const [head, name] = /^\s*(\w+)\s*=\s*/.exec(flat) ?? []
    section = /^\s*\[(\w+)\]$/.exec(flat)?.[1] ?? section
    if (section === 'Service' && head !== undefined && name !== undefined) {
      const place = { line: file === null ? line : 1, column: 1 }
      found.push({ name, value: flat.slice(head.length), file, offset: index + head.length, place })
    }
    line += whole.match(/\r\n|\n|\r/g)?.length ?? 0
  }
  return found
}

/** `"NAME=a b"`, `NAME="a b"` or `NAME=a`. systemd ignores other words, and the rest of the line after a syntax error. */
function variablesIn(
  { value, file, offset, place }: Directive,
  dropped: DroppedAssignment[],
): readonly (Variable | MissingVariable)[] {
  const entries: (Variable | MissingVariable)[] = []
  const drop = (name: string | null | undefined, cause: DroppedAssignment['cause']): void => {
    if (typeof name === 'string') dropped.push({ name, file, line: place.line, cause })
  }
  let end = 0
  for (const { 0: word, index } of value.matchAll(WORD)) {
    const isWhole = value.slice(end, index).trim() === '' && /^\s?$/.test(value.charAt(index + word.length))
    if (!isWhole || hasUnknownEscape(word)) break
    end = index + word.length
    const text = unquoted(word)
    const [, name = ''] = /^([^=]*)=/.exec(text) ?? []
    if (!VARIABLE_NAME.test(name)) {
      if (text.startsWith('-')) drop(entries.at(-1)?.name, 'unquoted')
    } else if (
      [...word.matchAll(/%(.)/g)].some(([, letter = '']) => /[a-z\d]/i.test(letter) && !SPECIFIERS.includes(letter))
    ) {
      entries.push({ name, place, why: `${name} has a % that most releases of systemd refuse` })
    } else {
      const [head = ''] = /^["']?\w+=["']?/.exec(word) ?? []
      const needsQuotes = !/["']/.test(head)
      const slot = { file, needsQuotes, start: offset + index + head.length, end: offset + end - (needsQuotes ? 0 : 1) }
      const isPlain = head !== '' && (needsQuotes || /["']$/.test(word))
      entries.push({ name, value: text.slice(name.length + 1), place, ...(isPlain ? { slot } : {}) })
    }
  }
  drop(/(\w+)=/.exec(value.slice(end))?.[1], 'syntax')
  return entries
}

function hasUnknownEscape(word: string): boolean {
  return [...word.matchAll(ESCAPE)].some(([, ...known]) => known.every((part) => part === undefined))
}

/** The slot is the place of the options of `java`, before the main class. */
function commandIn({ value, file, offset, place }: Directive): Variable {
  const words = [...value.matchAll(WORD)]
  const main = words.findIndex(
    ([word]) => /org\.apache\.zookeeper\.server\.\S*Main\b|^\$\{?ZOOMAIN|^-jar$/.test(word) && !word.startsWith('-D'),
  )
  const last = words[main - 1]
  const command = { name: 'ExecStart', value: wordsOf(value).join(' '), place }
  if (last === undefined) return command
  return { ...command, slot: { file, start: offset, end: offset + last.index + last[0].length, needsQuotes: false } }
}

/** The script of `sh -c` is split too. */
function wordsOf(command: string): readonly string[] {
  const split = (text: string): string[] => [...text.matchAll(WORD)].map(([word]) => word)
  const words = split(command).map(unquoted)
  return words
    .flatMap((word, index) => (/^-[a-z]*c$/.test(words[index - 1] ?? '') ? split(word).map(unquoted) : word))
    .map((word) => word.replaceAll(/\s/g, KEPT_BLANK))
}

/** The variables that `env` or a shell sets before the server starts. */
function setBy({ value: command, place }: Variable): readonly (Variable | MissingVariable)[] {
  const words = command.split(' ').map((word) => word.replaceAll(KEPT_BLANK, ' ').replace(/;$/, ''))
  return words.flatMap((word, index): readonly (Variable | MissingVariable)[] => {
    if (index > 0 && /^(source|\.)$/.test(word) && !words[index - 1]?.match(/^(cd|-cp|-classpath)$/))
      return [{ name: null, why: 'the command of the unit includes a script, which is not read', place }]
    const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(word) ?? []
    if (name === undefined) return []
    const why = `the command of the unit computes ${name}`
    return [value.includes('$') ? { name, why, place, written: value } : { name, value, place }]
  })
}

function unquoted(word: string): string {
  const bare = word.replaceAll(
    /"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|\\./g,
    (escape, double?: string, single?: string) => double ?? single ?? escape,
  )
  const unescaped = bare.replaceAll(ESCAPE, (whole, hexadecimal?: string, octal?: string, letter?: string) => {
    if (letter !== undefined) return ESCAPED[letter] ?? letter
    if (hexadecimal !== undefined) return String.fromCharCode(Number.parseInt(hexadecimal, 16))
    return octal === undefined ? whole : String.fromCharCode(Number.parseInt(octal, 8))
  })
  return withoutSpecifiers(unescaped)
}

/** systemd replaces specifiers such as `%i` by facts about the unit and the host. */
function withoutSpecifiers(text: string): string {
  return text.replaceAll(/%[%a-zA-Z]/g, (specifier) => (specifier === '%%' ? '%' : PLACEHOLDER))
}
