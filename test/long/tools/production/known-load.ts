/** A load whose requests are counted by their clients, and whose bytes by a relay. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { connectedClient } from '../../../integration/connected-client.ts'

export const ROUNDS = 100
export const WRITER_TIMEOUT_MS = 90_000
export const WATCHER_TIMEOUT_MS = 60_000
const VALUE = 'x'.repeat(600)

interface KnownLoad extends AsyncDisposable {
  /**
   * Each round has an update, and a multi with a check, two creates and two deletes. Each watcher gets two notifications, and
   * sends a getData, a getChildren2 and two exists.
   */
  run(): Promise<{ readonly sentBytes: number; readonly notifications: number }>
}

/** One writer on the first server, and a watcher on each. */
export async function knownLoad(addresses: readonly string[]): Promise<KnownLoad> {
  const counts = { sentBytes: 0, notifications: 0 }
  const relays = addresses.map((address) =>
    createServer({ noDelay: true }, (client) => {
      const server = connect({ host: '127.0.0.1', port: Number(address.split(':')[1]), noDelay: true })
      server.on('data', (bytes) => (counts.sentBytes += bytes.length)).on('error', () => client.destroy())
      client
        .on('error', () => server.destroy())
        .pipe(server)
        .pipe(client)
    }).listen(0, '127.0.0.1'),
  )
  await Promise.all(relays.map((relay) => once(relay, 'listening')))
  const hosts = relays.map((relay) => `127.0.0.1:${(relay.address() as AddressInfo).port}`)
  const writer = await connectedClient(hosts[0] ?? '', { sessionTimeoutMs: WRITER_TIMEOUT_MS })
  if ((await writer.exists('/app')) === null) await writer.create('/app', VALUE)
  const watchers = await Promise.all(
    hosts.map((host) => connectedClient(host, { sessionTimeoutMs: WATCHER_TIMEOUT_MS })),
  )
  const round = async (): Promise<void> => {
    const events: Promise<void>[] = []
    const watching = (): { watch: () => void } => {
      const options = { watch: (): void => undefined }
      events.push(new Promise((resolve) => (options.watch = resolve)))
      return options
    }
    await Promise.all(
      watchers.flatMap((each) => [
        each.getData('/app', watching()),
        each.getChildren2('/app', watching()),
        each.exists('/app'),
        each.exists('/app'),
      ]),
    )
    const multi = writer.transaction().check('/app').create('/app/a', VALUE).create('/app/b', VALUE)
    await Promise.all([writer.setData('/app', VALUE), multi.delete('/app/a').delete('/app/b').commit(), ...events])
    counts.notifications += events.length
  }
  return {
    async run() {
      Object.assign(counts, { sentBytes: 0, notifications: 0 })
      for (let done = 0; done < ROUNDS; done++) await round()
      return { ...counts }
    },
    async [Symbol.asyncDispose]() {
      await Promise.all([writer, ...watchers].map((client) => client.close()))
      for (const relay of relays) relay.close()
    },
  }
}
