import { durationText } from '../../base/kernel/duration-text.ts'
import type { LintFinding } from '../../advice/lint/lint-rule.ts'
import type { RunningSetting } from '../../advice/explain/running-settings.ts'
import { groupsOf } from '../../base/kernel/groups.ts'
import { PERIODS, type Period } from '../../config/signals/metric-signals.ts'
import { grouped, percent } from '../../base/text/numbers.ts'
import { severityText } from './lint-document.ts'
import { facts, group, indented, line, list, paragraph, right, table, type Document } from '../document/document.ts'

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

/** The time that each figure of an inspection covers, by the names of the fields. */
export const INSPECTED_PERIODS = {
  now: [
    'connections',
    'outstanding',
    'znodes',
    'requestsPerSecond',
    'sessions',
    'meanZnodeBytes',
    'ephemerals',
    'watches',
  ],
  election: ['meanLatencyMs', 'maxLatencyMs', 'uptimeMs'],
  process: ['reads', 'writes', 'readMeanMs', 'writeMeanMs', 'syncs', 'syncMeanMs', 'snapshots', 'elections'],
} as const satisfies Record<Period, readonly (keyof InspectedServer | keyof InspectedWorkload)[]>

/** Fits 80 columns; long values are shortened. @param incidents the trouble that the counters show */
export function inspectDocument(inspection: Inspection, incidents: Document = null): Document {
  const { servers, settings, findings, workload } = inspection
  const versions = [...new Set(servers.flatMap(({ version }) => version ?? []))]
  return [
    {
      kind: 'title',
      subject: `${inspection.connect}${versions.length === 0 ? '' : `, ZooKeeper ${versions.join(' and ')}`}`,
    },
    group(
      serverTable(servers),
      paragraph(`Mean, max and up count ${PERIODS.election}; the other columns are current.`),
      list(servers.flatMap(({ endpoint, notes }) => notes.map((note) => `${endpoint}: ${note}`))),
    ),
    incidents,
    workloadFacts(workload),
    settingTable(settings, servers.length),
    findingList(findings),
  ]
}

export function serverTable(servers: readonly InspectedServer[]): Document {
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
  const figures = Object.entries({ conns: 6, queued: 4, znodes: 2, 'mean ms': 5, 'max ms': 3, up: 1 })
  const columns = figures.map(([title, keep]) => ({ title, keep, align: 'right' }) as const)
  return table(['server', ...right('id'), 'role', ...columns], rows)
}

function workloadFacts(workload: InspectedWorkload | null): Document {
  const unknown = (why: string): Document => facts([['workload', `unknown: ${why}`]], LABEL_WIDTH)
  if (workload === null) return unknown('no server allows mntr (4lw.commands.whitelist)')
  const { reads, writes, syncs, sessions, znodes, meanZnodeBytes, ephemerals, watches, elections, snapshots } = workload
  const known = (
    parts: Readonly<Record<string, number | null>>,
    text = (name: string, value: number) => `${grouped(value)} ${name}`,
  ): string | null =>
    Object.entries(parts)
      .flatMap(([name, value]) => (value === null ? [] : [text(name, value)]))
      .join(', ') || null
  const hasRequests = reads !== null && writes !== null && reads + writes > 0
  const means = { read: workload.readMeanMs, write: workload.writeMeanMs, 'log sync': workload.syncMeanMs }
  const events = known({ elections, snapshots })
  const rows = Object.entries({
    requests: hasRequests ? `${known({ reads, writes })} (${percent(reads / (reads + writes), 'whole')} reads)` : null,
    mean: hasRequests ? known(means, (name, ms) => `${name} ${ms.toFixed(2)} ms`) : null,
    syncs: syncs !== null && writes !== null && syncs > 0 ? `${grouped(syncs)} on all servers` : null,
    events: events === null ? null : `${events} (sum over the servers)`,
    period: hasRequests || events !== null ? `the lines above count ${PERIODS.process}` : null,
    current: known({ 'packets/s': workload.requestsPerSecond }),
    state: known({ sessions, znodes, 'bytes each': meanZnodeBytes, ephemeral: ephemerals, watches }),
  })
  return facts(rows, LABEL_WIDTH) ?? unknown('this release has no counters for it')
}

const LABEL_WIDTH = 13
const ORIGINS: Readonly<Record<RunningSetting['origin'], string>> = {
  default: 'default',
  derived: 'derived',
  given: 'configured',
  property: 'JVM property',
}

function settingTable(settings: Inspection['settings'], serverCount: number): Document {
  if (settings.length === 0) return line('Settings unknown: neither the conf command nor an AdminServer answers.')
  const keys = [...new Set(settings.map(({ key }) => key))]
  const rows = keys.map((name) => {
    const reported = settings.filter(({ key }) => key === name)
    const [first] = reported
    if (first === undefined) throw new RangeError('a key has a setting')
    const { value, unit, origin, servers } = first
    const some = servers.length < serverCount ? `, ${servers.join(' ')}` : ''
    const differs = reported.length > 1 ? ', differs' : some
    return [name, `${cut(value)}${unit === null || unit === 'port' ? '' : ` ${unit}`}`, ORIGINS[origin] + differs]
  })
  const more = keys.length < settings.length ? 'Where servers differ, the first value is shown; --json lists all.' : ''
  return group(table(['setting', 'value', 'source'], rows), line(more))
}

const VALUE_MAX = 28

/** Keeps the end: for a path, it is the more useful part. */
function cut(value: string): string {
  return value.length <= VALUE_MAX ? value : `...${value.slice(3 - VALUE_MAX)}`
}

/** One block for each rule and key, with all servers that it concerns. */
function findingList(findings: readonly LintFinding[]): Document {
  if (findings.length === 0) return line('No lint findings in the settings of the servers.')
  return groupsOf(findings, ({ rule, key }) => `${rule} ${key}`).map((alike) => {
    const { severity, message, rule, effect, mend } = alike[0]
    const where = [...new Set(alike.map(({ file }) => file))].join(', ')
    return group(
      paragraph(severityText(severity), `: ${message} [${rule}]`),
      indented(4, list([where, effect, `Fix: ${mend}`])),
    )
  })
}

function shown(value: number | null): string {
  return value === null ? '-' : grouped(value)
}
