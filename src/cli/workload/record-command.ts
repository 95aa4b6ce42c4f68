import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseCount, parseDurationMs } from '../../base/kernel/quantity.ts'
import { recordTraffic, type Address, type RecordedFrom } from '../../tools/learn/record-traffic.ts'
import { readAccessFlags } from '../../plan/profiles/remote-flags.ts'
import { traceText, workloadProfile, workloadSummary } from '../../report/workload/workload-text.ts'
import { counted, significant } from '../../base/text/numbers.ts'
import type { RecordDocument } from '../shell/documents.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import { listeningTls } from './listening-tls.ts'
import { profileNameFor, saveProfile } from '../../library/call/new-profile.ts'
import type { RecordFlags } from '../../library/call/options.ts'
import type { Shell } from '../shell/shell.ts'
import { traceOptionsOf } from './trace-flags.ts'
import { terminalText } from '../../report/document/terminal.ts'

const LOOPBACK = '127.0.0.1'
const PORT_MAX = 65_535
const DURATION_MS_MAX = 7 * 24 * 3_600_000
const ONE_ADDRESS =
  'The servers see these clients with the address of this machine: maxClientCnxns (default 60 for each server) limits ' +
  'them together, and ip: ACLs check this address.'

/** Forwards clients to running servers, and derives a workload profile from their requests. */
export async function record(flags: RecordFlags, shell: Shell): Promise<ExitCode> {
  const { progress } = shell
  const name = profileNameFor(flags.output)
  const listen = readListen(flags.listen)
  const durationMs =
    flags.duration === undefined
      ? null
      : parseDurationMs(flags.duration, { where: '--duration', min: 1_000, max: DURATION_MS_MAX })
  const problems: Problem[] = []
  const access = readAccessFlags(flags, problems)
  const serverTls = gather(problems, () => readAccess(access).tls)
  const clientTls = listeningTls(flags, problems)
  throwProblems(problems)
  const over = durationMs === null ? [] : [AbortSignal.timeout(durationMs)]
  const { source, workload, trace } = await recordTraffic({
    listen,
    connect: flags.connect,
    serverTls,
    clientTls,
    trace: traceOptionsOf(flags),
    onProblem: (problem) => progress.note(`Warning: ${errorText(problem)}`),
    signal: AbortSignal.any([shell.signal, ...over]),
    onListening: ({ host, port }, addedMs) => {
      const cost =
        addedMs === null
          ? noAnswerText(serverTls === null, clientTls?.mode === 'tls')
          : `It adds about ${significant(addedMs, 2)} ms to a request.`
      const until =
        durationMs === null ? 'Press Ctrl-C to end the recording.' : `The recording takes ${flags.duration ?? ''}.`
      progress.note(`Connect your clients to ${host}:${port}. ${cost} ${until}`)
      progress.note(ONE_ADDRESS)
    },
    onSecond: (requests) => {
      if (progress.isInteractive) progress.show({ phase: 'recording', totalMs: durationMs, opsPerSecond: requests })
    },
  })
  progress.end()
  if (workload === null) throw nothingRecorded(source)
  if (trace !== null) progress.note(traceText(trace))
  const text = workloadProfile({ source, workload }, name)
  if (flags.output !== undefined) saveProfile(flags.output, text, shell)
  const document: RecordDocument = { schemaVersion: 1, command: 'record', source, workload, trace, text }
  if (flags.json === true) shell.print(`${JSON.stringify(document, null, 2)}\n`)
  else
    shell.print(
      flags.output === undefined
        ? text
        : terminalText(workloadSummary({ source, workload }, flags.output), shell.terminal),
    )
  return EXIT.done
}

function nothingRecorded({ connectionCount, unreadableCount, refusedCount = 0 }: RecordedFrom): ZktuneError {
  const causes = [
    `no requests arrived on ${counted(connectionCount + unreadableCount + refusedCount, 'connection')}`,
    ...(unreadableCount === 0 ? [] : [`${unreadableCount} of them used TLS or another protocol`]),
    ...(refusedCount === 0 ? [] : [`the servers closed ${refusedCount} of them without an answer`]),
  ]
  const mend = `Let your clients connect to the printed address.${unreadableCount === 0 ? '' : ' Clients with TLS need --listen-cert.'}`
  return new ZktuneError('CannotConnect', { where: 'zktune record', what: causes.join(', and '), mend })
}

function noAnswerText(isPlain: boolean, isLocked: boolean): string {
  if (isLocked) return 'Only clients with a certificate are accepted.'
  return `The server did not answer yet.${isPlain ? ' If it requires TLS, add --tls-ca.' : ''}`
}

/** `2182`, `0.0.0.0:2182`; absent: a free port. */
function readListen(text: string | undefined): Address {
  if (text === undefined) return { host: LOOPBACK, port: 0 }
  const colon = text.lastIndexOf(':')
  const host = colon < 0 ? LOOPBACK : text.slice(0, colon).replace(/^\[(.*)\]$/, '$1')
  return { host, port: parseCount(text.slice(colon + 1), { where: '--listen', min: 0, max: PORT_MAX }) }
}
