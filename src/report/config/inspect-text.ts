import { durationText } from '../../base/kernel/duration-text.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import type { RunningSetting } from '../../config/explain/running-settings.ts'
import { grouped, percent } from '../../base/text/numbers.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { plainTable } from '../document/terminal/table.ts'
import { wrapped } from '../../base/text/wrap.ts'

/** The result of `zktune inspect`; also its JSON document. */
export interface Inspection {
  readonly connect: string
  readonly servers: readonly InspectedServer[]
  /** One entry for each key and value, with the servers that report it. */
  readonly settings: readonly (RunningSetting & { readonly servers: readonly string[] })[]
  readonly findings: readonly LintFinding[]
  /** Over all servers; null: no server answers mntr. */
  readonly workload: InspectedWorkload | null
}

/** Null: the server does not report it. */
export interface InspectedServer {
  readonly endpoint: string
  readonly id: number | null
  readonly role: string
  readonly version: string | null
  readonly connections: number | null
  readonly outstanding: number | null
  readonly znodes: number | null
  readonly meanLatencyMs: number | null
  readonly maxLatencyMs: number | null
  readonly uptimeMs: number | null
  readonly notes: readonly string[]
}

/** Null: this release does not report it. */
export interface InspectedWorkload {
  /** Since the servers started. */
  readonly reads: number | null
  readonly writes: number | null
  readonly readMeanMs: number | null
  readonly writeMeanMs: number | null
  readonly syncs: number | null
  readonly syncMeanMs: number | null
  readonly snapshots: number | null
  readonly elections: number | null
  /** Measured over one second. */
  readonly requestsPerSecond: number | null
  readonly sessions: number | null
  readonly znodes: number | null
  readonly meanZnodeBytes: number | null
  readonly ephemerals: number | null
  readonly watches: number | null
}

/** Fits 80 columns; long values are shortened. Ends with a newline. */
export function inspectText(inspection: Inspection, style: Style): string {
  const { servers, settings, findings, workload } = inspection
  const versions = [...new Set(servers.flatMap(({ version }) => version ?? []))]
  const lines = [
    strong(`${inspection.connect}${versions.length === 0 ? '' : `, ZooKeeper ${versions.join(' and ')}`}`, style),
    '',
    serverTable(servers, style),
    ...servers.flatMap(({ endpoint, notes }) =>
      notes.flatMap((note) => wrapped(`${endpoint}: ${note}`, style.columns)),
    ),
    '',
    ...workloadLines(workload),
    '',
    ...settingLines(settings, servers.length, style),
    ...findingLines(findings, style),
    `Next: zktune explain ${findings.find(({ key }) => key !== null && !/\d$/.test(key))?.key ?? 'tickTime'}`,
  ]
  return `${lines.join('\n')}\n`
}

function serverTable(servers: readonly InspectedServer[], style: Style): string {
  const right = (title: string): { title: string; align: 'right' } => ({ title, align: 'right' })
  const left = (title: string): { title: string; align: 'left' } => ({ title, align: 'left' })
  const columns = [left('server'), right('id'), left('role'), right('conns'), right('queued'), right('znodes')]
  const rows = servers.map((server) => [
    server.endpoint,
    shown(server.id),
    server.role,
    shown(server.connections),
    shown(server.outstanding),
    shown(server.znodes),
    server.meanLatencyMs === null ? '-' : server.meanLatencyMs.toFixed(2),
    shown(server.maxLatencyMs),
    server.uptimeMs === null ? '-' : durationText(server.uptimeMs, 2),
  ])
  return plainTable([...columns, right('mean ms'), right('max ms'), right('up')], rows, style)
}

