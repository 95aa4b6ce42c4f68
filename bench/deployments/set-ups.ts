/** Deployments with the values that products ship, in the form in which their users have them. Each has a folder of its name. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export interface SetUp {
  readonly name: string
  /** The file or folder that the user names. */
  readonly input: string
  /** One ordinary change. */
  readonly edit: readonly [file: string, from: string, to: string]
}

export const SET_UPS: readonly SetUp[] = [
  { name: 'kafka', input: 'zookeeper.service', edit: ['zookeeper.service', 'User=kafka', 'User=kafka\nCPUQuota=30%'] },
  { name: 'confluent', input: 'compose.yml', edit: ['compose.yml', '-Xmx1g', '-Xmx512m'] },
  { name: 'clickhouse', input: 'conf', edit: ['conf/environment', 'PauseMillis=50', 'PauseMillis=200'] },
  { name: 'altinity', input: 'zookeeper.yaml', edit: ['zookeeper.yaml', 'preAllocSize=131072', 'preAllocSize=65536'] },
  { name: 'pulsar', input: 'conf', edit: ['conf/zookeeper.conf', 'forceSync=yes', 'forceSync=yes\nmaxBatchSize=100'] },
  { name: 'pulsar-chart', input: 'zookeeper.yaml', edit: ['zookeeper.yaml', '-Xmx128m', '-Xmx512m'] },
  {
    name: 'solr',
    input: 'compose.yml',
    edit: ['compose.yml', 'httpPort=7000', 'httpPort=7000 globalOutstandingLimit=2000'],
  },
  { name: 'bitnami', input: 'zookeeper.yaml', edit: ['zookeeper.yaml', 'cpu: 375m', 'cpu: 500m'] },
  { name: 'pravega', input: 'conf', edit: ['conf/zoo.cfg', 'snapCount=10000', 'snapCount=100000'] },
  { name: 'stackable', input: 'conf', edit: ['conf/zoo.cfg', 'sslQuorum=true', 'sslQuorum=false'] },
  { name: 'hadoop', input: 'conf', edit: ['conf/zookeeper-env.sh', '-Xmx1024m', '-Xmx1024m -XX:+UseG1GC'] },
  { name: 'hbase', input: 'conf', edit: ['conf/hbase-env.sh', '-Xmx512m', '-Xmx1g'] },
  { name: 'druid', input: 'conf', edit: ['conf/zk/jvm.config', '128m', '512m'] },
]

const SHORT = ['--duration', '1s', '--warmup', '500ms']

/** Writes the set-up to `folder`, as it is and with its edit. @returns the words of each main command, with short trials */
export function commandsOf({ name, input, edit: [file, from, to] }: SetUp, folder: string) {
  for (const side of ['old', 'new'])
    cpSync(fileURLToPath(new URL(name, import.meta.url)), join(folder, side), { recursive: true })
  const text = readFileSync(join(folder, 'old', file), 'utf8')
  if (!text.includes(from)) throw new Error(`${name}/${file} does not have "${from}"`)
  writeFileSync(join(folder, 'new', file), text.replaceAll(from, to))
  const old = join(folder, 'old', input)
  return {
    bench: ['bench', old, '--closed', ...SHORT],
    compare: ['compare', old, join(folder, 'new', input), '--pairs', '2', '--rate', '200', '--no-costs', ...SHORT],
    recommend: ['recommend', old, '--budget', '20', '--output', join(folder, 'advice'), ...SHORT],
  }
}
