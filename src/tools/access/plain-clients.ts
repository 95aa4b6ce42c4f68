/** Who would be locked out? A server lists only the connections of the port that gets the question. */
import { connectionsIn, type Connection } from '../../harness/ensemble/answers/connections.ts'
import { adminPortOf } from '../../harness/ensemble/remote/admin-ports.ts'
import { askWord, pageAt, type AskOptions, type ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { answerOf, unanswered, type Answer, type PlainClient } from './access-answer.ts'
import { NO_SERVERS, otherPort, ownsAdminServer, silenceText, unnamedMembers } from './server-ports.ts'

const NOTES = [
  'The check cannot see a client that is not connected at the moment.',
  'Apache does not show logins. With audit.enable=true, its audit log names the user of each write.',
]
const ONE_PORT = 'With client.portUnification, the list also has the clients that use TLS on that port.'
const PLAIN_LIST = /"connections"\s*:\s*\[((?:\s*\{[^{}]*\}\s*,?)*)\s*\]/

export async function plainClients(reports: readonly ServerReport[], ask: AskOptions): Promise<Answer<PlainClient>> {
  if (reports.length === 0) return unanswered(NO_SERVERS)
  const serving = reports.filter(({ silence }) => silence === null)
  const lists = await Promise.all(
    serving.map(async (report) => ({ server: report.endpoint, list: await listOf(report, reports, ask) })),
  )
  const clients = new Map<string, PlainClient>()
  for (const { server, list } of lists)
    for (const { address } of list?.filter(({ session }) => session !== null) ?? []) {
      const { sessions = 0, servers = [] } = clients.get(address) ?? {}
      clients.set(address, { address, sessions: sessions + 1, servers: [...new Set([...servers, server])] })
    }
  const unlisted = lists.flatMap(({ server, list }) => (list === null ? server : []))
  const way = `${ask.tls === null ? 'Add' : 'Specify the plain ports, and add'} cons to 4lw.commands.whitelist, or specify the AdminServer with --admin-port.`
  const gaps = [
    ...reports.filter(({ silence }) => silence !== null).map(silenceText),
    ...(unlisted.length === 0
      ? []
      : [
          `No list of clients from ${unlisted.join(', ')}. ${way} Without a restart, ss -tn on each server shows the connections.`,
        ]),
    ...unnamedMembers(reports),
  ]
  const subjects = [...clients.values()].sort((one, other) => other.sessions - one.sessions)
  const isUnified = reports.some(({ properties }) => properties?.get('zookeeper.client.portUnification') === 'true')
  return answerOf(subjects, () => true, gaps, isUnified ? [...NOTES, ONE_PORT] : NOTES)
}

/** @returns null if the server gives no list */
async function listOf(
  report: ServerReport,
  all: readonly ServerReport[],
  ask: AskOptions,
): Promise<readonly Connection[] | null> {
  const { host, port } = report
  const plain =
    ask.tls === null ? ({ kind: 'open', endpoint: { host, port } } as const) : otherPort(report, 'clientPort', all)
  if (plain.kind === 'none') return []
  const text = plain.kind === 'open' ? await askWord(plain.endpoint, 'cons', { ...ask, tls: null }).catch(() => '') : ''
  // A whole list has the connection that asks, and ends with an empty line.
  if (text.includes('](queued=') && /\n\r?\n$/.test(text)) return connectionsIn(text)
  const adminPort = adminPortOf(report, ask)
  if (!ownsAdminServer(report, all) || adminPort === null) return null
  const list = PLAIN_LIST.exec(await pageAt({ host, port: adminPort }, '/commands/connections', ask))?.[1]
  return list === undefined ? null : connectionsIn(list)
}
