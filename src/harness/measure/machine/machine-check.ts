import { tmpdir } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import { median } from 'simple-statistics'
import { sizeText } from '../../../base/text/numbers.ts'
import { exactCores, freeBytesAt, openFilesLimit, usableMemoryBytes } from '../../../base/io/machine-room.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { ZNODE_BYTES } from '../../../advice/sizing/live-heap.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { ownState } from '../../../plan/workload/load/own-znodes.ts'
import { CREATIONS, weightIn } from '../../../plan/workload/load/split-mix.ts'
import { meanBytes } from '../../../plan/workload/value-sizes.ts'
import { logDemand } from './disk-demand.ts'
import { servingServers } from '../../../plan/model/plan-traits.ts'
import { gather, throwProblems, type Problem } from '../../../base/kernel/problems.ts'
import { measureTickMs } from '../../../base/io/exact-sleep.ts'
import { isInMemory } from '../../../base/io/own-folders.ts'
import { fileSystemType } from '../../../base/io/file-system-type.ts'
import { CoreUse } from './core-search.ts'
import { isCrowded, type MachineFinding } from './machine-finding.ts'
import { foldersOf } from '../result/environment.ts'
import { Disturbed } from '../../../base/kernel/disturbance.ts'

/** The limits of this machine. */
export interface MachineRoom {
  readonly memoryBytes: number
  /** Heap limit of one Node process. */
  readonly heapBytes: number
  /** Per process; null if unknown. */
  readonly openFiles: number | null
  /** Free space for the data and for the log of the servers; null if unknown. */
  readonly dataBytes: number | null
  readonly logBytes: number | null
}

/** Heap of a load generator per request in flight, without the value. Measured with `--sessions 100 --in-flight 10000`. */
const REQUEST_BYTES = 500
/** Files that a process has open besides its connections. */
const OTHER_FILES = 64
/** The same for a server. A JVM also holds its libraries open. */
const SERVER_FILES = { least: 20, most: 128 }
const SAMPLES = { count: 5, ms: 100 }

export interface Machine {
  readonly platform: string
  /** The cores and the memory that zktune may use. */
  readonly cores: number
  readonly memoryBytes: number
}

export function thisMachine(): Machine {
  return { platform: process.platform, cores: exactCores(), memoryBytes: usableMemoryBytes() }
}

export function machineRoom(dataFolder: string, logFolder: string | null): MachineRoom {
  const dataBytes = freeBytesAt([dataFolder])
  return {
    memoryBytes: usableMemoryBytes(),
    heapBytes: getHeapStatistics().heap_size_limit,
    openFiles: openFilesLimit(),
    dataBytes,
    logBytes: logFolder === null ? dataBytes : freeBytesAt([logFolder]),
  }
}

/**
 * Refuses a plan that cannot fit on this machine. The estimates are lower limits, so a plan that passes may still run
 * out of space.
 *
 * @throws ZktuneError UsageConflict
 */
export function checkMachine(plan: RunPlan, room: MachineRoom): void {
  const { sessions, inFlight, shape } = plan.workload
  const requests = sessions * inFlight
  const requestBytes = requests * REQUEST_BYTES
  const heapBytes = Math.min(room.memoryBytes, plan.generators * room.heapBytes)
  if (requestBytes > heapBytes) {
    refuse(
      plan.origins['workload.inFlight'],
      `${sessions} sessions with ${inFlight} requests in flight each are ${requests} requests, which need at least ` +
        `${sizeText(requestBytes)} of memory; the load generators can use ${sizeText(heapBytes)}`,
      'Use fewer sessions or fewer requests in flight.',
    )
  }
  const files = Math.ceil(sessions / plan.generators) + OTHER_FILES
  if (room.openFiles !== null && files > room.openFiles) {
    refuse(
      plan.origins['workload.sessions'],
      `${sessions} sessions need ${files} open files in a load generator, and the limit is ${room.openFiles}`,
      'Raise the limit with ulimit -n, use fewer sessions, or more --generators.',
    )
  }
  if (plan.remote === null && plan.hosts === undefined) checkServers(plan, room)
  // A tree from a snapshot was scaled to the machine.
  if (plan.remote !== null || (plan.state?.tree ?? null) !== null) return
  const own = ownState(shape)
  const mix = plan.workload.mix
  const kept =
    shape.keepCreated === true ? Math.round(((plan.requests ?? 0) * weightIn(mix, CREATIONS)) / weightIn(mix)) : 0
  const keyCount = plan.workload.keyCount + kept + own.znodes
  const valueBytes = ((keyCount - own.znodes) * meanBytes(shape.valueSizes) + own.dataBytes) / keyCount
  const servers = plan.voters + plan.observers
  const where = plan.origins['workload.keyCount']
  const data = `${keyCount} znodes of ${sizeText(valueBytes)} on ${servers} ${servers === 1 ? 'server' : 'servers'}`
  const fix = 'Use fewer znodes or smaller values.'
  const memoryBytes = keyCount * (valueBytes + ZNODE_BYTES) * servers
  if (memoryBytes > room.memoryBytes) {
    refuse(
      where,
      `${data} need at least ${sizeText(memoryBytes)} of memory; this machine has ${sizeText(room.memoryBytes)}`,
      fix,
    )
  }
  const diskBytes = keyCount * valueBytes * servers
  if (room.logBytes !== null && diskBytes > room.logBytes) {
    refuse(
      where,
      `${data} need at least ${sizeText(diskBytes)} of disk space; ${sizeText(room.logBytes)} are free`,
      `${fix} Or use --data-dir for a folder on a larger disk.`,
    )
  }
}

