import { durationText } from '../../base/kernel/duration-text.ts'
import type { RunningServer } from '../../harness/ensemble/ensemble.ts'
import { OWN_OF_SERVER, type FinalStat, type FinalTrees, type FinalZnode } from './audit/final-tree.ts'
import type { ZooKeeperClient } from '../../protocol/client/zookeeper-client.ts'
import type { ZnodeStat } from '../../protocol/client/znode-stat.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { openClient, type ClientAccess } from './session-client.ts'

const CONNECT_TIMEOUT_MS = 30_000
const IN_FLIGHT = 64

export type ServerAddress = Pick<RunningServer, 'id' | 'host' | 'clientPort'>

/**
 * Reads the tree of every server, after a sync. Nothing may write meanwhile.
 *
 * @param root of the part to read
 * @param nowMs the clock of the recorded operations
 * @throws ZktuneError CannotConnect for a server that does not serve clients; ZooKeeperError when a request fails
 */
export async function readTrees(
  servers: readonly ServerAddress[],
  access: ClientAccess,
  { signal, nowMs, root = '/' }: { readonly signal: AbortSignal; readonly nowMs: () => number; readonly root?: string },
): Promise<FinalTrees> {
  const startMs = nowMs()
  const trees = await Promise.all(
    servers.map(async ({ id, host, clientPort }) => {
      const client = openClient(`${host}:${clientPort}`, access)
      try {
        await connected(client, id, signal)
        await client.sync('/')
        return { id, tree: await readTree(client, root, signal) }
      } finally {
        await client.close({ deadlineMs: 2_000 })
      }
    }),
  )
  return { servers: servers.map(({ id }) => id), znodes: merged(trees), startMs, endMs: nowMs() }
}

async function connected(client: ZooKeeperClient, id: number, signal: AbortSignal): Promise<void> {
  try {
    await client.connected({ signal, timeoutMs: CONNECT_TIMEOUT_MS })
  } catch (error) {
    if (!(error instanceof ZktuneError) || error.code !== 'CannotConnect') throw error
    throw new ZktuneError('CannotConnect', {
      where: `server ${id}`,
      what: `the server did not serve clients within ${durationText(CONNECT_TIMEOUT_MS)} after the last fault`,
      mend: 'Read its log; --keep keeps it.',
      cause: error,
    })
  }
}

type OwnZnode = Omit<FinalZnode, 'servers'>

async function readTree(client: ZooKeeperClient, root: string, signal: AbortSignal): Promise<readonly OwnZnode[]> {
  const found: OwnZnode[] = []
  let level = [root]
  while (level.length > 0) {
    const children: string[] = []
    let next = 0
    const work = async (): Promise<void> => {
      for (let path = level[next++]; path !== undefined; path = level[next++]) {
        signal.throwIfAborted()
        const { data, stat } = await client.getData(path)
        found.push({ path, value: data?.toString('latin1') ?? null, stat: statOf(stat) })
        if (stat.numChildren === 0) continue
        const prefix = path === '/' ? path : `${path}/`
        const paths = (await client.getChildren(path)).map((name) => prefix + name)
        children.push(...paths.filter((each) => each !== OWN_OF_SERVER))
      }
    }
    await Promise.all(Array.from({ length: IN_FLIGHT }, work))
    level = children
  }
  return found
}

function statOf({ czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, numChildren }: ZnodeStat): FinalStat {
  return { czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, numChildren }
}

/** Equal znodes of several servers become one entry. */
function merged(trees: readonly { readonly id: number; readonly tree: readonly OwnZnode[] }[]): readonly FinalZnode[] {
  const found = new Map<string, OwnZnode & { readonly servers: number[] }>()
  for (const { id, tree } of trees) {
    for (const znode of tree) {
      const key = JSON.stringify(znode)
      const known = found.get(key)
      if (known === undefined) found.set(key, { ...znode, servers: [id] })
      else known.servers.push(id)
    }
  }
  return [...found.values()]
}
