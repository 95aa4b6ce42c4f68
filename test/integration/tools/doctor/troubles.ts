/** Trouble that is caused on real Apache servers. `cause` runs again after a cure, so it must also end on healthy servers. */
import { execFileSync } from 'node:child_process'
import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { delaySyncs } from '../../../../src/harness/ensemble/slow-syncs.ts'
import { SECURITY_TROUBLES } from './security-troubles.ts'
import { sleep, type TroubledEnsemble, type Setup } from './troubled-ensemble.ts'

export interface Trouble extends Setup {
  /** The kind of the first incident; null: the servers are healthy. */
  readonly kind: string | null
  readonly needs?: readonly ('root' | 'strace')[]
  /** Runs once. */
  readonly prepare?: (ensemble: TroubledEnsemble) => Promise<void>
  readonly cause: (ensemble: TroubledEnsemble) => Promise<void>
  /** The diagnosis changes a setting, which ends the trouble. */
  readonly hasCure?: true
  /** The servers that run after the cure; default: all. */
  readonly serving?: readonly number[]
  /** A part of the incident as JSON. */
  readonly says?: RegExp
}

const ignore = (): undefined => undefined
const MIB = 2 ** 20

async function write(ensemble: TroubledEnsemble, count: number, bytes: number, id = 1): Promise<void> {
  const client = await ensemble.client(id)
  try {
    for (let index = 0; index < count; index++)
      await client.create('/item-', new Uint8Array(bytes), { mode: 'persistentSequential' })
  } finally {
    await client.close({ deadlineMs: 1_000 })
  }
}

async function holdConnections(ensemble: TroubledEnsemble, count: number): Promise<void> {
  const sockets: Socket[] = []
  for (let index = 0; index < count; index++) {
    sockets.push(connect(ensemble.port(), '127.0.0.1').on('error', ignore))
    await sleep(5)
  }
  await sleep(700)
  for (const socket of sockets) socket.destroy()
}

async function manyChildren(
  ensemble: TroubledEnsemble,
  count: number,
  mode: 'persistent' | 'ephemeral',
): Promise<void> {
  const client = await ensemble.client()
  await client.create('/jobs').catch(ignore)
  const names = Array.from({ length: count }, (_, index) => `/jobs/${String(index).padStart(1_000, 'j')}`)
  await Promise.all(names.map((name) => client.create(name, '', { mode })))
  await client.close()
}

async function slowSyncs(ensemble: TroubledEnsemble, ids: readonly number[], ms: number): Promise<void> {
  const client = await ensemble.client(ids[0])
  await client.create('/first')
  const slowed = await Promise.all(ids.map((id) => delaySyncs(ensemble.pid(id), ms)))
  await client.create('/second').catch(ignore)
  await ensemble.until('a slow sync', () => ids.every((id) => ensemble.log(id).includes('fsync-ing')))
  await Promise.all(slowed.map((each) => each.end()))
  await client.close({ deadlineMs: 1_000 })
  await ensemble.serving(...ensemble.ids)
}

async function pausedLeader(ensemble: TroubledEnsemble): Promise<void> {
  await ensemble.start()
  await sleep(1_500)
  await ensemble.pause((await ensemble.withRole('leader'))[0] ?? NaN, 7_000)
  await sleep(2_500)
  await ensemble.serving(...ensemble.ids)
}

async function refusedStart(ensemble: TroubledEnsemble): Promise<void> {
  ensemble.launch(1)
  await ensemble.settled()
}

async function pausedClient(ensemble: TroubledEnsemble): Promise<void> {
  await ensemble.start()
  ensemble.javaClient(['-timeout', '20000'])
  await ensemble.until('a session', () => ensemble.log('client').includes('Session establishment complete'))
  await ensemble.pause('client', 7_000)
  await sleep(3_000)
}

