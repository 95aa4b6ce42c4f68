/** The failures that clients cause. Each function returns when its clients have stopped. */
import { connect, type Socket } from 'node:net'
import { nodeTls } from '../../../../base/io/node-tls.ts'
import { RealNetwork } from '../../../../base/io/real-network.ts'
import { tlsConnectOptions } from '../../../../base/io/tls-context.ts'
import { pause } from '../../../../base/io/until-aborted.ts'
import type { Connection, Network } from '../../../../base/kernel/ports.ts'
import { MIB } from '../../../../base/kernel/units.ts'
import type { ServerView } from '../../../../config/deployment/server-view.ts'
import type { ZooKeeperClient } from '../../../../protocol/client/zookeeper-client.ts'
import { allows } from '../differences.ts'
import { nullIfExpected, comesTrue } from '../patience.ts'
import { FAILURE_ROOT, type FailingEnsemble } from './failing-ensemble.ts'
import type { ClientFindings } from './failure-result.ts'

/** How long an awkward client goes on. */
const DURATION_MS = 3_000
const WATCHES_PER_CLIENT = 100
const NOTIFICATION_TIMEOUT_MS = 10_000
const CHILDREN = { batches: 100, each: 500 }
const UNREAD = { replies: 2_000, valueBytes: 50_000 }
/** More than the buffers of both sockets hold. */
const LONG_ANSWER = { bytes: 8 * MIB, pathBytes: 4_000 }
/** Their answers list ephemeral znodes or watches. */
const LONG_WORDS = ['dump', 'wchc', 'wchp']
const BUSY = { sessions: 8, inFlight: 100, readsPerWrite: 5 }

export async function reconnectStorm(ensemble: FailingEnsemble): Promise<ClientFindings> {
  await ensemble.recovered()
  const { servers, servingIds, load } = ensemble
  const parent = `${FAILURE_ROOT}/watched`
  // The other servers also get the clients of a leader that accepts none.
  const crowd = Math.min(load.crowdMax, Math.ceil((load.crowd * servers.ids.length) / servingIds.length))
  const clients = servingIds.flatMap((id) => times(crowd, () => ensemble.clientOf(id)))
  let silent = clients.length
  const watchAll = (client: ZooKeeperClient): Promise<unknown> =>
    Promise.all([
      client.exists(parent, { watch: () => void silent-- }),
      ...times(WATCHES_PER_CLIENT, (index) => client.exists(`${parent}/${index}`, { watch: true })),
    ])
  await Promise.all(clients.map(watchAll))
  await ensemble.observe()
  const startMs = performance.now()
  for (const client of clients) client.reconnect()
  await Promise.all(clients.map((client) => client.connected().catch(nullIfExpected)))
  const waitMs = performance.now() - startMs
  await ensemble.clientOf(servingIds[0] ?? 0).create(parent)
  await comesTrue({ ...ensemble.patience, timeoutMs: NOTIFICATION_TIMEOUT_MS }, () => silent <= 0)
  return { waitMs, expiredSessions: clients.filter(({ state }) => state === 'expired').length, lostWatches: silent }
}

/** A client of a follower writes. A client of the leader then syncs, and must read that write. */
export async function busyLeader(ensemble: FailingEnsemble): Promise<ClientFindings> {
  const { leader, follower } = await ensemble.roles()
  const writer = ensemble.clientOf(follower)
  const reader = ensemble.clientOf(leader)
  const [probed, busy] = await Promise.all([
    writer.create(`${FAILURE_ROOT}/probed`),
    writer.create(`${FAILURE_ROOT}/busy`),
  ])
  await ensemble.observe()
  const isRunning = runsFor(ensemble, 2 * DURATION_MS)
  const keepBusy = async (client: ZooKeeperClient, writes: boolean): Promise<void> => {
    while (isRunning()) await (writes ? client.setData(busy, '') : client.getData(busy))
  }
  const reads = { all: 0, stale: 0 }
  const probe = async (): Promise<void> => {
    while (isRunning()) {
      const { version } = await writer.setData(probed, '')
      await reader.sync(probed)
      reads.all++
      if ((await reader.getData(probed)).stat.version < version) reads.stale++
    }
  }
  const load = times(BUSY.sessions, (index) => {
    const client = ensemble.clientOf(leader)
    return Promise.all(times(BUSY.inFlight, () => keepBusy(client, index % BUSY.readsPerWrite === 0)))
  })
  await Promise.all([probe(), ...load])
  return { syncedReads: reads }
}

