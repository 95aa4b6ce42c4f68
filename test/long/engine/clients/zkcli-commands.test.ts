import { readFileSync, readdirSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { asText, readTranscript, replay } from '../../../integration/engine/clients/transcript.ts'
import { ZkCli } from '../../../integration/engine/clients/zkcli.ts'
import {
  leaderPort,
  requirePackages,
  startApache,
  startZktune,
  type ServersUnderTest,
} from '../../../integration/servers-under-test.ts'

const FOLDER = new URL('zkcli/', import.meta.url)
const TRANSCRIPTS = readdirSync(FOLDER)
  .sort()
  .map((name) => [name.replace('.txt', ''), readFileSync(new URL(name, FOLDER), 'utf8')] as const)

const SETTINGS = {
  extendedTypesEnabled: 'true',
  enforceQuota: 'true',
  reconfigEnabled: 'true',
  // Digest of the password "test".
  'DigestAuthenticationProvider.superDigest': 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
}

// For Apache the transcripts use the leader. It checks hard quotas against the state that it has applied, and a
// follower may acknowledge a delete before the leader has applied it. The built-in engine has no such restriction. The
// run with Apache also checks the transcripts themselves.
describe.each([
  ['the leader of Apache ZooKeeper 3.8.0', startApache, 'leader'],
  ['a follower of zktune', startZktune, 'follower'],
] as const)('zkCli.sh with %s', (_name, start, role) => {
  let servers: ServersUnderTest
  let port: number | undefined
  beforeAll(async () => {
    requirePackages()
    servers = await start(SETTINGS)
    const leader = await leaderPort(servers.ports)
    port = servers.ports.find((each) => (each === leader) === (role === 'leader'))
  })
  afterAll(() => servers[Symbol.asyncDispose]())

  test.each(TRANSCRIPTS)('gives the answers of the transcript %s', async (_file, text) => {
    const hosts = `127.0.0.1:${port}`
    await using cli = new ZkCli(hosts)
    await cli.begin()
    await cli.events(1)
    const expected = readTranscript(text.replaceAll('{hosts}', hosts))
    expect((await replay(cli, expected)).map(asText)).toEqual(expected.map(asText))
    expect(await cli.events(0)).toEqual([])
  })

  test('every command of zkCli.sh occurs in a transcript', async () => {
    await using cli = new ZkCli(servers.hosts)
    await cli.begin()
    const help = await cli.ask('help')
    const commands = new Set(help.flatMap((line) => /^\t(\w+) /.exec(line)?.[1] ?? []))
    const asked = TRANSCRIPTS.flatMap(([, text]) => readTranscript(text)).flatMap(({ command }) =>
      command.split(' ;; '),
    )
    for (const command of asked) commands.delete(command.split(' ')[0] ?? '')
    // quit ends every run and is therefore in no transcript.
    expect([...commands]).toEqual(['quit'])
  })
})