/** The free bytes at the check before the first trial, by folder. */
const freeAtStart = new Map<string, number | null>()

/** As `checkMachine`. @throws Disturbed if the plan fitted until the disk filled up */
export function checkBeforeTrial(plan: RunPlan): void {
  const { dataFolder, logFolder } = foldersOf(plan)
  const room = machineRoom(dataFolder, logFolder)
  const folder = logFolder ?? dataFolder
  try {
    checkMachine(plan, room)
  } catch {
    checkMachine(plan, { ...room, logBytes: freeAtStart.get(folder) ?? room.logBytes })
    throw new Disturbed({ kind: 'full-disk', folder })
  }
}

function checkServers(plan: RunPlan, { openFiles, logBytes }: MachineRoom): void {
  const connections = connectionsPerServer(plan)
  if (openFiles !== null && connections + SERVER_FILES.least > openFiles) {
    refuse(
      plan.origins['workload.sessions'],
      `a server with ${connections} sessions needs about ${connections + SERVER_FILES.most} open files, and the limit is ${openFiles}`,
      'Raise the limit with ulimit -n, or use fewer sessions.',
    )
  }
  const { leastBytes, mostBytes } = logDemand(plan)
  if (logBytes !== null && leastBytes > logBytes) {
    refuse(
      plan.origins.load,
      `the transaction logs need up to ${sizeText(mostBytes)} of disk space; ${sizeText(logBytes)} are free`,
      'Use --data-dir for a folder on a larger disk, fewer or smaller writes, or a lower snapCount.',
    )
  }
}

function connectionsPerServer(plan: RunPlan): number {
  return Math.ceil((plan.workload.sessions + (plan.state?.idleSessions ?? 0)) / Math.max(1, servingServers(plan)))
}

/**
 * The check before the first trial of a command. It takes less than a second. Other hosts check themselves.
 *
 * @throws ZktuneError UsageConflict if none of the plans can finish
 */
export async function machineFindings(plans: readonly RunPlan[]): Promise<readonly MachineFinding[]> {
  const here = plans.filter(({ hosts }) => hosts === undefined)
  if (here.length === 0) return []
  const problems: Problem[] = []
  const ofPlans = here.flatMap((plan) => gather(problems, () => roomFindings(plan)) ?? [])
  if (problems.length === here.length) throwProblems(problems.slice(0, 1))
  const tickMs = measureTickMs()
  const servers = Math.max(...here.map(({ remote, voters, observers }) => (remote === null ? voters + observers : 0)))
  const share = servers === 0 ? null : await crowdingShare(servers + 1)
  return [
    ...(share === null ? [] : [{ kind: 'other-programs', share } as const]),
    ...new Map(ofPlans.map((finding) => [finding.kind, finding])).values(),
    ...(tickMs === 0 ? [] : [{ kind: 'coarse-timer', tickMs } as const]),
  ]
}

function roomFindings(plan: RunPlan): readonly MachineFinding[] {
  const { dataFolder, logFolder } = foldersOf(plan)
  const room = machineRoom(dataFolder, logFolder)
  checkMachine(plan, room)
  if (plan.remote !== null) return []
  const folder = logFolder ?? dataFolder
  const { logBytes: freeBytes, openFiles: limit } = room
  freeAtStart.set(folder, freeBytes)
  const neededBytes = Math.round(logDemand(plan).mostBytes)
  const needed = connectionsPerServer(plan) + SERVER_FILES.most
  const findings: readonly (MachineFinding | false)[] = [
    plan.dataParent === null && dataFolder !== tmpdir() && { kind: 'moved-data', folder: dataFolder },
    isInMemory(fileSystemType(folder)) && { kind: 'memory-folder', folder },
    freeBytes !== null && neededBytes > freeBytes && { kind: 'small-disk', folder, freeBytes, neededBytes },
    limit !== null && needed > limit && { kind: 'few-files', limit, needed },
  ]
  return findings.filter((finding) => finding !== false)
}

/**
 * The share of the cores that other programs use, while no test server runs. One quiet sample ends the check.
 *
 * @param processes of the run, each of which can fill a core
 * @returns null if they leave room
 */
async function crowdingShare(processes: number): Promise<number | null> {
  const cores = exactCores()
  const use = new CoreUse()
  const shares: number[] = []
  while (shares.length < SAMPLES.count) {
    const before = process.cpuUsage()
    await sleep(SAMPLES.ms)
    const { user, system } = process.cpuUsage(before)
    const share = use.read() - (user + system) / 1_000 / SAMPLES.ms / cores
    if (!isCrowded(share, share + processes / cores)) return null
    shares.push(share)
  }
  return median(shares)
}

function refuse(where: string, what: string, mend: string): never {
  throw new ZktuneError('UsageConflict', { where, what, mend })
}
