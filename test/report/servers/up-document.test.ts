import { expect, test } from 'vitest'

import type { Style } from '../../../src/report/document/style.ts'
import type { UpFacts } from '../../../src/report/servers/up-document.ts'
import { upDocument } from '../../../src/report/servers/up-document.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'

const PLAIN: Style = { hasColour: false, hasUnicode: true, columns: 80 }

const FACTS: UpFacts = {
  hosts: '127.0.0.1:2181,127.0.0.1:2182',
  bootMs: 312.4,
  tls: null,
  auth: 'none',
  sasl: null,
  servers: [
    { id: 1, pid: 4711, role: 'follower', clientPort: 2181 },
    { id: 2, pid: 4712, role: 'leader', clientPort: 2182 },
  ],
  keptIn: null,
  isUnsafe: false,
  links: null,
  notHonoured: [],
}

test('shows the connect string, the servers, and that data is deleted on exit', () => {
  expect(terminalText(upDocument(FACTS), PLAIN)).toMatchInlineSnapshot(`
    "127.0.0.1:2181,127.0.0.1:2182
    2 servers ready, startup took 312 ms.

    server  role       pid  client port
    ───────────────────────────────────
         1  follower  4711         2181
         2  leader    4712         2182

    Data is deleted on exit; --data DIR keeps it.

    Stop with Ctrl-C. Connect from another terminal: zkCli.sh -server 127.0.0.1:2181
    "
  `)
})

test('shows missing durability, ignored settings and the data folder', () => {
  const text = terminalText(
    upDocument({
      ...FACTS,
      isUnsafe: true,
      keptIn: '/srv/state',
      notHonoured: [{ key: 'secureClientPort', reason: 'no TLS yet' }],
    }),
    PLAIN,
  )
  expect(text).toContain('Warning: a power failure')
  expect(text).toContain('Data: /srv/state')
  expect(text).toContain('secureClientPort: no TLS yet')
})

test('shows the files and the commands for SASL clients, but no password', () => {
  const sasl = { jaas: '/run/sasl/jaas.conf', login: '/run/sasl/login' }
  const text = terminalText(upDocument({ ...FACTS, hosts: '127.0.0.1:2181', auth: 'sasl', sasl }), PLAIN)
  expect(text).toContain("KazooClient('127.0.0.1:2181', sasl_options={'mechanism': 'DIGEST-MD5', **dict(zip(")
  expect(text).toContain(
    "CLIENT_JVMFLAGS='-Djava.security.auth.login.config=/run/sasl/jaas.conf -Dzookeeper.fips-mode=false' zkCli.sh -server 127.0.0.1:2181",
  )
})

const TLS_FILES = { ca: '/run/tls/ca.pem', cert: null, key: null, keyStore: null }

test('shows the files and the commands for TLS clients', () => {
  const { servers } = FACTS
  const text = terminalText(
    upDocument({ ...FACTS, servers: servers.slice(0, 1), hosts: '127.0.0.1:2181', tls: TLS_FILES }),
    PLAIN,
  )
  expect(text.slice(text.indexOf('TLS clients'))).toMatchInlineSnapshot(`
    "TLS clients need these files, which are deleted on exit:
      CA          /run/tls/ca.pem
      kazoo       KazooClient('127.0.0.1:2181', use_ssl=True, ca='/run/tls/ca.pem')
      zktune      await connect('127.0.0.1:2181', { tls: { ca: '/run/tls/ca.pem' } })

    Data is deleted on exit; --data DIR keeps it.

    Stop with Ctrl-C. Connect from another terminal:
    CLIENT_JVMFLAGS='-Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty -Dzookeeper.ssl.trustStore.location=/run/tls/ca.pem' zkCli.sh -server 127.0.0.1:2181
    "
  `)
})

test('includes the client certificate for mutual TLS', () => {
  const own = { cert: '/run/tls/client-cert.pem', key: '/run/tls/client-key.pem', keyStore: '/run/tls/client.pem' }
  const text = terminalText(upDocument({ ...FACTS, tls: { ...TLS_FILES, ...own } }), PLAIN)
  expect(text).toContain("certfile='/run/tls/client-cert.pem', keyfile='/run/tls/client-key.pem')")
  expect(text).toContain("cert: '/run/tls/client-cert.pem', key: '/run/tls/client-key.pem' } })")
  expect(text).toContain("-Dzookeeper.ssl.keyStore.location=/run/tls/client.pem' zkCli.sh")
})

test('shows how to use digest authentication', () => {
  expect(terminalText(upDocument({ ...FACTS, auth: 'digest' }), PLAIN)).toContain('addauth digest USER:PASSWORD')
})

test('shows one line for kazoo when clients need TLS and a login', () => {
  const sasl = { jaas: '/run/sasl/jaas.conf', login: '/run/sasl/login' }
  const lines = terminalText(upDocument({ ...FACTS, tls: TLS_FILES, sasl }), PLAIN).split('\n')
  const clients = lines.filter((line) => /^ {2}(?:kazoo|zktune) /.test(line))
  expect(clients).toEqual([expect.stringMatching(/use_ssl=True, ca='\/run\/tls\/ca.pem', sasl_options=\{/)])
})
