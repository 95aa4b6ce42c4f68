import type { Service } from '../programs/service.ts'
import { failLeader, restartMs, spreadClients, type Failure } from '../site/failure.ts'
import { liveHeapBytes, type Load } from '../site/load.ts'
import { median } from '../site/numbers.ts'
import type { Server } from '../site/server.ts'
import type { Site } from '../site/site.ts'
import { progress } from '../site/waiting.ts'
import { diskFigures, meanLogLength, newestSnapshot, snapshotZxid, transactionBytes } from './disk.ts'

const RESTARTS = 3
const LIGHT_PACE = 0.05
const FILL_STEPS = 8

/** Figures with the names and units of zktune's metrics. */
export type Figures = Readonly<Record<string, number>>

/** The figures of an ensemble that has just carried `load`. */
export async function steadyFigures(site: Site, load: Load): Promise<Figures> {
  const latencies = Object.entries(load.latencyMs).flatMap(([kind, percentiles]) =>
    Object.entries(percentiles).map(([name, ms]) => [`${kind}.${name}`, 1_000 * ms] as const),
  )
  return {
    'heap.live': await liveHeapBytes(site),
    'cpu.perRequest': load.cpuUsPerRequest - load.compilerUsPerRequest,
    ...Object.fromEntries(latencies),
  }
}

/** With the logs of a random moment, a follower restarts, the leader crashes, and the next one hangs. */
export async function failureFigures(site: Site, program: Service, load: Load, pace: number): Promise<Figures> {
  const first = await site.requiredLeader()
  const follower = site.running.find((server) => server !== first) ?? first
  // In production, the clients do not take the cores of a server that starts.
  await program.pace(LIGHT_PACE * pace)
  await fillLogs(follower, program, load)
  progress('a follower restarts')
  const restartsMs: number[] = []
  for (let count = 0; count < RESTARTS; count++) restartsMs.push(await restartMs(follower))
  await program.pace(pace)
  await spreadClients(site)

  progress('the leader crashes')
  const crash = await failLeader(site, 'crash')
  // A new leader writes a snapshot before it serves.
  const second = await site.requiredLeader()
  const snapshotBytes = newestSnapshot(second).size
  await spreadClients(site)
  progress('the leader hangs')
  const hang = await failLeader(site, 'hang')
  await spreadClients(site)
  return {
    'snapshot.size': snapshotBytes,
    ...diskFigures(second, load, snapshotBytes),
    'restart.withData': median(restartsMs),
    // A JVM takes its memory gradually, so both sides need the same history.
    'memory.peak': Math.max(...site.running.map((server) => server.memoryBytes())),
    ...named('crash', crash),
    ...named('hang', hang),
  }
}

/** A start reads the whole log file before the last snapshot, and replays the newer one. That one gets its mean length. */
async function fillLogs(server: Server, program: Service, load: Load): Promise<void> {
  const mean = meanLogLength(server, load)
  const fill = (count: number): Promise<unknown> =>
    program.do(`fill ${Math.max(0, Math.round(count))} ${Math.round(transactionBytes(load))}`)
  progress(`writing a whole log, and ${Math.round(mean)} transactions after its snapshot`)
  const earlier = snapshotZxid(server)
  while (snapshotZxid(server) === earlier) await fill(mean / FILL_STEPS)
  const lastZxid = Number(/^Zxid: (\w+)/m.exec(await server.ask('srvr'))?.[1])
  await fill(mean - (lastZxid - snapshotZxid(server)))
}

function named(kind: string, failure: Failure): Figures {
  return {
    [`wait.${kind}`]: failure.longestWaitMs,
    [`meanWait.${kind}`]: failure.meanWaitMs,
    [`outage.${kind}`]: failure.outageMs,
    [`expired.${kind}`]: (100 * failure.expired) / failure.sessions,
  }
}
