import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { until } from '../../../support/peer-ensemble.ts'
import { makeServers, serving, start, stop } from './server-processes.ts'

const RELEASES = ['a5a9529', '2d1efc8']

function programOf(commit: string): string {
  return join(execFileSync('test/releases/zktune', [commit], { encoding: 'utf8' }).trim(), 'dist/cli/main.js')
}

test.each(RELEASES)('a rolling upgrade from %s keeps all writes, and gives the ensemble an id', async (commit) => {
  const old = programOf(commit)
  await using servers = await makeServers('snapCount=100\n')
  const { one, two, three, observer, voters } = servers
  const all = [observer, ...voters]
  for (const server of all) server.start(old)
  await serving(...all)
  await one.write('old', 300)
  for (const [index, server] of all.entries()) {
    await server.stop()
    server.start()
    await serving(...all)
    for (const [at, each] of all.entries()) await each.write(`step-${index}-${at}`, 10)
  }
  for (const server of all) expect([await server.count('old'), await server.count('step')]).toEqual([300, 160])

  await using foreign = await makeServers()
  await start(...foreign.voters)
  await foreign.one.write('foreign', 1_000)
  await stop(...foreign.voters, three)
  three.replaceState(foreign.one.state)
  three.start()
  await three.logged('has the data of another ensemble')
  await until('the server to stop', () => three.exitCode === 1)
  await serving(one, two)
  expect([await one.count('old'), await two.count('foreign')]).toEqual([300, 0])
})

test.each(RELEASES)('a backup of %s can be restored on all servers of an upgraded ensemble', async (commit) => {
  const old = programOf(commit)
  await using servers = await makeServers('snapCount=100\n')
  const { one, voters } = servers
  for (const server of voters) server.start(old)
  await serving(...voters)
  await one.write('old', 300)
  await stop(...voters)
  const backup = one.backUp()
  await start(...voters)
  await one.write('later', 10)
  await stop(...voters)
  for (const server of voters) server.replaceState(backup)
  await start(...voters)
  for (const server of voters) expect([await server.count('old'), await server.count('later')]).toEqual([300, 0])
})
