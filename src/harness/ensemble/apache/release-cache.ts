/** The folder in which `zktune install` keeps releases of Apache ZooKeeper. It follows the XDG base directory specification. */
import { existsSync, readFileSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { homeFolder } from '../../../base/io/own-folders.ts'

export type Environment = Readonly<Record<string, string | undefined>>

export function releaseCache(environment: Environment): string {
  const cache = environment['XDG_CACHE_HOME'] ?? ''
  const home = environment['HOME'] ?? ''
  return join(isAbsolute(cache) ? cache : join(home === '' ? homeFolder() : home, '.cache'), 'zktune', 'releases')
}

export function cachedHome(version: string, environment: Environment): string {
  return join(releaseCache(environment), `apache-zookeeper-${version}`)
}

/** In a release that Maven has delivered without the Prometheus provider: the nearest release for which it has one. */
export const NEAREST_PROVIDER_FILE = 'nearest-release-with-provider.txt'

/** @returns undefined if the folder has no such file */
export function nearestWithProvider(home: string): string | undefined {
  const file = join(home, NEAREST_PROVIDER_FILE)
  return existsSync(file) ? /^\d+\.\d+\.\d+/.exec(readFileSync(file, 'utf8'))?.[0] : undefined
}
