import { execFileSync } from 'node:child_process'
import { appendFileSync, existsSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { connect, startEnsemble } from '../../../../src/index.ts'
import { Run } from '../../../integration/command-line.ts'
import { has } from '../../../support/machine.ts'
import { until } from '../../../support/peer-ensemble.ts'
import { makeServers, serving, start, stop, type Server } from './server-processes.ts'

const PERIOD = String.raw`between 20\S+Z and 20\S+Z`

async function withRole(role: string, servers: readonly Server[]): Promise<Server> {
  for (const server of servers) if ((await server.role()) === role) return server
  throw new Error(`no server is ${role}`)
}

test.each([
  ['leader', 'SIGTERM', ''],
  ['follower', 'SIGKILL', ''],
  ['observer', 'SIGTERM', 'snapCount=20\n'],
] as const)(
  'the %s that ended with %s reports writes that the others lost, and so do they',
  async (role, signal, more) => {
    await using servers = await makeServers(more)
    const { voters, observer } = servers
    await start(...voters, observer)
    // Only the leader of a new ensemble is sure to have synced its right to vote.
    const firstLeader = await withRole('leader', voters)
    await stop(...voters)
    const backup = firstLeader.backUp()
    await start(...voters)
    await serving(observer)
    const witness = await withRole(role, [...voters, observer])
    const others = voters.filter((server) => server !== witness)
    await witness.write('late', 500)
    await delay(200)
    await witness.stop(signal)
    await stop(...others, observer)
    for (const other of others) other.replaceState(backup)
    await start(...others)
    // With snapshots and a restart, the others have no digest of the slot at which the histories split.
    const newCount = more === '' ? 5 : 700
    await others[0]?.write('new', newCount)
    await stop(...others)
    await start(...others)
    const leader = await withRole('leader', others)

    witness.start()
    await until('the witness to stop', () => witness.exitCode === 1)
    const both = (own: number, other: number): string =>
      `only this server \\(\\d\\) has ${own} writes ${PERIOD}; only server \\d has ${other} writes ${PERIOD}`
    await witness.logged(new RegExp(`lost committed writes that this server has: ${both(500, newCount)}`))
    await leader.logged(new RegExp(`which has another history of committed writes: ${both(newCount, 500)}`))
    expect(await leader.count('new')).toBe(newCount)

    await stop(...others)
    for (const server of [...voters, observer]) if (server !== witness) server.replaceState(witness.state)
    await start(...voters, observer)
    expect([await leader.count('late'), await leader.count('new')]).toEqual([500, 0])
  },
)

test.each(['voter', 'observer'])('the %s with the folder of another ensemble stops', async (name) => {
  await using foreign = await makeServers()
  for (let election = 0; election < 3; election++) {
    await start(...foreign.voters)
    await foreign.three.write(`foreign${election}`, 100)
    await stop(...foreign.voters)
  }
  await using servers = await makeServers()
  await start(...servers.voters)
  await servers.one.write('own', 5)
  await stop(...servers.voters)
  const stranger = name === 'voter' ? servers.three : servers.observer
  stranger.replaceState(foreign.three.state)
  stranger.start()
  await start(servers.one, servers.two)
  await stranger.logged(
    /has the data of another ensemble: this server \(\d\) belongs to ensemble \w{12} and has 300 writes/,
  )
  await (await withRole('leader', servers.voters)).logged(/refused server \d, which has the data of another ensemble/)
  expect([await servers.one.count('own'), await servers.two.count('foreign0')]).toEqual([5, 0])
  await until('the stranger to stop', () => stranger.exitCode === 1)
  stranger.replaceState(null)
  await start(stranger)
  expect(await stranger.count('own')).toBe(5)
})

test.each(['leader', 'follower', 'observer'])('a paused %s does not answer with old data', async (role) => {
  await using servers = await makeServers('minSessionTimeout=30000\nmaxSessionTimeout=30000\n')
  const all = [...servers.voters, servers.observer]
  await start(...all)
  for (let round = 0; round < 2; round++) {
    const paused = await withRole(role, all)
    await using reader = await connect(`127.0.0.1:${paused.port}`)
    paused.signal('SIGSTOP')
    await delay(4_000)
    await all.find((server) => server !== paused)?.write(`round${round}`, 1)
    const answer = reader.exists(`/round${round}-0`).then(
      (stat) => (stat === null ? 'old' : 'new'),
      () => 'closed',
    )
    await delay(200)
    paused.signal('SIGCONT')
    expect(await answer).not.toBe('old')
    await delay(500)
    await serving(...all)
    expect(await paused.count(`round${round}`)).toBe(1)
  }
})

test('two of three new servers and an observer say why they wait, and start with the file initialize', async () => {
  await using servers = await makeServers()
  const { one, two, observer } = servers
  for (const server of [one, two, observer]) server.start()
  const reason = String.raw`still not serving after \d+ s: servers 1 and 2 have no data.*no answer from server 3`
  await Promise.all([one, two, observer].map((server) => server.logged(new RegExp(`${reason}.*\n[^]*${reason}`))))
  for (const { log, dataDir } of [one, two]) {
    expect(log).toContain(`(here: ${dataDir}/initialize)`)
    writeFileSync(join(dataDir, 'initialize'), '')
  }
  await serving(one, two, observer)
  expect(existsSync(join(one.dataDir, 'initialize'))).toBe(false)
  await stop(await withRole('follower', [one, two]))
  await observer.logged(/still not serving after \d+ s: no quorum; no answer from servers/)
})

test('a server with other server lines names them, and does not ask to start servers that run', async () => {
  await using servers = await makeServers()
  const { one, voters } = servers
  await start(...voters)
  await one.stop()
  appendFileSync(`${one.dataDir}.cfg`, 'server.5=127.0.0.1:1:2:observer\n')
  one.start()
  await one.logged(/still not serving.*server 2 has different server lines.*server 3 has different server lines/)
  expect(one.log).not.toContain('Start server')
})

test('the file initialize on two wiped servers keeps the data of the third', async () => {
  await using servers = await makeServers()
  const { one, two, three, voters } = servers
  await start(...voters)
  await one.write('kept', 5)
  await stop(...voters)
  for (const wiped of [two, three]) wiped.replaceState(null)
  for (const server of voters) server.start()
  await one.logged('servers 2 and 3 have no data.*To go on with the data of server 1')
  for (const { dataDir } of [two, three]) writeFileSync(join(dataDir, 'initialize'), '')
  await serving(...voters)
  expect(await three.count('kept')).toBe(5)
})

test('a file initialize that a killed server left does not give it a vote after the repair', async () => {
  await using servers = await makeServers()
  const { one, voters } = servers
  await start(...voters)
  await one.write('kept', 5)
  one.signal('SIGSTOP')
  writeFileSync(join(one.dataDir, 'initialize'), '')
  one.signal('SIGKILL')
  await stop(...voters)
  await delay(50)
  one.replaceState(null)
  one.start()
  await one.logged(/older than the loss of the data[^]*still not serving/)
  expect(existsSync(join(one.dataDir, 'initialize'))).toBe(false)
})

test('zktune up says why its servers wait', async () => {
  await using servers = await makeServers()
  const parent = dirname(servers.one.dataDir)
  const folder = join(parent, 'up')
  await (await startEnsemble({ folder })).stop()
  for (const id of [1, 2]) rmSync(join(folder, `server-${id}/data/zktune-1`), { recursive: true })
  const up = new Run(['up', '--data', folder, '--json'], parent)
  try {
    await up.until('reason', () => /Server 1 is still not serving[^]*initialize/.test(up.stderr))
    writeFileSync(join(folder, 'server-1/data/initialize'), '')
    await up.until('address', () => up.stdout.includes('"hosts"'))
  } finally {
    up.child.kill()
    await up.ended
  }
})

test.runIf(has('Linux', 'root'))(
  'a disk that is full during a snapshot ends a server with that message alone',
  async () => {
    await using servers = await makeServers('snapCount=100\n')
    const { one, two, voters } = servers
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=3m', 'tmpfs', one.dataDir])
    try {
      writeFileSync(join(one.dataDir, 'myid'), '1')
      await start(...voters)
      await until('server 1 to follow', async () => (await one.role()) === 'follower')
      await two.write('large', 500, 'x'.repeat(10_000))
      for (let kib = 3_000; kib < 9_000; kib += 500) {
        await until('server 1 to fail or catch up', async () => one.exitCode !== null || (await one.role()) !== 'down')
        await delay(500)
        await one.stop()
        expect(one.log).not.toContain('internal error')
        if (kib === 3_000) expect(one.log).toContain('ENOSPC')
        execFileSync('mount', ['-o', `remount,size=${kib + 500}k`, one.dataDir])
        one.start()
      }
    } finally {
      await one.stop('SIGKILL')
      execFileSync('umount', ['-l', one.dataDir])
    }
  },
)
