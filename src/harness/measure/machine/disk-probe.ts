/** Measures the cost of a sync in a folder before any server runs: a lower bound for the latency of a synced write. */
import { closeSync, fdatasyncSync, ftruncateSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { newOwner, writeOwner } from '../../../base/io/run-owner.ts'
import { fileSystemType } from '../../../base/io/file-system-type.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Workload } from '../../../plan/model/plan.ts'
import { LatencyHistogram, type LatencySummary } from '../../../base/stats/latency-histogram.ts'
import { loggedWriteBytes } from '../../../plan/workload/load/workload-detail.ts'
import { isWrite } from '../../../plan/model/read-or-write.ts'

/** Results for writes of one size, each followed by a sync. */
export interface SyncFigures {
  /** Written before each sync. */
  readonly writeBytes: number
  /** Duration of write and fdatasync together, in microseconds. */
  readonly syncUs: LatencySummary
  /** Sequential. */
  readonly syncsPerSecond: number
}

/** Results for one folder, measured like a transaction log: the file is preallocated, then written from its start. */
export interface DiskFigures {
  readonly folder: string
  /** Null when unknown. */
  readonly fileSystem: string | null
  /** Device number; folders with the same number are on the same device. */
  readonly device: number
  /** One write per sync: the wait of a single client. */
  readonly alone: SyncFigures
  /** All writes in flight of the workload share a sync: the best case. */
  readonly grouped: SyncFigures & { readonly writes: number }
  /** Upper limit of synced writes per second for one server, from `grouped`. Servers on the same device share it. */
  readonly writesPerSecondMax: number
}

/** Disk performance before a run. */
export interface DiskResult {
  /** The folder of the transaction log. */
  readonly log: DiskFigures
  /** The folder of the snapshots; null: same as the log. */
  readonly data: DiskFigures | null
  /** Null for a single folder. */
  readonly sameDevice: boolean | null
}

/** The writes of a probe. */
export interface ProbedWrites {
  /** Size of one write. */
  readonly bytes: number
  /** Number of writes that may share a sync. */
  readonly inFlight: number
}

const GROUP_BYTES_MAX = 4 * 2 ** 20
/** Preallocated size, as a server's preAllocSize. */
const GROWN_BYTES = 64 * 2 ** 20
/** Maximum time without a turn of the event loop, so that signals are handled. */
const BLOCKED_MAX_MS = 20
/** Minimum number of syncs, even on a slow disk. */
const SYNCS_MIN = 3

/** Mean size of a workload's writes in the log, and the number of writes in flight. */
export function writesOf({ mix, sessions, inFlight, shape }: Workload): ProbedWrites {
  const kinds = Object.entries(mix) as [keyof typeof mix, number][]
  const all = kinds.reduce((sum, [, weight]) => sum + weight, 0)
  const writing = kinds.reduce((sum, [kind, weight]) => sum + (isWrite(kind) ? weight : 0), 0)
  return {
    bytes: loggedWriteBytes(shape),
    inFlight: Math.max(1, Math.round((sessions * inFlight * writing) / all)),
  }
}

/**
 * Measures a folder with a temporary file.
 *
 * @param durationMs total; a slow disk can take longer for the minimum number of syncs
 * @throws ZktuneError DiskFailed; Interrupted when `signal` is aborted
 */
export async function probeFolder(
  folder: string,
  { bytes, inFlight }: ProbedWrites,
  durationMs: number,
  signal: AbortSignal | null = null,
): Promise<DiskFigures> {
  const path = resolve(folder)
  const writes = Math.max(1, Math.min(inFlight, Math.floor(GROUP_BYTES_MAX / bytes)))
  const own = attempt(path, () => mkdtempSync(join(path, 'zktune-probe-')))
  try {
    attempt(path, () => writeOwner(newOwner([own], false)))
    const file = attempt(path, () => new ProbeFile(join(own, 'log')))
    try {
      const alone = await syncsOf(path, file, bytes, durationMs / 2, signal)
      const together = await syncsOf(path, file, bytes * writes, durationMs / 2, signal)
      return {
        folder: path,
        fileSystem: fileSystemType(path),
        device: statSync(path).dev,
        alone,
        grouped: { ...together, writes },
        writesPerSecondMax: together.syncsPerSecond * writes,
      }
    } finally {
      file.close()
    }
  } finally {
    rmSync(own, { recursive: true, force: true })
  }
}

/**
 * Measures both folders of a server.
 *
 * @param folders a null `logFolder` means that the log is in the data folder
 * @throws ZktuneError DiskFailed; Interrupted when `signal` is aborted
 */
export async function probeDisks(
  { dataFolder, logFolder }: { readonly dataFolder: string; readonly logFolder: string | null },
  writes: ProbedWrites,
  durationMs: number,
  signal: AbortSignal | null = null,
): Promise<DiskResult> {
  if (logFolder === null || resolve(logFolder) === resolve(dataFolder)) {
    return { log: await probeFolder(dataFolder, writes, durationMs, signal), data: null, sameDevice: null }
  }
  const log = await probeFolder(logFolder, writes, durationMs / 2, signal)
  const data = await probeFolder(dataFolder, writes, durationMs / 2, signal)
  return { log, data, sameDevice: log.device === data.device }
}

/** Preallocated, then written from its start, like a transaction log. */
class ProbeFile {
  readonly #fd: number
  #at = GROWN_BYTES

  constructor(path: string) {
    this.#fd = openSync(path, 'w', 0o600)
  }

  /** @returns the duration in milliseconds */
  writeAndSync(bytes: Uint8Array): number {
    if (this.#at + bytes.length > GROWN_BYTES) {
      ftruncateSync(this.#fd, 0)
      ftruncateSync(this.#fd, GROWN_BYTES)
      fdatasyncSync(this.#fd)
      this.#at = 0
    }
    const startMs = performance.now()
    for (let written = 0; written < bytes.length;) {
      written += writeSync(this.#fd, bytes, written, bytes.length - written, this.#at + written)
    }
    fdatasyncSync(this.#fd)
    this.#at += bytes.length
    return performance.now() - startMs
  }

  close(): void {
    closeSync(this.#fd)
  }
}

/** Uses synchronous calls, because the thread pool of Node would add its own latency. */
async function syncsOf(
  where: string,
  file: ProbeFile,
  writeBytes: number,
  durationMs: number,
  signal: AbortSignal | null,
): Promise<SyncFigures> {
  // Some devices skip the writing of zeros.
  const bytes = Buffer.alloc(writeBytes, 'zktune probes the disk ')
  attempt(where, () => file.writeAndSync(bytes)) // the first sync also writes the metadata of the file
  const latency = new LatencyHistogram()
  const endMs = performance.now() + durationMs
  let sumMs = 0
  let turnMs = performance.now()
  while (latency.count < SYNCS_MIN || performance.now() < endMs) {
    const tookMs = attempt(where, () => file.writeAndSync(bytes))
    latency.record(tookMs * 1_000)
    sumMs += tookMs
    if (performance.now() - turnMs < BLOCKED_MAX_MS) continue
    await new Promise((resolveTurn) => setImmediate(resolveTurn))
    if (signal?.aborted === true) throw interrupted(where)
    turnMs = performance.now()
  }
  return { writeBytes, syncUs: latency.summary(), syncsPerSecond: (latency.count * 1_000) / Math.max(sumMs, 1e-3) }
}

function interrupted(where: string): ZktuneError {
  return new ZktuneError('Interrupted', {
    where,
    what: 'the disk measurement was interrupted',
    mend: 'Run it again; the temporary file was removed.',
  })
}

function attempt<T>(where: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw new ZktuneError('DiskFailed', {
      where,
      what: `cannot measure the disk: ${error instanceof Error ? error.message : String(error)}`,
      mend: 'Use an existing, writable folder with 64 MiB of free space.',
      cause: error,
    })
  }
}
