/** The full report of a run: the summary, then the setup, costs, all phases and every operation. */
import type {
  BenchResult,
  BootResult,
  Durability,
  OperationResult,
  PhaseResult,
  ServerEvent,
  ServerResult,
} from '../../harness/measure/bench-result.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { counted, grouped, milliseconds, seconds, wholeMilliseconds } from '../../base/text/numbers.ts'
import { hanging } from '../../base/text/wrap.ts'
import { hasWholeMs, placeOf, type LabelledText } from './bench-headline.ts'
import { nextText, summaryHead, warningLines } from './bench-summary.ts'
import { errorCount, errorsText, phaseNotes } from './bench-warnings.ts'
import { diskText } from './disk-text.ts'
import { faultLines } from './faults-text.ts'
import { hostRows } from './hosts-text.ts'
import { linksText } from '../config/links-text.ts'
import { loadText, plannedLoadText, reasonLines } from '../config/plan-text.ts'
import { scalabilityLines, triesLines } from './search-text.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'
import { narrowedTable } from '../document/terminal/table.ts'
import { thresholdLines } from './threshold-text.ts'

interface Column<T> {
  readonly title: string
  readonly cell: (row: T) => string
  /** See TableColumn. */
  readonly keep?: number
}

/** @param ms formats a latency in microseconds */
function operationColumns(ms: (us: number | null) => string): readonly Column<OperationResult>[] {
  return [
    { title: 'count', cell: (result) => grouped(result.operations), keep: 3 },
    { title: 'ops/s', cell: (result) => grouped(result.opsPerSecond) },
    { title: 'errors', cell: (result) => grouped(errorCount(result)), keep: 8 },
    { title: 'p50', cell: (result) => ms(result.latencyUs.p50), keep: 7 },
    { title: 'p90', cell: (result) => ms(result.latencyUs.p90), keep: 2 },
    { title: 'p99', cell: (result) => ms(result.latencyUs.p99), keep: 6 },
    { title: 'p99.9', cell: (result) => ms(result.latencyUs.p999), keep: 4 },
    { title: 'max', cell: (result) => ms(result.latencyUs.max), keep: 5 },
  ]
}

const COLUMNS = operationColumns(milliseconds)
/** For latencies that autocannon measured over HTTP. */
const WHOLE_COLUMNS = operationColumns(wholeMilliseconds)

const PHASE_COLUMNS: readonly Column<PhaseResult>[] = [
  { title: 'target/s', cell: ({ ratePerSecond }) => (ratePerSecond === null ? '-' : grouped(ratePerSecond)), keep: 3 },
  ...COLUMNS.filter(({ title }) => ['ops/s', 'errors', 'p50', 'p99', 'p99.9', 'max'].includes(title)),
  { title: 'svc p50', cell: ({ serviceUs }) => milliseconds(serviceUs?.p50 ?? null), keep: 1 },
  { title: 'svc p99', cell: ({ serviceUs }) => milliseconds(serviceUs?.p99 ?? null), keep: 2 },
]

const LABEL_WIDTH = 14

/** The name of an event, for one and for several. */
export const EVENT_TEXT: Readonly<Record<ServerEvent['kind'], readonly [one: string, several: string]>> = {
  election: ['election', 'elections'],
  snapshot: ['snapshot', 'snapshots'],
  'slow-sync': ['slow sync', 'slow syncs'],
  'gc-pause': ['GC pause', 'GC pauses'],
  'lost-host': ['lost host', 'lost hosts'],
}

/** Errors that the load generator counts itself. */
const GENERATOR_ERRORS: readonly string[] = ['UNANSWERED', 'UNSENT']

const DURABILITY_TEXT: Readonly<Record<Durability, string>> = {
  synced: 'acknowledged after fsync on a majority',
  unsynced: 'not synced: a power failure can lose acknowledged writes',
  unknown: 'unknown: fsync on this system may not reach the disk',
}

