import { equal, notEqual } from 'node:assert/strict'
import { KafkaCluster } from './kafka-cluster.ts'
import { withoutLeader, type ProgramRun } from './program-run.ts'

const PARTITIONS = 8
const MESSAGES = 10_000

/**
 * Starts three brokers and creates topics, then restarts and kills brokers, and kills the leader of the ensemble.
 *
 * @param topics number of topics, with eight partitions and three replicas each
 * @throws when Kafka does not do all of this
 */
export async function runKafka(run: ProgramRun, topics: number): Promise<void> {
  const { connect, onStep } = run
  await onStep('three brokers start')
  await using cluster = await KafkaCluster.start(connect)
  const { worker } = cluster

  await onStep(`${topics} topics with ${PARTITIONS} partitions and three replicas are created`)
  equal(await worker.do(`create orders- ${topics} ${PARTITIONS}`), String(topics * PARTITIONS))

  await onStep('clients write and read messages, as a consumer group')
  equal(await worker.do(`produce orders-0 ${MESSAGES}`), String(MESSAGES))
  equal(await worker.do(`consume orders-0 ${MESSAGES}`), String(MESSAGES))

  await onStep('all topics get another retention time, one gets more partitions, and one is deleted')
  equal(await worker.do('configure retention.ms 3600000'), '3600000')
  await worker.do(`extend orders-0 ${2 * PARTITIONS}`)
  await worker.do('delete orders-1')

  await onStep('the brokers restart one after the other, and get their partitions back')
  for (const id of [1, 2, 3]) {
    await cluster.endBroker(id, 'SIGTERM')
    await cluster.startBroker(id)
    await worker.do('complete')
  }
  await worker.do('balance')

  await onStep('the controller is killed, and another broker takes over')
  const controller = Number(await worker.do('controller'))
  await cluster.endBroker(controller, 'SIGKILL')
  notEqual(Number(await worker.do(`without ${controller}`)), controller)
  await cluster.startBroker(controller)
  await worker.do('complete')

  await onStep('a broker is suspended until its session has expired, and registers again')
  await cluster.withoutBroker(controller, () => worker.do(`without ${controller}`))
  await worker.do('complete')

  await onStep('the leader of the ensemble is killed, and topics are created without it')
  await withoutLeader(run, async () => {
    await worker.do(`create late- ${topics} ${PARTITIONS}`)
    equal(await worker.do(`produce late-0 ${MESSAGES}`), String(MESSAGES))
  })
  equal(await worker.do(`consume late-0 ${MESSAGES}`), String(MESSAGES))
}
