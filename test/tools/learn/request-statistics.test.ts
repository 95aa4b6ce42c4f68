import { expect, test } from 'vitest'
import { RequestStatistics } from '../../../src/tools/learn/request-statistics.ts'
import { Transaction, type TransactionKind } from '../../../src/tools/learn/transaction.ts'

test('znodes that clients delete again do not count as znodes of the workload', () => {
  const requests = new RequestStatistics()
  const transaction = new Transaction()
  const add = (kind: TransactionKind, path: string): void => {
    transaction.reset(0, 1)
    transaction.kind = kind
    transaction.takePath(Buffer.from(path), 0, path.length)
    requests.add(transaction)
  }
  for (let turn = 0; turn < 20; turn++) {
    add('children', '/locks')
    add('get', `/locks/turn-${turn}`)
    add('delete', `/locks/turn-${turn}`)
  }
  expect(requests.znodeCount).toBe(1)
})
