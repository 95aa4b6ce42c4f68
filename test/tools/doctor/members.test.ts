import { expect, test } from 'vitest'
import { info, line, pasted, started } from './diagnosis-of.ts'

const VOTES = [
  'Notification: my state:LOOKING; n.sid:5, n.state:LEADING, n.leader:5, n.round:0x9',
  'Notification: 5 (n.leader), 0x0 (n.zxid), 0x9 (n.round), LEADING (n.state), 5 (n.sid), LOOKING (my state)',
]

test.each(VOTES)('names the leader that a server does not join, after %s', async (vote) => {
  const rounds = [0, 13, 39].flatMap((at) => [info(at, 4, 'Notification time out: 25600'), info(at + 0.1, 4, vote)])
  const { incidents } = await pasted(rounds)
  expect(incidents[0]?.title).toBe('Server 4 did not join the leader, server 5')
  expect(JSON.stringify(incidents)).toContain('restart the leader, server 5')
  const joined = await pasted([...rounds, info(40, 4, 'FOLLOWING - LEADER ELECTION TOOK - 40000 MS')])
  expect(JSON.stringify(joined)).not.toContain('restart the leader')
})

test.each([
  ['ConnectException: Connection timed out', true],
  ['NoRouteToHostException: No route to host', true],
  ['ConnectException: Connection refused', false],
])('one %s on the way to the leader gets a note: %s', async (error, hasNote) => {
  const { incidents, notes, harmless } = await pasted([
    line(
      0,
      1,
      'Unexpected exception, tries=0, remaining init limit=9000, connecting to zookeeper-2.zookeeper-headless.coordination.svc.cluster.local/192.0.2.9:2888',
      `java.net.${error}`,
    ),
    info(1, 1, 'Getting a diff from the leader 0x100000001'),
  ])
  expect([incidents, notes.join().includes('firewall')]).toEqual([[], hasNote])
  expect(harmless.some(({ text }) => text.includes('tries='))).toBe(!hasNote)
})

test.each([12, 50])('dates an absence from the second stop, %i s after a restart', async (second) => {
  const left = (at: number): string =>
    line(at, 1, 'Connection broken for id 3, my id = 1', 'java.io.EOFException: null')
  const back = info(605, 1, 'Follower sid: 3 : info : 192.0.2.3:2888:3888:participant')
  const { incidents } = await pasted([...started(0, 1, 'LEADING'), left(600), back, left(600 + second)])
  expect(JSON.stringify(incidents)).toContain(`no return after 2026-01-05 03:10:${second}`)
})
