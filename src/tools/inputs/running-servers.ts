/** The observations from two readings of running servers. */
import type { CertificateDate } from '../../base/kernel/certificate-date.ts'
import type { Connection } from '../../harness/ensemble/answers/connections.ts'
import type { ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { isKeeper } from '../../harness/ensemble/answers/answer-values.ts'
import type { Counters, ServerAnswer } from '../../harness/ensemble/answers/server-answer.ts'
import type { DiagnosedInput } from './diagnosed-input.ts'
import { sourceProcess, timeless, type SourceProcess, type SignalEvent } from './observations.ts'
import { metricObservations, type MetricObservations } from './metric-events.ts'
import { metricValuesOf } from './metric-text.ts'
import type { InputAnswer, Inputs } from './read-inputs.ts'

export interface RunningServers {
  readonly reports: readonly ServerReport[]
  /** In the order of `reports`. */
  readonly later: readonly Counters[]
  /** The answers to `envi`, in the same order. */
  readonly environments: readonly ServerAnswer['environment'][]
  /** From the TLS handshakes; absent: none. */
  readonly certificates?: readonly CertificateDate[]
  /** The answers to `cons`, in the same order. */
  readonly connections?: readonly (readonly Connection[])[]
  /** The client port that each of them lacks; null: none. */
  readonly unlistedPorts?: readonly (number | null)[]
  readonly betweenMs: number
  /** The time of the second reading, since 1970. */
  readonly endMs: number
}

const UNKNOWN_NAME =
  'this machine cannot resolve its name. The name of a pod or a container works only in its own network: forward the port, or run zktune there'

const SILENCES = {
  'no quorum': ['no-leader', 'srvr: This ZooKeeper instance is not currently serving requests'],
  closed: ['refused-connections', 'The server closed the connection without an answer'],
} as const

export function addRunningServers(
  { inputs, metrics, answers, connections, certificates, cluster }: Inputs,
  running: RunningServers,
): void {
  const pods = cluster?.unreadyPods.map(({ name }) => name) ?? []
  inputs.push(
    ...running.reports.filter(({ host, silence }) => silence !== 'no answer' || !pods.includes(host)).map(inputOf),
    ...pods.map((file) => ({ file, kind: 'pod state', problem: null }) as const),
  )
  metrics.push(...observationsOf(running))
  certificates.push(...(running.certificates ?? []))
  answers.push(...liveAnswersOf(running))
  for (const [index, { endpoint }] of running.reports.entries())
    connections.push({
      file: endpoint,
      connections: running.connections?.[index] ?? [],
      atMs: running.endMs,
      unlistedPort: running.unlistedPorts?.[index] ?? null,
    })
}

/** Leaves out the servers that do not serve. */
export function liveAnswersOf(running: RunningServers): readonly InputAnswer[] {
  return running.reports.flatMap((report, index) => (report.silence === null ? [answerOf(report, index, running)] : []))
}

function answerOf(report: ServerReport, index: number, running: RunningServers): InputAnswer & { live: object } {
  const { endpoint, counters, basicCounters, settings, members, properties } = report
  const earlier = new Map([...basicCounters, ...(counters ?? [])])
  return {
    file: endpoint,
    answer: {
      counters: new Map([...earlier, ...(running.later[index] ?? [])]),
      settings: settings ?? new Map(),
      members,
      environment: running.environments[index] ?? new Map(),
      properties: properties ?? new Map(),
      places: new Map(),
      instance: endpoint,
    },
    live: { earlier, seconds: running.betweenMs / 1_000, endMs: running.endMs },
  }
}

function observationsOf(running: RunningServers): readonly MetricObservations[] {
  const { reports, betweenMs, endMs } = running
  // Logs have the local time, which is read as UTC.
  const nowMs = endMs - new Date(endMs).getTimezoneOffset() * 60_000
  const answering = reports.filter(
    ({ silence, isTlsFailure }) => silence !== 'no answer' || isTlsFailure === true,
  ).length
  return reports.map((report, index) => {
    const { endpoint, silence, properties, notes } = report
    const source = sourceProcess(endpoint, { prefix: endpoint, isServer: true })
    const { answer, live } = answerOf(report, index, running)
    if (isKeeper(answer) || report.isTlsFailure === true || (answering === 0 && isUnknownName(report)))
      return { names: [], events: [], settings: [] }
    const before = metricObservations(metricValuesOf({ ...answer, counters: live.earlier }), source)
    const now = metricObservations(metricValuesOf(answer), source)
    const timed = (events: readonly SignalEvent[], atMs: number): readonly SignalEvent[] =>
      events.filter(({ signal }) => signal === 'zxid').map((each) => ({ ...each, atMs, firstMs: atMs, lastMs: atMs }))
    // A queue in one reading alone is a burst.
    const lasts = ({ signal }: SignalEvent): boolean =>
      signal !== 'zxid' && (signal !== 'request-queue' || before.events.some((each) => each.signal === signal))
    const limit = properties?.get('jute.maxbuffer')
    return {
      names: now.names,
      events: [
        ...now.events.filter(lasts),
        ...timed(before.events, nowMs - betweenMs),
        ...timed(now.events, nowMs),
        ...(silence === null ? [] : [silenceOf(silence, source, notes[0] ?? '', answering)]),
      ],
      settings: [
        ...now.settings,
        ...(limit === undefined ? [] : [{ key: 'jute.maxbuffer', value: limit, source, atMs: nowMs }]),
      ],
    }
  })
}

function silenceOf(
  silence: NonNullable<ServerReport['silence']>,
  source: SourceProcess,
  note: string,
  answering: number,
): SignalEvent {
  if (silence === 'no answer') return timeless('no-answer', source, note, { subject: source.file, amount: answering })
  const [signal, quote] = SILENCES[silence]
  return timeless(signal, source, quote)
}

/** By Node's error code. */
function isUnknownName({ failure }: ServerReport): boolean {
  return /\b(ENOTFOUND|EAI_AGAIN)\b/.test(failure ?? '')
}

function inputOf(report: ServerReport): DiagnosedInput {
  const { endpoint, silence, counters } = report
  if (isUnknownName(report))
    return { file: endpoint, kind: 'running server', problem: UNKNOWN_NAME, isUnanswered: true }
  if (report.isTlsFailure === true)
    return { file: endpoint, kind: 'running server', problem: tlsProblem(report), isUnanswered: true }
  const lacksMetrics = silence === null && counters === null
  const problem =
    'it allows only srvr. Add mntr to 4lw.commands.whitelist, or specify --admin-port, to have syncs, pauses and followers checked'
  return { file: endpoint, kind: 'running server', problem: lacksMetrics ? problem : null }
}

function tlsProblem({ failure }: ServerReport): string {
  const alert = /alert ([a-z ]+)/.exec(failure ?? '')?.[1]
  return alert === undefined
    ? 'it runs, but its certificate is not trusted, or the port has no TLS. Check --tls-ca, the host name and the port'
    : `it runs, but refuses the TLS handshake (${alert}). Add --tls-cert and --tls-key with a client certificate that it trusts`
}
