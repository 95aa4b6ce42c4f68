import type { ServerAnswer } from './server-answer.ts'

/** The release of Apache ZooKeeper. Null also for the built-in engine, which names the release whose protocol it speaks. */
export function apacheReleaseIn(version: string): string | null {
  return version.includes('zktune') ? null : (/^3\.\d+\.\d+/.exec(version)?.[0] ?? null)
}

export function releaseIn({ counters, environment }: ServerAnswer): string | null {
  return apacheReleaseIn(counters.get('version') ?? environment.get('zookeeper.version') ?? '')
}

/** The largest heap that the JVM may use; null without a JVM. */
export function heapBytesIn(environment: ServerAnswer['environment']): number | null {
  const digits = /^(\d+)MB$/.exec(environment.get('os.memory.max') ?? environment.get('jvm.memory.max') ?? '')?.[1]
  // The built-in engine reports the version "none".
  const isJvm = /^\d/.test(environment.get('java.version') ?? '0')
  return digits === undefined || !isJvm ? null : Math.max(16, Number(digits)) * 2 ** 20
}

/** ClickHouse Keeper answers the same words. Its version starts with a year, and it has counters of its own. */
export function isKeeper({ counters }: Pick<ServerAnswer, 'counters'>): boolean {
  return (
    /^v[2-9]\d\.\d+\./.test(counters.get('version') ?? '') ||
    counters.has('key_arena_size') ||
    counters.has('latest_snapshot_size')
  )
}
