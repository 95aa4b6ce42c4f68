/** Three Apache servers with one zoo.cfg. Each has its own network and its own /etc/zookeeper, as on three machines. */
import { describe, expect, test, type TestContext } from 'vitest'
import { shellWord } from '../../../src/base/text/command-line.ts'
import { hostsAt, machinesCommand, onServer, restartWriter, TLS_CLIENT } from '../../platforms/machines.ts'
import { Operator, QUICK_JVM, upTo, ZK_CLI, type Site } from '../../platforms/operator.ts'
import { Platform } from '../../platforms/platform.ts'
import { has } from '../../support/machine.ts'

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
const HOST_NAMES = { 'If you use TLS': 'true' }

function kazoo(port: number, work: string, options = ''): string {
  const start = `from kazoo.client import KazooClient\nimport time\nzk = KazooClient('${hostsAt(port)}', ${options})\nzk.start(8)`
  return `/usr/bin/python3 -c ${shellWord(`${start}\n${work}\nzk.stop()`)}`
}

async function startOpen({ onTestFinished }: TestContext, profile: string): Promise<Site> {
  const platform = await Platform.start('bare')
  onTestFinished(() => platform[Symbol.asyncDispose]())
  const terminal = platform.terminal('hosts')
  const settings =
    'tickTime=2000 initLimit=5 syncLimit=5 dataDir=/etc/zookeeper/data clientPort=2181 admin.enableServer=false autopurge.purgeInterval=1'
  terminal.write({
    'conf/zoo.cfg': `${[...settings.split(' '), ...upTo(3).map((id) => `server.${id}=zk${id}:2888:3888`)].join('\n')}\n`,
    'conf/java.env': `SERVER_JVMFLAGS="-Xmx256m ${QUICK_JVM}"\n`,
  })
  const variables: Site['variables'] = (id) => ({
    ID: String(id),
    ZOOCFGDIR: '/etc/zookeeper',
    ZOO_LOG_DIR: '/etc/zookeeper',
    JMXDISABLE: 'true',
    INSTALLED_ZOO_CFG: '/etc/zookeeper/zoo.cfg',
    INSTALLED_JAVA_ENV: '/etc/zookeeper/java.env',
    TLS_FLAGS: `--tls-ca ${terminal.folder}/certs/servers-ca.pem --tls-cert ${terminal.folder}/certs/client.pem`,
  })
  const install = 'cp "$FOLDER"/* "$IMAGES/apache/conf/logback.xml" /etc/zookeeper'
  await terminal.must(machinesCommand(3))
  for (const id of upTo(3)) await terminal.must(onServer(`FOLDER=conf; ${install}; zkServer.sh start`), variables(id))
  await terminal.must(`zktune inspect --from ${hostsAt(2181)} --serving all --wait 2m
    ${kazoo(2181, "zk.create('/orders')\nfor n in range(200): zk.create(f'/stock/{n}', b'x' * 500, makepath=True)")}
    zktune recommend conf/zoo.cfg --quick --profile ${profile} --accept ${profile} --output advice; cp -r advice/plan plan
    ${restartWriter(terminal, hostsAt(2181))}`)
  expect(await terminal.run(`zktune inspect --access --from ${hostsAt(2181)}`)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('read the root') as string,
  })
  return { terminal, variables, install, onServer, ledger: 'cat writer.log', pauseMaxMs: 30_000 }
}

async function expectStopWithoutFiles(site: Site, step: string): Promise<void> {
  const operator = new Operator({ ...site, byHand: { [step]: 'true', ...HOST_NAMES } })
  await expect(operator.follow()).rejects.toThrow(/^Check the stores and the JAAS file of server 1.*cannot read/s)
  expect(operator.done.filter((text) => text.startsWith('Stop server'))).toEqual([])
}

