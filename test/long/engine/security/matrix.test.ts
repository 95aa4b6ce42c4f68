import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  askWithOpenssl,
  CClient,
  checkClient,
  checkRefusal,
  javaClient,
  kazoo,
  opensslToPeer,
} from '../../../integration/engine/clients/security/clients.ts'
import { SecuredServers, SECURITIES } from '../../../integration/engine/clients/security/secured-servers.ts'
import { TLS_CLASSPATH } from '../../../integration/engine/clients/tls/secure-servers.ts'
import { requirePackages } from '../../../integration/servers-under-test.ts'
import { homeOf, NEWEST_RELEASE, RELEASE_3_9 } from '../../../releases/releases.ts'
import { casesFor } from '../../../releases/turns.ts'

const newest = homeOf(NEWEST_RELEASE)
/** Without Logback, which would print every packet. */
const newestJars = readdirSync(join(newest, 'lib'))
  .filter((name) => !name.startsWith('logback'))
  .map((name) => join(newest, 'lib', name))
  .join(delimiter)
const buildCClient = fileURLToPath(new URL('../../../releases/c-client', import.meta.url))
const cClient = new CClient(execFileSync(buildCClient, { encoding: 'utf8', stdio: 'pipe' }).trim())
afterAll(() => cClient[Symbol.dispose]())

const APACHES = ['3.8.0', RELEASE_3_9, NEWEST_RELEASE]

describe.each([
  ['built-in engine', 'builtin', null, SECURITIES],
  ['Apache ZooKeeper 3.8.0', 'apache', null, casesFor('3.8.0', SECURITIES, APACHES)],
  [`Apache ZooKeeper ${RELEASE_3_9}`, 'apache', homeOf(RELEASE_3_9), casesFor(RELEASE_3_9, SECURITIES, APACHES)],
  [`Apache ZooKeeper ${NEWEST_RELEASE}`, 'apache', newest, casesFor(NEWEST_RELEASE, SECURITIES, APACHES)],
] as const)('%s', (_engine, engine, home, securities) => {
  describe.each(securities)('with the profile %s', (security) => {
    let servers: SecuredServers
    beforeAll(async () => {
      requirePackages()
      servers = await SecuredServers.start(engine, security, home)
    })
    afterAll(() => servers[Symbol.asyncDispose]())

    test.each([
      ['kazoo', kazoo],
      ["Apache's Java client 3.8.0", javaClient(TLS_CLASSPATH)],
      [`Apache's Java client ${NEWEST_RELEASE}`, javaClient(newestJars)],
    ])('%s works, and is refused with wrong credentials', async (_name, client) => {
      checkClient(client, servers)
      await checkRefusal(client, servers)
    })

    // ZOOKEEPER-3482: this client cannot log in with SASL over TLS.
    if (security !== 'everything') {
      test("Apache's C client works, and is refused with wrong credentials", async () => {
        checkClient(cClient.client, servers)
        await checkRefusal(cClient.client, servers)
      })
    }

    test('openssl s_client works where the port uses TLS', async () => {
      const { credentials, peers } = servers
      const answer = askWithOpenssl(servers, credentials)
      if (credentials.tls === null) expect(answer).not.toContain('Mode')
      else expect(answer).toMatch(/^Mode: (?:leader|follower)$/m)
      const wrong = await servers.wrongCredentials()
      if (wrong !== null && credentials.sasl === null) expect(askWithOpenssl(servers, wrong)).not.toContain('Mode')
      if (peers === null) return
      expect(opensslToPeer(peers, peers.keyStore)).toBe('accepted')
      expect(opensslToPeer(peers, null)).toBe('refused')
    })
  })
})
