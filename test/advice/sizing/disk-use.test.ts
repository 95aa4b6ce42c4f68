import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { diskUse } from '../../../src/advice/sizing/disk-use.ts'
import { fullLogTransactions, meanLogTransactions } from '../../../src/advice/sizing/snapshot-model.ts'

test.each([
  ['snapCount', 10, 0],
  ['both limits', 1_000, 0],
  ['the size limit', 4_000, 0],
  ['preallocated files', 2_000, 300_000],
])('the length of a log under %s agrees with a simulated server', (_, transactionBytes, preAllocSizeBytes) => {
  const limits = { snapCount: 1_000, snapSizeLimitBytes: 1e6, preAllocSizeBytes }
  const random = new Prng(1)
  const step = Math.max(1, preAllocSizeBytes)
  const logs = 3_000
  let transactions = 0
  let lengths = 0
  for (let log = 0; log < logs; log++) {
    const mostCount = 500 + 500 * random.float()
    const mostBytes = 5e5 + 5e5 * random.float()
    for (
      let count = 1;
      count <= mostCount && Math.ceil((count * transactionBytes) / step) * step <= mostBytes;
      count++
    ) {
      transactions++
      lengths += count
    }
  }
  expect(Math.abs(fullLogTransactions(transactionBytes, limits) / (transactions / logs) - 1)).toBeLessThan(0.02)
  expect(Math.abs(meanLogTransactions(transactionBytes, limits) / (lengths / transactions) - 1)).toBeLessThan(0.02)
})

test('a server writes one snapshot at a time', () => {
  const data = { transactionsPerSecond: 750, transactionBytes: 100, snapshotBytes: 1e9, snapshotMs: 9_500 }
  const settings = { snapCount: 1_000, snapSizeLimitBytes: null, snapRetainCount: 3, purgeIntervalMs: 0 }
  expect(diskUse(data, settings).snapshotsPerDay).toBeCloseTo(8_640)
})