/** Ends with a newline. */
export function benchText(result: BenchResult, style: Style): string {
  const { phases, thresholds, rateSearch, scalability, notHonoured, plan } = result
  const detailed = detailedPhase(result)
  const blocks: (readonly string[])[] = [
    [...summaryHead(result, style), ...warningLines(result, Infinity, style)],
    thresholdLines(thresholds, style),
    faultLines(result, true, style),
    facts(result, style),
    phases.length > 1 ? phasesTable(phases, style) : [],
    notesOf(phases, style),
    detailed === null ? [] : operationsTable(detailed, hasWholeMs(plan) ? WHOLE_COLUMNS : COLUMNS, style),
    rateSearch === null ? [] : triesLines(rateSearch, style),
    scalability === null ? [] : scalabilityLines(scalability, style),
    reasonLines(notHonoured, style),
    [nextText(result)],
  ]
  return `${blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`
}

/** The phase with a table of operations: the one whose latency is in the headline. */
function detailedPhase({ phases, headline }: BenchResult): PhaseResult | null {
  const name = headline.find(({ unit }) => unit === 'us')?.phase
  return phases.find((phase) => phase.name === name) ?? phases[0] ?? null
}

function facts(result: BenchResult, style: Style): readonly string[] {
  return factRows(result, style).flatMap(([label, text]) => hanging(label, text, LABEL_WIDTH, style.columns))
}

/** How a run was measured, and what it cost the servers. */
export function factRows(result: BenchResult, style: Style): readonly LabelledText[] {
  const { boots, plan, disk, environment } = result
  const { cluster, storage, security } = plan.profiles
  const links = linksText(plan.links)
  const software = (boots[0]?.software ?? []).map(({ name, version }) => `${name} ${version}`)
  const rows: (readonly [label: string, text: string | null])[] = [
    ['Profiles', plan.remote === null ? [cluster, storage, security].join(', ') : null],
    ['Servers', ensembleText(boots)],
    ['Network', links === null ? null : `simulated between servers: ${links}`],
    ['Software', software.length === 0 ? null : software.join(', ')],
    ['Writes', DURABILITY_TEXT[result.durability]],
    ['Load', loadText(plan.workload, style)],
    ['Phases', plannedLoadText(plan.load)],
    ['Clients', clientsText(result)],
    ['HTTP', httpText(plan)],
    ['Disk', disk === null ? null : diskText(disk)],
    ['CPU time', costText(boots, style)],
    ['Memory', heldText(boots)],
    ['Disk writes', writtenText(boots)],
    ['Server stats', plan.remote === null ? null : figuresText(boots)],
    ['Znodes', znodesText(boots)],
    ['Events', plan.remote === null ? eventsText(boots) : 'unknown: the logs of remote servers are not read'],
    ...hostRows(result),
    ['Machine', result.hosts === undefined ? `${counted(environment.cores, 'core')}, ${environment.cpu}` : null],
    ['Seed', String(result.seed)],
  ]
  return rows.flatMap(([label, text]) => (text === null ? [] : [[label, text] as const]))
}

function httpText(plan: Plan): string | null {
  if (!hasWholeMs(plan)) return null
  const target = plan.workload.shape.via === 'admin' ? 'AdminServers' : 'REST gateways'
  return `requests to the ${target} by autocannon: latency in whole milliseconds, closed loop only`
}

/** How clients connected; null for clients without TLS and authentication. */
function clientsText({ plan: { clients }, environment: { tls } }: BenchResult): string | null {
  const certificates = clients.tls === 'mutual' ? ', certificates on both sides' : ''
  const ways = [
    ...(tls === null ? [] : [`${tls.protocol}, ${tls.cipher}${certificates}`]),
    ...(clients.auth === 'digest' ? ['digest authentication, own ACLs'] : []),
    ...(clients.auth === 'sasl' ? ['SASL login, own ACLs'] : []),
  ]
  return ways.length === 0 ? null : ways.join('; ')
}

function ensembleText(boots: readonly BootResult[]): string {
  const [boot] = boots
  if (boot === undefined) return 'none'
  const servers = counted(boot.servers.length, 'server')
  const bootMs = boots.map((each) => each.bootMs)
  const [least, most] = [grouped(Math.min(...bootMs)), grouped(Math.max(...bootMs))]
  const act = boot.engine === 'remote' ? 'connecting' : 'startup'
  const took = `${act} took ${least === most ? least : `${least} to ${most}`} ms`
  return boots.length === 1
    ? `${servers}, ${leaderText(boot)}, ${took}`
    : `${servers}, ${boots.length} runs on fresh ensembles, ${took}`
}

