import { expect, test } from 'vitest'
import { isLive, liveAttributes } from '../../../../src/harness/ensemble/apache/live-settings.ts'

function attributesOf(settings: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  const lines = Object.entries(settings).map(([key, value]) => ({ key, value }))
  return Object.fromEntries(liveAttributes(lines).map((text) => text.split('=') as [string, string]))
}

test('a running server gets all live settings, with the defaults of Apache for missing and invalid ones', () => {
  expect(attributesOf({ maxBatchSize: '0x', snapCount: '7' })).toEqual({
    FlushDelay: '0',
    MaxWriteQueuePollTime: '0',
    MaxBatchSize: '1000',
    RequestThrottleLimit: '0',
    CommitProcMaxReadBatchSize: '-1',
    CommitProcMaxCommitBatchSize: '1',
  })
  expect(isLive('snapCount')).toBe(false)
})

test('a flush waits for the next request for a third of flushDelay, unless it is set', () => {
  expect(attributesOf({ flushDelay: '10' })).toMatchObject({ FlushDelay: '10', MaxWriteQueuePollTime: '3' })
  expect(attributesOf({ flushDelay: '10', maxWriteQueuePollTime: '5' })).toMatchObject({ MaxWriteQueuePollTime: '5' })
})
