import { expect, test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { fastestWriteMs } from './fastest-write.ts'

const NEAR = { jitterMs: 2, lossPercent: 0 }

// Tests only the lower limit that the distance sets, because a busy machine can make everything slower.
test('acknowledges no write before a quorum can receive it over the simulated links', async () => {
  await using ensemble = await startEnsemble({
    links: [
      { a: 1, b: 2, delayMs: 20, ...NEAR },
      { a: 1, b: 3, delayMs: 20, ...NEAR },
      { a: 2, b: 3, delayMs: 30, ...NEAR },
    ],
    readyTimeoutMs: 60_000,
  })
  const roles = (await ensemble.servers()).map(({ role }) => role)
  expect(roles.toSorted()).toEqual(['follower', 'follower', 'leader'])
  expect(await fastestWriteMs(ensemble.hosts)).toBeGreaterThanOrEqual(40)
})
