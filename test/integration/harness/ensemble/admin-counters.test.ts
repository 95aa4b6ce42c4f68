import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, test } from 'vitest'
import { serversAt } from '../../../../src/harness/ensemble/can-stop/server-access.ts'

const MONITOR = JSON.stringify({ sync_processor_request_queued: 7, command: 'monitor', error: null })
const configuration = (id: number, port: number): string =>
  JSON.stringify({ client_port: port, server_id: id, command: 'configuration', error: null }, null, 2)

test.concurrent.each<[string, string | null, string | null]>([
  ['is its own', MONITOR, configuration(1, 2181)],
  ['belongs to another server', null, configuration(2, 2182)],
  ['belongs to another ensemble on that host', null, configuration(1, 3181)],
  ['is another program', null, 'It works!'],
  ['stays silent', '', null],
])(
  'the counters of an AdminServer that %s are %j',
  async (_, expected, page) => {
    await using server = createServer(({ url }, response) => {
      if (page !== null) response.setHeader('connection', 'close').end(url === '/commands/monitor' ? MONITOR : page)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as { port: number }
    const servers = serversAt(
      '127.0.0.1:2181,127.0.0.1:2182',
      { tls: null, digest: null, sasl: null },
      { adminPort: port },
    )
    expect(await servers.monitorOf?.('127.0.0.1:2181', 1)).toBe(expected)
  },
  30_000,
)
