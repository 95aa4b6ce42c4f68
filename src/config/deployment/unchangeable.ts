import { STANDALONE_KEYS } from '../formats/hbase-site.ts'
import type { DeployedServer } from './deployment.ts'

/**
 * Whether advice for ZooKeeper alone must leave a value as it is, so that nothing writes or offers it.
 *
 * @param key a setting, `jvm.heapMiB`, `container.memoryMiB` and the like
 * @returns a clause; null: the value can change
 */
export function whyUnchangeable({ made }: Pick<DeployedServer, 'made'>, key: string): string | null {
  if (made?.isInHbaseJvm !== true || STANDALONE_KEYS.includes(key) || /^container\.\w*[vV]olume/.test(key)) return null
  return /^(jvm|container)\./.test(key)
    ? 'standalone HBase runs ZooKeeper in the JVM that has all of HBase'
    : 'standalone HBase does not pass this setting to its ZooKeeper'
}
