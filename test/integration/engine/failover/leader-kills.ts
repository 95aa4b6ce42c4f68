import { expect } from 'vitest'
import { connectedClient } from '../../connected-client.ts'
import { leaderPort, poll, startZktune, type ServersUnderTest } from '../../servers-under-test.ts'
import { wholeTree } from './whole-tree.ts'
import { faultsIn, Writer, type Promised } from './writer.ts'

const WRITERS = 4
const REGISTERS_PER_WRITER = 4
/** Time limit for writes to continue after a kill. Generous, because the machine may be busy. */
const RECOVERY_DEADLINE_MS = 20_000

/** Concurrent writers; disposing ends them. */
export class Writers implements AsyncDisposable {
  readonly all: Writer[] = []

  async start(servers: ServersUnderTest): Promise<void> {
    for (let index = 0; index < WRITERS; index++) {
      const client = await connectedClient(servers.hosts, { sessionTimeoutMs: 30_000 })
      const writer = new Writer(client, `/writer-${index}`, REGISTERS_PER_WRITER)
      this.all.push(writer)
      await writer.start()
    }
  }

  /** Waits until every writer has a new acknowledged write. @returns the elapsed time in milliseconds */
  async untilAllWrite(): Promise<number> {
    const sinceMs = performance.now()
    const before = this.all.map((writer) => writer.acknowledgedCount)
    // More writes than were in flight, so at least one was sent after the call.
    const isThrough = (writer: Writer, index: number): boolean =>
      writer.acknowledgedCount > (before[index] ?? 0) + REGISTERS_PER_WRITER
    await poll(RECOVERY_DEADLINE_MS, 'every writer to be acknowledged again', () =>
      Promise.resolve(this.all.every(isThrough) ? true : null),
    )
    return performance.now() - sinceMs
  }

  async stop(): Promise<void> {
    await Promise.all(this.all.map((writer) => writer.stop()))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.all.map((writer) => writer[Symbol.asyncDispose]()))
  }
}

/**
 * Checks that all servers have the same data, that no acknowledged write is missing, and that no write was applied
 * twice.
 */
export async function checkTrees(servers: ServersUnderTest, writers: readonly Promised[]): Promise<void> {
  const trees = await Promise.all(servers.ports.map(wholeTree))
  const [first, ...others] = trees
  if (first === undefined) throw new Error('no servers found')
  for (const other of others) expect(other).toEqual(first)

  expect(faultsIn(first, writers)).toEqual([])
  expect(writers.reduce((sum, { created }) => sum + created.length, 0)).toBeGreaterThan(0)
}

export async function survivesLeaderKills(kills: number): Promise<void> {
  await using servers = await startZktune()
  await using writers = new Writers()
  await writers.start(servers)
  const recoveriesMs: number[] = []
  for (let kill = 0; kill < kills; kill++) {
    const port = await leaderPort(servers.ports)
    await servers.kill(port)
    recoveriesMs.push(Math.round(await writers.untilAllWrite()))
    await servers.restart(port)
  }
  console.log(`writes continued after ${recoveriesMs.join(', ')} ms`)
  await writers.stop()
  await checkTrees(servers, writers.all)
}