export async function largeListings(ensemble: FailingEnsemble): Promise<void> {
  const client = ensemble.clientOf((await ensemble.roles()).follower)
  const parent = await client.create(`${FAILURE_ROOT}/parent`)
  for (let batch = 0; batch < CHILDREN.batches; batch++) {
    const multi = client.transaction()
    for (let index = 0; index < CHILDREN.each; index++) multi.create(`${parent}/${batch}-${index}`)
    await multi.commit()
  }
  await ensemble.observe()
  const isRunning = runsFor(ensemble, DURATION_MS)
  while (isRunning()) {
    await client.getChildren(parent)
    // Apache caches only the reply to this request.
    await client.getChildren2(parent)
  }
}

export async function loginBurst(ensemble: FailingEnsemble): Promise<void> {
  const { follower } = await ensemble.roles()
  await ensemble.observe()
  const logIn = async (): Promise<void> => {
    const client = ensemble.clientOf(follower)
    await client.addAuth('digest', 'burst:burst').catch(nullIfExpected)
    await client.close()
  }
  const isRunning = runsFor(ensemble, DURATION_MS)
  while (isRunning()) await Promise.all(times(ensemble.load.crowd, logIn))
}

export async function stoppedReader(ensemble: FailingEnsemble): Promise<void> {
  const connections: Connection[] = []
  const client = ensemble.clientOf((await ensemble.roles()).follower, { network: recordingNetwork(connections) })
  const valueBytes = Math.min(UNREAD.valueBytes, ensemble.load.valueBytesMax)
  const path = await client.create(`${FAILURE_ROOT}/large`, new Uint8Array(valueBytes))
  await ensemble.observe()
  connections.at(-1)?.pause()
  const replies = times(UNREAD.replies, () => client.getData(path).catch(nullIfExpected))
  await pause(DURATION_MS, ensemble.patience.signal)
  connections.at(-1)?.resume()
  await Promise.all(replies)
}

export async function unreadAnswer(ensemble: FailingEnsemble): Promise<void> {
  const { follower } = await ensemble.roles()
  const client = ensemble.clientOf(follower)
  const pathOf = (index: number): string => `${FAILURE_ROOT}/${index}`.padEnd(LONG_ANSWER.pathBytes, '-')
  const word = longWordOf(ensemble.setupOf(follower).view) ?? ''
  const lengthen = (path: string): Promise<unknown> =>
    word === 'dump' ? client.create(path, '', { mode: 'ephemeral' }) : client.exists(path, { watch: true })
  await Promise.all(times(LONG_ANSWER.bytes / LONG_ANSWER.pathBytes, (index) => lengthen(pathOf(index))))
  await ensemble.observe()
  const { host, clientPort: port, tls } = ensemble.servers.serverOf(follower)
  const socket: Socket =
    tls === null ? connect({ host, port }) : nodeTls().connect({ host, port, ...tlsConnectOptions(tls, host) })
  socket.on('error', () => undefined) // the server may close it
  socket.write(word)
  await pause(DURATION_MS, ensemble.patience.signal)
  socket.destroy()
}

/** @returns a four-letter word with a long answer; null: the server allows none */
export function longWordOf(view: ServerView): string | null {
  return LONG_WORDS.find((word) => allows(view, word)) ?? null
}

function recordingNetwork(connections: Connection[]): Network {
  const real = new RealNetwork()
  return {
    listen: (...all) => real.listen(...all),
    connect: (to, onConnected) =>
      real.connect(to, (result) => {
        if (!(result instanceof Error)) connections.push(result)
        onConnected(result)
      }),
  }
}

function runsFor({ patience }: FailingEnsemble, durationMs: number): () => boolean {
  const endMs = performance.now() + durationMs
  return () => performance.now() < endMs && !patience.signal.aborted
}

function times<Item>(length: number, make: (index: number) => Item): Item[] {
  return Array.from({ length }, (_, index) => make(index))
}