function workloadLines(workload: InspectedWorkload | null): string[] {
  if (workload === null) return ['workload     unknown: no server allows mntr (4lw.commands.whitelist)']
  const { reads, writes, syncs, sessions, znodes, ephemerals, watches, requestsPerSecond } = workload
  const lines: string[] = []
  if (reads !== null && writes !== null && reads + writes > 0) {
    const share = percent(reads / (reads + writes), 'whole')
    lines.push(`requests     ${grouped(reads)} reads, ${grouped(writes)} writes (${share} reads) since the start`)
    const means = [
      ...(workload.readMeanMs === null ? [] : [`read ${workload.readMeanMs.toFixed(2)} ms`]),
      ...(workload.writeMeanMs === null ? [] : [`write ${workload.writeMeanMs.toFixed(2)} ms`]),
      ...(workload.syncMeanMs === null ? [] : [`log sync ${workload.syncMeanMs.toFixed(2)} ms`]),
    ]
    if (means.length > 0) lines.push(`mean         ${means.join(', ')}`)
  }
  if (syncs !== null && writes !== null && syncs > 0) {
    lines.push(`syncs        ${grouped(syncs)} on all servers`)
  }
  if (requestsPerSecond !== null) lines.push(`current      ${grouped(requestsPerSecond)} packets/s`)
  const state = [
    ...(sessions === null ? [] : [`${grouped(sessions)} sessions`]),
    ...(znodes === null ? [] : [`${grouped(znodes)} znodes`]),
    ...(workload.meanZnodeBytes === null ? [] : [`${grouped(workload.meanZnodeBytes)} bytes each`]),
    ...(ephemerals === null ? [] : [`${grouped(ephemerals)} ephemeral`]),
    ...(watches === null ? [] : [`${grouped(watches)} watches`]),
  ]
  if (state.length > 0) lines.push(`state        ${state.join(', ')}`)
  const { elections, snapshots } = workload
  const events = [
    ...(elections === null ? [] : [`${grouped(elections)} elections`]),
    ...(snapshots === null ? [] : [`${grouped(snapshots)} snapshots`]),
  ]
  if (events.length > 0) lines.push(`events       ${events.join(', ')} (sum over the servers)`)
  return lines.length === 0 ? ['workload     unknown: this release has no counters for it'] : lines
}

const ORIGINS: Readonly<Record<RunningSetting['origin'], string>> = {
  default: 'default',
  derived: 'derived',
  given: 'configured',
  property: 'JVM property',
}

function settingLines(settings: Inspection['settings'], serverCount: number, style: Style): string[] {
  if (settings.length === 0) return ['Settings unknown: neither the conf command nor an AdminServer answers.', '']
  const keys = [...new Set(settings.map(({ key }) => key))]
  const rows = keys.map((name) => {
    const reported = settings.filter(({ key }) => key === name)
    const [first] = reported
    if (first === undefined) throw new RangeError('a key has a setting')
    const { value, unit, origin, servers } = first
    const differs = reported.length > 1 ? ', differs' : servers.length < serverCount ? `, ${servers.join(' ')}` : ''
    return [name, `${cut(value)}${unit === null || unit === 'port' ? '' : ` ${unit}`}`, ORIGINS[origin] + differs]
  })
  const columns = ['setting', 'value', 'source'].map((title) => ({ title, align: 'left' }) as const)
  const more =
    new Set(keys).size < settings.length ? ['Where servers differ, the first value is shown; --json has all.'] : []
  return [plainTable(columns, rows, style), ...more, '']
}

const VALUE_MAX = 28

/** Keeps the end: for a path, it is the more useful part. */
function cut(value: string): string {
  return value.length <= VALUE_MAX ? value : `...${value.slice(3 - VALUE_MAX)}`
}

/** One block for each rule and key, with all servers that it concerns. */
function findingLines(findings: readonly LintFinding[], style: Style): string[] {
  if (findings.length === 0) return ['No lint findings in the settings of the servers.', '']
  const byRule = new Map<string, LintFinding[]>()
  for (const finding of findings) {
    const name = `${finding.rule} ${finding.key}`
    byRule.set(name, [...(byRule.get(name) ?? []), finding])
  }
  return [...byRule.values()].flatMap((alike) => {
    const [first] = alike
    if (first === undefined) return []
    const { severity, message, rule, effect, mend } = first
    const where = [...new Set(alike.map(({ file }) => file))].join(', ')
    const [title = '', ...rest] = wrapped(`${severity}: ${message} [${rule}]`, style.columns)
    return [
      severity === 'info' ? title : warned(title, style),
      ...rest,
      ...[where, effect, `Fix: ${mend}`]
        .flatMap((text) => wrapped(text, style.columns - 4))
        .map((line) => `    ${line}`),
      '',
    ]
  })
}

function shown(value: number | null): string {
  return value === null ? '-' : grouped(value)
}
