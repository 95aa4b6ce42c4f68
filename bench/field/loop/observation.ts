import type { Service } from '../programs/service.ts'
import { failLeader, spreadClients, type Failure } from '../site/failure.ts'
import { liveHeapBytes, type Load } from '../site/load.ts'
import type { Site } from '../site/site.ts'
import { logged } from '../site/transaction-log.ts'
import { progress } from '../site/waiting.ts'
import { diskFigures, meanLogLength, newestSnapshot, transactionBytes } from './disk.ts'

/** Figures with the names and units of zktune's metrics. */
export type Figures = Readonly<Record<string, number>>

/** The figures of an ensemble that has just carried `load`. */
export async function steadyFigures(site: Site, load: Load): Promise<Figures> {
  const latencies = Object.entries(load.latencyMs).flatMap(([kind, percentiles]) =>
    Object.entries(percentiles).map(([name, ms]) => [`${kind}.${name}`, 1_000 * ms] as const),
  )
  return {
    'memory.peak': Math.max(...site.running.map((server) => server.memoryBytes())),
    'heap.live': await liveHeapBytes(site),
    'cpu.perRequest': load.cpuUsPerRequest - load.compilerUsPerRequest,
    ...Object.fromEntries(latencies),
  }
}

/** Fills the log to its mean length, on which restarts and elections depend. Then the leader crashes, and the next one hangs. */
export async function failureFigures(site: Site, program: Service, load: Load): Promise<Figures> {
  const first = await site.requiredLeader()
  const { count } = await logged(first.dataFolder, newestSnapshot(first).mtimeMs, Infinity)
  const missing = Math.max(0, Math.round(meanLogLength(first, load)) - count)
  progress(`adding ${missing} transactions to the log`)
  await program.do(`fill ${missing} ${Math.round(transactionBytes(load))}`)

  progress('the leader crashes')
  const crash = await failLeader(site, 'crash')
  // A new leader writes a snapshot before it serves.
  const second = await site.requiredLeader()
  const snapshotBytes = newestSnapshot(second).size
  const snapshotMs = Number(
    second
      .read('server.log')
      .match(/(?<=Snapshot taken in )\d+/g)
      ?.at(-1),
  )
  await spreadClients(site)
  progress('the leader hangs')
  const hang = await failLeader(site, 'hang')
  await spreadClients(site)
  return {
    'snapshot.size': snapshotBytes,
    'snapshot.duration': snapshotMs,
    ...diskFigures(second, load, snapshotBytes),
    'restart.withData': crash.restartMs ?? NaN,
    ...named('crash', crash),
    ...named('hang', hang),
  }
}

function named(kind: string, failure: Failure): Figures {
  return {
    [`wait.${kind}`]: failure.longestWaitMs,
    [`meanWait.${kind}`]: failure.meanWaitMs,
    [`outage.${kind}`]: failure.outageMs,
    [`expired.${kind}`]: (100 * failure.expired) / failure.sessions,
  }
}
