import { expect, test } from 'vitest'
import { armsOf } from '../../compare/simulated-machine.ts'
import { exactRace } from './exact-race.ts'

test.each([
  ['heap', 1],
  ['snapCount', 0],
])('a change of %s renews the JVMs of both sides %i times, before its first trial', async (key, count) => {
  const { plan } = armsOf(['open', 'open'], { closed: true })[0] ?? expect.unreachable()
  const renewals: number[] = []
  const start = new Map([
    ['heap', '1'],
    ['snapCount', '1'],
  ])
  const { race, log, changeOf } = exactRace(start, (values) => Number(values.get(key)), 80, {
    kind: 'warm-jvms' as const,
    setupOf: ({ configuration }) => ({
      plan: { ...plan, apache: { zookeeperHome: null, heapBytes: Number(configuration.get('heap')) } },
      costs: [],
    }),
    renew: () => Promise.resolve(void renewals.push(log.count)),
  })
  expect((await race.judge(changeOf(key, '2'))).outcome).toBe('gain')
  expect(renewals).toEqual(Array.from({ length: count }, () => 0))
})
