import { join } from 'node:path'
import { folderWith } from '../../doctor/diagnosis-of.ts'
import { savedReadings, secondOf, type Delays } from '../../production/latency/timed-ensemble.ts'

const CONFIG = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'dataDir=/var/zk',
  'clientPort=2181',
  'autopurge.purgeInterval=1',
  ...[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`),
]

/** The file and the readings of three servers. Server 3 leads. */
export function slowInputs(
  all: Delays,
  own: Record<number, Delays> = {},
  lines: string[] = [],
  files: Record<string, string> = {},
) {
  const folder = folderWith({ 'zoo.cfg': [...CONFIG, ...lines] })
  const second = secondOf(all, own).map((counts) => ({
    ...counts,
    sync_processor_request_queued: counts['cnt_sync_processor_queue_time_ms'] ?? 0,
    cnt_fsynctime: counts['cnt_sync_processor_queue_flush_time_ms'] ?? 0,
    sum_fsynctime: counts['sum_sync_processor_queue_flush_time_ms'] ?? 0,
  }))
  const from = folderWith({ ...savedReadings(second, { num_alive_connections: 9 }), ...files })
  return { config: join(folder, 'zoo.cfg'), from, output: join(folder, 'advice') }
}
