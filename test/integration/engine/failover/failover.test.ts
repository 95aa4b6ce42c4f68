import { expect, test } from 'vitest'
import { startZktune } from '../../servers-under-test.ts'
import { checkTrees, survivesLeaderKills, Writers } from './leader-kills.ts'
import { faultsIn } from './writer.ts'

test('keeps all acknowledged writes when the leader is killed 5 times under load', () => survivesLeaderKills(5))

test('keeps all acknowledged writes when all servers are killed at once under load', async () => {
  await using servers = await startZktune()
  await using writers = new Writers()
  await writers.start(servers)
  await writers.untilAllWrite()
  await Promise.all(servers.ports.map((port) => servers.kill(port)))
  await Promise.all(servers.ports.map((port) => servers.restart(port)))
  await writers.untilAllWrite()
  await writers.stop()
  await checkTrees(servers, writers.all)
})

test('the checker finds lost, invented and duplicated writes', () => {
  const register = { path: '/r', attempted: 5, acknowledged: 4, acknowledgedCount: 4, mzxid: 9 }
  const promised = { registers: [register], created: ['/new'] }
  const check = (entries: [string, string, number][]): string[] =>
    faultsIn(new Map(entries.map(([path, data, version]) => [path, { data, version }])), [promised])
  expect(
    check([
      ['/r', '5', 5],
      ['/new', '', 0],
    ]),
  ).toEqual([])
  expect(check([['/r', '4', 4]])).toEqual(['/new was acknowledged and is missing'])
  expect(
    check([
      ['/r', '3', 4],
      ['/new', '', 0],
    ]),
  ).toEqual(['/r is 3 though 4 was acknowledged'])
  expect(
    check([
      ['/r', '6', 5],
      ['/new', '', 0],
    ]),
  ).toEqual(['/r is 6 though only 5 was sent'])
  expect(
    check([
      ['/r', '4', 3],
      ['/new', '', 0],
    ]),
  ).toEqual(['/r: 4 acknowledged, 3 done'])
  expect(
    check([
      ['/r', '5', 6],
      ['/new', '', 0],
    ]),
  ).toEqual(['/r: 5 sent, 6 done'])
})