export const TROUBLES: Readonly<Record<string, Trouble>> = {
  ...SECURITY_TROUBLES,
  'a first start, one server after the other': {
    kind: null,
    size: 3,
    async cause(ensemble) {
      ensemble.launch(1)
      await ensemble.until('the wait for others', () => ensemble.log(1).includes('Notification time out: 3200'))
      await ensemble.start(2)
      await ensemble.start(3)
      await write(ensemble, 20, 100)
    },
  },
  'a rolling restart': {
    kind: null,
    size: 3,
    async cause(ensemble) {
      await ensemble.start()
      const client = await ensemble.client(1)
      for (const id of [3, 2, 1]) {
        await ensemble.stop(id)
        await ensemble.start(id)
        await ensemble.serving(...ensemble.ids)
        await write(ensemble, 5, 100, id)
      }
      await client.close({ deadlineMs: 1_000 })
    },
  },
  'a slow disk of both followers': {
    kind: 'slow-disk',
    says: /longest sync took 6(\.\d)? s.*new leader/,
    needs: ['root', 'strace'],
    size: 3,
    settings: { syncLimit: 3 },
    async cause(ensemble) {
      await ensemble.start()
      await slowSyncs(ensemble, await ensemble.withRole('follower'), 6_000)
    },
  },
  'a full disk': {
    kind: 'disk-full',
    needs: ['root'],
    size: 1,
    async cause(ensemble) {
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', ensemble.path(1, 'data')])
      try {
        await ensemble.start()
        await write(ensemble, 100, 100_000).catch(ignore)
        await ensemble.until('the error', () => ensemble.log().includes('No space left'))
      } finally {
        execFileSync('umount', ['--lazy', ensemble.path(1, 'data')])
      }
    },
  },
  'a leader that is stopped from outside': {
    kind: 'outside-pause',
    says: /new leader/,
    size: 3,
    settings: { syncLimit: 3, 'jvm.pause.monitor': 'true' },
    cause: pausedLeader,
  },
  'a leader that is silent for longer than syncLimit': {
    kind: 'sync-limit',
    hasCure: true,
    size: 3,
    settings: { syncLimit: 3 },
    cause: pausedLeader,
  },
  'more data than initLimit allows': {
    kind: 'init-limit',
    serving: [2, 3],
    heapMiB: 1_536,
    hasCure: true,
    size: 3,
    async prepare(ensemble) {
      await ensemble.start(1, 2)
      await write(ensemble, 200, MIB - 1_000)
      for (const id of [1, 2]) await ensemble.stop(id, 'SIGKILL')
      for (const [key, value] of Object.entries({ tickTime: 100, initLimit: 2, syncLimit: 100 }))
        ensemble.set(key, value)
      ensemble.set('maxSessionTimeout', 20_000)
    },
    async cause(ensemble) {
      rmSync(ensemble.path(3, 'data', 'version-2'), { recursive: true, force: true })
      for (const id of [2, 3]) ensemble.launch(id)
      const hasFailed = (): boolean => ensemble.log(3).split('Exception when following the leader').length > 3
      await ensemble.until('the end of the copy', async () => hasFailed() || (await ensemble.role(3)) !== 'down')
      if (!hasFailed()) await ensemble.serving(2)
    },
  },
  'two of three servers are down': {
    kind: 'no-quorum',
    size: 3,
    async cause(ensemble) {
      await ensemble.start()
      for (const id of [2, 3]) await ensemble.stop(id, 'SIGKILL')
      await ensemble.until('a long wait', () => ensemble.log(1).includes('Notification time out: 6400'))
    },
  },
  'a follower is down': {
    kind: 'missing-member',
    size: 3,
    async cause(ensemble) {
      await ensemble.start()
      await ensemble.stop((await ensemble.withRole('follower'))[0] ?? NaN, 'SIGKILL')
      await sleep(2_000)
    },
  },
  'names that do not resolve': {
    kind: 'unresolved-name',
    says: /zk2\.example/,
    size: 3,
    async cause(ensemble) {
      writeFileSync(`${ensemble.folder}/hosts`, '127.0.0.1 localhost zk1.example\n')
      ensemble.launch(1)
      await ensemble.until('a long wait', () => ensemble.log(1).includes('Notification time out: 3200'))
    },
  },
  'a request above jute.maxbuffer': {
    kind: 'large-request',
    hasCure: true,
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      await write(ensemble, 1, 3 * MIB).catch(ignore)
    },
  },
  'a list of children above jute.maxbuffer': {
    kind: 'large-reply',
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      await manyChildren(ensemble, 1_200, 'persistent')
      ensemble.javaClient(['ls', '/jobs'])
      await ensemble.until('the end of the client', () => !ensemble.isRunning('client'))
    },
  },
  'a closed session above jute.maxbuffer': {
    kind: 'large-record',
    hasCure: true,
    size: 1,
    async prepare(ensemble) {
      await ensemble.start()
      await manyChildren(ensemble, 2_500, 'ephemeral')
      await ensemble.stop(1)
    },
    cause: refusedStart,
  },
  'HTTP at the client port': {
    kind: 'foreign-protocol',
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      await fetch(`http://127.0.0.1:${ensemble.port()}/metrics`).catch(ignore)
      await ensemble.until('the error', () => ensemble.log().includes('Len error'))
    },
  },
  'more connections than maxClientCnxns': {
    kind: 'connection-limit',
    hasCure: true,
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      await holdConnections(ensemble, 80)
    },
  },
  'more connections than open files': {
    kind: 'file-limit',
    size: 1,
    settings: { maxClientCnxns: 0 },
    async cause(ensemble) {
      ensemble.launch(1, ['prlimit', '--nofile=120:120'])
      await ensemble.serving(1)
      await write(ensemble, 1, 1)
      await holdConnections(ensemble, 110)
    },
  },
  'more data than the heap holds': {
    kind: 'heap-full',
    hasCure: true,
    size: 1,
    heapMiB: 48,
    async cause(ensemble) {
      await ensemble.start()
      const written = write(ensemble, 80, MIB / 2).catch(ignore)
      let isDone = false
      void written.then(() => (isDone = true))
      await ensemble.until('the end of the writes', () => isDone || ensemble.log().includes('OutOfMemoryError'))
    },
  },
  'a session timeout that the server caps': {
    kind: 'capped-timeout',
    hasCure: true,
    size: 1,
    settings: { maxSessionTimeout: 4_000 },
    cause: pausedClient,
  },
  'a paused client': {
    kind: 'session-expiry',
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      ensemble.javaClient(['-timeout', '3000'])
      await ensemble.until('a session', () => ensemble.log('client').includes('Session establishment complete'))
      await ensemble.pause('client', 7_000)
      await ensemble.until('the expiry', () => /has expired|state:Expired/.test(ensemble.log('client')))
    },
  },
  'the rollover of the zxid': {
    kind: 'zxid-rollover',
    size: 3,
    options: '-Dzookeeper.testingonly.initialZxid=4294967280',
    async cause(ensemble) {
      await ensemble.start()
      await write(ensemble, 20, 1).catch(ignore)
      await ensemble.until('the rollover', () => ensemble.ids.some((id) => ensemble.log(id).includes('rolled over')))
      await ensemble.serving(...ensemble.ids)
    },
  },
  'data that is wiped under a client': {
    kind: 'wiped-data',
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      const client = await ensemble.client()
      for (const name of ['/a', '/b', '/c']) await client.create(name)
      await ensemble.stop(1)
      rmSync(ensemble.path(1, 'data', 'version-2'), { recursive: true })
      await ensemble.start()
      await ensemble.until('the refusal', () => ensemble.log().includes('as it has seen zxid'))
      await client.close({ deadlineMs: 100 })
    },
  },
  'a log without a snapshot': {
    kind: 'does-not-start',
    says: /no snapshot/,
    size: 1,
    async prepare(ensemble) {
      await ensemble.start()
      await write(ensemble, 3, 10)
      await ensemble.stop(1)
      const folder = ensemble.path(1, 'data', 'version-2')
      for (const name of readdirSync(folder)) if (name.startsWith('snapshot')) rmSync(`${folder}/${name}`)
    },
    cause: refusedStart,
  },
  'more znodes than the quota allows': {
    kind: 'quota',
    says: /\/jobs/,
    size: 1,
    options: '-Dzookeeper.enforceQuota=true',
    async cause(ensemble) {
      await ensemble.start()
      await manyChildren(ensemble, 1, 'persistent')
      ensemble.javaClient(['-timeout', '20000', 'setquota', '-n', '3', '/jobs'])
      await ensemble.until('the end of the client', () => !ensemble.isRunning('client'))
      const client = await ensemble.client()
      for (const name of ['a', 'b', 'c', 'd']) await client.create(`/jobs/${name}`)
      await client.close()
    },
  },
  'probes, and clients that come and go': {
    kind: null,
    size: 1,
    async cause(ensemble) {
      await ensemble.start()
      await holdConnections(ensemble, 3)
      const probe = connect(ensemble.port(), '127.0.0.1', () => probe.resetAndDestroy()).on('error', ignore)
      connect(ensemble.port(), '127.0.0.1').on('error', ignore).end('stat').resume()
      await write(ensemble, 3, 10)
      ensemble.javaClient(['-timeout', '2000'])
      await ensemble.until('a session', () => ensemble.log('client').includes('Session establishment complete'))
      await ensemble.stop('client', 'SIGKILL')
      await ensemble.until('the expiry', () => ensemble.log().includes('Expiring session'))
      await ensemble.stop(1)
      await ensemble.start()
    },
  },
  'a missing myid': {
    kind: 'does-not-start',
    says: /myid/,
    size: 3,
    async cause(ensemble) {
      rmSync(ensemble.path(1, 'data', 'myid'))
      await refusedStart(ensemble)
    },
  },
  'a client port that is in use': {
    kind: 'does-not-start',
    says: /port/,
    size: 1,
    async cause(ensemble) {
      const other = createServer((socket) => socket.destroy()).listen(ensemble.port(), '127.0.0.1')
      await refusedStart(ensemble)
      other.close()
    },
  },
}
