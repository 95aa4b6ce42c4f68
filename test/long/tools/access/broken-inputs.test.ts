/** Each check meets real servers in a state that fails it. A broken input must not turn that into a pass. */
import { expect, test } from 'vitest'
import { askServer } from '../../../../src/harness/ensemble/four-letter-word.ts'
import { diskProperty, slowDiskAgent } from '../../../../src/harness/ensemble/apache/slow-disk-agent.ts'
import { connect } from '../../../../src/index.ts'
import { sendReconfig } from '../../../../src/tools/verify/session-client.ts'
import { zktuneInFull as zktune, zktuneIn } from '../../../cli/zktune.ts'
import { freePorts } from '../../../releases/free-ports.ts'
import { LiveApache } from '../../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../../releases/releases.ts'
import { tlsClient } from '../../../support/tls-certificates.ts'
import { NETTY, serves, stop, TestSite } from './test-site.ts'

const apache = await LiveApache.find(homeOf(RELEASE_3_9))
const STORES = [NETTY, 'ssl.keyStore.location=@/server.pem', 'ssl.trustStore.location=@/ca.pem']

async function inspect(...words: readonly (string | readonly string[])[]): Promise<{ code: number; text: string }> {
  const { code, stdout, stderr } = await zktune('inspect', ...words.flat())
  return { code, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') }
}

/** A server with a plain port and a TLS port. */
async function twoPorts(site: TestSite, id: number, plainHost: string, lines: readonly string[]) {
  const [plain = 0, secure = 0, unused = 0] = await freePorts(3)
  const ports = [
    `clientPort=${plain}`,
    `clientPortAddress=${plainHost}`,
    `secureClientPort=${secure}`,
    'secureClientPortAddress=127.0.0.1',
  ]
  const config = site.configure(id, [...STORES, ...ports, ...lines])
  const process = site.start(apache, config)
  await serves('127.0.0.1', secure, tlsClient())
  const from = (port: number): readonly string[] => ['--from', `127.0.0.1:${port}`, '--admin-port', String(unused)]
  return { plain, secure, unused, config, process, from }
}

function tlsFlags(site: TestSite, ca = 'ca.pem', certificate = 'client.pem'): readonly string[] {
  return ['--tls-ca', site.path(ca), '--tls-cert', site.path(certificate)]
}

test.for(['stranger', 'clients'])('--access %s never passes beside a plain port that is in use', async (question) => {
  await using site = await TestSite.open()
  const [open, mute] = await Promise.all([
    twoPorts(site, 1, '127.0.0.1', ['4lw.commands.whitelist=srvr,conf,cons']),
    twoPorts(site, 2, '127.0.0.1', []),
  ])
  await using _first = await connect(`127.0.0.1:${open.plain}`)
  await using _second = await connect(`127.0.0.1:${mute.plain}`)
  const ask = (...words: readonly (readonly string[])[]) => inspect('--access', question, ...words)
  expect((await ask(open.from(open.secure), tlsFlags(site))).text).toMatch(/^FAIL/)
  const broken = {
    'expired certificate': await ask(open.from(open.secure), tlsFlags(site, 'ca.pem', 'expired.pem')),
    'wrong CA': await ask(open.from(open.secure), tlsFlags(site, 'other-ca.pem')),
    'no TLS flags': await ask(open.from(open.secure)),
    'plain port with TLS': await ask(open.from(open.plain), tlsFlags(site)),
    'wrong port': await ask(open.from(open.unused), tlsFlags(site)),
    'missing command': await ask(mute.from(mute.secure), tlsFlags(site)),
    'server is down': await stop(mute.process).then(() => ask(mute.from(mute.secure), tlsFlags(site))),
  }
  expect(Object.entries(broken).filter(([, { code }]) => code === 0)).toEqual([])
  expect(broken['expired certificate'].text).toMatch(/--tls-cert .* expired on \d{4}/)
  expect(broken['wrong CA'].text).toContain('--tls-ca does not fit')
})

test('--access stranger passes beside a plain port on another address only if that is 127.0.0.1', async () => {
  await using site = await TestSite.open()
  const server = await twoPorts(site, 1, '127.0.0.2', ['4lw.commands.whitelist=srvr,conf'])
  const ask = (...more: readonly string[]) =>
    inspect('--access', 'stranger', server.from(server.secure), tlsFlags(site), more)
  expect((await ask()).text).toMatch(/^UNKNOWN.* on another address/)
  expect((await ask('--from', server.config)).code).toBe(1)
  expect(
    (
      await inspect(
        '--access',
        'stranger',
        '--from',
        `127.0.0.2:${server.plain}`,
        '--admin-port',
        String(server.unused),
      )
    ).text,
  ).toMatch(/^FAIL/)
  const local = site.configure(2, [`clientPort=${server.plain}`, 'clientPortAddress=127.0.0.1'])
  expect((await ask('--from', local)).text).toMatch(/^PASS.* Not tried: the AdminServer/)
})

test('--access stranger and doctor learn the other port from the AdminServer', async () => {
  await using site = await TestSite.open()
  const [admin = 0] = await freePorts(1)
  const withAdmin = ['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${admin}`]
  const [mute, open] = await Promise.all([
    twoPorts(site, 1, '127.0.0.1', withAdmin),
    twoPorts(site, 2, '127.0.0.1', ['4lw.commands.whitelist=*']),
  ])
  const { text } = await inspect(
    '--access',
    'stranger',
    '--from',
    `127.0.0.1:${mute.secure}`,
    '--admin-port',
    String(admin),
    tlsFlags(site),
  )
  expect(text).toMatch(/^FAIL.* read the root.* Anyone can download all data/)
  const doctor = (await zktune('doctor', ...open.from(open.plain))).stdout.replaceAll(/\s+/g, ' ')
  expect(doctor).toContain(`client port ${open.secure}, whose connections were not read`)
  expect(doctor).not.toContain('connection limits')
})

test('--access certificates never passes beside a certificate that ends in a week', async () => {
  await using site = await TestSite.open()
  const server = await twoPorts(site, 1, '127.0.0.1', [])
  const ask = async (port: number, flags: readonly string[]) =>
    (await inspect('--access', 'certificates', server.from(port), flags)).code
  const codes = [
    await ask(server.secure, tlsFlags(site)),
    await ask(server.secure, tlsFlags(site, 'ca.pem', 'expired.pem')),
    await ask(server.secure, tlsFlags(site, 'other-ca.pem')),
    await ask(server.plain, tlsFlags(site)),
    await ask(server.unused, tlsFlags(site)),
  ]
  expect(codes).toEqual([1, 1, 1, 1, 1])
})

test('--access files never passes a key that Apache cannot read, with or without Java', async () => {
  await using site = await TestSite.open()
  const config = site.configure(1, [...STORES, 'secureClientPort=2281', 'ssl.keyStore.password=for-tests'])
  for (const environment of [
    {},
    { PATH: process.env['PATH'], ZOOKEEPER_HOME: homeOf(RELEASE_3_9) },
    { JAVA_HOME: '/nowhere' },
  ])
    expect(
      (await zktuneIn({ folder: site.folder, environment }, 'inspect', '--access', 'files', '--from', config)).code,
    ).not.toBe(0)
})

/** @param roles of the servers from 1 on @param optionsOf of the JVM */
async function ensemble(
  site: TestSite,
  roles: readonly string[],
  optionsOf: (id: number) => readonly string[],
  linesOf: (id: number) => readonly string[] = () => [],
) {
  const ports = await freePorts(3 * roles.length + 1)
  const at = (index: number, offset: number): number => ports[3 * index + offset] ?? 0
  const lines = roles.map(
    (role, index) => `server.${index + 1}=127.0.0.1:${at(index, 0)}:${at(index, 1)}:${role};127.0.0.1:${at(index, 2)}`,
  )
  const settings = ['initLimit=60', 'syncLimit=60', '4lw.commands.whitelist=*', 'reconfigEnabled=true', 'skipACL=yes']
  const clientPorts = roles.map((_, index) => at(index, 2))
  const start = (id: number) =>
    site.start(apache, site.configure(id, [...settings, ...lines, ...linesOf(id)]), optionsOf(id))
  // Server 2 or 3 leads.
  const second = start(2)
  start(3)
  await serves('127.0.0.1', at(1, 2))
  for (const id of [1, 4].slice(0, roles.length - 2)) start(id)
  for (const port of clientPorts) await serves('127.0.0.1', port)
  return {
    lines,
    second,
    hosts: clientPorts.map((port) => `127.0.0.1:${port}`),
    clientPorts,
    unused: ports.at(-1) ?? 0,
  }
}

test.for(['*', 'srvr'])(
  '--can-stop never says yes beside a disk that needs seconds for a sync, with the whitelist %s',
  async (words) => {
    await using site = await TestSite.open()
    const disk = { syncMs: 3_000, syncP99Ms: 3_000, syncsPerSecond: null, bytesPerSecond: null }
    const slow = [slowDiskAgent(site.folder), `-Dzktune.disk=${diskProperty(disk).value}`]
    const [admin = 0] = await freePorts(1)
    const withAdmin = ['admin.enableServer=true', 'admin.serverAddress=127.0.0.1', `admin.serverPort=${admin}`]
    const { hosts, second, unused } = await ensemble(
      site,
      ['participant', 'participant', 'participant'],
      (id) => (id === 1 ? slow : []),
      (id) => [`4lw.commands.whitelist=${words}`, ...(id === 1 ? withAdmin : [])],
    )
    await using client = await connect(hosts[2] ?? '')
    await client.create('/load', '')
    const writer = setInterval(() => void client.setData('/load', 'x').catch(() => undefined), 50)
    const askFor = (id: number, port: number, from: readonly string[], ...more: readonly string[]) =>
      inspect('--from', from.join(), '--can-stop', String(id), '--admin-port', String(port), more)
    const ask = (from: readonly string[], ...more: readonly string[]) => askFor(3, admin, from, ...more)
    try {
      expect(await ask(hosts, '--wait', '20s')).toEqual({
        code: 1,
        text: expect.stringContaining('Check that disk first') as string,
      })
      expect((await ask([`127.0.0.1:${unused}`, ...hosts.slice(1)], '--wait', '2s')).code).toBe(1)
      expect((await ask(hosts.slice(1))).code).toBe(1)
      expect((await askFor(3, unused, hosts, '--wait', '2s')).code).toBe(1)
      // The AdminServer of server 1 is no evidence for the others on the same host.
      const ofSlow = await askFor(1, admin, hosts, '--wait', '5s')
      expect(ofSlow.code).toBe(words === 'srvr' ? 1 : 0)
      expect(ofSlow.text.includes(`${hosts[1]} shows its disk neither`)).toBe(words === 'srvr')
      expect((await ask(hosts, ...tlsFlags(site))).code).toBe(1)
    } finally {
      clearInterval(writer)
    }
    // The disk catches up, but its last sync was slow.
    expect((await ask(hosts, '--wait', '12s')).code).toBe(1)
    await stop(second)
    expect((await ask(hosts)).code).toBe(1)
  },
)

test('--can-stop says yes beside a promoted observer without writes', async () => {
  await using site = await TestSite.open()
  const { hosts, lines, clientPorts } = await ensemble(
    site,
    ['participant', 'participant', 'participant', 'observer'],
    () => [],
  )
  const client = await connect(hosts[2] ?? '')
  for (let index = 0; index < 30; index++) await client.create(`/${index}`, '')
  await sendReconfig(client, 4, lines[3]?.replace(/^.*?=/, '').replace('observer', 'participant') ?? '')
  await client.close()
  await expect
    .poll(() => askServer({ host: '127.0.0.1', port: clientPorts[3] ?? 0 }, 'srvr', 2_000), { timeout: 60_000 })
    .toContain('follower')
  expect((await inspect('--from', hosts.join(), '--can-stop', '1', '--wait', '20s')).text).toContain(
    'Yes, server 1 can stop',
  )
})