/** Znodes before and after; of several runs the one with the largest change. */
function znodesText(boots: readonly BootResult[]): string | null {
  const change = ({ znodes }: BootResult): number => (znodes === null ? -1 : Math.abs(znodes.after - znodes.before))
  const largest = boots.toSorted((one, other) => change(other) - change(one))[0]?.znodes ?? null
  return largest === null ? null : `${grouped(largest.before)} before the measurement, ${grouped(largest.after)} after`
}

/** Means over all servers and runs, from the servers' own counters. */
function figuresText(boots: readonly BootResult[]): string {
  const figures = boots.flatMap(({ servers }) => servers.flatMap((server) => server.figures ?? []))
  const mean = (count: 'reads' | 'writes' | 'syncs', meanMs: 'readMeanMs' | 'writeMeanMs' | 'syncMeanMs'): string[] => {
    const counted = figures.flatMap((each) => (each[count] === null || each[meanMs] === null ? [] : [each]))
    const total = counted.reduce((sum, each) => sum + (each[count] ?? 0), 0)
    if (total === 0) return []
    const sumMs = counted.reduce((sum, each) => sum + (each[count] ?? 0) * (each[meanMs] ?? 0), 0)
    return [`${grouped(total)} ${count}, mean ${(sumMs / total).toFixed(2)} ms`]
  }
  const texts = [...mean('reads', 'readMeanMs'), ...mean('writes', 'writeMeanMs'), ...mean('syncs', 'syncMeanMs')]
  return texts.length === 0 ? 'none: the servers do not answer mntr, or do not count these' : texts.join('; ')
}

function leaderText({ servers, engine }: BootResult): string {
  const leader = servers.find((server) => server.role === 'leader')
  const observers = servers.filter((server) => server.role === 'observer').map(({ id }) => id)
  const observed =
    observers.length === 0 ? '' : `, ${observers.length === 1 ? 'observer' : 'observers'} ${observers.join(', ')}`
  if (leader !== undefined) return `leader: server ${leader.id}${observed}`
  if (servers.every((server) => server.role === 'standalone')) return 'standalone'
  return engine === 'remote' ? 'leader not in the connect string' : 'no leader at the end'
}

/** Events in the servers during the measurement, with the longest duration; the JSON has their times. */
export function eventsText(boots: readonly BootResult[]): string {
  const events = boots.flatMap((boot) => boot.events)
  const kinds = [...new Set(events.map(({ kind }) => kind))]
  const texts = kinds.map((kind) => {
    const ofKind = events.filter((event) => event.kind === kind)
    const longest = Math.max(...ofKind.map(({ durationMs }) => durationMs ?? 0))
    const name = ofKind.length === 1 ? EVENT_TEXT[kind][0] : EVENT_TEXT[kind][1]
    return `${ofKind.length} ${name}${longest > 0 ? ` (up to ${grouped(longest)} ms)` : ''}`
  })
  return texts.length === 0 ? 'none (elections, snapshots, slow syncs, GC pauses)' : texts.join(', ')
}

/** CPU time per operation; null when unknown. */
export function costText(boots: readonly BootResult[], style: Style): string | null {
  const texts = [
    ...byRole(boots, (server) => server.cpuUsPerOperation),
    ...[rangeText('load generator', boots.flatMap(generatorCost))].filter((text) => text !== null),
  ]
  return texts.length === 0 ? null : `${texts.join(', ')} ${style.hasUnicode ? 'µs' : 'us'} per operation`
}

/** Resident memory of the server processes; null when unknown. */
function heldText(boots: readonly BootResult[]): string | null {
  const texts = byRole(boots, ({ memoryBytes }) => (memoryBytes === null ? null : memoryBytes / 2 ** 20), 0)
  return texts.length === 0 ? null : `${texts.join(', ')} MiB`
}

/** Bytes and syncs per operation; null when unknown. */
function writtenText(boots: readonly BootResult[]): string | null {
  const bytes = byRole(boots, (server) => server.bytesWrittenPerOperation, 0)
  const syncs = byRole(boots, (server) => server.syncsPerOperation, 3)
  const texts = [
    ...(bytes.length === 0 ? [] : [`${bytes.join(', ')} bytes per operation`]),
    ...(syncs.length === 0 ? [] : [`syncs per operation: ${syncs.join(', ')}`]),
  ]
  return texts.length === 0 ? null : texts.join('; ')
}

