import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'

/** Number of requests in flight: enough to overlap round trips, and below the limits of all servers. */
const WINDOW = 100

/**
 * Removes a znode and everything below it, deepest first. Repeats until the deadline when other sessions add znodes in
 * the meantime, for example the last requests of the run.
 * @param untilMs deadline by `performance.now()`
 * @throws ZooKeeperError of the first failed request; znodes that are already gone are ignored
 */
export async function removeTree(client: ZooKeeperClient, root: string, untilMs: number): Promise<void> {
  for (;;) {
    const found = await everythingBelow(client, root)
    for (const level of [...found].reverse()) await inWindows(level, (path) => remove(client, path))
    if (await remove(client, root)) return
    if (performance.now() > untilMs) throw new ZooKeeperError(WireError.notEmpty, 'delete', root)
  }
}

/** @returns the paths by level, starting with the children of the root */
async function everythingBelow(client: ZooKeeperClient, root: string): Promise<readonly (readonly string[])[]> {
  const levels: string[][] = []
  for (let level = [root]; level.length > 0;) {
    const next: string[] = []
    await inWindows(level, async (path) => {
      const names = await client.getChildren(path).catch(unless(WireError.noNode, []))
      for (const name of names) next.push(`${path}/${name}`)
    })
    if (next.length > 0) levels.push(next)
    level = next
  }
  return levels
}

/** @returns false when the znode still has children */
async function remove(client: ZooKeeperClient, path: string): Promise<boolean> {
  try {
    await client.delete(path).catch(unless(WireError.noNode, undefined))
    return true
  } catch (error) {
    if (error instanceof ZooKeeperError && error.code === WireError.notEmpty) return false
    throw error
  }
}

function unless<T>(code: number, value: T): (error: unknown) => T {
  return (error) => {
    if (error instanceof ZooKeeperError && error.code === code) return value
    throw error
  }
}

async function inWindows(paths: readonly string[], each: (path: string) => Promise<unknown>): Promise<void> {
  for (let start = 0; start < paths.length; start += WINDOW) {
    await Promise.all(paths.slice(start, start + WINDOW).map(each))
  }
}
