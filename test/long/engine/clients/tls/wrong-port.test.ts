import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { connect } from '../../../../../src/index.ts'
import {
  askPlainly,
  askSecurely,
  startSecureApache,
  startSecureZktune,
  untilLogged,
} from '../../../../integration/engine/clients/tls/secure-servers.ts'
import type { SecureServer } from '../../../../integration/engine/clients/tls/secure-servers.ts'

/** First frame of a client without TLS: its length and a ConnectRequest of zeros. */
const CONNECT_REQUEST = `\0\0\0\x2d${'\0'.repeat(45)}`

/** With Debian's configuration, Apache logs nothing about these clients. */
describe.each([
  ['Apache ZooKeeper 3.8.0', startSecureApache, false],
  ['zktune', startSecureZktune, true],
])('%s: a client on the wrong port', (_name, start, tellsWhy) => {
  let server: SecureServer
  beforeAll(async () => {
    server = await start()
  })
  afterAll(() => server[Symbol.asyncDispose]())

  test('a client without TLS gets no session on the TLS port', async () => {
    const { text } = await askPlainly(server.securePort, CONNECT_REQUEST)
    // Apache only closes the connection. OpenSSL first sends a TLS alert.
    expect(text).toMatch(/^(?:\x15\x03[\s\S]{5})?$/)
    if (tellsWhy) await untilLogged(server, /does not speak TLS, but this port requires it/)
  })

  test('a client with TLS gets no session on the port without TLS', async () => {
    const { securePort, plainPort } = server
    const heard = await askSecurely({ ...server, securePort: plainPort })
    expect(heard).toEqual({ text: '', protocol: null, cipher: null })
    expect((await askSecurely({ ...server, securePort })).text).toBe('imok')
    if (tellsWhy) await untilLogged(server, /started TLS on the port without TLS/)
  })

  test(
    'a client that sends too few bytes to detect TLS is disconnected after a timeout',
    { timeout: 60_000 },
    async () => {
      const { ca, cert, key } = server.tls.files
      const states: string[] = []
      const tls = { ca, cert: String(cert), key: String(key) }
      await using honest = await connect(`127.0.0.1:${server.securePort}`, { tls, onState: (to) => states.push(to) })
      states.length = 0
      // Four bytes are less than the header of a TLS record, so only the timeout decides.
      const word = await askPlainly(server.securePort, 'ruok')
      expect(word.text).not.toContain('imok')
      if (tellsWhy) await untilLogged(server, /did not finish the TLS handshake in time/)
      expect(await honest.getChildren('/')).toContain('zookeeper')
      expect(states).toEqual([])
    },
  )

  test('many such clients do not affect the server', async () => {
    await Promise.all(Array.from({ length: 50 }, () => askPlainly(server.securePort, CONNECT_REQUEST)))
    expect((await askSecurely(server)).text).toBe('imok')
    const figures = (await askPlainly(server.plainPort, 'mntr')).text
    expect(figures).toMatch(/^zk_outstanding_tls_handshake\t0$/m)
    // Log lines are limited to one per second, so clients cannot fill the disk with them.
    const lines = server.log().match(/does not speak TLS/g) ?? []
    expect(lines.length).toBeLessThan(10)
  })
})