describe.runIf(has('private platforms'))('the plan from an open ensemble', () => {
  test('to mtls-everything stops for a plain client, loses no write, and locks out strangers', async (context) => {
    const site = await startOpen(context, 'mtls-everything')
    const { terminal } = site
    await expectStopWithoutFiles(site, 'Put a key store')
    await terminal.must(`zktune certs certs --host ${upTo(3)
      .map((id) => `zk${id},10.80.0.${id}`)
      .join(' ')}
      for id in 1 2 3; do cp certs/*-ca.pem /etc/netns/zk$id/zookeeper; cp certs/server-zk$id.pem /etc/netns/zk$id/zookeeper/server.pem; done`)
    const byHand = {
      ...HOST_NAMES,
      'Put a key store': 'true',
      'Give the clients': restartWriter(terminal, hostsAt(2281), TLS_CLIENT),
    }
    terminal.background(
      `echo $$ >left.pid; exec ${kazoo(2181, 'time.sleep(3600)', 'connection_retry=dict(max_tries=-1, max_delay=1)')}`,
    )
    const operator = new Operator({ ...site, byHand })
    await expect(operator.follow(1)).rejects.toThrow(/^Check that no client is left.*10\.80\.0\.100 +1 /s)
    const early = await terminal.run(
      `zktune inspect --access stranger --from ${hostsAt(2281)} $TLS_FLAGS`,
      site.variables(1),
    )
    expect([early.code, early.stdout]).toEqual([1, expect.stringMatching(/zk1:2181 +no +read the root/)])
    await terminal.must('kill "$(cat left.pid)"')
    await operator.follow(2)
    expect(operator.done).toContain('Check that an unauthenticated client is refused')

    const read = "print(len(zk.get_children('/stock')))"
    const trust = "use_ssl=True, ca='certs/servers-ca.pem'"
    expect(
      await terminal.must(
        kazoo(2281, read, `${trust}, certfile='certs/client-cert.pem', keyfile='certs/client-key.pem'`),
      ),
    ).toBe('200\n')
    const strangers = await Promise.all([kazoo(2181, read), kazoo(2281, read, trust)].map((line) => terminal.run(line)))
    expect(strangers.map(({ output }) => output)).toEqual([
      expect.stringContaining('Connection refused'),
      expect.stringMatching(/alert|SSL/),
    ])
    expect(strangers.map(({ code }) => code)).toEqual([1, 1])
  })

  test('to sasl-client has the ACLs after the logins, loses no write, and locks out strangers', async (context) => {
    const site = await startOpen(context, 'sasl-client')
    const { terminal } = site
    await expectStopWithoutFiles(site, 'Add a Server section')
    terminal.write({
      'jaas.conf': `Server { ${MODULE} user_shop="only-for-tests"; };\n`,
      'client.conf': `Client { ${MODULE} username="shop" password="only-for-tests"; };\n`,
    })
    await terminal.must('for id in 1 2 3; do cp jaas.conf /etc/netns/zk$id/zookeeper; done')
    const login = `-Djava.security.auth.login.config=${terminal.folder}/client.conf -Dzookeeper.fips-mode=false`
    const setAcls = ['-R /stock', '-R /orders', '/'].map(
      (path) => `java ${login} ${QUICK_JVM} ${ZK_CLI} -server zk1 setAcl ${path} sasl:shop:cdrwa`,
    )
    const byHand = {
      ...HOST_NAMES,
      'Add a Server section': 'true',
      'Give every client a login': restartWriter(terminal, hostsAt(2181), `${login} -Downs=true`),
      'Stop here until you know': 'true',
      'Give the znodes ACLs': `if zktune inspect --access znodes --from "$INSTALLED_ZOO_CFG" >open; then false; fi; cat open
        grep -E '/stock +201 +201 +201' open; ${setAcls.join('; ')}`,
    }
    const operator = new Operator({ ...site, byHand })
    await operator.follow(1)
    expect(operator.done).toContain('Check that an unauthenticated client is refused')

    const read = "print(len(zk.get_children_async('/zookeeper').get(timeout=8)))"
    expect(
      await terminal.must(
        kazoo(2181, read, "sasl_options=dict(mechanism='DIGEST-MD5', username='shop', password='only-for-tests')"),
      ),
    ).toBe('2\n')
    // This kazoo lacks the error code for a missing login.
    const taught = 'import kazoo.exceptions\nkazoo.exceptions.EXCEPTIONS[-124] = PermissionError'
    const stranger = await terminal.run(kazoo(2181, `${taught}\n${read}`))
    expect([stranger.code, stranger.output]).toEqual([1, expect.stringMatching(/^PermissionError/m)])
  })
})
