/** `zktune diff` with the addresses of running servers. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { parseRelease } from '../../config/catalogue/release.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { driftOf } from '../../advice/explain/drift.ts'
import { readDeployment } from '../../files/server-files.ts'
import { readAccessFlags } from '../../plan/profiles/remote-flags.ts'
import { driftCountText, driftDocument } from '../../report/config/drift-document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { reportedServers } from '../../tools/inputs/reported-servers.ts'
import { liveAnswersOf } from '../../tools/inputs/running-servers.ts'
import { connectStringOf, isAddress } from '../../library/plan/production-source.ts'
import { readServers, refuseSilence } from '../../library/plan/read-servers.ts'
import { releaseFor } from '../../library/plan/release-flag.ts'
import type { DiffFlags } from '../../library/call/options.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'

/** @param operands a file and addresses, or only addresses @returns whether all servers have reported, and nothing differs */
export async function diffRunning(operands: readonly string[], flags: DiffFlags, shell: Shell): Promise<boolean> {
  const problems: Problem[] = []
  const access = readAccessFlags(flags, problems)
  throwProblems(problems)
  const file = operands.find((operand) => !isAddress(operand)) ?? null
  const deployment = file === null ? null : readDeployment(file)
  const connect = connectStringOf(operands)
  const { running } = await readServers(connect, access, shell, { overMs: 0 })
  refuseSilence(running.reports, connect)
  const mute = running.reports.filter(({ silence, settings }) => silence !== null || settings === null)
  if (mute.length === running.reports.length) {
    const mend = 'Add conf to 4lw.commands.whitelist, or specify the port of the AdminServer with --admin-port.'
    throw new ZktuneError('NotSupported', { where: connect, what: 'no server reports its settings', mend })
  }
  for (const { endpoint, notes } of mute)
    shell.progress.note(`Warning: ${endpoint} has not reported its settings. ${notes.join(' ')}`)
  const servers = reportedServers(liveAnswersOf(running))
  const reported = flags.zookeeperVersion === undefined ? parseRelease(servers[0]?.release ?? '') : null
  const views = (deployment?.servers ?? []).map(
    (server) => new ServerView(server, reported ?? releaseFor(flags.zookeeperVersion, server)),
  )
  const report = driftOf(views, servers)
  if (flags.plain === true) {
    const lines = report.drifts.flatMap(({ key, file: stated, running: values }) =>
      values.map(({ value, servers: names }) => [key, stated?.value ?? null, value, names.join(',')]),
    )
    shell.print(recordsText(lines))
  } else if (flags.quiet === true) shell.print(`${driftCountText(report)}\n`)
  else if (flags.json === true) shell.print(documentOf('diff', { file, connect, ...report }))
  else {
    const hasProperties = servers.some(({ properties }) => properties !== null)
    shell.print(terminalText(driftDocument(report, file, hasProperties), shell.terminal))
  }
  return mute.length + report.drifts.length === 0 && report.compared.length > 0
}
