/** The long test of the same name plants each bottleneck on real servers. */
import { describe, expect, test } from 'vitest'
import { BOTTLENECK_REMEDIES } from '../../../../src/tools/recommend/candidates/bottleneck-remedies.ts'
import { KNOWN_CHANGES } from '../../../../src/tools/recommend/candidates/known-changes.ts'
import type { Cause } from '../../../../src/tools/recommend/trials/logged-trial.ts'
import { screenText } from '../recommended.ts'
import { raced } from './raced.ts'

const bySetting = (setting: string): Cause => ({ cause: 'setting', setting })
const by = (cause: Cause['cause']): Cause => ({ cause, setting: null })

async function testedFor(own: readonly string[], bottleneck: Cause, engine: string): Promise<readonly string[]> {
  const { recommendation } = await raced(own, { bottleneck }, { engine })
  return recommendation.race.rows.flatMap(({ candidate, pairs }) => (pairs.length > 0 ? candidate.name : []))
}

describe.each(['builtin', 'apache'])('on the engine %s', (engine) => {
  test.each<[string, string[], Cause]>([
    ['more-open-requests', [], bySetting('globalOutstandingLimit')],
    ['more-open-requests', [], { ...by('all-cores'), reachedLimits: ['globalOutstandingLimit'] }],
    ['larger-flushes', [], bySetting('maxBatchSize')],
    ['fewer-snapshots', [], by('snapshots')],
    ['larger-flushes', [], by('disk-syncs')],
    ['default-globaloutstandinglimit', ['globalOutstandingLimit=4'], bySetting('globalOutstandingLimit')],
    ['default-maxbatchsize', ['maxBatchSize=1'], bySetting('maxBatchSize')],
    ['default-flushdelay', ['flushDelay=60'], bySetting('flushDelay')],
    ['default-snapcount', ['snapCount=1000'], by('snapshots')],
    [
      'default-request_throttle_max_requests',
      ['request_throttle_max_requests=2'],
      bySetting('request_throttle_max_requests'),
    ],
  ])('tests %s for %j and the bottleneck %j', async (remedy, own, bottleneck) => {
    expect(await testedFor(own, bottleneck, engine)).toContain(remedy)
  })

  test('tests no remedy of another bottleneck', async () => {
    expect(await testedFor([], by('all-cores'), engine)).not.toContain('more-open-requests')
  })
})

test('says why no setting helps', async () => {
  const { recommendation } = await raced([], { bottleneck: by('leader-cpu') })
  expect(screenText(recommendation)).toContain("The bottleneck is the leader's CPU: the leader needs a faster CPU")
})

test('the table has each known change that waits for a bottleneck, and no unknown one', () => {
  const listed = Object.values(BOTTLENECK_REMEDIES).flatMap(({ changes }) => changes)
  for (const { name, forFacts } of KNOWN_CHANGES)
    if (forFacts?.forBottleneck !== undefined && forFacts.forBottleneck !== 'setting')
      expect(BOTTLENECK_REMEDIES[forFacts.forBottleneck].changes).toContain(name)
  const unknown = listed.filter(
    (name) => !name.startsWith('default-') && !KNOWN_CHANGES.some((each) => each.name === name),
  )
  expect(unknown).toEqual([])
})
