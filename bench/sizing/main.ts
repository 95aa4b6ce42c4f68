/**
 * The sizes of `recommend --quick` against Apache ZooKeeper. They hardly depend on the load of the machine.
 *
 * - `heap`: the calculated live heap of one server beside the one that jcmd counts. The target is 20 %.
 * - `failover`: three servers with the recommended heap lose their leader under load. They must serve, and stay below the recommended memory.
 *
 * `--only NAME` selects states, and `--release` another release than 3.9.7.
 */
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { changeText, grouped, sizeText } from '../../src/base/text/numbers.ts'
import type { ZooKeeperClient } from '../../src/index.ts'
import type { QuickRecommendation } from '../../src/report/recommend/published/published-result.ts'
import { LiveApache } from '../../test/releases/live-apache.ts'
import { homeOf } from '../../test/releases/releases.ts'
import { newServers, run, type Server, type Servers } from './servers.ts'
import { FAILOVER_STATES, filled, pathOf, STATES, type State } from './states.ts'

const MAIN = fileURLToPath(new URL('../../zktune.mjs', import.meta.url))

const MIB = 2 ** 20
const ERROR_MAX = 0.2
const LOAD_MS = 20_000
/** Each of the writers waits this long between its writes. */
const WRITE_PAUSE_MS = 20
const WRITERS = 10

const { values, positionals } = parseArgs({
  options: { only: { type: 'string', multiple: true }, release: { type: 'string', default: '3.9.7' } },
  allowPositionals: true,
})
const apache = await LiveApache.find(homeOf(values.release))
const parts = positionals.length === 0 ? ['heap', 'failover'] : positionals
const isChosen = ({ name }: State): boolean => values.only?.includes(name) ?? true

if (parts.includes('heap')) {
  console.log(`${'state'.padEnd(20)}${'measured'.padStart(10)}${'calculated'.padStart(12)}`)
  for (const state of STATES.filter(isChosen)) await compareLiveHeap(state)
}
if (parts.includes('failover')) for (const state of FAILOVER_STATES.filter(isChosen)) await failOver(state)

async function compareLiveHeap(state: State): Promise<void> {
  await using servers = await newServers(apache, 1)
  const [server] = servers.all as [Server]
  const options = ['-Xmx1g', ...(state.jvmOptions ?? [])]
  server.start(options)
  await server.role()
  const clients = await filled(servers.hosts, state)
  const measured = await server.liveHeapBytes()
  const report = async (name: string, ...words: string[]): Promise<boolean> => {
    const calculated = (await quick(servers, options, words)).liveHeapBytes ?? NaN
    const error = changeText(calculated / measured)
    console.log(`${name.padEnd(20)}${sizeText(measured).padStart(10)}${sizeText(calculated).padStart(12)}  ${error}`)
    return Math.abs(calculated / measured - 1) <= ERROR_MAX
  }
  // Counters do not tell paths from values; a snapshot does.
  const isClose = (await report(state.name)) || (await report('  with its snapshot', '--from', server.newestSnapshot()))
  if (!isClose) process.exitCode = 1
  await closeAll(servers, clients)
}

async function failOver(state: State): Promise<void> {
  await using servers = await newServers(apache, 3)
  const before = ['-Xmx4g']
  for (const server of servers.all) server.start(before)
  await Promise.all(servers.all.map((server) => server.role()))
  const clients = await filled(servers.hosts, state)
  const load = startWrites(clients, state)
  const { recommended, sizes } = await quick(servers, before, ['--accept', 'smaller-heap'])
  const heapMiB = recommended.values['jvm.heapMiB']
  const memoryBytes = MIB * (sizes.find(({ key }) => key === 'container.memoryMiB')?.calculated ?? NaN)
  // A server that runs for long touches its whole heap.
  const after = [`-Xms${heapMiB}m`, `-Xmx${heapMiB}m`, '-XX:+AlwaysPreTouch']
  for (const server of servers.all) {
    await server.kill()
    server.start(after)
    await Promise.all(servers.all.map((each) => each.role()))
  }
  await sleep(LOAD_MS)
  const roles = await Promise.all(servers.all.map((server) => server.role()))
  const leader = servers.all[roles.indexOf('leader')] as Server
  const others = servers.all.filter((server) => server !== leader)
  const peaks = [leader.peakResidentBytes()]
  await leader.kill()
  const earlierWrites = load.count()
  await Promise.all(others.map((server) => server.role()))
  await sleep(LOAD_MS)
  const writes = load.count() - earlierWrites
  const counters = await Promise.all(others.map((server) => server.ask('mntr')))
  const watches = counters.map((text) => Number(/^zk_watch_count\s+(\d+)/m.exec(text)?.[1]))
  leader.start(after)
  await Promise.all(servers.all.map((server) => server.role()))
  await load.stop()
  const peakBytes = Math.max(...peaks, ...servers.all.map((server) => server.peakResidentBytes()))
  const lost = clients.filter((client) => client.state === 'expired').length
  const passes = writes > 0 && lost === 0 && peakBytes < memoryBytes
  console.log(
    `${passes ? 'PASS' : 'FAIL'} ${state.name}: heap ${heapMiB} MiB; ${grouped(writes)} writes after the leader was killed, ` +
      `${lost} sessions lost, watches ${watches.map(grouped).join(' and ')}; ` +
      `peak memory ${grouped(peakBytes / MIB)} of ${grouped(memoryBytes / MIB)} MiB`,
  )
  if (!passes) process.exitCode = 1
  await closeAll(servers, clients)
}

/** Asks the running servers, with their zoo.cfg and a java.env that has these options. */
async function quick(
  servers: Servers,
  jvmOptions: readonly string[],
  words: readonly string[],
): Promise<QuickRecommendation> {
  const { config } = servers.all[0] as Server
  writeFileSync(join(dirname(config), 'java.env'), `SERVER_JVMFLAGS="${jvmOptions.join(' ')}"\n`)
  const line = [MAIN, 'recommend', config, '--from', servers.hosts, '--quick', '--json', ...words]
  const { stdout } = await run(process.execPath, line, { cwd: dirname(dirname(config)) })
  return JSON.parse(stdout) as QuickRecommendation
}

/** Writes to the last znodes, which nobody watches. */
function startWrites(
  clients: readonly ZooKeeperClient[],
  state: State,
): { count: () => number; stop: () => Promise<unknown> } {
  const value = Buffer.alloc(state.valueBytes, 'w')
  let count = 0
  let isRunning = true
  const writers = clients.slice(0, WRITERS).map(async (client, index) => {
    while (isRunning) {
      // A write fails while there is no leader.
      const stat = await client.setData(pathOf(state, state.znodes - 1 - index), value).catch(() => null)
      if (stat !== null) count++
      await sleep(WRITE_PAUSE_MS)
    }
  })
  return {
    count: () => count,
    stop: () => {
      isRunning = false
      return Promise.all(writers)
    },
  }
}

/** The servers end first, because they would delete each ephemeral and watch. */
async function closeAll({ all }: Servers, clients: readonly ZooKeeperClient[]): Promise<void> {
  await Promise.all(all.map((server) => server.kill()))
  await Promise.all(clients.map((client) => client.close({ deadlineMs: 100 })))
}
