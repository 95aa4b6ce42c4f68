import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { plainShape } from '../../../src/plan/workload/workload-shape.ts'
import { DetailedLoad } from '../../../src/harness/load/detail/detailed-load.ts'
import { DetailedRequests } from '../../../src/harness/load/detail/detailed-requests.ts'
import { KeySet } from '../../../src/harness/load/key-set.ts'
import { ByteReader } from '../../../src/base/kernel/bytes.ts'
import type { ClientRequest } from '../../../src/protocol/client/client-request.ts'
import { WireError } from '../../../src/protocol/wire/wire-error.ts'
import { lanesTo, workloadOf } from './fake-load.ts'

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** One value with two watchers, on a server that answers every read. */
async function watchedValue() {
  const shape = { ...plainShape(8), detail: { valueNotifications: 2, valueWatchers: 2, watchedKeys: 1 } }
  const workload = workloadOf({ mix: { get: 2, set: 1 }, shape })
  const prng = new Prng(1)
  const keys = new KeySet('/run', workload, prng)
  const requests = new DetailedRequests({ root: '/run', shape, keys, acl: [], prng, name: '0', share: 1 })
  const timers: (() => void)[] = []
  const setTimer = (_: number, onFire: () => void) => (timers.push(onFire), { cancel: () => undefined })
  const load = new DetailedLoad(workload, { requests, sessionCount: 2, prng, nowMs: () => 0, setTimer })
  const client = {
    submit: (request: ClientRequest) => queueMicrotask(() => request.onReply(0, 1, new ByteReader(Buffer.alloc(0)))),
  }
  const pools = lanesTo([client, client], workload, { nowMs: () => 0 })
  await load.watch(pools)
  const seen: string[] = []
  const begin = () => load.begin('value', { onPart: (kind) => seen.push(kind), onOver: () => seen.push('over') })
  const notify = (session: number): void => pools[session]?.onNotified(requests.watched.paths[0] ?? '')
  return { load, timers, seen, begin, notify }
}

test('each watcher reads after its notification, also before the reply to the write', async () => {
  const { load, seen, begin, notify } = await watchedValue()
  const { round } = begin()
  notify(0)
  round.onWritten(WireError.ok)
  await turn()
  expect([seen, load.hasRoom]).toEqual([['watch', 'notification', 'get'], false])
  notify(1)
  await turn()
  expect([seen.slice(3), load.hasRoom]).toEqual([['watch', 'notification', 'get', 'over'], true])
})

test('watchers that have lost their watches read after a time limit', async () => {
  const { timers, seen, begin } = await watchedValue()
  begin().round.onWritten(WireError.ok)
  timers[0]?.()
  await turn()
  expect(seen).toEqual(['get', 'get', 'over'])
})

test('a failed write frees the znode, and the next write waits for no notification', async () => {
  const { seen, begin } = await watchedValue()
  begin().round.onWritten(WireError.connectionLoss)
  begin().round.onWritten(WireError.ok)
  await turn()
  expect(seen).toEqual(['over', 'get', 'get', 'over'])
})

test('a write that finds no free znode still has its reads', async () => {
  const { load, seen, begin } = await watchedValue()
  begin()
  const { round, znode } = begin()
  round.onWritten(WireError.ok)
  await turn()
  expect([znode, seen, load.hasRoom]).toEqual([null, ['get', 'get', 'over'], false])
})
