/** Kafka, Solr and HBase hardly use ZooKeeper at rest, so each of them repeats work that does. */
import { setTimeout as sleep } from 'node:timers/promises'
import { HBaseCluster } from '../../../test/engine/programs/hbase-cluster.ts'
import { KafkaCluster } from '../../../test/engine/programs/kafka-cluster.ts'
import { SolrCluster } from '../../../test/engine/programs/solr-cluster.ts'
import type { Program } from './service.ts'

/** Topics come and go, and their settings change. */
export async function startKafka(connect: string): Promise<Program> {
  const cluster = await KafkaCluster.start(connect)
  const { worker } = cluster
  await worker.do('create orders- 10 4')
  return repeating([cluster], 3_000, async (round) => {
    await worker.do(`create batch-${round}- 1 8`)
    await worker.do(`configure retention.ms ${3_600_000 + round}`)
    await worker.do(`delete batch-${round}-0`)
  })
}

/** Collections come and go. */
export async function startSolr(connect: string): Promise<Program> {
  const cluster = await SolrCluster.start(connect)
  const { worker } = cluster
  await worker.do('create orders- 2 2')
  return repeating([cluster], 6_000, async (round) => {
    await worker.do(`create batch-${round}- 1 2`)
    await worker.do(`delete batch-${round}-0`)
  })
}

/** Rows are copied to a second cluster, and short-lived clients read. */
export async function startHBase(connect: string): Promise<Program> {
  const source = new HBaseCluster(connect, '/hbase', HBASE_TIMEOUT_MS)
  const copy = new HBaseCluster(connect, '/copy', HBASE_TIMEOUT_MS)
  for (const cluster of [copy, source]) {
    await cluster.start('master')
    await cluster.start('regionserver')
    await cluster.worker.do('ready 1')
    await cluster.worker.do('create orders 4')
  }
  await source.worker.do(`peer ${copy.key}`)
  return repeating([source, copy], 1_000, async () => {
    await source.worker.do('write orders 20')
    await source.worker.do('clients orders 3')
  })
}

/** The default of HBase. */
const HBASE_TIMEOUT_MS = 90_000

/** A failed round ends the work, and the next call of `pace` throws its error. */
function repeating(
  clusters: readonly AsyncDisposable[],
  periodMs: number,
  work: (round: number) => Promise<void>,
): Program {
  let pace = 1
  let failure: Error | undefined
  const ended = new AbortController()
  const repeat = async (): Promise<void> => {
    for (let round = 0; ; round++) await Promise.all([work(round), sleep(periodMs / pace, 0, { signal: ended.signal })])
  }
  repeat().catch((error: Error) => (failure = error))
  return {
    pace: (factor) => (failure === undefined ? Promise.resolve((pace = factor)) : Promise.reject(failure)),
    async [Symbol.asyncDispose]() {
      ended.abort()
      for (const cluster of clusters) await cluster[Symbol.asyncDispose]()
    },
  }
}
