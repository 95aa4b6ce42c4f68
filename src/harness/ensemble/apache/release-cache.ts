/** The folder in which `zktune install` keeps releases of Apache ZooKeeper. It follows the XDG base directory specification. */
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