/** `leader 12.3`, `others 8.1 to 8.4`; empty when no server has a value. */
function byRole(boots: readonly BootResult[], read: (server: ServerResult) => number | null, decimals = 1): string[] {
  const known = boots.flatMap(({ servers }) =>
    servers.flatMap((server) => {
      const value = read(server)
      return value === null ? [] : [{ isLeader: server.role === 'leader', value }]
    }),
  )
  const ofServers = (isLeader: boolean): number[] =>
    known.filter((each) => each.isLeader === isLeader).map(({ value }) => value)
  return [
    rangeText('leader', ofServers(true), decimals),
    rangeText(known.length === boots.length ? 'server' : 'others', ofServers(false), decimals),
  ].filter((text) => text !== null)
}

function rangeText(name: string, values: readonly number[], decimals = 1): string | null {
  if (values.length === 0) return null
  const [low, high] = [decimal(Math.min(...values), decimals), decimal(Math.max(...values), decimals)]
  return low === high ? `${name} ${low}` : `${name} ${low} to ${high}`
}

function decimal(value: number, decimals: number): string {
  return decimals === 0 ? grouped(value) : value.toFixed(decimals)
}

/** CPU microseconds of all load generators per operation; empty when no operation succeeded. */
function generatorCost({ phases }: BootResult): number[] {
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
  const operations = sum(phases.flatMap(({ series }) => series.points.map((point) => point.operations)))
  const cpuSeconds = sum(phases.flatMap(({ generators }) => generators.map((each) => each.cpuSeconds)))
  return operations === 0 ? [] : [(cpuSeconds * 1e6) / operations]
}

function phasesTable(phases: readonly PhaseResult[], style: Style): readonly string[] {
  const title = `${strong('All phases', style)} (latency in ms; svc: service time, measured from sending)`
  const rows = phases.map((phase): [string, PhaseResult] => [phase.name, phase])
  return [title, tableOf('phase', PHASE_COLUMNS, rows, style)]
}

/** The caveats of each phase. */
function notesOf(phases: readonly PhaseResult[], style: Style): readonly string[] {
  const lines = phases
    .filter((phase) => phaseNotes(phase).length > 0)
    .flatMap((phase) => hanging(`${phase.name}: `, phaseNotes(phase).join('; '), phase.name.length + 2, style.columns))
  return lines.length === 0 ? [] : [strong('Notes on phases', style), ...lines]
}

function operationsTable(phase: PhaseResult, columns: typeof COLUMNS, style: Style): readonly string[] {
  const rows: [string, OperationResult][] = Object.entries(phase.byOperation)
  if (rows.length !== 1) rows.push(['all', phase])
  return [
    `${strong(`Operations ${placeOf(phase.name)}`, style)} (${seconds(phase.seconds * 1000)} s; latency in ms)`,
    tableOf('operation', columns, rows, style),
    ...errorLines(phase),
  ]
}

function tableOf<T>(
  first: string,
  columns: readonly Column<T>[],
  rows: readonly (readonly [string, T])[],
  style: Style,
): string {
  const heads = columns.map(({ title, keep }) => ({ title, keep, align: 'right' }) as const)
  const cells = rows.map(([name, row]) => [name, ...columns.map(({ cell }) => cell(row))])
  return narrowedTable([{ title: first, align: 'left' }, ...heads], cells, style)
}

function errorLines(phase: PhaseResult): readonly string[] {
  const kinds: [string, OperationResult][] = Object.entries(phase.byOperation)
  const lost = Object.fromEntries(Object.entries(phase.errors).filter(([code]) => GENERATOR_ERRORS.includes(code)))
  return [
    ...kinds
      .filter(([, result]) => errorCount(result) > 0)
      .map(([kind, { errors }]) => `${kind} errors: ${errorsText(errors)}`),
    ...(Object.keys(lost).length === 0 ? [] : [`errors without a reply: ${errorsText(lost)}`]),
  ]
}
