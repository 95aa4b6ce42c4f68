import { describe, expect, test } from 'vitest'
import { answerOf, type ServerAnswer, AnswerReader } from '../../../../src/harness/ensemble/answers/server-answer.ts'

const countersOf = (text: string): Record<string, number> =>
  Object.fromEntries([...answerOf(text).counters].map(([name, value]) => [name, Number(value)]))

describe('every form of the same counters gives the same names', () => {
  const expected = { znode_count: 1_200, proposal_count: 9, cnt_fsynctime: 40, sum_fsynctime: 80, p99_fsynctime: 7 }
  const mntr = Object.entries(expected).map(([name, value]) => `zk_${name}\t${value}`)
  const prometheus = [
    'znode_count 1.2E3',
    'proposal_count 9.0',
    'fsynctime_count 40.0',
    'fsynctime_sum 80.0',
    'fsynctime{quantile="0.99",} 7.0',
    'fsynctime{quantile="0.5",} NaN',
  ]
  const keyed = prometheus.map((line) => line.split(' ') as [string, string])
  test.each([
    ['mntr', mntr.join('\n')],
    ['mntr with Windows line ends', mntr.join('\r\n')],
    ['mntr without tabs, indented', mntr.map((line) => `    ${line.replace('\t', '   ')}`).join('\n')],
    ['mntr with no-break spaces', mntr.join('\n').replaceAll('\t', '\xc2\xa0 ')],
    ['mntr in one line', mntr.join(' ')],
    ['mntr behind the name of a container', mntr.map((line) => `zk-1  | ${line}`).join('\n')],
    ['mntr as a table', mntr.map((line) => `| ${line.replace('\t', ' | ')} |`).join('\n')],
    ['mntr with the Prometheus provider', keyed.map(([name, value]) => `zk_${name}\t${value}`).join('\n')],
    ['the AdminServer', JSON.stringify({ ...expected, command: 'monitor', error: null }, null, 2)],
    ['the AdminServer in one line', JSON.stringify(expected)],
    ['the AdminServer with the Prometheus provider', JSON.stringify(Object.fromEntries(keyed))],
    ['Prometheus', `# TYPE znode_count gauge\n${prometheus.join('\n')}`],
    ['Prometheus with _total', prometheus.join('\n').replace('proposal_count', '$&_total')],
  ])('%s', (_, text) => {
    expect(countersOf(text)).toEqual(expected)
  })
})

test('names the summary of a namespace as the default provider does', () => {
  expect(countersOf('read_per_namespace_count{key="solr",} 3.0\nread_per_namespace_sum{key="solr",} 9.0')).toEqual({
    cnt_solr_read_per_namespace: 3,
    sum_solr_read_per_namespace: 9,
  })
})

test('reads the JMX exporter in both spellings', () => {
  const labels = '{memberType="Follower",replicaId="1",}'
  const text = ['InMemoryDataTree_NodeCount', 'NumAliveConnections', 'TickTime']
    .map((name) => `zookeeper_${name}${labels} 2000.0`)
    .join('\n')
  for (const spelled of [text, text.replaceAll(/^\w+/gm, (name) => name.toLowerCase())]) {
    const { counters, settings } = answerOf(spelled)
    expect(Object.fromEntries(counters)).toEqual({
      znode_count: '2000.0',
      num_alive_connections: '2000.0',
      server_state: 'follower',
    })
    expect(settings).toEqual(new Map([['tickTime', '2000']]))
  }
})

test('conf and the AdminServer give the same settings', () => {
  const json = { client_port_listen_backlog: -1, data_dir: 'C:\\zk', tick_time: 2_000, command: 'configuration' }
  const conf = 'clientPortListenBacklog=-1\ndataDir=C:\\zk\ntickTime=2000\nmembership: \nversion=100000000'
  expect(answerOf(JSON.stringify(json, null, 2)).settings).toEqual(answerOf(conf).settings)
})

test('takes the heap, the version and the collector of the JVM from Prometheus', () => {
  const { environment } = answerOf(
    [
      'jvm_memory_bytes_max{area="heap",} 1.34217728E8',
      'jvm_memory_bytes_max{area="nonheap",} -1.0',
      'jvm_info{version="17.0.9+9",vendor="Debian",} 1.0',
      'jvm_gc_collection_seconds_count{gc="G1 Young Generation",} 11.0',
    ].join('\n'),
  )
  expect([...environment.values()]).toEqual(['128MB', '17.0.9+9', 'G1 Young Generation'])
})

test('splits a text where a counter comes again, and by the host in the labels of an exporter', () => {
  const watches = (text: string): unknown => answersIn(text).map(({ counters }) => counters.get('watch_count'))
  expect(watches('watch_count 1.0\nznode_count 5.0\nwatch_count 2.0\nznode_count 5.0')).toEqual(['1.0', '2.0'])
  const byMetric = ['znode_count', 'watch_count'].flatMap((name) =>
    [1, 2, 3].map((id) => `zk_${name}{zk_host="zk${id}:2181"} ${id}`),
  )
  expect(watches(byMetric.join('\n'))).toEqual(['1', '2', '3'])
})

test('finds no answers in a very long line', () => {
  for (const part of ['zk_a', '"a', 'zk_a{', 'a=  ', '" : "\\'])
    expect(answersIn(part.repeat(200_000)).length).toBeLessThan(2)
})

test('keeps the JAAS file among the properties of a server', () => {
  const { properties } = answerOf(
    '{"java.security.auth.login.config": "/etc/jaas.conf", "command": "system_properties"}',
  )
  expect(properties.get('java.security.auth.login.config')).toBe('/etc/jaas.conf')
})

function answersIn(text: string): readonly ServerAnswer[] {
  const reader = new AnswerReader(() => true)
  reader.read(text, 0)
  return reader.end()
}
