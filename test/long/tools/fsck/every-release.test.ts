import { afterAll, describe, test, vi } from 'vitest'
import { RELEASES } from '../../../releases/releases.ts'
import { casesFor } from '../../../releases/turns.ts'
import { testSeed } from '../../../support/test-seed.ts'
import { PredictedStarts } from '../../../tools/fsck/predicted-starts.ts'
import { caseOf, randomCase, START_CASES } from '../../../tools/fsck/start-cases.ts'

const RANDOM_COUNT = 20
/** One JVM start is mostly work for one core. */
vi.setConfig({ maxConcurrency: 2 })

const starts = new PredictedStarts()
afterAll(() => starts.remove())

describe.each(RELEASES)('fsck predicts the start of Apache ZooKeeper %s, and its fixes work', (version) => {
  const firstSeed = testSeed() + RELEASES.indexOf(version) * RANDOM_COUNT
  const random = Array.from({ length: RANDOM_COUNT }, (_, index) => randomCase(firstSeed + index))
  for (const each of casesFor(version, [...START_CASES, ...random]))
    test.concurrent(each.name, () => starts.compare(version, each))
})

test('fsck predicts that the limit of 3.8.0 overflows with a jute.maxbuffer of 1 GiB', async () => {
  await starts.compare('installed', caseOf('jute.maxbuffer of 1 GiB'))
})
