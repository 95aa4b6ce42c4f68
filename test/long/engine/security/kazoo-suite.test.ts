import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runKazooTests } from '../clients/kazoo_suite/run-kazoo-tests.ts'
import { TLS_CLASSPATH } from '../../../integration/engine/clients/tls/secure-servers.ts'
import { requirePackages } from '../../../integration/servers-under-test.ts'

/** The first release on PyPI whose tests include TLS is 2.10. */
const VERSION = '2.11.0'
const SELECTED = ['test_sasl.py', 'test_client.py::TestSSLClient', 'test_utils.py']
/** This test uses no server, and replaces the clock of all threads. */
const LEFT_OUT = ['test_utils.py::TestCreateTCPConnection::test_slow_connect']

test.each([
  ['the built-in engine', null],
  ['Apache ZooKeeper 3.8.0', TLS_CLASSPATH],
])(`the TLS and SASL tests of kazoo ${VERSION} pass with %s`, async (_engine, apache) => {
  requirePackages()
  const script = fileURLToPath(new URL('../../../releases/kazoo', import.meta.url))
  const home = execFileSync(script, [VERSION], { encoding: 'utf8' }).trim()
  const python = join(home, 'bin', 'python')
  const place = 'import kazoo.tests; print(kazoo.tests.__path__[0])'
  const folder = execFileSync(python, ['-c', place], { encoding: 'utf8' }).trim()
  const said = await runKazooTests({ python, folder, selected: SELECTED, leftOut: LEFT_OUT, apache })
  expect(said).not.toMatch(/still running after|Exit: |\d+ (?:failed|error)/)
  // Without Kerberos (2 tests) and eventlet (1).
  expect(said).toMatch(/\b\d+ passed, 3 skipped/)
})
