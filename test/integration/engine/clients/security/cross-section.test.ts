import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { requirePackages } from '../../../servers-under-test.ts'
import { TLS_CLASSPATH } from '../tls/secure-servers.ts'
import { askWithOpenssl, checkClient, checkRefusal, javaClient, kazoo } from './clients.ts'
import { SecuredServers } from './secured-servers.ts'

// Every kind of security at once. test/long/engine/security tests each profile.
describe.each(['builtin', 'apache'] as const)('%s servers with certificates and logins everywhere', (engine) => {
  let servers: SecuredServers
  beforeAll(async () => {
    requirePackages()
    servers = await SecuredServers.start(engine, 'everything')
  })
  afterAll(() => servers[Symbol.asyncDispose]())

  test.each([
    ['kazoo', kazoo],
    ["Apache's Java client", javaClient(TLS_CLASSPATH)],
  ])('accept %s, and refuse it with a wrong password', async (_name, client) => {
    checkClient(client, servers)
    await checkRefusal(client, servers)
  })

  test('answer openssl s_client only with a certificate', () => {
    const { tls } = servers.credentials
    expect(askWithOpenssl(servers, servers.credentials)).toMatch(/^Mode: (?:leader|follower)$/m)
    const nobody = tls === null ? null : { ...tls, cert: null, key: null }
    expect(askWithOpenssl(servers, { ...servers.credentials, tls: nobody })).not.toContain('Mode')
  })
})
