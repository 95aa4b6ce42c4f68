/**
 * Reads the file of `--hosts`: the machines of a run, how to reach them, and what runs on each.
 *
 * ```ini
 * [host.zk1]
 * run = ssh ops@zk1.example zktune agent
 * address = 10.0.0.11
 * data-dir = /data
 * log-dir = /log
 * [place]
 * servers = zk1, zk2, zk3
 * load = load1, load2
 * ```
 *
 * Only whole lines are comments, because `;` and `#` have a meaning in shell commands.
 */
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { canBeHost } from '../../config/zoocfg/host-name.ts'

/** A machine that a command reaches. */
export interface HostEntry {
  readonly name: string
  /** Shell command that starts `zktune agent` there, with its standard input and output. */
  readonly run: string
  /** IP address or name at which the other hosts reach its servers, without brackets; null: the agent finds it. */
  readonly address: string | null
  /** Existing folders on the host; null: its temporary folder, and the log with the data. */
  readonly dataDir: string | null
  readonly logDir: string | null
  /** Ports for its servers, for firewalls; null: any free ports. */
  readonly ports: PortRange | null
}

export interface PortRange {
  readonly first: number
  readonly last: number
}

export interface HostsFile {
  /** As the user named it. */
  readonly file: string
  /** In the order of the file. */
  readonly hosts: readonly HostEntry[]
  /** The host of each server, by id from 1. A host can have several servers. */
  readonly servers: readonly string[]
  /** The hosts of the load generators; empty: the load comes from this machine. */
  readonly load: readonly string[]
}

interface Line {
  readonly value: string
  readonly where: string
}

interface Section {
  readonly where: string
  readonly lines: ReadonlyMap<string, Line>
}

const HOST_PREFIX = 'host.'
const PLACE = 'place'
const HOST_KEYS = ['run', 'address', 'data-dir', 'log-dir', 'ports']
const PLACE_KEYS = ['servers', 'load']
const HOST_NAME = /^[A-Za-z0-9][\w.-]*$/
const PORT_MAX = 65_535
/** For clients, for followers and for elections. */
const PORTS_MIN = 3
const WILDCARDS = ['0.0.0.0', '::', '*']
const SECTIONS_TEXT = 'Use [host.NAME] for each host, and [place].'

/** @throws InvalidInput with all errors */
export function readHostsFile(file: string, text: string): HostsFile {
  const problems: Problem[] = []
  const sections = readSections(file, text, problems)
  const hosts = [...sections].flatMap(([name, section]) => {
    return name.startsWith(HOST_PREFIX) ? [readHost(name.slice(HOST_PREFIX.length), section, problems)] : []
  })
  const place = sections.get(PLACE)
  refuseUnknownKeys(place, PLACE, PLACE_KEYS, problems)
  const names = hosts.map(({ name }) => name)
  const servers = readNames(place?.lines.get('servers'), names, problems)
  const load = readNames(place?.lines.get('load'), names, problems)
  if (servers.length === 0 && !problems.some(({ where }) => where === place?.lines.get('servers')?.where)) {
    const mend = `Add servers = ${names.length === 0 ? 'zk1, zk2, zk3' : names.join(', ')} to [place].`
    problems.push({ code: 'BadConfigValue', where: place?.where ?? file, what: 'no host has a server', mend })
  }
  throwProblems(problems)
  return { file, hosts, servers, load: [...new Set(load)] }
}

function readSections(file: string, text: string, problems: Problem[]): ReadonlyMap<string, Section> {
  const sections = new Map<string, { readonly where: string; readonly lines: Map<string, Line> }>()
  let current: Map<string, Line> | null = null
  let isKnown = true
  for (const [index, raw] of text.split(/\r?\n/).entries()) {
    const line = raw.trim()
    const where = `${file}:${index + 1}`
    if (line === '' || line.startsWith('#') || line.startsWith(';')) continue
    const header = /^\[(.*)\]$/.exec(line)?.[1]?.trim()
    if (header !== undefined) {
      isKnown = header === PLACE || (header.startsWith(HOST_PREFIX) && HOST_NAME.test(header.slice(HOST_PREFIX.length)))
      current = isKnown ? new Map<string, Line>() : null
      if (!isKnown) problems.push(unknownSection(header, where))
      else if (sections.has(header)) problems.push(twice(`[${header}]`, where))
      else if (current !== null) sections.set(header, { where, lines: current })
      continue
    }
    const [, key = '', value = ''] = /^([^=]*?)\s*=\s*(.*)$/.exec(line) ?? []
    if (key === '') {
      const what = `expected key = value, got "${line}"`
      problems.push({ code: 'BadConfigValue', where, what, mend: 'Write a line such as address = 10.0.0.11.' })
    } else if (current === null) {
      // The keys of an unknown section are no errors of their own.
      if (isKnown)
        problems.push({ code: 'BadConfigValue', where, what: `${key} is in no section`, mend: SECTIONS_TEXT })
    } else if (current.has(key)) {
      problems.push(twice(key, where))
    } else {
      current.set(key, { value, where })
    }
  }
  return sections
}

