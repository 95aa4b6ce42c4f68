import { expect, test } from 'vitest'
import { ByteReader } from '../../../src/base/kernel/bytes.ts'
import { AnswerChecker } from '../../../src/harness/load/answer-checker.ts'
import { AnswerTally, type AnswerCheck, type AnswerCounts } from '../../../src/plan/workload/load/answer-counts.ts'
import type { LoadSession } from '../../../src/harness/load/generator-world.ts'
import type { ClientRequest } from '../../../src/protocol/client/client-request.ts'
import { OpCode } from '../../../src/protocol/wire/op-code.ts'
import { ScheduleClock } from './fake-load.ts'

const STAT = { bytes: 68, versionAt: 32 }
/** The check that each server answers. */
const SERVERS = ['ownWrite', 'syncOnLeader', 'syncOnFollower'] as const

/** Checks servers that have one planted fault, for a second. */
async function countsWith(fault: AnswerCheck | null, operations: number): Promise<AnswerCounts> {
  const clock = new ScheduleClock()
  const tally = new AnswerTally()
  const watches = new Set<(event: 'notified') => void>()
  let version = 0
  const openChecking = (server: number, onEvent: (event: 'notified') => void): LoadSession => {
    const submit = (request: ClientRequest): void => {
      const isRead = request.type === OpCode.exists
      if (isRead && fault !== 'watchBeforeData') watches.add(onEvent)
      if (request.type === OpCode.setData) {
        version++
        for (const notify of watches) notify('notified')
        watches.clear()
      }
      const stat = Buffer.alloc(STAT.bytes)
      stat.writeInt32BE(isRead && SERVERS[server] === fault ? version - 1 : version, STAT.versionAt)
      request.onReply(0, 1, new ByteReader(stat))
    }
    const done = () => Promise.resolve()
    return { submit, connected: done, client: { create: done } } as unknown as LoadSession
  }
  const readers = SERVERS.map((check, server) => ({ server, check })).slice(1)
  const task = { writer: 0, readers, pauseMs: 10, operationsPerRound: 100 }
  const checker = await AnswerChecker.open(
    task,
    { clock, tally, openChecking, path: '/a' },
    [],
    new AbortController().signal,
  )
  checker?.start({ operations }, clock.nowMs() + 1_000)
  clock.runUntil(clock.nowMs() + 2_000)
  return tally.take().answers ?? {}
}

test.each([null, ...SERVERS, 'watchBeforeData'] as const)('finds the planted fault %s, and no other', async (fault) => {
  const stale = Object.entries(await countsWith(fault, 1e6)).filter(([, count]) => count.stale > 0)
  expect(stale.map(([check]) => check)).toEqual(fault === null ? [] : [fault])
})

test.each([
  [1e6, 100],
  [500, 5],
])('beside %i operations, it sends %i rounds', async (operations, checked) => {
  expect((await countsWith(null, operations)).syncOnLeader).toEqual({ checked, stale: 0 })
})
