/**
 * Checks two changes that `recommend` proposes for large ensembles, on one plain Apache server: a purge, and the compact watch manager.
 *
 *   ZOOKEEPER_HOME=… npm run bench -- large-changes
 */
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeTree } from './field/programs/service.ts'
import { frameReader } from './field/site/frames.ts'
import type { Server } from './field/site/server.ts'
import { Site } from './field/site/site.ts'
import { within } from './field/site/waiting.ts'
import { buildLean, runLean } from './lean-generator/lean.ts'

/** One server's share of the workload `dubbo-like`. */
const REGISTRY = { znodes: 312_000, valueBytes: 500, sessions: 567, watchesEach: 5_294, watchedPaths: 54_000 }
const COMPACT = '-Dzookeeper.watchManagerName=org.apache.zookeeper.server.watch.WatchManagerOptimized'
const WRITES = { sessions: 16, inFlight: 64, get: 0, set: 1, valueBytes: 200, keys: 1_000, warmupSeconds: 0 }
const OPERATION = { setWatches: 101, addWatch: 106 }
/** The reply has a length, an xid and a zxid before its error. */
const ERROR_AT = 16

const home = process.env['ZOOKEEPER_HOME'] ?? ''
if (home === '') throw new Error('Set ZOOKEEPER_HOME.')
const folder = mkdtempSync(join(tmpdir(), 'zktune-large-'))
const mib = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`

try {
  await using site = await Site.open(home, join(folder, 'logs'))
  const lines = ['maxClientCnxns=0', 'maxSessionTimeout=600000', 'snapCount=20000']
  const files = { 'zoo.cfg': site.zooCfg([1], lines), 'java.env': 'ZK_SERVER_HEAP=2048' }
  await site.start([1], files, (data) => writeTree(home, REGISTRY, data))
  const server = site.server(1)
  const restart = async (changed: Readonly<Record<string, string>>): Promise<void> => {
    await server.stop('SIGTERM')
    server.install(changed)
    server.start()
    await site.serving()
  }
  await printWatches('default watch manager', server)
  await restart({ 'java.env': `ZK_SERVER_HEAP=2048\nSERVER_JVMFLAGS=${COMPACT}` })
  await printWatches('WatchManagerOptimized', server)

  await runLean(buildLean(folder), site.addresses, { ...WRITES, seconds: 15, ratePerSecond: null })
  await restart(files)
  console.log(`without a purge: ${filesText(server)}`)
  await restart({ 'zoo.cfg': site.zooCfg([1], [...lines, 'autopurge.purgeInterval=24']) })
  await within(10_000, () => server.read('server.log').includes('Purge task completed'))
  console.log(`with autopurge.purgeInterval=24: ${filesText(server)}`)
} finally {
  rmSync(folder, { recursive: true, force: true })
}

function filesText({ dataFolder }: Server): string {
  const names = readdirSync(dataFolder)
  const bytes = names.reduce((sum, name) => sum + 512 * statSync(join(dataFolder, name)).blocks, 0)
  return `${names.filter((name) => name.startsWith('snapshot.')).length} snapshots, ${mib(bytes)} with the logs`
}

async function printWatches(name: string, server: Server): Promise<void> {
  const { sessions, watchesEach, watchedPaths } = REGISTRY
  const sockets: Socket[] = []
  for (let session = 0; session < sessions; session++) {
    const socket = await openSession(server)
    sockets.push(socket)
    const paths = Array.from({ length: watchesEach }, (_, at) => pathOf((session * watchesEach + at) % watchedPaths))
    const newestZxid = Buffer.alloc(8, 0x7f)
    await ask(socket, [ints(-8, OPERATION.setWatches), newestZxid, ints(paths.length), ...paths.map(text), ints(0, 0)])
  }
  const watches = /zk_watch_count\t(\d+)/.exec(await server.ask('mntr'))?.[1]
  const heap = mib(await server.liveHeapBytes())
  const last = await openSession(server)
  const error = await ask(last, [ints(1, OPERATION.addWatch), text('/store'), ints(0)])
  console.log(`${name}: ${watches} watches, live heap ${heap}; addWatch answers with code ${error}`)
  for (const socket of [...sockets, last]) socket.destroy()
}

/** The paths of Tree.java. */
function pathOf(index: number): string {
  return `/store/shard-${Math.floor(index / 500)}${index % 500 === 0 ? '' : `/entry-${index}`}`
}

async function openSession({ host, port }: Server): Promise<Socket> {
  const socket = connect(port, host)
  socket.on(
    'data',
    frameReader((head) => socket.emit('reply', head.readInt32BE(ERROR_AT))),
  )
  // Version, last zxid, timeout, session id, and an empty password.
  await ask(socket, [ints(0, 0, 0, 600_000, 0, 0, 16), Buffer.alloc(16)])
  return socket
}

/** @returns the error code of the reply */
async function ask(socket: Socket, parts: readonly Buffer[]): Promise<number> {
  const body = Buffer.concat(parts)
  socket.write(Buffer.concat([ints(body.length), body]))
  const [error] = (await once(socket, 'reply')) as [number]
  return error
}

function ints(...values: readonly number[]): Buffer {
  const buffer = Buffer.alloc(4 * values.length)
  for (const [at, value] of values.entries()) buffer.writeInt32BE(value, 4 * at)
  return buffer
}

function text(value: string): Buffer {
  return Buffer.concat([ints(Buffer.byteLength(value)), Buffer.from(value)])
}