function unknownSection(header: string, where: string): Problem {
  const name = header.startsWith(HOST_PREFIX) ? header.slice(HOST_PREFIX.length) : null
  return name === null
    ? { code: 'UnknownName', where, what: `unknown section [${header}]`, mend: SECTIONS_TEXT }
    : {
        code: 'BadConfigValue',
        where,
        what: `"${name}" cannot be the name of a host`,
        mend: 'Use letters, digits, hyphens, dots and underscores, such as [host.zk1].',
      }
}

function twice(what: string, where: string): Problem {
  return { code: 'BadConfigValue', where, what: `${what} is set twice`, mend: 'Delete one of them.' }
}

function refuseUnknownKeys(
  section: Section | undefined,
  name: string,
  known: readonly string[],
  problems: Problem[],
): void {
  for (const [key, { where }] of section?.lines ?? []) {
    if (known.includes(key)) continue
    const mend = `The keys are ${known.join(', ')}.${didYouMean(key, known)}`
    problems.push({ code: 'UnknownName', where, what: `[${name}] has no key "${key}"`, mend })
  }
}

function readHost(name: string, section: Section, problems: Problem[]): HostEntry {
  const { lines, where } = section
  refuseUnknownKeys(section, `${HOST_PREFIX}${name}`, HOST_KEYS, problems)
  const run = lines.get('run')?.value ?? ''
  if (run === '') {
    const mend = `Add run = ssh ${name} zktune agent, or another command that starts the agent there.`
    problems.push({ code: 'BadConfigValue', where, what: `host ${name} has no run command`, mend })
  }
  return {
    name,
    run,
    address: readAddress(lines.get('address'), problems),
    dataDir: readFolder('data-dir', lines.get('data-dir'), problems),
    logDir: readFolder('log-dir', lines.get('log-dir'), problems),
    ports: readPorts(lines.get('ports'), problems),
  }
}

function readAddress(line: Line | undefined, problems: Problem[]): string | null {
  if (line === undefined) return null
  const { value, where } = line
  const address = /^\[(.*)\]$/.exec(value)?.[1] ?? value
  const isWildcard = WILDCARDS.includes(address)
  const hasPort = /^[^:]+:\d+$/.test(address)
  if (address !== '' && !isWildcard && canBeHost(address)) return address
  let what = `"${value}" is not an address`
  if (isWildcard) what = `${value} means all addresses, but servers listen on a single one`
  else if (hasPort) what = `"${value}" has a port, and the run chooses the ports`
  const mend = 'Write the IP address or the name at which the other hosts reach this one.'
  problems.push({ code: 'BadConfigValue', where, what, mend })
  return null
}

/** Relative paths would depend on the working directory of the agent. */
function readFolder(key: string, line: Line | undefined, problems: Problem[]): string | null {
  if (line === undefined || line.value.startsWith('/')) return line?.value ?? null
  const { value, where } = line
  const what = `${key} must be an absolute path, got "${value}"`
  problems.push({ code: 'BadConfigValue', where, what, mend: 'Write an existing folder of this host, such as /data.' })
  return null
}

/** `21000-21099` */
function readPorts(line: Line | undefined, problems: Problem[]): PortRange | null {
  if (line === undefined) return null
  const [, first, last] = /^(\d+)\s*-\s*(\d+)$/.exec(line.value) ?? []
  const range = { first: Number(first), last: Number(last) }
  if (range.first >= 1 && range.last <= PORT_MAX && range.last - range.first + 1 >= PORTS_MIN) return range
  problems.push({
    code: 'BadConfigValue',
    where: line.where,
    what: `"${line.value}" is not a range of at least ${PORTS_MIN} ports`,
    mend: 'Write the first and the last port, such as 21000-21099. Each server needs three.',
  })
  return null
}

function readNames(line: Line | undefined, known: readonly string[], problems: Problem[]): readonly string[] {
  const names = (line?.value ?? '')
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
  for (const name of new Set(names)) {
    if (known.includes(name)) continue
    const mend = `Add a section [host.${name}].${didYouMean(name, known)}`
    problems.push({ code: 'UnknownName', where: line?.where ?? '', what: `there is no host "${name}"`, mend })
  }
  return names
}
