import { expect, test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { connectedClient } from '../../../integration/connected-client.ts'
import { KafkaCluster } from '../../../engine/programs/kafka-cluster.ts'
import { runKafka } from '../../../engine/programs/run-kafka.ts'

test('Apache Kafka works on the built-in engine, also while a broker or the leader is missing', async () => {
  await using ensemble = await startEnsemble({ replicas: 3 })
  await runKafka({ ensemble, connect: ensemble.hosts, onStep: (step) => console.log(step) }, 10)
})

test('Apache Kafka connects with TLS, logs in with SASL, and protects its znodes', async () => {
  await using ensemble = await startEnsemble({ replicas: 3, tls: 'server', sasl: true })
  await using cluster = await KafkaCluster.start(ensemble.hosts, {
    settings: [
      'zookeeper.ssl.client.enable=true',
      'zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
      `zookeeper.ssl.truststore.location=${ensemble.tls?.files.ca}`,
      'zookeeper.ssl.truststore.type=PEM',
      'zookeeper.set.acl=true',
    ],
    jvmFlags: [`-Djava.security.auth.login.config=${ensemble.saslFiles?.jaas}`],
  })
  expect(await cluster.worker.do('create orders- 2 4')).toBe('8')
  await using client = await connectedClient(ensemble.hosts, ensemble.tls === null ? {} : { tls: ensemble.tls.client })
  await expect(client.setData('/kafka/brokers/topics/orders-0', '')).rejects.toThrow(/NoAuth|NOAUTH/i)
})
