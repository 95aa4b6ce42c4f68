/** Recognises container images of ZooKeeper by name, and the release that they run. */
import { parseRelease } from '../catalogue/release.ts'
import type { Release } from '../catalogue/release.ts'

export type ContainerImage =
  /** `zookeeper` of Docker Hub, or a copy of it in another registry. Null: the tag names no release. */
  | { readonly kind: 'official'; readonly release: Release | null }
  /** An image with its own start script, which writes the file `configuration`, or keeps one that is mounted there. */
  | {
      readonly kind: 'other-zookeeper'
      readonly name: string
      readonly configuration: string | null
      readonly keepsMounted: boolean
    }
  | { readonly kind: 'unknown' }

/**
 * Images of ZooKeeper with start scripts of their own, and the file that the server reads.
 *
 * Sources: libzookeeper.sh of bitnami/containers, `configure` of confluentinc/kafka-images, zookeeper_run.sh of
 * strimzi/strimzi-kafka-operator, docker-entrypoint.sh of debezium/container-images, zookeeperStart.sh of
 * pravega/zookeeper-operator.
 */
const OTHERS: readonly (readonly [image: RegExp, configuration: string, keepsMounted?: boolean])[] = [
  [/(^|\/)bitnami\w*\/zookeeper$/, '/opt/bitnami/zookeeper/conf/zoo.cfg', true],
  [/(^|\/)cp-zookeeper$/, '/etc/kafka/zookeeper.properties'],
  [/(^|\/)strimzi\/(kafka|zookeeper)$/, '/tmp/zookeeper.properties'],
  [/(^|\/)debezium\/zookeeper$/, '/zookeeper/conf/zoo.cfg'],
  [/(^|\/)pravega\/zookeeper$/, '/data/conf/zoo.cfg'],
]
/** A registry has a dot or a port, or is localhost. */
const REGISTRY = /^(localhost|[^/]*[.:][^/]*)\//

/** @param image such as `docker.io/library/zookeeper:3.9.4-jre-17` */
export function readImage(image: string): ContainerImage {
  const [, name = '', tag = ''] = /^(.*?)(?::([^/:@]*))?(?:@.*)?$/.exec(image.trim()) ?? []
  const path = name.replace(REGISTRY, '')
  if (/^(?:docker\/)?(?:library\/)?zookeeper$/.test(path)) {
    return { kind: 'official', release: parseRelease(/^\d+\.\d+/.exec(tag)?.[0] ?? '') }
  }
  const other = OTHERS.find(([pattern]) => pattern.test(path))
  if (other !== undefined) {
    const [, configuration, keepsMounted = false] = other
    return { kind: 'other-zookeeper', name: path, configuration, keepsMounted }
  }
  // Probably a copy of the official image.
  if (/(^|[/-])zookeeper$/.test(path)) {
    return { kind: 'other-zookeeper', name: path, configuration: null, keepsMounted: true }
  }
  return { kind: 'unknown' }
}
