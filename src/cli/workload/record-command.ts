import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseCount, parseDurationMs } from '../../base/kernel/quantity.ts'
import { recordTraffic, type Address } from '../../tools/learn/record-traffic.ts'
import { readAccessFlags } from '../../config/profile/remote-flags.ts'
import { traceText, workloadProfile, workloadSummary } from '../../report/workload/workload-text.ts'
import { significant } from '../../base/text/numbers.ts'
import type { RecordDocument } from '../shell/documents.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import { listeningTls } from './listening-tls.ts'
import { profileNameFor, writeNewFile } from '../shell/new-profile.ts'
import type { RecordFlags } from '../shell/options.ts'
import type { Shell } from '../shell/shell.ts'
import { traceOptionsOf } from './trace-flags.ts'
import { terminalText } from '../../report/document/terminal.ts'

const LOOPBACK = '127.0.0.1'
const PORT_MAX = 65_535
const DURATION_MS_MAX = 7 * 24 * 3_600_000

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
    ...{ serverTls, clientTls, trace: traceOptionsOf(flags) },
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
    },
    onSecond: (requests) => {
      if (progress.isInteractive) progress.show({ phase: 'recording', totalMs: durationMs, opsPerSecond: requests })
    },
  })
  progress.end()
  if (workload === null) {
    throw new ZktuneError('CannotConnect', {
      where: 'zktune record',
      what: `no requests arrived on ${source.connectionCount} connections${source.unreadableCount === 0 ? '' : `, and ${source.unreadableCount} of them used TLS or another protocol`}`,
      mend: 'Let your clients connect to the printed address. Clients with TLS need --listen-cert.',
    })
  }
  if (trace !== null) progress.note(traceText(trace))
  const text = workloadProfile({ source, workload }, name)
  if (flags.output !== undefined) writeNewFile(flags.output, text)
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
